using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>
/// Writes what the classic editor leaves to WordPress: an empty line ends a paragraph, a line feed is a break, and a
/// URL alone in its line is an embed. A carriage return is mere white space.
/// </summary>
internal static partial class ClassicParagraphs
{
    public static string Write(string html)
    {
        html = PageBreak().Replace(html, "\n\n");
        var (written, at) = (new StringBuilder(html.Length + 64), 0);
        var (isAfterBlock, isAfterBreak, isInLink) = (true, false, false);
        foreach (Match tag in Markup().Matches(html))
        {
            var name = tag.Groups["name"].Value.ToUpperInvariant();
            var isBlock = HtmlTags.BlockTags.Contains(name);
            AppendText(html[at..tag.Index], isBlock, name == "BR");
            written.Append(tag.Value);
            at = tag.Index + tag.Length;
            (isAfterBlock, isAfterBreak) = (isBlock, name == "BR");
            isInLink = name == "A" ? tag.Value[1] != '/' : isInLink;
        }
        AppendText(html[at..], isBeforeBlock: true, isBeforeBreak: false);
        // The sanitiser gives loose text its paragraph, but takes a text without any tag for plain text.
        return written.Length == 0 ? "" : $"<div>{written.Replace('\r', '\n')}</div>";

        void AppendText(string text, bool isBeforeBlock, bool isBeforeBreak)
        {
            if (!isInLink && text.Contains("http", StringComparison.Ordinal))
                text = LinkUrls(text, isAfterBlock || isAfterBreak, isBeforeBlock || isBeforeBreak);
            text = isAfterBlock ? text.TrimStart('\n', ' ', '\t') : text;
            text = isBeforeBlock ? text.TrimEnd('\n', ' ', '\t') : text;
            if (text.Contains('\n'))
                text = LineEnds()
                    .Replace(text, ends => ends.ValueSpan.Count('\n') > 1 ? "<p>"
                        : isAfterBreak && text.AsSpan(0, ends.Index).IsWhiteSpace() ? " "
                        : "<br>");
            written.Append(text);
        }
    }

    private static string LinkUrls(string text, bool beginsLine, bool endsLine) =>
        UrlLine()
            .Replace(text, line =>
                (line.Index == 0 && !beginsLine) || (line.Index + line.Length == text.Length && !endsLine)
                    ? line.Value
                    : $"<p>{ArchiveHtml.Link(WebUtility.HtmlDecode(line.Value.Trim()))}</p>"
            );

    [GeneratedRegex(@"<!--(?:nextpage|noteaser|more\b[^<>]{0,200})-->", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex PageBreak();

    // Line ends in these elements are part of their content.
    [GeneratedRegex(
        @"<(?<name>pre|script|style|textarea)\b.*?(?:</(?:pre|script|style|textarea)>|\z)|<!--.*?(?:-->|\z)"
            + @"|</?(?<name>[a-z][\w-]*)[^<>]*>",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Markup();

    [GeneratedRegex(@"\n[ \t\n]*", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex LineEnds();

    [GeneratedRegex(
        @"(?<=\A|[\r\n])[ \t]*https?://[^\s<>""]{4,2000}[ \t]*(?=\z|[\r\n])",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex UrlLine();
}
