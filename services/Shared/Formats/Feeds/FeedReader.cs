using System.Net;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Feeds;

/// <summary>
/// Recognises the format of a feed (RSS, Atom, JSON Feed) and reads it. A faulty item does not affect the others.
/// </summary>
internal static partial class FeedReader
{
    /// <summary>Largest number of items that are read from one document.</summary>
    public const int MaxItems = 1_000;

    /// <summary>Largest number of author names that are read from one item.</summary>
    public const int MaxNames = 50;

    /// <summary>Largest number of topics that are read from one item.</summary>
    public const int MaxTopics = 200;

    /// <summary>Largest number of links, and of enclosures, that are read from one item or feed.</summary>
    public const int MaxLinks = 200;

    /// <summary>Length limit of a name, topic or credit in characters, markup included.</summary>
    public const int MaxShortText = 2_000;

    /// <summary>Length limit of a title or description in characters, markup included.</summary>
    public const int MaxLongText = 20_000;

    /// <summary>
    /// Reads a feed. An item without a title gets one from its text or its media. Items that have nothing at all are
    /// dropped; one that has only an address stays, since its page may say more.
    /// </summary>
    /// <param name="content">The document as fetched.</param>
    /// <param name="contentType">Value of the header <c>Content-Type</c>.</param>
    /// <param name="address">Address of the document, and base of its relative addresses.</param>
    public static Result<ParsedFeed> Read(ReadOnlyMemory<byte> content, string? contentType, Uri address) =>
        ReadUnfiltered(content, contentType, address)
            .Then<ParsedFeed>(feed => FeedItemCleaner.Clean(feed, feed.Title ?? address.Host));

    /// <summary>Reads a feed like <see cref="Read"/>, but keeps every item as it was found.</summary>
    public static Result<ParsedFeed> ReadUnfiltered(ReadOnlyMemory<byte> content, string? contentType, Uri address)
    {
        var text = DocumentDecoder.Decode(content.Span, contentType);
        if (JsonFeedReader.IsJson(text))
            return WithFormat(
                JsonFeedReader.Read(text, address),
                JsonFeedReader.IsJsonObject(text) ? "JSON Feed" : "WordPress"
            );
        if (FindAnswerWithoutFeed(text) is { } answer)
            return answer;
        // PHP and the like may write warnings, with tags of their own, before the feed.
        var tag = FeedElement().Match(text, 0, Math.Min(text.Length, 100_000));
        if (tag.Success && new DoctypeGuard().FindThreat(text.AsSpan(0, tag.Index), text) is { } refused)
            return refused;
        return LenientXmlParser
            .Parse(tag.Success ? text[tag.Index..] : text)
            .Then<ParsedFeed>(root =>
                ReadXml(root, address) is var feed
                && !feed.Ok
                && root.Annotation<LenientXmlParser.Truncation>() is { IsTooLong: true }
                    ? new Problem($"The feed has more than {LenientXmlParser.MaxNodes:N0} tags and no item among them.")
                    : feed
            );
    }

    // Tells an operator what an address answers with instead of a feed: nothing, a text or a web page.
    private static Problem? FindAnswerWithoutFeed(string text)
    {
        var firstElement = SkipProlog(text);
        if (firstElement.Length == 0)
            return new Problem(
                (
                    PlainText.ToLine(text, 100) is { } answer && !answer.StartsWith('<')
                        ? $"The URL returns the text “{answer}”"
                        : "The URL returns an empty document"
                ) + "; a feed in RSS, Atom or JSON Feed is expected."
            );
        // "Sign in", "Just a moment…"
        var title = PageTitle().Match(text, 0, Math.Min(text.Length, 20_000)).Groups["title"].Value;
        return HtmlElement().IsMatch(firstElement)
            ? new Problem(
                $"The URL returns a web page{Quote(title)}, not a feed; give the URL of the site's RSS or "
                    + "Atom feed, which its pages usually name in <link rel=\"alternate\">."
            )
            : null;
    }

    /// <summary>Quotes an answer in parentheses; empty if it says nothing, or much.</summary>
    public static string Quote(string? html) => CleanShortText(html) is { Length: <= 150 } text ? $" (“{text}”)" : "";

