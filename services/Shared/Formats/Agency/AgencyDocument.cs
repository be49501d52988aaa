using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;

namespace Broadsheet.Formats.Agency;

/// <summary>Articles of a document that was sent: a news agency's, a feed, an e-mail or a saved page.</summary>
/// <param name="Items">The articles.</param>
/// <param name="Dropped">Reasons for the items that were left out, one sentence each.</param>
public sealed record AgencyDocument(IReadOnlyList<ArticleDraft> Items, IReadOnlyList<string> Dropped)
{
    private const string TruncationNotice =
        "The document breaks off before its end. What is not whole is left out; send the document again.";

    private static readonly string LengthNotice =
        $"The document has more than {LenientXmlParser.MaxNodes:N0} tags. The items up to there are taken; send the "
        + "others in a document of their own.";

    /// <summary>Pictures that came with the document as files.</summary>
    public IReadOnlyList<AttachedFile> Files { get; init; } = [];

    /// <summary>Reads the response of a polled address: a feed or an agency's document.</summary>
    public static Result<ParsedFeed> ReadFeedOrAgency(ReadOnlyMemory<byte> content, string? contentType, Uri address) =>
        SourcePlace.Assume(SourcePlace.Find(address, null), () =>
        {
            if (Archive.Detect(content.Span) is { } system)
                return Read(DocumentDecoder.Decode(content.Span, contentType))
                    .Then<ParsedFeed>(document => new ParsedFeed
                    {
                        Format = $"{system} export",
                        Items = document.Items,
                        Dropped = document.Dropped,
                    });
            var feed = FeedReader.Read(content, contentType, address);
            if (feed.Ok)
                return feed;
            var text = DocumentDecoder.Decode(content.Span, contentType);
            return FindAgencyFormat(text) is { } format
                ? Read(text)
                    .Then<ParsedFeed>(document => new ParsedFeed
                    {
                        Format = format,
                        Items = document.Items,
                        Dropped = document.Dropped,
                    })
                : DocumentReader.FindForeignFormat(content.ToArray()) ?? feed.Problem;
        });

    /// <summary>
    /// Reads a document in JSON or XML, or a telegram, recognised by its content. The result has at least one article.
    /// </summary>
    public static Result<AgencyDocument> Read(string text)
    {
        if (Archive.DetectText(text) is not null)
            return ArchiveDocument.Read(text);
        return text.AsSpan().TrimStart('\uFEFF').TrimStart() is ['[', ..]
                ? LenientJsonObject.ParseList(text).Then<AgencyDocument>(ReadJson)
            : JsonFeedReader.IsJsonObject(text)
                ? LenientJsonObject
                    .ParseOneOrLines(text)
                    .Then<AgencyDocument>(root => IsJsonFeed(root) ? FeedDocument.ReadJson(text, root) : ReadJson(root))
            : TelegramReader.IsTelegram(text) ? Clean(TelegramReader.Read(text))
            : LenientXmlParser.Parse(text).Then<AgencyDocument>(ReadWholeItems);
    }

    /// <summary>
    /// Whether JSON is of a kind that <see cref="Read"/> knows, and not an article as the API takes it.
    /// </summary>
    internal static bool IsKnownJson(LenientJsonObject root) =>
        NinjsReader.IsNinjs(root)
        || IsJsonFeed(root)
        || ApMediaReader.FindItems(root).Count > 0
        || DigitalwiresReader.FindEntries(root).Count > 0
        || FindNinjsItems(root).Any();

