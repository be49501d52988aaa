using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Text;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Formats.Agency;

/// <summary>Reads the pictures, videos and sound recordings of ninjs items.</summary>
internal static class NinjsMedia
{
    // Beginning of the name of a rendition that is a file of captions.
    private const string CaptionsName = "captions-";

    /// <summary>Adds the pictures, videos and sound recordings of an item and of its associations.</summary>
    public static ArticleDraft AddTo(ArticleDraft draft, List<LenientJsonObject> items) =>
        draft with
        {
            Pictures = [.. items.Select(ReadPicture).OfType<Picture>()],
            Videos = [.. items.Select(ReadVideo).OfType<Video>()],
            Audio = [.. items.Select(ReadAudio).OfType<AudioFile>()],
        };

    /// <summary>The associations of an item that its text does not show.</summary>
    public static IEnumerable<LenientJsonObject> FindAssociations(LenientJsonObject item, string? body) =>
        item.Kind("associations") == JsonValueKind.Object
            ? item.Object("associations")!
                .Element.EnumerateObject()
                .Where(association =>
                    association.Value.ValueKind == JsonValueKind.Object
                    // Superdesk names the associations that already stand in the text.
                    && body?.Contains($"{{id: \"{association.Name}\"}}", StringComparison.Ordinal) != true
                )
                .Select(association => new LenientJsonObject(association.Value))
            : item.Objects("associations");

    private static Picture? ReadPicture(LenientJsonObject item)
    {
        var type = item.Text("type");
        var best = FindRenditions(item)
            .Where(rendition =>
                WebAddress.ResolveToText(rendition.Text("href")) is not null && IsPicture(rendition, type)
            )
            .MaxBy(rendition => rendition.Number("width") ?? 0);
        var address = best?.Text("href")
            ?? (type is "picture" or "graphic" && HasPictureExtension(item.Text("uri")) ? item.Text("uri") : null);
        if (WebAddress.ResolveToText(address) is null || type is "video" or "audio")
            return null;
        var (caption, credit) = PictureCreditParser.SplitCaption(
            HtmlCleaner.ExtractText(
                NinjsMembers.FindValueByRole(NinjsMembers.FindDescriptions(item), "caption", "text")
                    ?? NinjsMembers.FindFirstExtension(item, "description_")
                    ?? item.Text("headline")
                    ?? NinjsMembers.FindValueByRole(item, "headlines", "main")
            )
        );
        return new Picture
        {
            Address = address,
            Caption = caption,
            Credit = PictureCreditParser.CleanName(item.Text("by") ?? item.Text("byline"))
                ?? credit
                ?? PictureCreditParser.CleanName(
                    item.Objects("descriptions")
                        .FirstOrDefault(description => description.Text("role") is "creditline" or "credit")
                        ?.Text("value")
                )
                ?? PictureCreditParser.CleanName(NinjsMembers.ReadText(item, "copyrightHolder")),
            Alt = HtmlCleaner.ExtractText(
                item.Objects("descriptions")
                    .FirstOrDefault(description => description.Text("role") == "alt")
                    ?.Text("value")
            ),
            Width = (int?)best?.Number("width"),
            Height = (int?)best?.Number("height"),
            Focus = ReadFocalPoint(best),
        };
    }

