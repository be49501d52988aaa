namespace Broadsheet.Newsroom.Planning;

/// <summary>A name that a text has after a sign, such as <c>@Ada Byron</c> or <c>#Sport</c>.</summary>
/// <param name="Value">The thing that has the name.</param>
/// <param name="Start">Position of the sign.</param>
/// <param name="Length">Number of characters, with the sign.</param>
internal sealed record NameMatch<T>(T Value, int Start, int Length)
    where T : notnull
{
    /// <summary>Finds the longest name after each sign. A name that two things have means neither.</summary>
    public static List<NameMatch<T>> FindAll(string text, char sign, IEnumerable<(string Name, T Value)> names)
    {
        var byName = names
            .Where(entry => entry.Name.Length > 0)
            .ToLookup(entry => entry.Name, entry => entry.Value, StringComparer.OrdinalIgnoreCase);
        var found = new List<NameMatch<T>>();
        for (var start = text.IndexOf(sign); start >= 0; start = text.IndexOf(sign, start + 1))
        {
            // An e-mail address names nobody.
            if (IsInWord(text, start - 1))
                continue;
            var longest = byName.Where(name => StandsAt(text, start + 1, name.Key)).MaxBy(name => name.Key.Length);
            if (longest?.Distinct().ToList() is [var value])
                found.Add(new(value, start, longest.Key.Length + 1));
        }
        return found;
    }

    private static bool StandsAt(string text, int start, string name)
    {
        var end = start + name.Length;
        if (!text.AsSpan(start).StartsWith(name, StringComparison.OrdinalIgnoreCase))
            return false;
        // "Anne" is not the beginning of "Anne-Marie".
        var isHyphenated = end < text.Length && text[end] == '-' && IsInWord(text, end + 1);
        return !IsInWord(text, end) && !isHyphenated;
    }

    private static bool IsInWord(string text, int at) => at >= 0 && at < text.Length && char.IsLetterOrDigit(text[at]);
}
