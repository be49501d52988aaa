using System.Text;

namespace Broadsheet.Text.Html;

/// <summary>
/// Converts plain text to HTML. Empty lines separate paragraphs. If there are none, each line is a paragraph, unless
/// the lines have a fixed width. At least two items below one another become a list. A dash also begins speech, so it
/// makes a list only after a colon.
/// </summary>
internal static class TextParagraphs
{
    // The others also occur within texts, so a space must follow them.
    private const string Bullets = "•◦▪●‣";
    private const string OtherSigns = "·*-–";
    private const string Dashes = "-–";
    private const int FewestItems = 2;

    // Characters in a full line of a teleprinter or an e-mail.
    private const int MinFullLine = 50;
    private const int MaxFullLine = 80;

    /// <summary>Converts a text whose special characters are escaped.</summary>
    public static string ToHtml(string text)
    {
        var lines = text.ReplaceLineEndings("\n").Trim().Split('\n');
        var isWrapped = Array.Exists(lines, string.IsNullOrWhiteSpace);
        var isTyped = !isWrapped && IsTyped(lines);
        var html = new StringBuilder(text.Length + 16);
        var paragraph = new List<string>();
        var lastLine = "";
        for (var at = 0; at < lines.Length; at++)
        {
            if (IsItem(lines[at]) && TakeItems(lines, at, lastLine, out var next) is { Count: >= FewestItems } items)
            {
                EndParagraph();
                html.Append("<ul>").AppendJoin("", items.Select(item => $"<li>{item}</li>")).Append("</ul>");
                (at, lastLine) = (next - 1, "");
                continue;
            }
            if (!string.IsNullOrWhiteSpace(lines[at]))
                paragraph.Add(lastLine = lines[at]);
            if (isWrapped ? string.IsNullOrWhiteSpace(lines[at]) : !(isTyped && IsContinued(lines, at)))
                EndParagraph();
        }
        EndParagraph();
        return html.ToString();

        void EndParagraph()
        {
            if (paragraph.Count > 0)
                html.Append("<p>").AppendJoin('\n', paragraph).Append("</p>");
            paragraph.Clear();
        }
    }

    // A text with lines of a fixed width breaks them within its sentences.
    private static bool IsTyped(string[] lines) =>
        Array.TrueForAll(lines, line => line.Length <= MaxFullLine)
        && lines.Where((_, at) => IsContinued(lines, at) && char.IsLower(lines[at + 1][0])).Any();

    private static bool IsContinued(string[] lines, int at) =>
        lines[at].Length >= MinFullLine && at + 1 < lines.Length && !char.IsWhiteSpace(lines[at + 1][0]);

    private static bool IsItem(string line) =>
        line.AsSpan().Trim() is [var sign, var next, ..]
        && (
            Bullets.Contains(sign, StringComparison.Ordinal)
            || char.IsWhiteSpace(next) && OtherSigns.Contains(sign, StringComparison.Ordinal)
        );

    // The items from a line on that have its sign. An indented line continues its item, and empty lines may separate
    // items.
    private static List<StringBuilder> TakeItems(string[] lines, int start, string lineBefore, out int next)
    {
        var sign = lines[start].TrimStart()[0];
        var items = new List<StringBuilder>();
        next = start;
        if (Dashes.Contains(sign, StringComparison.Ordinal) && !lineBefore.TrimEnd().EndsWith(':'))
            return items;
        for (var at = start; at < lines.Length; at++)
        {
            if (string.IsNullOrWhiteSpace(lines[at]))
                continue;
            if (IsItem(lines[at]) && lines[at].TrimStart()[0] == sign)
                items.Add(new StringBuilder(lines[at].TrimStart()[1..].Trim()));
            else if (at == next && char.IsWhiteSpace(lines[at][0]))
                items[^1].Append(' ').Append(lines[at].Trim());
            else
                break;
            next = at + 1;
        }
        return items;
    }
}
