using System.Globalization;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads NITF 3.x (IPTC), which requires only <c>body</c>. Elements are found by local name, since agencies send them
/// with and without a namespace.
/// </summary>
internal static class NitfReader
{
    private static readonly Dictionary<string, string> HtmlTagNames = new()
    {
        ["hl2"] = "h2",
        ["bq"] = "blockquote",
        ["fn"] = "p",
        ["tagline"] = "p",
    };

    // Notes to editors, which are not for readers (NITF 3.6, note).
    private static readonly HashSet<string> EditorialNotes = ["editorsnote", "hd", "end", "undef"];

    /// <summary>Reads a document, or explains why it is not an article.</summary>
    /// <param name="nitf">The document.</param>
    /// <param name="release">End of the embargo of the item that it belongs to, if that has one.</param>
    public static Result<ArticleDraft> Read(XElement nitf, DateTimeOffset? release = null) =>
        SourcePlace.Assume(
            NewsAgency
                .Find(
                    XmlElements.GetText(XmlElements.FindDescendant(nitf, "distributor"))
                        ?? XmlElements.GetAttribute(XmlElements.FindDescendant(nitf, "doc.copyright"), "holder")
                )
                ?.Place,
            () =>
                ReadArticle(nitf)
                    .Then<ArticleDraft>(draft =>
                        draft.Status == ArticleStatus.Withdrawn ? draft : AddRelease(draft, nitf, release)
                    )
                    .Then<ArticleDraft>(draft =>
                        AgencyOrder.AddExpiry(
                            draft,
                            "date.expire",
                            XmlElements.GetAttribute(XmlElements.FindDescendant(nitf, "date.expire"), "norm")
                        )
                    )
        );

