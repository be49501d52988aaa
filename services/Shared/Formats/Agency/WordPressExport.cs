using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Prepares an export of WordPress (WXR 1.0 to 1.2) so that it reads like any RSS feed. Only published posts are
/// articles: drafts, private posts, menus and revisions stand in the same list.
/// </summary>
internal static partial class WordPressExport
{
    private static readonly XNamespace Media = "http://search.yahoo.com/mrss/";

    /// <summary>Whether a feed is such an export.</summary>
    public static bool IsExport(XElement root) => XmlElements.FindDescendant(root, "wxr_version") is not null;

    /// <summary>Removes what is no article, and puts authors' names, paragraphs and pictures in place.</summary>
    /// <returns>Reasons for what was removed.</returns>
    public static IReadOnlyList<string> Prepare(XElement root)
    {
        var authors = XmlElements
            .FindDescendants(root, "author")
            .Select(author =>
                (
                    Login: XmlElements.GetText(XmlElements.FindChild(author, "author_login")),
                    Name: XmlElements.GetText(XmlElements.FindChild(author, "author_display_name"))
                )
            )
            .Where(author => author is { Login: not null, Name: not null })
            .DistinctBy(author => author.Login)
            .ToDictionary(author => author.Login!, author => author.Name!);
        var items = XmlElements.FindDescendants(root, "item").ToList();
        var pictures = items
            .Where(item => ReadText(item, "post_type") == "attachment" && ReadText(item, "attachment_url") is not null)
            .DistinctBy(item => ReadText(item, "post_id"))
            .ToDictionary(item => ReadText(item, "post_id") ?? "", item => ReadText(item, "attachment_url")!);
        var (unpublished, pages) = (0, 0);
        foreach (var item in items)
        {
            ReadingBudget.ThrowIfExceeded();
            var isPost = ReadText(item, "post_type") is null or "post";
            var isPublic = ReadText(item, "status") is null or "publish" && ReadText(item, "post_password") is null;
            if (!isPost || !isPublic)
            {
                unpublished += isPost ? 1 : 0;
                pages += ReadText(item, "post_type") == "page" ? 1 : 0;
                item.Remove();
                continue;
            }
            foreach (var creator in XmlElements.FindChildren(item, "creator"))
                if (authors.TryGetValue(creator.Value.Trim(), out var name))
                    creator.Value = name;
            foreach (var content in XmlElements.FindChildren(item, "encoded"))
                content.Value = WriteParagraphs(content.Value);
            var thumbnail = XmlElements
                .FindChildren(item, "postmeta")
                .Where(meta => ReadText(meta, "meta_key") == "_thumbnail_id")
                .Select(meta => ReadText(meta, "meta_value"))
                .FirstOrDefault();
            if (thumbnail is not null && pictures.TryGetValue(thumbnail, out var address))
                item.Add(
                    new XElement(Media + "content", new XAttribute("url", address), new XAttribute("medium", "image"))
                );
        }
        return
        [
            .. unpublished > 0
                ? [$"{unpublished} posts that are not published in WordPress (drafts, planned, private) were left out."]
                : Array.Empty<string>(),
            .. pages > 0
                ? [$"Pages of WordPress ({pages}), such as an imprint, were left out; only posts are articles."]
                : Array.Empty<string>(),
        ];
    }

    // The editor stores paragraphs as lines, and captions and galleries as codes in square brackets.
    private static string WriteParagraphs(string content)
    {
        var html = RemoveCodes(content.ReplaceLineEndings("\n"), removed: []);
        // WordPress shows the film, sound or post whose address stands alone in a line.
        html = AddressLine().Replace(html, "<a href=\"${address}\">${address}</a>");
        if (Paragraph().IsMatch(html))
            return html;
        return string.Concat(
            EmptyLine()
                .Split(html.ReplaceLineEndings("\n").Trim())
                .Where(block => !string.IsNullOrWhiteSpace(block))
                .Select(block => Block().IsMatch(block) ? block : $"<p>{block.Trim().Replace("\n", "<br>")}</p>")
        );
    }

    /// <summary>
    /// Removes codes in square brackets, which WordPress replaces on its own pages only. A picture with a caption
    /// becomes a figure.
    /// </summary>
    /// <param name="html">The text of a post.</param>
    /// <param name="removed">Receives the codes that were removed.</param>
    public static string RemoveCodes(string html, List<string> removed)
    {
        if (!html.Contains('['))
            return html;
        html = Caption().Replace(html, "<figure>${picture}<figcaption>${text}</figcaption></figure>");
        var closed = Shortcode().Matches(html).Select(code => code.Groups["closed"].Value).ToHashSet();
        return Shortcode()
            .Replace(html, code =>
            {
                if (code.Groups["bare"] is { Success: true } bare && !closed.Contains(bare.Value))
                    return code.Value;
                removed.Add(code.Value);
                return "";
            });
    }

    private static string? ReadText(XElement item, string name) =>
        XmlElements.GetText(XmlElements.FindChild(item, name));

    [GeneratedRegex(
        @"\[caption\b[^\]]{0,500}\]\s?(?<picture>(?:<a\b[^>]{0,2000}>\s?)?<img\b[^>]{0,2000}>(?:\s?</a>)?)(?<text>[^\[]{0,2000})\[/caption\]",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Caption();

    // A code has an end or attributes, or is a gallery on a line of its own. Other words in brackets are text: "[sic]",
    // "[video assistant referee]".
    [GeneratedRegex(
        @"\[(?:/(?<closed>[a-z][\w-]{1,40})|(?<=(?:^|[>\n])\[)(?:gallery|playlist)(?=\](?:$|[<\r\n]))"
            + @"|(?<bare>[a-z][\w-]{1,40})"
            + @"|(?:[a-z][\w-]{0,40}\s{1,3}[\w-]{1,40}=[""'“”&]"
            + @"|(?:gallery|audio|video|[a-z]{1,20}_\w{1,40})\s[\w-]{1,40}=)"
            + @"[^\[\]]{0,2000})\]",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Shortcode();

    [GeneratedRegex(
        @"(?<=^|>)[ \t]*(?<address>https?://[^\s<>""']{4,2000})[ \t]*(?=$|</(?:p|div|figure)>)",
        RegexOptions.IgnoreCase | RegexOptions.Multiline,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex AddressLine();

    [GeneratedRegex(@"<p\b", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex Paragraph();

    [GeneratedRegex(
        @"^\s*<(?:/?(?:div|section|h[1-6]|ul|ol|table|blockquote|figure|pre|hr|iframe)\b|!--)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Block();

    [GeneratedRegex(@"\n[ \t]*\n\s*", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex EmptyLine();
}
