using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Addresses of pictures for feeds and metadata: our own copy if there is one, else the source's file. Pages never load
/// the source's file, because its server would learn who reads what. Programs that read feeds and metadata are not
/// readers.
/// </summary>
internal static class PictureUrls
{
    // Search engines choose the ratio that fits their page.
    private static readonly AspectRatio[] Shapes = [AspectRatio.Wide, AspectRatio.Standard, AspectRatio.Square];

    /// <summary>The picture's file; null if there is none.</summary>
    public static PictureFile? Find(SiteOptions site, Picture picture, AspectRatio ratio = AspectRatio.Original)
    {
        if (PictureView.FindAddress(picture, Rendition.WidestForPrograms, ratio) is { } path)
        {
            var size = Rendition
                .FindByName(path[(path.LastIndexOf('/') + 1)..])
                ?.GetSize(picture.Width!.Value, picture.Height!.Value);
            return new PictureFile(site.AddressOf(path), "image/jpeg", size?.Width, size?.Height);
        }
        return SafeUrl.RequireHttp(picture.Address) is { } address
            ? new PictureFile(address, MediaTypes.FindForFile(address) ?? "image/jpeg", picture.Width, picture.Height)
            : null;
    }

    /// <summary>
    /// Absolute addresses for search engines: the article's first picture in each ratio, or the files of its sources.
    /// </summary>
    public static IEnumerable<(string Address, Picture Picture)> ForSearch(SiteOptions site, Article article) =>
        PictureView.FindFirst(article) is { } ours
            ? Shapes.Select(shape => (Find(site, ours, shape)!.Address, ours))
            : article
                .Pictures.Select(picture => (Address: Find(site, picture)?.Address!, Picture: picture))
                .Where(image => image.Address is not null)
                .Take(Shapes.Length);

    /// <summary>The picture for link previews, with its description; our own copies are preferred.</summary>
    public static (PictureFile Image, string? Alt)? ForCard(SiteOptions site, Article article) =>
        (PictureView.FindFirst(article) ?? article.Pictures.FirstOrDefault(picture => Find(site, picture) is not null))
            is { } picture
            ? (Find(site, picture, AspectRatio.Wide)!, picture.Alt is { Length: > 0 } alt ? alt : picture.Caption)
            : null;

    /// <summary>
    /// A still picture of a video: the video's own, else the article's; null if there is none. Our own copies are
    /// cropped to 16:9.
    /// </summary>
    public static string? FindPoster(SiteOptions site, Article article, Video video) =>
        (
            video.Still is { } still && PictureView.HasOwnCopy(still)
                ? Find(site, still, AspectRatio.Wide)?.Address
                : SafeUrl.RequireHttp(video.Poster)
        )
        // The article's picture stands for its first video.
        ?? (
            video.Playback?.Poster is { } frame && video != article.Videos[0]
                ? Find(site, frame, AspectRatio.Wide)?.Address
                : null
        )
        ?? ForCard(site, article)?.Image.Address;
}
