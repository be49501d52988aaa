namespace Broadsheet.Stores.Documents;

/// <summary>Finds records by an entry of a list, such as the subscribers of a newsletter.</summary>
/// <param name="name">Its name in the database. Change it when <paramref name="read"/> changes, to rebuild it.</param>
/// <param name="read">Gets the list of a record. Empty strings are not indexed.</param>
public class ListIndex<T>(string name, Func<T, IEnumerable<string>> read)
{
    internal string Name => name;

    public DocumentCondition<T> Has(string entry) => new(name, Comparison.Has, entry);

    internal string[] ListEntries(T record) => [.. read(record).Where(entry => entry.Length > 0).Distinct()];
}
