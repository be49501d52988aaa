namespace Broadsheet.Formats.Archives;

/// <summary>Ordered lists of numbers by key, in one array: a list for each post would take far more.</summary>
internal sealed class RelationTable
{
    private readonly List<(long Key, long Order, long Value)> rows = [];

    public void Add(long key, long order, long value) => rows.Add((key, order, value));

    /// <summary>Must be called after the last row is added.</summary>
    public void Sort() => rows.Sort();

    public IEnumerable<long> Find(long key)
    {
        var at = rows.BinarySearch((key, long.MinValue, long.MinValue));
        for (at = at < 0 ? ~at : at; at < rows.Count && rows[at].Key == key; at++)
            yield return rows[at].Value;
    }
}
