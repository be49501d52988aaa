using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads dpa-digitalwires, the JSON of the German agency: one entry, or a list as its wireQ interface answers.
/// </summary>
internal static class DigitalwiresReader
{
    // Types of categories whose names are topics; the others hold codes of services and desks.
    private static readonly HashSet<string> TopicTypes =
    [
        "dnltype:keyword",
        "dnltype:dpasubject",
        "dnltype:geosubject",
        "dnltype:subject",
        "dnltype:person",
        "dnltype:organisation",
    ];

    /// <summary>The entries of a document; none if the JSON is something else.</summary>
    public static IReadOnlyList<LenientJsonObject> FindEntries(LenientJsonObject root) =>
        [
            .. root.Objects("entries")
                .Prepend(root)
                .Where(entry =>
                    entry.Has("urn")
                    && (
                        entry.Has("article_html")
                        || entry.Has("version_created")
                        || entry.Has("pubstatus") && !NinjsReader.IsNinjs(entry)
                    )
                )
                .Take(FeedReader.MaxItems),
        ];

    /// <summary>Reads an entry, or explains why it is not an article.</summary>
    public static Result<ArticleDraft> Read(LenientJsonObject entry) =>
        SourcePlace.Assume(SourcePlace.FindByCountry("DE"), () => ReadEntry(entry));

    private static Result<ArticleDraft> ReadEntry(LenientJsonObject entry)
    {
        var guid = entry.Text("urn");
        var status = entry.Text("pubstatus")?.ToLowerInvariant() ?? "usable";
        if (guid is null)
            return new Problem("urn: every entry needs one; the same urn is the same article.");
        if (status is "canceled" or "cancelled")
            return AgencyOrder.Create(guid, entry.Text("headline"), null, isWithheld: false);
        if (status == "withheld")
            return AgencyOrder.Create(guid, entry.Text("headline"), entry.Text("version_created"), isWithheld: true);
        return ReadUsable(entry, guid)
            .Then<ArticleDraft>(draft =>
                draft
                    .AddStatus("pubstatus", status, "usable")
                    .AddEmbargo("embargoed", entry)
                    .AddEditorNotes(ReadNotes(entry))
            );
    }

    private static Result<ArticleDraft> ReadUsable(LenientJsonObject entry, string guid)
    {
        var categories = entry.Objects("categories").ToList();
        var associations = entry
            .Objects("associations")
            .OrderByDescending(association =>
                association.Element.TryGetProperty("is_featureimage", out var flag)
                && flag.ValueKind == JsonValueKind.True
            )
            .ToList();
        var body = string.Concat(new[] { "article_html", "infobox_html" }.Select(entry.Text));
        var draft = new ArticleDraft
        {
            Guid = guid,
            Headline = TitleText.Read(entry.Text("headline")),
            Standfirst = TitleText.Read(entry.Text("teaser")),
            Language = entry.Text("language"),
            Section =
            [
                .. categories
                    .Where(category => category.Text("type") == "dnltype:desk")
                    .Select(category => ReadDesk(category.Text("name")))
                    .OfType<string>()
                    .Take(1),
            ],
            Bylines = BylineParser.ParseNames(entry.Text("byline")),
            Dateline = entry.Text("dateline"),
            Body = body.Length > 0 ? body : null,
            Topics =
            [
                .. categories
                    .Where(category => TopicTypes.Contains(category.Text("type") ?? ""))
                    .OrderBy(category => category.Number("rank") ?? double.MaxValue)
                    .Select(category => category.Text("name"))
                    .OfType<string>(),
            ],
            FirstPublished = DateParser.Parse(entry.Text("content_created") ?? entry.Text("version_created")),
            Updated = DateParser.Parse(entry.Text("version_created")),
            Agency = "dpa",
            Urgency = (int?)entry.Number("urgency"),
            SourceName = "dpa",
            Rights = entry.Text("copyrightnotice"),
            Pictures = [.. associations.Select(ReadPicture).OfType<Picture>()],
            Videos = [.. associations.Select(ReadVideo).OfType<Video>()],
        };
        if (draft.Body is not null)
            return draft;
        var caption = draft.Pictures.FirstOrDefault()?.Caption ?? draft.Videos.FirstOrDefault()?.Caption;
        return draft.Pictures.Count + draft.Videos.Count > 0
            ? AgencyText.WithCaptionAsBody(draft, caption ?? draft.Standfirst)
            : new Problem("The entry has neither article_html nor a picture or video; it is not an article.");
    }

    // Most entries give the desk's code as its name.
    private static string? ReadDesk(string? name) =>
        name switch
        {
            "pl" => "Politik",
            "wi" => "Wirtschaft",
            "sp" => "Sport",
            "ku" => "Kultur",
            "vm" => "Vermischtes",
            { Length: <= 3 } when !name.Any(char.IsUpper) => null,
            _ => name,
        };

    // The notepad is no such note: it has contacts, links and the times of past events.
    private static IEnumerable<string?> ReadNotes(LenientJsonObject entry) =>
        entry
            .Objects("ednotes")
            .Where(note => note.Text("role")?.Split(':')[^1] is not ("notepad" or "closingline"))
            .Select(note => note.Text("ednote"))
            .Append(entry.Text("embargo_notice"));

    private static Picture? ReadPicture(LenientJsonObject association) =>
        FindLargest(association, "image") is { } best
            ? new Picture
            {
                Address = best.Text("url"),
                Caption = HtmlCleaner.ExtractText(association.Text("caption")),
                Credit = PictureCreditParser.CleanName(association.Text("creditline")),
                Width = (int?)best.Number("width"),
                Height = (int?)best.Number("height"),
            }
            : null;

    private static Video? ReadVideo(LenientJsonObject association) =>
        FindLargest(association, "video") is { } best
            ? new Video
            {
                Address = best.Text("url")!,
                Type = best.Text("mimetype"),
                Title = HtmlCleaner.ExtractText(association.Text("headline")),
                Caption = HtmlCleaner.ExtractText(association.Text("caption")),
                Width = (int?)best.Number("width"),
                Height = (int?)best.Number("height"),
            }
            : null;

    private static LenientJsonObject? FindLargest(LenientJsonObject association, string type) =>
        association.Text("type") != type
            ? null
            : association
                .Objects("renditions")
                .Where(rendition => WebAddress.ResolveToText(rendition.Text("url")) is not null)
                .MaxBy(rendition => rendition.Number("width") ?? rendition.Number("size") ?? 0);
}
