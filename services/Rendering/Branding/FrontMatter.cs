namespace Broadsheet.Rendering.Branding;

/// <summary>
/// The fields that site generators put above a Markdown text: YAML between lines of <c>---</c>, or TOML between lines
/// of <c>+++</c>.
/// </summary>
internal static class FrontMatter
{
    /// <summary>Splits a file into top-level fields and Markdown. Prose between two rules is Markdown.</summary>
    public static (IReadOnlyDictionary<string, string> Fields, string Markdown) Split(string text)
    {
        var fields = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        var lines = text.TrimStart().ReplaceLineEndings("\n").Split('\n');
        var fence = lines[0].TrimEnd();
        var end = Array.FindIndex(lines, 1, line => line.TrimEnd() == fence || line.TrimEnd() == "...");
        if (fence is not ("---" or "+++") || end < 0)
            return (fields, text);
        foreach (var line in lines[1..end])
        {
            // Nested values, lists, tables and comments.
            if (line is [] or [' ' or '\t' or '-' or '[' or ']' or '#', ..])
                continue;
            if (line.Split(fence == "---" ? ':' : '=', 2, StringSplitOptions.TrimEntries) is not [var name, var value])
                return (new Dictionary<string, string>(), text);
            fields.TryAdd(name, Unquote(value));
        }
        // Generators name their fields in single words, and "Note: …" begins a sentence.
        return end == 1 || fields.ContainsKey("title") || fields.Keys.Any(IsFieldName)
            ? (fields, string.Join('\n', lines[(end + 1)..]))
            : (new Dictionary<string, string>(), text);
    }

    private static bool IsFieldName(string name) =>
        name is [>= 'a' and <= 'z', ..] and not ("http" or "https" or "mailto") && !name.Contains(' ');

    private static string Unquote(string value) =>
        value switch
        {
            ['"', .. var inner, '"'] => inner.Replace("\\\"", "\"", StringComparison.Ordinal),
            ['\'', .. var inner, '\''] => inner.Replace("''", "'", StringComparison.Ordinal),
            // The text of a block stands in the next lines.
            ['>' or '|', ..] => "",
            _ => value.Split(" #")[0].TrimEnd(),
        };
}
