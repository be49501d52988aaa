using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Text as a teleprinter lays it out: an indented line starts a paragraph, and rows stay rows.</summary>
internal static partial class TypedText
{
    /// <summary>The paragraphs of some lines, each on one line, and their tables, each with its line breaks.</summary>
    public static IEnumerable<(string Text, bool IsTable)> Split(IReadOnlyList<string> lines)
    {
        var isRow = lines.Select(line => Row().IsMatch(line.Trim())).ToList();
        var (open, isTable) = (new StringBuilder(), false);
        foreach (var (at, line) in lines.Append("").Index())
        {
            var isInTable =
                isRow.ElementAtOrDefault(at) && (isRow.ElementAtOrDefault(at - 1) || isRow.ElementAtOrDefault(at + 1));
            var isStart =
                line.Trim() is [] or ['-' or '*' or '+' or '•', ' ', ..] || line is ['\t', ..] or [' ', ' ', ..];
            if (isInTable != isTable || isStart && !isInTable)
            {
                if (PlainText.ToLine(open.ToString()) is { } text)
                    yield return (isTable ? open.ToString().TrimEnd() : text, isTable);
                open.Clear();
            }
            isTable = isInTable;
            open.Append(line.TrimEnd()).Append('\n');
        }
    }

    // Columns that spaces align, or a short line that ends in a number.
    [GeneratedRegex(@"[^\s.!?](?:\s{3}|\t)|^.{3,40}\s[\d.:-]{0,9}\d$", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Row();
}
