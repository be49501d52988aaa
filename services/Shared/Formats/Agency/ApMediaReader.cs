using System.Text.Json;
using System.Xml.Linq;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>
/// Reads the JSON of the AP Media API: one item, or the items of a feed or search. It resembles ninjs, but the text of
/// a story is only linked, in NITF.
/// </summary>
internal static class ApMediaReader
{
    /// <summary>The items of an answer; none if the JSON is something else.</summary>
    public static IReadOnlyList<LenientJsonObject> FindItems(LenientJsonObject root)
    {
        var data = root.Object("data") ?? root;
        var items = data.Objects("items")
            .Select(entry => entry.Object("item") ?? entry)
            .Prepend(data.Object("item") ?? data)
            .Where(item =>
                item.Object("altids")?.Has("itemid") == true || item.Object("altids")?.Has("friendlykey") == true
            );
        return [.. items.Take(FeedReader.MaxItems)];
    }

    /// <summary>Whether an item is a story for publication whose text is in another file.</summary>
    public static bool LacksText(LenientJsonObject item) =>
        item.Text("type") is null or "text"
        && item.Text("pubstatus") is null or "usable" or "embargoed"
        && !new[] { "nitf", "body_html", "body_text" }.Any(item.Has);

    /// <summary>Reads an item, or explains why it is not an article.</summary>
    /// <param name="item">The item.</param>
    /// <param name="holder">The item or response to which a program may have added the text as <c>nitf</c>.</param>
    public static Result<ArticleDraft> Read(LenientJsonObject item, LenientJsonObject holder) =>
        SourcePlace.Assume(SourcePlace.FindByCountry("US"), () =>
            ReadItem(item, holder)
                .Then<ArticleDraft>(draft => AgencyOrder.AddExpiry(draft, "expires", item.Text("expires")))
        );

    private static Result<ArticleDraft> ReadItem(LenientJsonObject item, LenientJsonObject holder)
    {
        var guid = item.Object("altids")!.Text("itemid") ?? item.Text("uri");
        var status = item.Text("pubstatus")?.ToLowerInvariant() ?? "usable";
        var editorialTypes = item.Texts("editorialtypes").Select(type => type.ToLowerInvariant()).ToList();
        if (status is "canceled" or "cancelled" || editorialTypes.Exists(type => type is "kill" or "elimination"))
            return AgencyOrder.Create(guid, item.Text("headline"), null, isWithheld: false);
        if (status == "withheld" || editorialTypes.Contains("withhold"))
            return AgencyOrder.Create(guid, item.Text("headline"), item.Text("versioncreated"), isWithheld: true);
        var embargoed =
            status == "embargoed" || item.Has("embargoed") || editorialTypes.Contains("holdforrelease")
                ? item.Text("embargoed") ?? ""
                : null;
        var draft = new ArticleDraft
        {
            Guid = guid,
            Headline = TitleText.Read(item.Text("headline") ?? item.Text("headline_extended")),
            Standfirst = TitleText.Read(item.Text("description_summary") ?? item.Text("headline_extended")),
            Language = item.Text("language"),
            Bylines =
            [
                .. item.Objects("bylines")
                    .Select(byline => byline.Text("by") ?? byline.Text("name"))
                    .OfType<string>()
                    .SelectMany(BylineParser.ParseNames),
            ],
            Dateline = item.Text("located") ?? item.Object("datelinelocation")?.Text("city"),
            // "Ferries" also comes with "Transport" and "Economy", its ancestors.
            Topics =
            [
                .. item.Objects("subject")
                    .Where(subject => !subject.Texts("rels").Contains("ancestor"))
                    .Select(subject => subject.Text("name"))
                    .OfType<string>(),
            ],
            FirstPublished = DateParser.Parse(item.Text("firstcreated") ?? item.Text("versioncreated")),
            Updated = DateParser.Parse(item.Text("versioncreated")),
            Agency = "AP",
            Urgency = (int?)item.Number("urgency"),
            SourceName = "AP",
            Rights = item.Text("copyrightnotice"),
        }
            .AddEmbargo("embargoed", embargoed)
            .AddStatus("pubstatus", status, "usable", "embargoed")
            .AddTypes(editorialTypes)
            .AddApRestrictions(item)
            .AddEditorNotes(item.Text("ednote"));
        var type = item.Text("type");
        if (type is "picture" or "graphic" or "video" or "audio")
            return ReadVisual(item, type, draft);
        if ((item.Text("body_html") ?? item.Text("body_text") ?? holder.Object("nitf")?.Text("body_html")) is { } body)
            return draft with { Body = AgencyText.ToHtml(body) };
        if (holder.Text("nitf") is { } xml)
            return LenientXmlParser.Parse(xml).Then<ArticleDraft>(nitf => AddText(draft, nitf));
        var story = item.Object("renditions")?.Object("nitf")?.Text("href");
        return new Problem(
            $"“{draft.Headline ?? "The item"}” has no text: the AP Media API gives that in a file of its own (NITF"
                + $"{(story is null ? "" : ", at " + PlainText.Truncate(story.Split('?')[0], 120))}). "
                + "Fetch that file with your key and add its XML to this item as the string nitf, "
                + "or import both files together."
        );
    }

