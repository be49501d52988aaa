using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;
using LineKind = Broadsheet.Formats.SavedText.SavedTextBody.LineKind;

namespace Broadsheet.Formats.SavedText;

/// <summary>
/// Writes the body of a page saved as text: sentences as paragraphs, short lines between them as subheads, verses or
/// lists. Boxes with links to other articles are left out.
/// </summary>
internal sealed partial class SavedTextBodyWriter(List<string> lines, LineKind[] kinds, int start, int end)
{
    private readonly StringBuilder html = new();
    private readonly StringBuilder text = new();

    // Short lines of which the next sentence tells whether they belong to the article.
    private readonly List<string> shortLines = [];

    // Whether the last line ended with a colon, so that a list follows.
    private bool isListIntroduced;
    private bool isInLinkBox;

    /// <summary>Writes the lines from start to end as HTML, and the sentences and items as text.</summary>
    public (string Html, string Text) Write()
    {
        var lastSentence = end > start ? Array.LastIndexOf(kinds, LineKind.Sentence, end - 1, end - start) : -1;
        for (var at = start; at < end; at++)
            switch (kinds[at])
            {
                case LineKind.Short when !isInLinkBox:
                    shortLines.Add(lines[at]);
                    break;
                case LineKind.Item when !isInLinkBox:
                    var items = new List<string>();
                    for (; at < end && kinds[at] == LineKind.Item; at++)
                        items.Add(lines[at]);
                    at--;
                    // A list below the last sentence has links, unless its items are sentences.
                    if (
                        items.Exists(SavedTextBody.IsSentence)
                        || (lastSentence > at && (html.Length > 0 || shortLines.Count > 0))
                        || isListIntroduced
                    )
                        WriteList(items);
                    break;
                // A question among links is the headline of another article.
                case LineKind.Sentence
                    when !isInLinkBox || SavedTextLines.CountWords(lines[at]) > 10 || lines[at].EndsWith('.'):
                    WriteSentence(lines[at]);
                    break;
                case LineKind.LinkBoxHeading or LineKind.EndOfArticle or LineKind.Address:
                    shortLines.Clear();
                    isInLinkBox = true;
                    break;
            }
        return (html.ToString().TrimEnd('\n'), text.ToString());
    }

    private void WriteSentence(string line)
    {
        WriteShortLines();
        html.Append(HtmlCleaner.ToParagraph(line)).Append('\n');
        text.Append(line).Append('\n');
        isListIntroduced = line.EndsWith(':');
        isInLinkBox = false;
    }

    // One short line above a sentence is a subhead. Several are verses, a table or a list, and stay unchanged.
    private void WriteShortLines()
    {
        foreach (var line in shortLines)
            html.Append(
                    shortLines.Count == 1 && SavedTextLines.CountWords(line) <= 14
                        ? $"<h2>{HtmlCleaner.Escape(line)}</h2>"
                        : HtmlCleaner.ToParagraph(line)
                )
                .Append('\n');
        shortLines.Clear();
    }

    private void WriteList(List<string> items)
    {
        WriteShortLines();
        // A single line with a dash is speech, not a list.
        if (items.Count == 1 && items[0][0] is '–' or '-')
            html.Append(HtmlCleaner.ToParagraph(items[0])).Append('\n');
        else
        {
            var name = items.TrueForAll(item => char.IsDigit(item[0])) ? "ol" : "ul";
            html.Append('<').Append(name).Append('>');
            foreach (var item in items)
                html.Append("<li>").Append(HtmlCleaner.Escape(ItemSign().Replace(item, ""))).Append("</li>");
            html.Append("</").Append(name).Append(">\n");
        }
        foreach (var item in items)
            text.Append(item).Append('\n');
        isListIntroduced = items[^1].EndsWith(':');
    }

    [GeneratedRegex(@"^(?:[•◦▪●‣·*–-]|\d{1,2}[.)])\s+", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex ItemSign();
}
