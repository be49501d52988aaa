namespace Broadsheet.Contracts;

/// <summary>Lists the media of an article, and takes pictures out of it.</summary>
public static class ArticlePictures
{
    /// <summary>Counts the pictures, captions and audio sizes that the site has fetched for an article.</summary>
    public static int CountFetched(Article article) =>
        article.Pictures.Count(picture => picture.MediaId is not null)
        + article.Videos.Count(video => video.Still is not null)
        + VideoCaptions.FindFetched(article.Videos).Count
        + AudioSizes.ListFound(article).Count;

    /// <summary>Ids of the article's pictures, stills, uploaded recordings and documents.</summary>
    public static IEnumerable<string> ListMediaIds(Article article) =>
        article
            .Pictures.Select(picture => picture.MediaId)
            .Concat(article.Videos.SelectMany(video => new[] { video.Still?.MediaId, video.MediaId }))
            .Concat(article.Audio.Select(audio => audio.MediaId))
            .Append(article.SharePicture?.MediaId)
            .Concat(LinkedDocument.ListIds(article.Body))
            .OfType<string>();

    /// <summary>
    /// The article without some pictures: neither among its pictures, nor in its text, nor as the still of a video. The
    /// same object if it has none of them.
    /// </summary>
    public static Article Remove(Article article, Func<Picture, bool> isRemoved)
    {
        if (article.SharePicture is { } shared && isRemoved(shared))
            article = article with { SharePicture = null };
        var removed = article.Pictures.Where(isRemoved).ToList();
        var hasStill = article.Videos.Any(video => video.Still is { } still && isRemoved(still));
        if (removed.Count == 0 && !hasStill)
            return article;
        var rest = article with
        {
            Body = removed.Aggregate(article.Body, (body, picture) => BodyPictures.Remove(body, picture.Address)),
            Pictures = [.. article.Pictures.Except(removed)],
            Videos =
            [
                .. article.Videos.Select(video =>
                    video.Still is { } still && isRemoved(still) ? video with { Still = null, Poster = null } : video
                ),
            ],
        };
        return article.Pictures.Take(1).Any(isRemoved) ? EmptyLead.AddTo(rest) : rest;
    }
}