    // Takes the widest video rendition, with the widest picture among the renditions as its poster.
    private static Video? ReadVideo(LenientJsonObject item)
    {
        var renditions = FindRenditions(item)
            .Where(rendition => WebAddress.ResolveToText(rendition.Text("href")) is not null)
            .ToList();
        var best = renditions
            .Where(rendition =>
                ReadMediaType(rendition) is { } mediaType
                    ? mediaType.StartsWith("video/", StringComparison.OrdinalIgnoreCase)
                        || mediaType.Contains("mpegurl", StringComparison.OrdinalIgnoreCase)
                    : item.Text("type") == "video"
            )
            .MaxBy(rendition => rendition.Number("width") ?? 0);
        return best is null
            ? null
            : new Video
            {
                Address = best.Text("href")!,
                Type = ReadMediaType(best),
                Title = HtmlCleaner.ExtractText(
                    item.Text("headline") ?? NinjsMembers.FindValueByRole(item, "headlines", "main")
                ),
                Caption = HtmlCleaner.ExtractText(
                    NinjsMembers.FindValueByRole(NinjsMembers.FindDescriptions(item), "caption", "text")
                        ?? NinjsMembers.FindFirstExtension(item, "description_")
                ),
                Poster = renditions
                    .Where(rendition =>
                        ReadMediaType(rendition)?.StartsWith("image/", StringComparison.OrdinalIgnoreCase) == true
                    )
                    .MaxBy(rendition => rendition.Number("width") ?? 0)
                    ?.Text("href"),
                Duration = best.Number("duration"),
                Captions = ReadCaptions(renditions),
                Width = (int?)best.Number("width"),
                Height = (int?)best.Number("height"),
            };
    }

    // ninjs has no member of its own for captions: they are renditions with their media type. Their language is in a
    // member that some add, or in the name, as in "captions-en".
    private static List<CaptionTrack>? ReadCaptions(IEnumerable<LenientJsonObject> renditions)
    {
        var tracks = renditions
            .Where(rendition => CaptionParser.IsSupported(ReadMediaType(rendition)))
            .Select(rendition => new CaptionTrack
            {
                Address = rendition.Text("href"),
                Language = rendition.Text("language")
                    ?? (
                        rendition.Text("name") is { } name && name.StartsWith(CaptionsName, StringComparison.Ordinal)
                            ? name[CaptionsName.Length..]
                            : null
                    ),
            })
            .ToList();
        return tracks.Count == 0 ? null : tracks;
    }

    private static AudioFile? ReadAudio(LenientJsonObject item) =>
        item.Text("type") == "audio"
        && FindRenditions(item)
            .FirstOrDefault(rendition => WebAddress.ResolveToText(rendition.Text("href")) is not null)
            is { } rendition
            ? new AudioFile
            {
                Address = rendition.Text("href")!,
                Type = ReadMediaType(rendition),
                Title = HtmlCleaner.ExtractText(
                    item.Text("headline") ?? NinjsMembers.FindValueByRole(item, "headlines", "main")
                ),
                Duration = rendition.Number("duration"),
                Size = (long?)rendition.Number("sizeInBytes"),
            }
            : null;

    // ninjs 3 gives the point of interest in pixels.
    private static FocalPoint? ReadFocalPoint(LenientJsonObject? rendition) =>
        rendition?.Object("poi") is { } point
        && point.Number("x") is { } x
        && point.Number("y") is { } y
        && rendition.Number("width") is > 0 and var width
        && rendition.Number("height") is > 0 and var height
            ? new FocalPoint { X = x / width, Y = y / height }
            : null;

    private static string? ReadMediaType(LenientJsonObject rendition) =>
        NinjsMembers.ReadText(rendition, "contentType") ?? rendition.Text("mimetype");

    private static bool IsPicture(LenientJsonObject rendition, string? type) =>
        ReadMediaType(rendition) is { } mediaType
            ? mediaType.StartsWith("image/", StringComparison.OrdinalIgnoreCase)
            : type is "picture" or "graphic";

    private static bool HasPictureExtension(string? address) =>
        Path.GetExtension(address?.Split('?')[0] ?? "").ToLowerInvariant()
            is ".jpg"
                or ".jpeg"
                or ".png"
                or ".webp"
                or ".gif";

    private static List<LenientJsonObject> FindRenditions(LenientJsonObject item) =>
        item.Kind("renditions") == JsonValueKind.Object
            ?
            [
                .. item.Object("renditions")!
                    .Element.EnumerateObject()
                    .Where(rendition => rendition.Value.ValueKind == JsonValueKind.Object)
                    .Select(rendition => new LenientJsonObject(rendition.Value)),
            ]
            : [.. item.Objects("renditions")];
}
