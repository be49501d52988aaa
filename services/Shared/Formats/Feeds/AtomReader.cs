using System.Text;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Feeds;

/// <summary>Reads Atom 1.0 (RFC 4287) and 0.3, which differ only in the names of some elements.</summary>
internal static class AtomReader
{
    private static readonly XNamespace Dc = "http://purl.org/dc/elements/1.1/";

    public static Result<ParsedFeed> Read(XElement root, Uri address)
    {
        var rights = ReadPlainText(FeedElements.FindChild(root, "rights") ?? FeedElements.FindChild(root, "copyright"));
        var (items, dropped) = FeedReader.ReadItems(FeedElements.FindChildren(root, "entry"), entry =>
            ReadEntry(entry, address, root)
        );
        // RFC 6721: entries that were deleted.
        var deleted = root.Elements()
            .Where(element => element.Name.LocalName == "deleted-entry")
            .Select(element => new ArticleDraft
            {
                Guid = PlainText.ToLine(element.Attribute("ref")?.Value),
                Updated = DateParser.Parse(element.Attribute("when")?.Value),
                Status = ArticleStatus.Withdrawn,
            })
            .Where(draft => draft.Guid is not null)
            .Take(FeedReader.MaxItems);
        return new ParsedFeed
        {
            Title = ReadPlainText(FeedElements.FindChild(root, "title")),
            Language = FeedReader.FindLanguage(root),
            Home = ResolveLink(FindLink(root, "alternate"), address),
            Self = ResolveLink(FindLink(root, "self"), address),
            Hubs = [.. FindLinks(root, "hub").Select(link => ResolveLink(link, address)).OfType<Uri>()],
            Rights = rights,
            Items = [.. items, .. deleted],
            Dropped = dropped,
        };
    }

    private static ArticleDraft ReadEntry(XElement entry, Uri address, XElement feed)
    {
        var content = FeedElements.FindChild(entry, "content");
        // Some programs write the names of RSS.
        var summary = FeedElements.FindChild(entry, "summary") ?? FeedElements.FindChild(entry, "description");
        var contentHtml = ReadHtml(content);
        var bodyElement = contentHtml is null ? summary : content;
        var enclosures = FindLinks(entry, "enclosure")
            .Select(link => new FeedEnclosure(
                ResolveLink(link, address)?.AbsoluteUri,
                link.Attribute("type")?.Value,
                link.Attribute("length")?.Value
            ));
        var html = contentHtml ?? ReadHtml(summary);
        var media = MediaRssReader.Read(entry, enclosures, address, hasText: html is not null);
        var authors = FeedElements.FindChildren(entry, "author").Concat(entry.Elements(Dc + "creator")).ToList();
        // An entry without an author inherits those of atom:source if it was copied from another feed, else those of
        // this feed (sections 4.2.1, 4.2.11).
        var source = FeedElements.FindChild(entry, "source");
        if (authors.Count == 0)
            authors = [.. FeedElements.FindChildren(source ?? feed, "author")];
        return new ArticleDraft
        {
            Guid = FeedElements.GetText(FeedElements.FindChild(entry, "id")),
            Address = (
                FeedElements.FindOriginalLink(entry)
                ?? ResolveLink(FindLink(entry, "alternate"), address)
                ?? (
                    content is null
                        ? null
                        : WebAddress.Resolve(
                            content.Attribute("src")?.Value,
                            FeedElements.ResolveBase(content, address)
                        )
                )
                ?? WebAddress.Resolve(FeedElements.GetText(FeedElements.FindChild(entry, "id")))
            )?.AbsoluteUri,
            Headline = ReadPlainText(FeedElements.FindChild(entry, "title")),
            Standfirst = contentHtml is null ? null : ReadPlainText(summary),
            Body = media.AddLinksTo(html ?? media.Text),
            BodyBase = bodyElement is null ? null : FeedElements.ResolveBodyBase(bodyElement, address),
            Bylines = [.. authors.Take(FeedReader.MaxNames).SelectMany(ReadAuthorNames)],
            Topics =
            [
                .. FeedElements
                    .FindChildren(entry, "category")
                    .Take(FeedReader.MaxTopics)
                    .Where(IsTopic)
                    .Select(category =>
                        PlainText.ToLine(
                            WhiteSpace.TakeStart(
                                category.Attribute("label")?.Value
                                    ?? category.Attribute("term")?.Value
                                    ?? category.Value,
                                FeedReader.MaxShortText
                            )
                        )
                    )
                    .OfType<string>(),
            ],
            FirstPublished = ReadDate(entry, "published")
                ?? ReadDate(entry, "issued")
                ?? ReadDate(entry, "created")
                ?? ReadDate(entry, "pubDate"),
            Updated = ReadDate(entry, "updated") ?? ReadDate(entry, "modified"),
            Language = FeedReader.FindLanguage(content ?? summary ?? FeedElements.FindChild(entry, "title") ?? entry),
            Rights = ReadPlainText(FeedElements.FindChild(entry, "rights")),
            SourceName = source is not null ? ReadPlainText(FeedElements.FindChild(source, "title")) : null,
            Pictures = media.Pictures,
            Videos = media.Videos,
            Audio = media.Audio,
        };
    }

