using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>Reads the dialogue of SubStation Alpha (SSA and ASS). Styles, comments and drawings are left out.</summary>
internal static partial class AssReader
{
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    public static bool Detect(string[] lines) => lines.Contains("[Events]", StringComparer.OrdinalIgnoreCase);

    /// <param name="lines">The trimmed lines of the file.</param>
    /// <param name="unread">Gets the number of each line of dialogue that cannot be read.</param>
    public static List<Cue> Read(string[] lines, List<int> unread)
    {
        string[] fields = ["layer", "start", "end", "style", "name", "marginl", "marginr", "marginv", "effect", "text"];
        var cues = new List<Cue>();
        foreach (var (index, line) in lines.Index())
        {
            var values = line[(line.IndexOf(':', StringComparison.Ordinal) + 1)..];
            // The section of styles has a line of this name too.
            if (line.StartsWith("Format:", AnyCase) && line.EndsWith("Text", AnyCase))
                fields = values.ToLowerInvariant().Split(',', StringSplitOptions.TrimEntries);
            if (!line.StartsWith("Dialogue:", AnyCase))
                continue;
            if (
                ReadDialogue(fields, values.Split(',', fields.Length, StringSplitOptions.TrimEntries), index + 1) is
                { } cue
            )
                cues.Add(cue);
            else
                unread.Add(index + 1);
        }
        return cues;
    }

    private static Cue? ReadDialogue(string[] fields, string[] values, int line)
    {
        if (values.Length < fields.Length || ReadTime("start") is not { } start || ReadTime("end") is not { } end)
            return null;
        var cue = new Cue(line, start, end);
        var text = Comment().Replace(Drawing().Replace(values[^1], ""), "");
        CueSyntax.AddText(cue, text.Replace(@"\N", "\n").Replace(@"\n", " ").Replace(@"\h", "\u00A0"));
        return cue;

        TimeSpan? ReadTime(string field) =>
            CueSyntax.ReadTime(values.ElementAtOrDefault(Array.IndexOf(fields, field)) ?? "");
    }

    // After the code \p1, the text is the path of a shape.
    [GeneratedRegex(@"\{[^{}]{0,500}\\p[1-9][^{}]{0,500}\}[^{]*", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Drawing();

    // No player shows what stands in braces. Codes, which begin with a backslash, are read with the text.
    [GeneratedRegex(@"\{(?!\\)[^{}]{0,500}\}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Comment();
}