    private static Result<ArticleDraft> AddText(ArticleDraft draft, XElement nitf) =>
        nitf.Annotation<LenientXmlParser.Truncation>() is not null
            ? new Problem("nitf: the text breaks off before its end; fetch it again.")
            : NitfReader
                .Read(nitf, draft.Embargo)
                .Then<ArticleDraft>(text =>
                    draft.AddReleaseOf(text) with
                    {
                        Status = text.Status,
                        Headline = draft.Headline ?? text.Headline,
                        Standfirst = draft.Standfirst ?? text.Standfirst,
                        Bylines = draft.Bylines.Count > 0 ? draft.Bylines : text.Bylines,
                        Dateline = draft.Dateline ?? text.Dateline,
                        Body = text.Body,
                        Pictures = text.Pictures,
                        Videos = text.Videos,

                        Expires = text.Expires,
                    }
                );

    private static Result<ArticleDraft> ReadVisual(LenientJsonObject item, string type, ArticleDraft draft)
    {
        var renditions = item.Object("renditions")
            ?.Element.EnumerateObject()
            .Where(rendition => rendition.Value.ValueKind == JsonValueKind.Object)
            .Select(rendition => new LenientJsonObject(rendition.Value))
            .Where(rendition => WebAddress.ResolveToText(rendition.Text("href")) is not null)
            .ToList()
            ?? [];
        var caption = HtmlCleaner.ExtractText(item.Text("description_caption")) ?? draft.Standfirst;
        var mediaType = type is "video" or "audio" ? type + "/" : "image/";
        var best = renditions
            .Where(rendition =>
                (rendition.Text("mimetype") ?? mediaType).StartsWith(mediaType, StringComparison.OrdinalIgnoreCase)
            )
            .MaxBy(rendition => rendition.Number("width") ?? 0);
        if (best is null)
            return new Problem(
                $"The item is of type {type} and names nothing that can be shown: give a rendition with an http(s) href."
            );
        var (width, height) = ((int?)best.Number("width"), (int?)best.Number("height"));
        var credit = item.Object("photographer")?.Text("name") ?? draft.Bylines.FirstOrDefault();
        return AgencyText.WithCaptionAsBody(
            type == "audio"
                    ? draft with
                    {
                        Audio = [new AudioFile { Address = best.Text("href")!, Type = best.Text("mimetype") }],
                    }
                : type == "video"
                    ? draft with
                    {
                        Videos =
                        [
                            new Video
                            {
                                Address = best.Text("href")!,
                                Type = best.Text("mimetype"),
                                Caption = caption,
                                Width = width,
                                Height = height,
                            },
                        ],
                    }
                : draft with
                {
                    Bylines = [],
                    Pictures =
                    [
                        new Picture
                        {
                            Address = best.Text("href"),
                            Caption = PictureCreditParser.SplitCaption(caption).Caption,
                            Credit = credit is null ? "AP" : CapitalName.ToMixedCase(credit) + "/AP",
                            Width = width,
                            Height = height,
                        },
                    ],
                },
            caption
        );
    }
}