    // Agencies mark the form of an item with a category too: "urn:agency:content:type".
    private static bool IsTopic(XElement category) =>
        category.Attribute("scheme")?.Value.Split(':', '/', '#')[^1].ToLowerInvariant()
            is not ("type" or "profile" or "contributor" or "format");

    // Some feeds write the name without an element of its own, as RSS does.
    private static IEnumerable<string> ReadAuthorNames(XElement author) =>
        RssAuthor.ParseNames(
            ReadPlainText(FeedElements.FindChild(author, "name") ?? (author.HasElements ? null : author))
        );

    // Converts a text construct (section 3.1) or atom:content (section 4.1.3) to HTML.
    private static string? ReadHtml(XElement? element)
    {
        var html =
            ReadTextConstruct(element) is var (text, isHtml) && text is not null
                ? isHtml
                    ? text
                    // Without a type it should be plain text, but many feeds write HTML.
                    : element?.Attribute("type") is null
                    && FeedReader.DecodeMarkup(HtmlCleaner.Escape(text)) is var markup
                    && markup.Contains('<')
                        ? markup
                        : HtmlCleaner.TextToHtml(text)
                : null;
        return string.IsNullOrWhiteSpace(html) ? null : html;
    }

    private static string? ReadPlainText(XElement? element) =>
        ReadTextConstruct(element) is var (text, isHtml) && isHtml
            ? FeedReader.CleanLongText(text)
            : FeedReader.CleanPlainText(text, hasNames: false);

    // The content of an element of type text, html or xhtml. Atom 0.3 marks HTML by its mode or media type. Media types
    // other than text and XML are in base64 (section 4.1.3.3).
    private static (string? Text, bool IsHtml) ReadTextConstruct(XElement? element)
    {
        if (element is null)
            return (null, false);
        var type = element.Attribute("type")?.Value.Trim().ToLowerInvariant() ?? "text";
        var mode = element.Attribute("mode")?.Value.Trim().ToLowerInvariant();
        if (element.HasElements)
            return (LenientXmlParser.ToHtml(element, textIsMarkup: type is "html" or "text/html"), true);
        if (
            mode == "base64"
            || (
                mode is null
                && type.Contains('/')
                && !type.StartsWith("text/", StringComparison.Ordinal)
                && !type.EndsWith("xml", StringComparison.Ordinal)
            )
        )
            return (DecodeBase64(element.Value), true);
        return (element.Value, type is not ("text" or "text/plain") || mode is not null);
    }

    // Null if the data are not text, but a picture or video for example.
    private static string? DecodeBase64(string text)
    {
        var bytes = new byte[text.Length];
        if (!Convert.TryFromBase64String(text, bytes, out var length))
            return null;
        var decoded = Encoding.UTF8.GetString(bytes, 0, length);
        return decoded.AsSpan().IndexOfAny('\uFFFD', '\0') < 0 ? decoded : null;
    }

    private static XElement? FindLink(XElement element, string relation)
    {
        var links = FindLinks(element, relation).ToList();
        return links.Find(link =>
            link.Attribute("type")?.Value.Contains("html", StringComparison.OrdinalIgnoreCase) != false
        ) ?? links.FirstOrDefault();
    }

    // Some feeds write the address between the tags, as RSS does.
    private static Uri? ResolveLink(XElement? link, Uri document) =>
        link is null
            ? null
            : WebAddress.Resolve(
                link.Attribute("href")?.Value ?? FeedElements.GetText(link),
                FeedElements.ResolveBase(link, document)
            );

    // A link without rel is an alternate link (section 4.2.7.2).
    private static IEnumerable<XElement> FindLinks(XElement element, string relation) =>
        FeedElements
            .FindChildren(element, "link")
            .Where(link =>
                (link.Attribute("rel")?.Value ?? "alternate").Equals(relation, StringComparison.OrdinalIgnoreCase)
            )
            .Take(FeedReader.MaxLinks);

    private static DateTimeOffset? ReadDate(XElement entry, string name) =>
        DateParser.Parse(FeedElements.FindChild(entry, name)?.Value);
}