    private static string? FindAgencyFormat(string text)
    {
        if (JsonFeedReader.IsJsonObject(text))
            return LenientJsonObject.Parse(text) is not { Ok: true, Value: var root } ? null
                : ApMediaReader.FindItems(root).Count > 0 ? "AP Media API"
                : DigitalwiresReader.FindEntries(root).Count > 0 ? "dpa-digitalwires"
                : NinjsReader.IsNinjs(root) || FindNinjsItems(root).Any() ? "ninjs"
                : null;
        if (TelegramReader.IsTelegram(text))
            return "telegram";
        return LenientXmlParser.Parse(text) is { Ok: true, Value.Name.LocalName: var name }
            ? name switch
            {
                "nitf" => "NITF",
                "newsMessage" or "newsItem" or "packageItem" => "NewsML-G2",
                "NewsML" => "NewsML 1",
                "RBNews" or "XMLNewsQueuedResponse" => "Ritzau",
                "NOTICIA" => "Europa Press",
                "Publish" => "Jimi",
                _ => null,
            }
            : null;
    }

    // Half a text is never published. The elements in which a document ends lead from its root to the unfinished item.
    private static Result<AgencyDocument> ReadWholeItems(XElement root)
    {
        var end = root;
        while (end is not null && IsTruncated(end) && !IsItem(end.Name.LocalName))
            end = end.Elements().LastOrDefault(IsTruncated);
        var notice =
            root.Annotation<LenientXmlParser.Truncation>()?.IsTooLong == true ? LengthNotice : TruncationNotice;
        if (end == root && IsTruncated(root))
            return new Problem(notice);
        if (end != root)
            end?.Remove();
        return (FeedDocument.IsFeed(root) ? FeedDocument.Read(root) : Clean(ReadXml(root))).Then<AgencyDocument>(
            document => IsTruncated(root) ? document with { Dropped = [notice, .. document.Dropped] } : document
        );
    }

    private static bool IsTruncated(XElement element) => element.Annotation<LenientXmlParser.Truncation>() is not null;

    private static bool IsItem(string name) =>
        name
            is "nitf"
                or "newsItem"
                or "packageItem"
                or "NewsItem"
                or "RBNews"
                or "NOTICIA"
                or "Publish"
                or "item"
                or "entry";

    private static Result<AgencyDocument> ReadXml(XElement root) =>
        root.Name.LocalName switch
        {
            "nitf" => NitfReader.Read(root).Then<AgencyDocument>(ToDocument),
            "newsMessage"
            or "newsItem"
            or "packageItem"
            or "conceptItem"
            or "knowledgeItem"
            or "planningItem"
            or "catalogItem" => NewsMlG2Reader.Read(root),
            "NewsML" or "NewsItem" => NewsMl1Reader.Read(root),
            "RBNews" => RitzauReader.Read(root).Then<AgencyDocument>(ToDocument),
            "NOTICIA" => EuropaPressReader.Read(root).Then<AgencyDocument>(ToDocument),
            "Publish" when JimiReader.IsItem(root) => JimiReader.Read(root).Then<AgencyDocument>(ToDocument),

            var other => ForeignFormat.FindXml(other) ?? ReadEnvelope(root),
        };

    // Interfaces wrap agencies' documents in elements of their own, such as a SOAP envelope or a list.
    private static Result<AgencyDocument> ReadEnvelope(XElement root)
    {
        var parts = XmlElements
            .FindOutermost(root, name =>
                name is "nitf" or "newsMessage" or "newsItem" or "NewsML" or "RBNews" or "NOTICIA"
            )
            .Take(FeedReader.MaxItems)
            .Select(ReadXml)
            .ToList();
        if (parts.Count == 0)
            return new Problem(
                $"The document is <{PlainText.Truncate(root.Name.LocalName, 40)}>, which is no agency format that is "
                    + "known; NewsML, NITF, ninjs, RSS and Atom are read. Ask the agency for one of them."
            );
        return Join(parts);
    }

