using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Agency;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Feeds;

/// <summary>
/// Reads RSS 2.0 and 0.9x, with the extensions that newspapers use: Content, Dublin Core, Media RSS, Atom and iTunes.
/// </summary>
internal static class Rss20Reader
{
    private static readonly XNamespace Content = "http://purl.org/rss/1.0/modules/content/";
    private static readonly XNamespace Dc = "http://purl.org/dc/elements/1.1/";
    private static readonly XNamespace DcTerms = "http://purl.org/dc/terms/";
    private static readonly XNamespace Atom = "http://www.w3.org/2005/Atom";
    private static readonly XNamespace Media = "http://search.yahoo.com/mrss/";
    private static readonly XNamespace Xhtml = "http://www.w3.org/1999/xhtml";
    private static readonly XNamespace Itunes = "http://www.itunes.com/dtds/podcast-1.0.dtd";

    // Longest text around the headline in the line that names the origin: "appeared first on" and the site's name.
    private const int MaxOriginWords = 150;

    public static Result<ParsedFeed> Read(XElement root, Uri address)
    {
        var channel = root.Name.LocalName.Equals("channel", StringComparison.OrdinalIgnoreCase)
            ? root
            : FeedElements.FindChild(root, "channel") ?? (FeedElements.FindChild(root, "item") is null ? null : root);
        if (channel is null)
            return new Problem("The feed is RSS without a channel; nothing can be read from it.");
        // Some feeds have a channel for each section, or put their items beside the channel, as RSS 1.0 does.
        var others = channel == root ? [] : FeedElements.FindChildren(root, "channel").Where(other => other != channel);
        return ReadChannel(
            channel,
            others
                .Prepend(channel)
                .SelectMany(section => FeedElements.FindChildren(section, "item"))
                .Concat(channel == root ? [] : FeedElements.FindChildren(root, "item")),
            address,
            _ => null
        );
    }

    /// <summary>Reads a channel with its items.</summary>
    /// <param name="channel">The channel.</param>
    /// <param name="elements">The items, which may be children or siblings of the channel.</param>
    /// <param name="address">Address of the feed.</param>
    /// <param name="identifier">Gives the identifier of an item without a guid.</param>
    public static ParsedFeed ReadChannel(
        XElement channel,
        IEnumerable<XElement> elements,
        Uri address,
        Func<XElement, string?> identifier
    )
    {
        var language = FeedElements.GetText(FeedElements.FindChild(channel, "language"))
            ?? FeedElements.GetText(channel.Element(Dc + "language"))
            ?? FeedReader.FindLanguage(channel);
        var (items, dropped) = FeedReader.ReadItems(elements, item =>
            ReadItem(item, address, language, identifier(item))
        );
        return new ParsedFeed
        {
            Title = FeedReader.CleanLongText(
                FirstFilled(FeedElements.FindChild(channel, "title")?.Value, channel.Element(Dc + "title")?.Value)
            ),
            Language = language,
            Ttl = FeedElements.ParseMinutes(FeedElements.GetText(FeedElements.FindChild(channel, "ttl")))
                ?? FeedElements.ReadUpdateInterval(channel),
            Home = FindLinks(channel, address).LastOrDefault() ?? FindAtomLink(channel, "alternate", address),
            Self = FindAtomLink(channel, "self", address),
            Hubs =
            [
                .. channel
                    .Elements(Atom + "link")
                    .Where(link => link.Attribute("rel")?.Value == "hub")
                    .Take(FeedReader.MaxLinks)
                    .Select(link =>
                        WebAddress.Resolve(link.Attribute("href")?.Value, FeedElements.ResolveBase(link, address))
                    )
                    .OfType<Uri>(),
            ],
            Rights = FeedElements.GetText(FeedElements.FindChild(channel, "copyright"))
                ?? FeedElements.GetText(channel.Element(Dc + "rights")),
            Items = items,
            Dropped = dropped,
        };
    }

