using Broadsheet.Contracts;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>The part of an article that lists need: all but its text, former URLs and video captions.</summary>
internal static class ArticleSummary
{
    public static Article Create(Article article) =>
        article with
        {
            Body = "",
            Restricted = null,
            FormerUrls = null,
            Videos = article.Videos.Any(video => video.Captions is not null)
                ? [.. article.Videos.Select(video => video with { Captions = null })]
                : article.Videos,
        };
}