    private static Result<AgencyDocument> ReadJson(LenientJsonObject root)
    {
        if (ApMediaReader.FindItems(root) is { Count: > 0 } apItems)
            // Programs that fetch the text of an item put it beside the item.
            return ReadAll(root, apItems, item =>
                ApMediaReader.Read(item, item.Has("nitf") || apItems.Count > 1 ? item : root)
            );
        if (DigitalwiresReader.FindEntries(root) is { Count: > 0 } entries)
            return ReadAll(root, entries, DigitalwiresReader.Read);
        if (NinjsReader.IsNinjs(root))
            return NinjsReader.FindParts(root) is { Count: > 0 } parts
                ? ReadAll(root, parts, part => NinjsReader.ReadPart(part, root))
                : ReadAll(root, [root], NinjsReader.Read);
        if (FindNinjsItems(root).Take(FeedReader.MaxItems).ToList() is { Count: > 0 } items)
            return ReadAll(root, items, NinjsReader.Read);
        return root.Has("items")
            ? new Problem(
                "The list is empty, or holds nothing that is known; it should hold ninjs items, each with a uri. Send "
                    + "articles of your own one a line, as application/x-ndjson or in a file that ends in .ndjson."
            )
            : new Problem(
                "The JSON is of no kind that is known. An agency's item in ninjs has a uri; "
                    + "send an article of your own, with headline and body, to /api/articles."
            );
    }

    // Interfaces answer with the items in a list, whose name differs.
    private static IEnumerable<LenientJsonObject> FindNinjsItems(LenientJsonObject root) =>
        new[] { "items", "item", "_items", "hits", "results" }.SelectMany(root.Objects).Where(NinjsReader.IsNinjs);

    private static bool IsJsonFeed(LenientJsonObject root) =>
        root.Text("version")?.Contains("jsonfeed.org", StringComparison.OrdinalIgnoreCase) == true;

    private static Result<AgencyDocument> ToDocument(ArticleDraft draft) => new AgencyDocument([draft], []);

    private static Result<AgencyDocument> ReadAll(
        LenientJsonObject root,
        IReadOnlyList<LenientJsonObject> items,
        Func<LenientJsonObject, Result<ArticleDraft>> read
    ) =>
        Collect(
            items
                .Where(item => !item.IsTruncated)
                .Select(item =>
                    read(item)
                        .Then<ArticleDraft>(draft =>
                            DraftCleaner.Clean(
                                NewsAgency.AssumePlace(draft.SourceName, () => draft.AddOtherFields(item))
                            )
                        )
                ),
            root.IsTruncated ? [TruncationNotice] : []
        );

    // An agency that names itself as the provider of NewsML or NITF sends its own dialect of it.
    private static Result<AgencyDocument> Clean(Result<AgencyDocument> read) =>
        read.Then<AgencyDocument>(document =>
            document with
            {
                Items =
                [
                    .. document.Items.Select(draft =>
                        DraftCleaner.Clean(
                            draft with
                            {
                                Agency = draft.Agency ?? NewsAgency.Find(draft.SourceName)?.Name,
                            }
                        )
                    ),
                ],
            }
        );

    /// <summary>
    /// Joins the articles of several documents that came as one. If none has any, the problem is that of the first.
    /// </summary>
    internal static Result<AgencyDocument> Join(IReadOnlyList<Result<AgencyDocument>> documents) =>
        documents.Count == 1 || !documents.Any(document => document.Ok)
            ? documents[0]
            : new AgencyDocument(
                [.. documents.SelectMany(document => document.Value?.Items ?? [])],
                [.. documents.SelectMany(document => document.Ok ? document.Value.Dropped : [document.Problem.Detail])]
            )
            {
                Files = [.. documents.SelectMany(document => document.Value?.Files ?? [])],
            };

    // One bad item does not stop the others.
    private static Result<AgencyDocument> Collect(
        IEnumerable<Result<ArticleDraft>> results,
        IReadOnlyList<string> dropped
    )
    {
        var (drafts, reasons) = (new List<ArticleDraft>(), dropped.ToList());
        Problem? first = null;
        foreach (var result in results)
        {
            if (result.Ok)
                drafts.Add(result.Value);
            else
            {
                first ??= result.Problem;
                reasons.Add(result.Problem.Detail);
            }
        }
        return drafts.Count > 0 ? new AgencyDocument(drafts, reasons) : first ?? new Problem(reasons[0]);
    }
}