    private static ArticleDraft ReadItem(XElement item, Uri documentAddress, string? language, string? identifier)
    {
        var guid = FeedElements.FindChild(item, "guid");
        var sourceName = FeedElements.GetText(FeedElements.FindChild(item, "source"));
        var headline = RemoveSourceName(
            FeedReader.CleanLongText(
                FirstFilled(
                    FeedElements.FindChild(item, "title")?.Value,
                    item.Element(Dc + "title")?.Value,
                    item.Element(Media + "title")?.Value,
                    item.Element(Itunes + "title")?.Value
                )
            ),
            sourceName
        );
        var descriptionElement = FeedElements.FindChild(item, "description");
        var removed = new List<string>();
        var id = FeedElements.GetText(guid) ?? PlainText.ToLine(identifier);
        var address = FindAddress(item, guid, documentAddress);
        var isTextId = id is null && address is null;
        var (bodyElement, body) = FindBody(item, headline, sourceName, removed, isTextId);
        var enclosures = FeedElements
            .FindChildren(item, "enclosure")
            .Select(enclosure => new FeedEnclosure(
                WebAddress.ResolveToText(
                    enclosure.Attribute("url")?.Value ?? FeedElements.GetText(enclosure),
                    FeedElements.ResolveBase(enclosure, documentAddress)
                ),
                enclosure.Attribute("type")?.Value,
                enclosure.Attribute("length")?.Value
            ));
        var media = MediaRssReader.Read(item, enclosures, documentAddress, hasText: body is not null);
        var draft = new ArticleDraft
        {
            Guid = id,
            Address = address?.AbsoluteUri,
            Headline = headline,
            // A description that became the body must not be repeated as the standfirst.
            Standfirst =
                descriptionElement is null || bodyElement == descriptionElement
                    ? null
                    : CleanTeaser(
                        HtmlCleaner.ExtractText(ReadText(descriptionElement, headline, sourceName, removed, isTextId)),
                        headline
                    ),
            Body = media.AddLinksTo(body ?? media.Text),
            BodyBase = FeedElements.ResolveBodyBase(bodyElement ?? item, documentAddress),
            Bylines = [.. ReadAuthors(item)],
            Topics =
            [
                .. ReadTopics(item)
                    .Take(FeedReader.MaxTopics)
                    .Select(FeedReader.CleanShortText)
                    .OfType<string>()
                    .Distinct(),
            ],
            FirstPublished = FeedElements.ReadFirstDate(
                FeedElements.FindChild(item, "pubDate"),
                item.Element(Dc + "date"),
                item.Element(DcTerms + "issued"),
                item.Element(DcTerms + "created"),
                FeedElements.FindChild(item, "date"),
                item.Element(Atom + "published")
            ),
            Updated = FeedElements.ReadFirstDate(item.Element(Atom + "updated"), item.Element(DcTerms + "modified")),
            Language = FirstFilled(
                item.Element(Dc + "language")?.Value,
                FeedReader.FindLanguage(bodyElement ?? item),
                language
            ),
            // The source element names the channel that the item was copied from (RSS 2.0).
            SourceName = sourceName,
            Rights = FeedElements.GetText(item.Element(Dc + "rights")),
            Pictures = media.Pictures,
            Videos = media.Videos,
            Audio = media.Audio,
        };
        return removed.Count == 0
            ? draft
            : draft.AddRemoval("what the blog software added:", string.Join(' ', removed.Distinct()));
    }

    private static Uri? FindAddress(XElement item, XElement? guid, Uri documentAddress)
    {
        // A guid is the item's address, unless isPermaLink is false.
        var permanentLink =
            guid?.Attributes()
                .Any(attribute =>
                    attribute.Name.LocalName.Equals("isPermaLink", StringComparison.OrdinalIgnoreCase)
                    && attribute.Value.Trim().Equals("false", StringComparison.OrdinalIgnoreCase)
                ) == true
                ? null
                : WebAddress.Resolve(FeedElements.GetText(guid));
        var link = FeedElements.FindOriginalLink(item)
            ?? FindLinks(item, documentAddress).LastOrDefault()
            ?? FindAtomLink(item, "alternate", documentAddress)
            ?? FindAtomLink(item, relation: null, documentAddress)
            ?? permanentLink;
        // Some sites link every item to their front page.
        return link?.PathAndQuery == "/" && permanentLink?.PathAndQuery.Length > 1 ? permanentLink : link;
    }

    // The first element that says more than the headline, from the whole text to the summary.
    private static (XElement? Element, string? Html) FindBody(
        XElement item,
        string? headline,
        string? sourceName,
        List<string> removed,
        bool isTextId
    )
    {
        XElement?[] texts =
        [
            .. item.Elements(Content + "encoded"),
            item.Element(Xhtml + "body"),
            FeedElements.FindChild(item, "body"),
            FeedElements.FindChild(item, "fullitem"),
            FeedElements.FindChild(item, "encoded"),
            // Yandex News, and feeds that use the name of Atom's element.
            item.Elements().FirstOrDefault(child => child.Name.LocalName is "full-text" or "fulltext"),
            FeedElements.FindChild(item, "content"),
            FeedElements.FindChild(item, "description"),
            FeedElements.FindChild(item, "summary"),
            item.Element(Dc + "description"),
            item.Element(Atom + "content"),
            item.Element(Atom + "summary"),
            item.Element(Itunes + "summary"),
        ];
        return texts
            .OfType<XElement>()
            .Select(element =>
                (Element: (XElement?)element, Html: ReadText(element, headline, sourceName, removed, isTextId))
            )
            .FirstOrDefault(text => text.Html is not null);
    }

    // Collections of several sources write "Tide rises - The Marsh Post".
    private static string? RemoveSourceName(string? headline, string? sourceName) =>
        sourceName is not null
        && headline?.EndsWith(" - " + sourceName, StringComparison.Ordinal) == true
        && headline.Length > sourceName.Length + 3
            ? headline[..^(sourceName.Length + 3)].TrimEnd()
            : headline;

