using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Newsroom.Library;

/// <summary>The URLs and the name by which pages show a file of the media library.</summary>
internal static class MediaItemViews
{
    /// <summary>The extensions of documents, for the attribute <c>accept</c>.</summary>
    public static string DocumentFiles { get; } =
        string.Join(',', Recording.DocumentTypes.Keys.Select(extension => "." + extension));

    /// <summary>The files of a picker, for the attribute <c>accept</c>. Its script adds those of recordings.</summary>
    public static string? FindAcceptedFiles(string kind) =>
        kind switch
        {
            "picture" => "image/*,.heic,.heif,.hif",
            "document" => DocumentFiles,
            _ => null,
        };

    public static string GetPageUrl(this MediaItem item) => "/newsroom/media/" + item.Id;

    /// <summary>A rendition of a picture, or the editors' own copy if readers cannot load it.</summary>
    public static string GetImageUrl(this MediaItem item, int widest) =>
        item.IsOffline
            ? item.GetPageUrl() + "/preview"
            : new Rendition(
                AspectRatio.Original,
                Rendition.GetWidths(item.Width ?? 1, item.Height ?? 1, AspectRatio.Original).Last(one => one <= widest),
                "webp"
            ).GetPath(item.Id);

    public static string? FindName(this MediaItem item) =>
        item.Caption ?? item.FileName ?? (item.Alt is { Length: > 0 } ? item.Alt : item.Keywords);
}
