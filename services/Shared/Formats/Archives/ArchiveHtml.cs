using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Archives;

/// <summary>Writes and reads small pieces of HTML. The body is parsed and sanitised once, later.</summary>
internal static partial class ArchiveHtml
{
    public static string Attribute(string name, string? value) =>
        value is null ? "" : $" {name}=\"{HtmlCleaner.Escape(value)}\"";

    public static string Image(string? url, string? alt) => $"<img{Attribute("src", url)}{Attribute("alt", alt)}>";

    public static string Figure(string html, string? captionHtml) =>
        string.IsNullOrWhiteSpace(captionHtml)
            ? $"<figure>{html}</figure>"
            : $"<figure>{html}<figcaption>{captionHtml.Trim()}</figcaption></figure>";

    public static string Link(string url, string? text = null) =>
        $"<a{Attribute("href", url)}>{HtmlCleaner.Escape(text ?? url)}</a>";

    /// <summary>A <c>video</c> or <c>audio</c> element.</summary>
    public static string Player(string kind, string? url, string? title = null, string? poster = null) =>
        $"<{kind}{Attribute("src", url)}{Attribute("title", title)}{Attribute("poster", poster)}></{kind}>";

    /// <summary>The decoded value of an attribute of a tag; null if it is missing or empty.</summary>
    public static string? FindAttribute(string tag, string name) =>
        AttributePattern()
            .Matches(tag)
            .FirstOrDefault(match => match.Groups["name"].Value.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?.Groups["value"]
            .Value
            is { Length: > 0 } value
            ? WebUtility.HtmlDecode(value)
            : null;

    /// <summary>The first words of a text, without the cost of parsing it.</summary>
    public static string? ExtractStart(string html, int length)
    {
        var text = Tag()
            .Replace(html[..Math.Min(html.Length, 8 * length)], tag => tag.Groups["inline"].Success ? "" : " ")
            .TrimStart();
        return PlainText.ToLine(WebUtility.HtmlDecode(text[..Math.Min(text.Length, length)]));
    }

    [GeneratedRegex(
        """(?<![\w:-])(?<name>[\w:-]+)\s*=\s*(?:"(?<value>[^"]*)"|'(?<value>[^']*)'|(?<value>[^\s"'>]+))""",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AttributePattern();

    [GeneratedRegex(
        @"<(?:script|style)\b.*?(?:</s(?:cript|tyle)>|\z)|<!--.*?(?:-->|\z)"
            + @"|</?(?:(?<inline>a|b|i|em|strong|span)\b|[a-z])[^<>]*(?:>|\z)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Tag();
}