    // The HTML of a text; null if it says no more than the headline and the source.
    private static string? ReadText(
        XElement element,
        string? headline,
        string? sourceName,
        List<string> removed,
        bool isTextId
    )
    {
        var html = FeedReader.DecodeMarkup(LenientXmlParser.ToHtml(element));
        if (string.IsNullOrWhiteSpace(html))
            return null;
        html = RemoveOriginLine(FeedShortcodes.RemoveCodes(html, removed, isTextId), headline, removed);
        return
            sourceName is not null
            && headline is not null
            && html.Length < FeedReader.MaxShortText
            && HtmlCleaner.ExtractText(html) is { } text
            && text.StartsWith(headline, StringComparison.Ordinal)
            && text[headline.Length..].Trim() == sourceName
            ? null
            : html;
    }

    // WordPress ends each text with "The post HEADLINE appeared first on SITE.", in the language of the site. The page
    // of the article names and links its source already.
    private static string RemoveOriginLine(string html, string? headline, List<string> removed)
    {
        var start = html.LastIndexOf("<p", StringComparison.OrdinalIgnoreCase);
        var end = start < 0 ? -1 : html.IndexOf("</p>", start, StringComparison.OrdinalIgnoreCase);
        if (headline is null || end < 0 || end - start > FeedReader.MaxShortText)
            return html;
        var line = html[start..end];
        if (
            !line.Contains("<a ", StringComparison.OrdinalIgnoreCase)
            || HtmlCleaner.Parse(line) is not { Ok: true, Value: var tree }
            || HtmlCleaner.ExtractText(tree.Body!) is not { } text
            || text.Length > headline.Length + MaxOriginWords
            || tree.QuerySelectorAll("a") is not [var article, _]
            || HtmlCleaner.ExtractText(article) != headline
        )
            return html;
        removed.Add(text);
        return html.Remove(start, end + 4 - start);
    }

    // Blog software cuts a text with "[…]" and names the article and itself behind that.
    private static string? CleanTeaser(string? text, string? headline)
    {
        if (
            text?.Replace("[...]", "[…]") is not { } teaser
            || teaser.LastIndexOf("[…]", StringComparison.Ordinal) is not (> 0 and var cut)
        )
            return text;
        var rest = teaser[(cut + 3)..];
        return rest.Length == 0 || headline is not null && rest.Contains(headline, StringComparison.Ordinal)
            ? teaser[..cut].TrimEnd() + "…"
            : text;
    }

    private static IEnumerable<string?> ReadTopics(XElement item) =>
        [
            .. FeedElements
                .FindChildren(item, "category")
                .Concat(item.Elements(Dc + "subject"))
                .Select(topic => topic.Value),
            .. item.Elements(Media + "category").Select(topic => topic.Attribute("label")?.Value ?? topic.Value),
            .. item.Descendants(Itunes + "category").Select(topic => topic.Attribute("text")?.Value),
            .. item.Elements(Atom + "category")
                .Select(topic => topic.Attribute("label")?.Value ?? topic.Attribute("term")?.Value),
            .. (item.Element(Itunes + "keywords")?.Value ?? "").Split(',', 30),
        ];

    // Links in document order; callers take the last, as most feed readers do. Some feeds write the address into href,
    // as Atom does.
    private static IEnumerable<Uri> FindLinks(XElement parent, Uri document) =>
        FeedElements
            .FindChildren(parent, "link")
            .Where(link => (link.Attribute("rel")?.Value ?? "alternate") == "alternate")
            .Take(FeedReader.MaxLinks)
            .Select(link => (Link: link, Text: FeedElements.GetText(link) ?? link.Attribute("href")?.Value))
            .Where(link => !IsPlaceholder(link.Text))
            .Select(link => WebAddress.Resolve(link.Text, FeedElements.ResolveBase(link.Link, document)))
            .OfType<Uri>();

    // Words that programs write instead of a missing address. They would be read as a relative address.
    private static bool IsPlaceholder(string? link) =>
        link?.Trim().ToLowerInvariant() is "n/a" or "na" or "none" or "null" or "undefined" or "nil" or "-" or "#";

    private static IEnumerable<string> ReadAuthors(XElement item)
    {
        var creators = item.Elements(Dc + "creator")
            .Concat(item.Elements(Dc + "author"))
            .Concat(item.Elements(Atom + "author").Elements(Atom + "name"))
            .Select(creator => creator.Value)
            .ToList();
        if (creators.Count == 0)
            creators =
            [
                .. FeedElements
                    .FindChildren(item, "author")
                    .Select(author => (FeedElements.FindChild(author, "name") ?? author).Value)
                    .Concat(item.Elements(Itunes + "author").Select(author => author.Value))
                    .Take(1),
            ];
        return creators
            .Take(FeedReader.MaxNames)
            .SelectMany(creator => RssAuthor.ParseNames(FeedReader.CleanShortText(creator)));
    }

    private static Uri? FindAtomLink(XElement element, string? relation, Uri document) =>
        element.Elements(Atom + "link").FirstOrDefault(link => link.Attribute("rel")?.Value == relation) is { } found
            ? WebAddress.Resolve(found.Attribute("href")?.Value, FeedElements.ResolveBase(found, document))
            : null;

    private static string? FirstFilled(params IEnumerable<string?> texts) =>
        texts.FirstOrDefault(text => !string.IsNullOrWhiteSpace(text));
}