    private static Result<ParsedFeed> ReadXml(XElement root, Uri address) =>
        root.Name.LocalName.ToLowerInvariant() switch
        {
            "rss" or "channel" => WithFormat(
                Rss20Reader.Read(root, address),
                $"RSS {PlainText.ToLine(root.Attribute("version")?.Value, 10) ?? "2.0"}"
            ),
            "rdf" => WithFormat(Rss10Reader.Read(root, address), "RSS 1.0"),
            "feed" => WithFormat(
                AtomReader.Read(root, address),
                root.Attribute("version")?.Value == "0.3" ? "Atom 0.3" : "Atom 1.0"
            ),
            // An entry may be a document of its own (RFC 4287, section 2).
            "entry" => WithFormat(
                AtomReader.Read(new XElement(root.Name.Namespace + "feed", root), address),
                "Atom 1.0"
            ),
            "html" or "body" or "head" => new Problem(
                "The URL returns a web page, not a feed; give the URL of the site's RSS or Atom feed."
            ),
            var other => ForeignFormat.FindXml(other)
                ?? new Problem(
                    $"The document is <{PlainText.Truncate(root.Name.LocalName, 40)}>"
                        + Quote(LenientXmlParser.ToHtml(root))
                        + ", which is no feed that is known; RSS, Atom and JSON Feed are read."
                ),
        };

    private static Result<ParsedFeed> WithFormat(Result<ParsedFeed> feed, string format) =>
        feed.Then<ParsedFeed>(read => read with { Format = format });

    /// <summary>
    /// Reads the first <see cref="MaxItems"/> items. An item that is cut off by the end of a truncated feed is dropped.
    /// </summary>
    public static (IReadOnlyList<ArticleDraft> Items, IReadOnlyList<string> Dropped) ReadItems(
        IEnumerable<XElement> elements,
        Func<XElement, ArticleDraft> read
    )
    {
        var drafts = new List<ArticleDraft>();
        var dropped = new List<string>();
        var count = 0;
        foreach (var element in elements)
        {
            ReadingBudget.ThrowIfExceeded();
            count++;
            if (element.Annotation<LenientXmlParser.Truncation>() is { } truncation)
                dropped.Add(truncation.IsTooLong ? DescribeTooLong(count) : DescribeTruncated(count));
            else if (DescribeHeld(element) is { } reason)
                dropped.Add($"Item {count} {reason}");
            else if (count <= MaxItems)
                drafts.Add(ItemEmbargo.AddTo(read(element), element));
        }
        if (count > MaxItems)
            dropped.Add(DescribeExcess(count));
        return (drafts, dropped);
    }

    // Reasons of the source itself to show an item to nobody.
    private static string? DescribeHeld(XElement item) =>
        item.Elements().Any(text => PasswordForm().IsMatch(text.Value)) ? "is protected by a password at its source."
        // RFC 5023, section 13.1.1
        : item.Elements()
            .Where(child => child.Name.LocalName == "control")
            .Elements()
            .Any(draft => draft.Name.LocalName == "draft" && draft.Value.Trim() == "yes")
            ? "is a draft at its source."
        // Exports of Blogger list comments, templates and settings between the posts.
        : item.Elements()
            .Any(category =>
                category.Attribute("scheme")?.Value.EndsWith("#kind", StringComparison.Ordinal) == true
                && category.Attribute("term")?.Value.Split('#')[^1] is "comment" or "template" or "settings"
            )
            ? "is a comment, a template or a setting of its blog."
        // Media RSS, "media:status"
        : item.Elements().FirstOrDefault(child => child.Name.LocalName == "status")?.Attribute("state")?.Value.Trim()
            is "blocked"
                or "deleted"
            ? "is blocked or deleted at its source."
        : null;

    private static string DescribeTooLong(int item) =>
        $"Item {item} and later ones were not read: the feed has more than {LenientXmlParser.MaxNodes:N0} tags.";

    /// <summary>Explains that a feed breaks off within an item, by its number from 1.</summary>
    public static string DescribeTruncated(int item) =>
        $"Item {item} is not whole: the feed ends in the middle of it. Later ones are missing.";

    /// <summary>Explains that a feed has more items than <see cref="MaxItems"/>.</summary>
    public static string DescribeExcess(int count) =>
        $"{count - MaxItems} items beyond the first {MaxItems:N0} were not read.";

