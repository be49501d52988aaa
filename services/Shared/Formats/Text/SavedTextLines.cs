using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Text;

/// <summary>The lines of a page saved as text. Lines that were only wrapped to a certain width are joined.</summary>
internal static partial class SavedTextLines
{
    /// <summary>
    /// Characters that end a line. U+2028 and U+2029 separate lines and paragraphs; form feeds end printed pages.
    /// </summary>
    public static readonly char[] LineEnds = ['\n', '\r', '\u2028', '\u2029', '\f', '\v', '\u0085'];

    private static readonly char[] Blanks = [.. " \t\u00A0\u202F\u2007\u2009\u3000\u200B\u2060\uFEFF\0"];

    /// <summary>
    /// All lines except empty ones, trimmed. White space within a line becomes one space, or three for a gap between
    /// columns.
    /// </summary>
    public static List<string> SplitLines(string text)
    {
        var raw = text.Replace("\r\n", "\n").Split(LineEnds).Select(line => line.Trim(Blanks)).ToList();
        var lines = new List<StringBuilder>();
        var width = FindWrapWidth(raw);
        var open = false;
        foreach (var (at, line) in raw.Index())
        {
            if (line.Length == 0)
            {
                open = false;
                continue;
            }
            if (open && IsWrappedLine(raw[at - 1], line, width) && !ListItem().IsMatch(line))
                AppendLine(lines[^1], line);
            else
                lines.Add(new StringBuilder(line));
            open = width > 0;
        }
        return JoinBreadcrumbs([.. lines.Select(line => WhiteSpace.CollapseKeepingGaps(line.ToString()))]);
    }

    /// <summary>Width in columns: two for Chinese, Japanese and Korean letters, none for combining marks.</summary>
    public static int CountColumns(string text)
    {
        var columns = 0;
        foreach (var letter in text)
            columns +=
                IsWide(letter) ? 2
                : char.GetUnicodeCategory(letter) is UnicodeCategory.NonSpacingMark or UnicodeCategory.Format ? 0
                : 1;
        return columns;
    }

    /// <summary>Number of words. For scripts without spaces it is estimated.</summary>
    public static int CountWords(string text)
    {
        var wide = text.Count(IsWide);
        return wide * 2 > text.Length
            ? (wide + 1) / 2
            : text.Where((letter, at) => !char.IsWhiteSpace(letter) && (at == 0 || char.IsWhiteSpace(text[at - 1])))
                .Count();
    }

    /// <summary>Whether a line has at least one sentence: one ends in it, or it is long.</summary>
    public static bool IsSentence(string line) =>
        EndsSentence(line) || InnerSentenceEnd().IsMatch(line)
            ? CountWords(line) >= 4 || CountColumns(line) >= 18
            : CountWords(line) >= 20 || CountColumns(line) >= 140;

    private static bool IsWide(char letter) =>
        letter
            is >= '\u2E80'
                and <= '\uA4CF'
                or >= '\uAC00'
                and <= '\uD7A3'
                or >= '\uF900'
                and <= '\uFAFF'
                or >= '\uFF00'
                and <= '\uFF60';

    // The width at which the text is wrapped, where the next word would not have fitted. 0 if it is not wrapped.
    private static int FindWrapWidth(List<string> raw)
    {
        var pairs = raw.Zip(raw.Skip(1))
            .Where(pair => pair.First.Length > 0 && pair.Second.Length > 0 && !ListItem().IsMatch(pair.Second))
            .Select(pair =>
                (
                    Least: CountColumns(pair.First),
                    Most: CountColumns(pair.First) + 1 + CountFirstWordColumns(pair.Second),
                    Ends: EndsSentence(pair.First),
                    Goes: char.IsLower(pair.Second[0]) || IsWide(pair.Second[0])
                )
            )
            .ToList();
        var best = (Width: 0, Count: 0);
        for (var width = 40; width <= 100; width++)
        {
            var forced = pairs.Where(pair => !pair.Ends && pair.Least <= width && pair.Most > width).ToList();
            if (
                forced.Count > best.Count
                && (forced.Count >= 2 || forced.Exists(pair => pair.Goes))
                && forced.Count(pair => pair.Goes) * 3 >= forced.Count
            )
                best = (width, forced.Count);
        }
        return best.Width;
    }

    // The width may vary, because programs count differently. A small letter shows that the sentence continues.
    private static bool IsWrappedLine(string line, string next, int width) =>
        CountColumns(line) <= width + 4
        && CountColumns(line) + 1 + CountFirstWordColumns(next) > (char.IsLower(next[0]) ? width / 2 : width);

    private static int CountFirstWordColumns(string line) =>
        IsWide(line[0]) ? 1 : CountColumns(line.Split(' ', '\u00A0')[0]);

    private static bool EndsSentence(string line) =>
        BoilerplateClassifier.IsSentenceEnd(line) || line is [.., ':' or '：'];

    private static void AppendLine(StringBuilder line, string next) =>
        line.Append(IsWide(line[^1]) && IsWide(next[0]) ? "" : " ").Append(next);

    // Browsers write each breadcrumb and each separator on a line of its own.
    private static List<string> JoinBreadcrumbs(List<string> lines)
    {
        const int Top = 20;
        const string Signs = @"/\|›»>→▸▶❯‹❮←";
        var joined = new List<StringBuilder>();
        var open = false;
        foreach (var (at, line) in lines.Index())
        {
            var starts = Signs.Contains(line[0]);
            if (at < Top && joined.Count > 0 && line.Length <= 40 && (open || (starts && joined[^1].Length <= 60)))
                joined[^1].Append(' ').Append(line);
            else
                joined.Add(new StringBuilder(line));
            open = line.Length <= 40 && Signs.Contains(line[^1]) && !line.AsSpan().ContainsAny(".@<«");
        }
        return [.. joined.Select(line => line.ToString())];
    }

    // After a whole word in small letters, unlike "Dr. Velde" and "vs. Oster".
    [GeneratedRegex(@"\s\p{Ll}{4,30}\.\s\P{Ll}", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex InnerSentenceEnd();

    /// <summary>Matches the bullet or number of a list's item.</summary>
    [GeneratedRegex(@"^(?:[•◦▪●‣·*–-]|\d{1,2}[.)])\s+(?=\S)", RegexOptions.None, RegexTimeout.Milliseconds)]
    public static partial Regex ListItem();
}
