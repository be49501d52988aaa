using System.Net;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Text;

/// <summary>Reads a headline or a summary whose format does not say whether it is plain text or HTML.</summary>
internal static class TitleText
{
    /// <summary>
    /// The text as one line. Angle brackets that close no element are text: <c>Acme &lt;ACM.N&gt;</c>.
    /// </summary>
    public static string? Read(string? text) =>
        text is null || !text.Contains('<') || IsMarkup(text)
            ? HtmlCleaner.ExtractText(text)
            : PlainText.ToLine(WebUtility.HtmlDecode(text));

    /// <summary>Whether a text ends an element, or has one of those that need no end.</summary>
    public static bool IsMarkup(string text) =>
        new[] { "</", "/>", "<br>", "<p>", "<img ", "<a href", "<!", "<?", "<script" }.Any(mark =>
            text.Contains(mark, mark is "<p>" ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase)
        );
}