    /// <summary>
    /// Decodes markup that was escaped once more than the format asks for, so that readers would see its tags.
    /// </summary>
    public static string DecodeMarkup(string html)
    {
        html = RemoveSectionMarks(html);
        return !html.Contains('<') && EscapedMarkup().IsMatch(html) ? WebUtility.HtmlDecode(html) : html;
    }

    // The marks of a CDATA section that was escaped, or stands within another.
    private static string RemoveSectionMarks(string html) =>
        html.Contains("<![CDATA[", StringComparison.Ordinal)
            ? html.Replace("<![CDATA[", "", StringComparison.Ordinal).Replace("]]>", "", StringComparison.Ordinal)
            : html;

    /// <summary>Cleans a name, topic or credit, cut to <see cref="MaxShortText"/> before.</summary>
    public static string? CleanShortText(string? html) =>
        HtmlCleaner.ExtractText(WhiteSpace.TakeStart(html, MaxShortText));

    /// <summary>Cleans a title or description, cut to <see cref="MaxLongText"/> before.</summary>
    public static string? CleanLongText(string? html) =>
        html is null
            ? null
            : CleanPlainText(TitleText.Read(RemoveSectionMarks(WhiteSpace.TakeStart(html, MaxLongText)!)));

    /// <summary>
    /// Cleans a title or description that is no HTML. References to characters (<c>&amp;#8217;</c>, <c>&amp;amp;</c>)
    /// are decoded all the same, since nobody means them to be read.
    /// </summary>
    /// <param name="text">The text.</param>
    /// <param name="hasNames">Whether names are decoded too. Atom says what is plain, so they are meant there.</param>
    public static string? CleanPlainText(string? text, bool hasNames = true) =>
        text is null
            ? null
            : PlainText.ToLine(
                CharacterReference()
                    .Replace(WhiteSpace.TakeStart(text, MaxLongText)!, match =>
                        hasNames || match.Groups["last"].Value[0] == '#'
                            ? WebUtility.HtmlDecode("&" + match.Groups["last"].Value)
                            : match.Value
                    )
            );

    /// <summary>The language of an element, from the nearest <c>xml:lang</c>.</summary>
    public static string? FindLanguage(XElement element) =>
        element
            .AncestorsAndSelf()
            .Select(above => above.Attribute(XNamespace.Xml + "lang")?.Value)
            .FirstOrDefault(language => !string.IsNullOrWhiteSpace(language));

    // The document from its first element on, without declarations and comments.
    private static string SkipProlog(string text) =>
        Prolog().Replace(text[..Math.Min(text.Length, 4_000)], "").TrimStart();

    // WordPress sends this form in place of a protected text.
    [GeneratedRegex(
        @"<form\s[^>]*\bpost-password-form\b",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking,
        RegexTimeout.None
    )]
    private static partial Regex PasswordForm();

    [GeneratedRegex(
        @"<(?:[a-z]+:)?(?:rss|feed|rdf|channel)(?=[\s>])",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FeedElement();

    // Some programs escape several times: "&amp;amp;".
    [GeneratedRegex(
        "&(?:amp;)*(?<last>(?:#(?:x[0-9a-f]{2,6}|[0-9]{2,7})|[a-z][a-z0-9]{1,30});)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex CharacterReference();

    // Ends of blocks, breaks, links and pictures. A text that speaks of a tag names others.
    [GeneratedRegex(
        @"&lt;(?:/(?:p|div|h[1-6]|li|blockquote|figure)&gt;|br\s?/?&gt;"
            + @"|(?:a\s(?:[^&<>]{0,99}\s)?href|img\s[^&<>]{0,99}\w)=)",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex EscapedMarkup();

    [GeneratedRegex(
        @"^(?:[^<]|<\?[^>]*>|<!--.*?-->|<!doctype\b[^>\[]*>)*",
        RegexOptions.Singleline | RegexOptions.IgnoreCase,
        RegexTimeout.None
    )]
    private static partial Regex Prolog();

    [GeneratedRegex(
        @"<title\b[^<>]{0,200}>(?<title>[^<]{1,500})</title>",
        RegexOptions.IgnoreCase,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex PageTitle();

    [GeneratedRegex(@"^<(?:html|head|body)\b", RegexOptions.IgnoreCase, RegexTimeout.Milliseconds)]
    private static partial Regex HtmlElement();
}
