namespace Broadsheet.Stores.Documents;

/// <summary>
/// Finds records by any part of a word, see <see cref="DocumentCollection{T}.NarrowAsync"/>. It lists the suffixes of
/// each word, since every part of a word is the beginning of one of them.
/// </summary>
/// <param name="name">Its name in the database.</param>
/// <param name="read">Gets the words of a record, with spaces between them.</param>
public sealed class SubstringIndex<T>(string name, Func<T, string?> read)
    : ListIndex<T>(name, record => (read(record) ?? "").Split(' ').SelectMany(ListSuffixes))
{
    // In code points. Shorter parts are seldom rare, and longer ones are seldom rarer.
    private const int MinLength = 3;
    private const int MaxLength = 12;
    private const int MaxProbes = 8;

    /// <summary>Lists pieces of the wanted words. A matching record has an entry that begins with each.</summary>
    internal static IEnumerable<string> ListProbes(IEnumerable<string> words) =>
        words
            .SelectMany(word => word.Split(' '))
            .SelectMany(word => ListSuffixes(word).Where((_, start) => start % (MaxLength / 2) == 0))
            .OrderByDescending(probe => probe.Length)
            .Take(MaxProbes);

    private static IEnumerable<string> ListSuffixes(string word)
    {
        var letters = word.EnumerateRunes().Select(letter => letter.ToString()).ToArray();
        for (var start = 0; start + MinLength <= letters.Length; start++)
            yield return string.Concat(letters.AsSpan(start, Math.Min(MaxLength, letters.Length - start)));
    }
}
