using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Text.Html;

namespace Broadsheet.Ingestion.Imports;

/// <summary>Points a post to this site's copies of its media files.</summary>
internal static class PostMedia
{
    /// <summary>
    /// The post with the files that the site has. An article keeps the old URL of a missing picture, so that the
    /// editor shows where it was. A page loses it, because saving a page downloads its pictures.
    /// </summary>
    public static ImportPost Attach(ImportPost post, IReadOnlyDictionary<string, ImportMedium> media, SiteOptions site)
    {
        if (post.Media.Count == 0)
            return post;
        var files = post.Media.Select(url => media[url]).ToList();
        var stored = files.Where(file => file.Stored is not null).ToDictionary(file => file.Url, file => file.Stored!);
        var removed = files
            .Where(file => file.IsKilled || post.IsPage() && file.Stored is null)
            .Select(file => file.Url)
            .ToHashSet();
        var article = ArticlePictures.Remove(post.Article, picture => removed.Contains(picture.Address ?? ""));
        article = article with
        {
            Body = BodyUrls.Replace(removed.Aggregate(article.Body, BodyPictures.Remove), (url, _) =>
                Move(url)
                ?? (url.Split('#', 2) is [var file, var place] && Move(file) is { } moved ? $"{moved}#{place}" : null)
            ),
            Pictures = [.. article.Pictures.Select(one => one with { Address = Move(one.Address) ?? one.Address })],
            Videos = [.. article.Videos.Select(MoveVideo)],
            Audio = [.. article.Audio.Select(MoveAudio)],
        };
        var pictures = stored
            .Values.Where(item => item.Picture is not null)
            .DistinctBy(item => item.Path)
            .ToDictionary(item => site.AddressOf(item.Path!), item => item.Picture!);
        var hasFeatured = article.Pictures.Count > 0;
        article = PictureAttacher.WithMedia(article, pictures);
        return post with
        {
            Article = hasFeatured ? KeepFeatured(article) : article,
            MissingMedia = post.MissingMedia + files.Count(file => file.Stored is null),
        };

        string? Move(string? url) =>
            stored.GetValueOrDefault(url ?? "") is { } item ? site.AddressOf(item.Path!) : null;

        Video MoveVideo(Video video) =>
            video with
            {
                Address = Move(video.Address) ?? video.Address,
                MediaId = stored.GetValueOrDefault(video.Address)?.MediaId,
                Type = stored.GetValueOrDefault(video.Address)?.Type ?? video.Type,
                Poster = Move(video.Poster) ?? video.Poster,
            };

        AudioFile MoveAudio(AudioFile file) =>
            stored.GetValueOrDefault(file.Address) is { } item
                ? file with
                {
                    Address = site.AddressOf(item.Path!),
                    MediaId = item.MediaId,
                    Type = item.Type,
                    Size = item.Size,
                }
                : file;
    }

    /// <summary>Whether a post would be published empty, because it has only pictures and all are missing.</summary>
    public static bool IsLeftEmpty(ImportPost post, IReadOnlyDictionary<string, ImportMedium> media) =>
        post is { Target: ImportTarget.Article, Media.Count: > 0, Article: { Videos: [], Audio: [] } }
        && post.Media.All(url => media[url].Stored is null)
        && HtmlCleaner.ExtractText(post.Media.Aggregate(post.Article.Body, BodyPictures.Remove)) is null;

    // A page shows a picture of the text only there. The featured image's caption and credit need it at the top too.
    private static Article KeepFeatured(Article article) =>
        article.Pictures is [{ MediaId: not null } lead and ({ Caption: not null } or { Credit: not null }), ..]
        && BodyPictures.Contains(article.Body, lead.Address)
            ? article with
            {
                Pictures = [lead with { Address = null }, .. article.Pictures],
            }
            : article;
}