    private static Result<ArticleDraft> ReadArticle(XElement nitf)
    {
        var docData = XmlElements.FindDescendant(nitf, "docdata");
        var head = XmlElements.FindDescendant(nitf, "body.head");
        var content = XmlElements.FindDescendant(nitf, "body.content");
        var status = ReadStatus(nitf);
        var isOrder = status is "canceled" or "cancelled" or "killed" or "withheld";

        // Some agencies give the headline only in the document's title.
        var headline = TitleText.Read(
            XmlElements.GetValue(
                XmlElements.FindDescendants(head, "hl1").FirstOrDefault(line => XmlElements.GetText(line) is not null)
                    ?? XmlElements.FindDescendant(head, "hedline")
                    ?? XmlElements.FindDescendant(XmlElements.FindChild(nitf, "head"), "title")
            )
        );
        var draft = new ArticleDraft
        {
            // A correction is a separate document that names the corrected one.
            Guid = XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "correction"), "id-string")
                ?? XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "doc-id"), "id-string")
                ?? XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "du-key"), "key"),
            Headline = headline,
            Standfirst = XmlElements.GetText(XmlElements.FindDescendant(head, "abstract"))
                ?? XmlElements.GetText(XmlElements.FindDescendant(head, "hl2")),
            Bylines =
            [
                .. XmlElements
                    .FindOutermost(head, name => name == "byline")
                    .Take(FeedReader.MaxNames)
                    .SelectMany(ReadBylineNames),
            ],
            Dateline = ReadDateline(head) ?? ReadDateline(content),
            Topics = ReadTopics(nitf, docData),
            FirstPublished = DateParser.Parse(
                XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "date.issue"), "norm")
            ),
            Updated = XmlElements
                .FindDescendants(nitf, "revision-history")
                .Select(revision => DateParser.Parse(XmlElements.GetAttribute(revision, "norm")))
                .Max(),

            Urgency = int.TryParse(
                XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "urgency"), "ed-urg"),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var urgency
            )
                ? urgency
                : null,
            SourceName = XmlElements.GetText(XmlElements.FindDescendant(head, "distributor"))
                ?? XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "doc.copyright"), "holder"),
            Rights = XmlElements.GetAttribute(XmlElements.FindDescendant(docData, "doc.copyright"), "holder"),
            Language = FeedReader.FindLanguage(nitf) ?? XmlElements.GetAttribute(nitf, "baselang"),
        };
        if (isOrder)
            return draft.Guid is not null
                ? AgencyOrder.Create(draft.Guid, headline, null, status == "withheld") with
                {
                    FirstPublished = draft.FirstPublished,
                    Updated = draft.Updated,
                    SourceName = draft.SourceName,
                }
                : new Problem("The order names no article: give docdata a doc-id with an id-string.");

        if (content is null && draft.Standfirst is null)
            return new Problem("The NITF document has no body.content; nothing can be read from it.");
        return content is null
            ? draft
            : draft with
            {
                Pictures = ReadPictures(nitf),
                Videos = ReadVideos(nitf),
                Body =
                    string.Concat(XmlElements.FindOutermost(nitf, name => name == "body.content").Select(ReadBody))
                    + ReadEnd(nitf),
            };
    }

    /// <summary>Adds the embargo, status, types and notes of a document to a draft.</summary>
    /// <param name="draft">The draft.</param>
    /// <param name="nitf">The document.</param>
    /// <param name="release">End of its item's embargo, which explains an unreadable one.</param>
    public static ArticleDraft AddRelease(ArticleDraft draft, XElement nitf, DateTimeOffset? release = null)
    {
        var date = XmlElements.FindDescendant(XmlElements.FindDescendant(nitf, "docdata"), "date.release");
        var end = date is null ? null : XmlElements.GetAttribute(date, "norm") ?? date.Value;
        var dated = draft.AddEmbargo("date.release", end ?? (ReadStatus(nitf) == "embargoed" ? "" : null));
        return (release is null ? dated : draft with { Embargo = new[] { release, dated.Embargo }.Max() })
            .AddStatus("management-status", ReadStatus(nitf), "usable", "embargoed")
            .AddTypes(
                XmlElements
                    .FindDescendants(nitf, "tobject.property")
                    .Select(property => XmlElements.GetAttribute(property, "tobject.property.type"))
                    .Prepend(XmlElements.GetAttribute(XmlElements.FindDescendant(nitf, "tobject"), "tobject.type"))
            )
            .AddEditorNotes(
                XmlElements.FindDescendants(nitf, "ed-msg").Select(note => XmlElements.GetAttribute(note, "info"))
            )
            .AddEditorNotes(
                nitf.Descendants().Where(IsEditorNote).Take(FeedReader.MaxNames).Select(XmlElements.GetText)
            )
            .AddOtherTexts(XmlElements.GetTexts(nitf));
    }

    private static bool IsEditorNote(XElement element) =>
        element.Name.LocalName == "ednote"
        || element.Name.LocalName == "note"
            && (
                XmlElements.GetAttribute(element, "type") == "npa"
                || EditorialNotes.Contains(XmlElements.GetAttribute(element, "noteclass") ?? "")
            );

    private static string? ReadStatus(XElement nitf) =>
        XmlElements
            .GetAttribute(XmlElements.FindDescendant(nitf, "docdata"), "management-status")
            ?.Trim()
            .ToLowerInvariant();

    // "GENEVA, May 3" in parts of its own. A time stamp in it is for machines.
    private static string? ReadDateline(XElement? parent)
    {
        if (XmlElements.FindDescendant(parent, "dateline") is not { } dateline)
            return null;
        var copy = new XElement(dateline);
        foreach (var date in XmlElements.FindDescendants(copy, "story.date").ToList())
            if (!date.Value.Any(char.IsLetter) || date.Value.Contains('T') && date.Value.Any(char.IsDigit))
                date.Remove();
        return XmlElements.GetText(copy);
    }

    // Subjects stand in three places, each with names or with codes alone.
    private static IReadOnlyList<string> ReadTopics(XElement nitf, XElement? docData) =>
        [
            .. XmlElements
                .FindDescendants(nitf, "tobject.subject")
                .Select(subject =>
                    new[] { "detail", "matter", "type", "refnum", "code" }
                        .Select(name => XmlElements.GetAttribute(subject, "tobject.subject." + name))
                        .FirstOrDefault(value => value is not null)
                )
                .Concat(
                    XmlElements
                        .FindDescendants(docData, "keyword")
                        .SelectMany(keyword => (XmlElements.GetAttribute(keyword, "key") ?? "").Split([',', ';']))
                        .Select(key => key.Trim())
                        .Where(key => key.Length > 0)
                )
                .Concat(
                    XmlElements
                        .FindDescendants(docData, "identified-content")
                        .SelectMany(identified => identified.Elements())
                        .Where(element =>
                            element.Name.LocalName is "person" or "org" or "location" or "event" or "classifier"
                        )
                        .Select(element => XmlElements.GetAttribute(element, "value") ?? XmlElements.GetText(element))
                )
                .OfType<string>()
                .Distinct(),
        ];

    // The tag line names those who contributed to the text.
    private static string? ReadEnd(XElement nitf) =>
        XmlElements.FindDescendant(XmlElements.FindDescendant(nitf, "body.end"), "tagline") is { } tagline
        && XmlElements.GetText(tagline) is { } text
        // Initials of editors, such as "mv/je", are no sentence.
        && text.Count(' '.Equals) >= 2
            ? HtmlCleaner.ToParagraph(text)
            : null;

    // The title is no name: "By <person>Mara Velde</person><byttl>Staff Writer</byttl>".
    private static IEnumerable<string> ReadBylineNames(XElement byline)
    {
        var personNames = XmlElements
            .FindDescendants(byline, "person")
            .Select(XmlElements.GetText)
            .OfType<string>()
            .ToList();
        if (personNames.Count > 0)
            return personNames;
        var copy = new XElement(byline);
        XmlElements.FindDescendants(copy, "byttl").ToList().ForEach(title => title.Remove());
        return BylineParser.ParseNames(XmlElements.GetValue(copy, ", ")) is { Count: > 0 } names
            ? names
            : BylineParser.ParseNames(XmlElements.GetText(XmlElements.FindDescendant(byline, "byttl")));
    }

    private static string ReadBody(XElement content)
    {
        var copy = new XElement(content);
        copy.Descendants()
            .Where(element =>
                element.Name.LocalName is "media" or "hl1" or "dateline" or "byline" or "nitf-table-metadata"
                || IsEditorNote(element)
            )
            .ToList()
            .ForEach(element => element.Remove());
        // The parts of fractions and names have no sign between them: 1 3/4 would become 134.
        foreach (var element in copy.Descendants().ToList())
            if (element.Name.LocalName == "frac")
                element.AddFirst(" ");
            else if (element.Name.LocalName == "numer" && !IsSeparated(element))
                element.Add("/");
            else if (element is { Name.LocalName: "name.given" or "name.family", NextNode: XElement })
                element.Add(" ");
            else if (HtmlTagNames.TryGetValue(element.Name.LocalName, out var name))
                element.Name = name;
        return copy.HasElements ? LenientXmlParser.ToHtml(copy) : AgencyText.ToHtml(copy.Value);

        static bool IsSeparated(XElement numerator) =>
            numerator.ElementsAfterSelf().FirstOrDefault() is { Name.LocalName: "frac-sep", IsEmpty: false };
    }

    private static IReadOnlyList<Video> ReadVideos(XElement nitf) =>
        [
            .. FindMedia(nitf)
                .Where(media => XmlElements.GetAttribute(media, "media-type") == "video")
                .Select(media => (Media: media, Best: FindWidestReference(media)))
                .Where(video => video.Best is not null)
                .Select(video => new Video
                {
                    Address = XmlElements.GetAttribute(video.Best, "source")!,
                    Type = XmlElements.GetAttribute(video.Best, "mime-type"),
                    Caption = XmlElements.GetText(XmlElements.FindDescendant(video.Media, "media-caption")),
                    Width = XmlElements.GetNumber(video.Best, "width"),
                    Height = XmlElements.GetNumber(video.Best, "height"),
                }),
        ];

    private static IEnumerable<XElement> FindMedia(XElement nitf) =>
        XmlElements.FindOutermost(nitf, name => name == "media");

    private static XElement? FindWidestReference(XElement media) =>
        XmlElements
            .FindDescendants(media, "media-reference")
            .Where(reference => XmlElements.GetAttribute(reference, "source") is not null)
            .MaxBy(reference => XmlElements.GetNumber(reference, "width") ?? 0);

    // Takes the widest reference of each picture. The credit is in the reference or beside it.
    private static IReadOnlyList<Picture> ReadPictures(XElement nitf) =>
        [
            .. FindMedia(nitf)
                .Where(media =>
                    XmlElements.GetAttribute(media, "media-type") is null or "image" or "photo" or "graphic"
                )
                .Select(media =>
                {
                    var reference = FindWidestReference(media);
                    var (caption, credit) = PictureCreditParser.SplitCaption(
                        XmlElements.GetText(XmlElements.FindDescendant(media, "media-caption"))
                    );
                    return new Picture
                    {
                        Address = XmlElements.GetAttribute(reference, "source"),
                        Caption = caption,
                        Alt = XmlElements.GetAttribute(reference, "alternate-text"),
                        Credit = PictureCreditParser.CleanName(XmlElements.GetAttribute(reference, "source-credit"))
                            ?? PictureCreditParser.CleanName(
                                XmlElements.GetText(XmlElements.FindDescendant(media, "media-producer"))
                            )
                            ?? credit,
                        Width = XmlElements.GetNumber(reference, "width"),
                        Height = XmlElements.GetNumber(reference, "height"),
                    };
                }),
        ];
}
