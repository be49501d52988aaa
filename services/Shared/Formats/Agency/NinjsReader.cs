using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads ninjs 1.0 to 3.1 (IPTC), and the form that Superdesk writes, with <c>guid</c> instead of <c>uri</c>. Member
/// names are in lower case in versions 1 and 2, and in camel case in version 3. Version 1 has members such as
/// <c>headline</c> and <c>body_html</c>; later versions have lists with roles.
/// </summary>
internal static class NinjsReader
{
    /// <summary>Whether a JSON object is a ninjs item.</summary>
    public static bool IsNinjs(LenientJsonObject root) =>
        !root.Has("items")
        && (
            root.Has("uri")
            || (
                (root.Has("guid") || root.Has("_id"))
                && new[]
                {
                    "pubstatus",
                    "versioncreated",
                    "body_html",
                    "body_text",
                    "description_text",
                    "slugline",
                }.Any(root.Has)
            )
        );

    /// <summary>
    /// The texts that a list of items (type composite) holds whole; none if the item is an article of its own.
    /// </summary>
    public static IReadOnlyList<LenientJsonObject> FindParts(LenientJsonObject item) =>
        item.Text("type") == "composite" && ReadBody(item) is null && item.Object("associations") is { } lists
            ?
            [
                .. lists
                    .Element.EnumerateObject()
                    .SelectMany(list => lists.Objects(list.Name))
                    .Where(part => IsNinjs(part) && ReadBody(part) is not null),
            ]
            : [];

    /// <summary>Reads an item, or explains why it is not an article.</summary>
    public static Result<ArticleDraft> Read(LenientJsonObject item) =>
        NewsAgency.AssumePlace(ReadSourceName(item), () =>
            ReadItem(item).Then<ArticleDraft>(draft => AgencyOrder.AddExpiry(draft, "expires", item.Text("expires")))
        );

    /// <summary>Reads a text of a composite item, whose embargo, status and notes hold for it too.</summary>
    public static Result<ArticleDraft> ReadPart(LenientJsonObject part, LenientJsonObject composite) =>
        Read(part)
            .Then<ArticleDraft>(draft =>
                draft.AddReleaseAround(
                    NewsAgency.AssumePlace(ReadSourceName(composite), () => AddRelease(new ArticleDraft(), composite))
                )
            );

    private static string? ReadSourceName(LenientJsonObject item) =>
        new[] { "infoSources", "infosources", "infosource" }
            .SelectMany(item.Objects)
            .Select(source => source.Text("name"))
            .FirstOrDefault()
        ?? item.Text("source")
        ?? NinjsMembers.ReadText(item, "copyrightHolder");

    private static Result<ArticleDraft> ReadItem(LenientJsonObject item)
    {
        var guid = item.Text("guid") ?? item.Text("uri") ?? item.Text("_id");
        var headline = TitleText.Read(
            item.Text("headline")
                ?? NinjsMembers.FindValueByRole(item, "headlines", "main")
                ?? NinjsMembers.FindFirstExtension(item, "headline_")
                ?? item.Text("title")
        );
        var status = ReadStatus(item);
        if (guid is not null && status is "canceled" or "cancelled" or "withheld")
            return AgencyOrder.Create(
                guid,
                headline,
                NinjsMembers.ReadText(item, "versionCreated"),
                status == "withheld"
            ) with
            {
                SourceName = ReadSourceName(item),
            };
        if (NinjsValidator.FindFatalFlaw(item) is { } flaw)
            return new Problem(flaw);

        var draft = new ArticleDraft
        {
            Guid = guid,
            Address = item.Text("uri"),
            Headline = headline,
            Language = item.Text("language"),
            Bylines = ReadBylines(item),
            Dateline = item.Text("located"),
            Topics =
            [
                .. new[] { "subjects", "subject" }
                    .SelectMany(name => NinjsMembers.GetEntries(item, name))
                    .Where(subject => subject.Text("rel") != "section")
                    .Select(subject => ReadTopic(subject, item.Text("language")))
                    .Concat(item.Texts("keywords"))
                    .OfType<string>(),
            ],
            Section = ReadSection(item),
            Kind = item.Objects("genres")
                .SelectMany(genre =>
                    Enum.GetValues<ArticleKind>()
                        .Where(kind => kind.ToString().Equals(genre.Text("name"), StringComparison.OrdinalIgnoreCase))
                )
                .Cast<ArticleKind?>()
                .FirstOrDefault(),
            KeyPoints =
            [
                .. item.Objects("descriptions")
                    .Where(description => description.Text("role") == "keypoint")
                    .Select(description => HtmlCleaner.ExtractText(description.Text("value")))
                    .OfType<string>(),
            ],
            FirstPublished = DateParser.Parse(
                NinjsMembers.ReadText(item, "firstCreated") ?? item.Text("firstpublished")
            ) ?? DateParser.Parse(NinjsMembers.ReadText(item, "versionCreated")),
            Updated = DateParser.Parse(NinjsMembers.ReadText(item, "versionCreated")),

            Urgency = (int?)item.Number("urgency"),
            SourceName = ReadSourceName(item),
            Rights = NinjsMembers.ReadText(item, "copyrightNotice") ?? NinjsMembers.ReadText(item, "copyrightHolder"),
        };
        draft = AddRelease(draft, item);
        var type = item.Text("type");
        if (type is "event" or "planning" or "component")
            return new Problem(
                $"The item is of type {type}, which is not an article; send text, pictures, videos or composite items."
            );
        var summary = TitleText.Read(
            NinjsMembers.FindValueByRole(NinjsMembers.FindDescriptions(item), "summary", "lead", "caption", "text")
                ?? NinjsMembers.FindFirstExtension(item, "description_")
        );
        var body = ReadBody(item);
        var associations = NinjsMedia
            .FindAssociations(item, body)
            .ToLookup(part => ReadStatus(part) is null or "usable");
        draft = associations[false]
            .Aggregate(draft, (listed, part) =>
                listed.AddRemoval("the association that is not usable", part.Text("uri") ?? part.Text("guid"))
            );
        // The article shows its pictures, so it waits for their embargoes too.
        draft = associations[true]
            .Where(part => part.Has("renditions") || part.Text("type") is "picture" or "graphic")
            .Aggregate(draft, (dated, part) => dated.AddReleaseAround(AddRelease(new ArticleDraft(), part)));
        draft = NinjsMedia.AddTo(draft, [item, .. associations[true]]);
        var isMedium =
            type is "picture" or "graphic" or "video" or "audio"
            && (body is null || HtmlCleaner.ExtractText(body) == draft.Headline);
        if (isMedium)
        {
            if (draft.Pictures.Count + draft.Videos.Count + draft.Audio.Count == 0)
                return new Problem(
                    $"The item is of type {type} and names nothing that can be shown or played: "
                        + "give a rendition with an http(s) href and its contentType."
                );
            // "A3576/_Mara Velde"
            return AgencyText.WithCaptionAsBody(
                draft with
                {
                    Bylines = [.. draft.Bylines.Select(PictureCreditParser.CleanName).OfType<string>()],
                },
                summary
            );
        }
        if (body is null && summary is null)
            return new Problem("The item has neither a body nor a description; it is not an article.");
        var descriptions = NinjsMembers
            .GetEntries(item, "descriptions")
            .Where(description => description.Text("role") is not ("keypoint" or "note" or "ednote"))
            .Select(description => description.Text("value"));
        return AgencyText.ListDescriptions(draft with { Body = body, Standfirst = summary }, descriptions) with
        {
            Headline = draft.Headline ?? AgencyText.CreateHeadline(body, summary),
            Body = body ?? (summary is null ? null : HtmlCleaner.TextToHtml(summary)),
            Standfirst = AgencyText.ChooseStandfirst(body, summary),
        };
    }

    private static string? ReadStatus(LenientJsonObject item) =>
        NinjsMembers.ReadText(item, "pubStatus")?.Trim().ToLowerInvariant();

    private static ArticleDraft AddRelease(ArticleDraft draft, LenientJsonObject item)
    {
        var isSpiked =
            item.Text("state") == "spiked"
            || item.Object("flags")?.Kind("marked_for_not_publication") == JsonValueKind.True;
        var genres = new[] { "genre", "genres" }
            .SelectMany(item.Objects)
            .SelectMany(genre => new[] { genre.Text("code"), genre.Text("name") });
        return new[] { "embargoedUntil", "embargoeduntil", "embargoed" }
            .Aggregate(draft, (dated, name) => dated.AddEmbargo(name, item))
            .AddStatus("pubStatus", ReadStatus(item), "usable")
            .AddDoubt(isSpiked ? "The item is spiked or marked as not for publication." : null)
            .AddTypes([item.Text("type"), item.Text("profile"), .. genres])
            .AddEditorNotes(TitleText.Read(NinjsMembers.ReadText(item, "edNote")))
            .AddEditorNotes(
                item.Objects("descriptions")
                    .Where(description => description.Text("role") is "note" or "ednote")
                    .Select(description => HtmlCleaner.ExtractText(description.Text("value")))
            );
    }

    // Superdesk sends the desk's section as a service; Broadsheet marks each level among the subjects.
    private static IReadOnlyList<string> ReadSection(LenientJsonObject item) =>
        item.Objects("service").Select(service => service.Text("name")).OfType<string>().Take(1).ToList()
            is { Count: > 0 } service
            ? service
            :
            [
                .. item.Objects("subjects")
                    .Where(subject => subject.Text("rel") == "section")
                    .Select(subject => subject.Text("name"))
                    .OfType<string>(),
            ];

    private static IReadOnlyList<string> ReadBylines(LenientJsonObject item) =>
        item.Objects("people")
            .Where(person => person.Text("rel") == "author")
            .Select(person => person.Text("name"))
            .OfType<string>()
            .ToList()
            is { Count: > 0 } authors
            ? authors
        : BylineParser.ParseNames(HtmlCleaner.ExtractText(item.Text("by") ?? item.Text("byline")))
            is { Count: > 0 } names
            ? names
        :
        [
            .. item.Objects("authors")
                // Superdesk also names editors and photographers.
                .Where(author => author.Text("role")?.ToLowerInvariant() is null or "author" or "writer" or "byline")
                .Select(author => author.Text("name"))
                // TT: "Mara Velde/TT"
                .Concat(item.Objects("bylines").Select(author => author.Text("byline")?.Split('/')[0]))
                .OfType<string>(),
        ];

    // A topic without a name, or with one in another language, may have an IPTC code.
    private static string? ReadTopic(LenientJsonObject subject, string? language) =>
        subject.Text("name") ?? MediaTopics.FindName(subject.Text("code") ?? subject.Text("uri") ?? "", language);

    // Prefers HTML, then NITF, then plain text.
    private static string? ReadBody(LenientJsonObject item)
    {
        var bodies = NinjsMembers.GetEntries(item, "bodies").FindAll(body => body.Text("value") is not null);
        var html = bodies
            .FirstOrDefault(body =>
                (NinjsMembers.ReadText(body, "contentType") ?? "").Contains("html", StringComparison.OrdinalIgnoreCase)
            )
            ?.Text("value")
            ?? new[] { "body_html", "body_html5", "body_xhtml", "body_richtext" }
                .Select(item.Text)
                .FirstOrDefault(text => text is not null);
        if (html is not null)
            return html;
        var nitf = bodies.FirstOrDefault(body =>
            $"{NinjsMembers.ReadText(body, "contentType")} {body.Text("role")}".Contains(
                "nitf",
                StringComparison.OrdinalIgnoreCase
            ) && body.Text("value")!.Contains("<body.content", StringComparison.Ordinal)
        );
        if (
            nitf is not null
            && LenientXmlParser.Parse(nitf.Text("value")!) is { Ok: true } read
            && NitfReader.Read(read.Value) is { Ok: true, Value.Body: { } content }
        )
            return content;
        var plain = bodies.FirstOrDefault(body =>
            (NinjsMembers.ReadText(body, "contentType") ?? "text/plain").StartsWith(
                "text/plain",
                StringComparison.OrdinalIgnoreCase
            )
        );
        return (
                plain?.Text("value")
                ?? item.Text("body_text")
                ?? NinjsMembers.FindFirstExtension(item, "body_")
                ?? bodies.FirstOrDefault()?.Text("value")
            )
                is not { } text
                ? null
            : text.Contains("</", StringComparison.Ordinal) ? text
            : HtmlCleaner.TextToHtml(text);
    }
}
