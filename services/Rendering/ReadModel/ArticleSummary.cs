using Broadsheet.Contracts;

namespace Broadsheet.Rendering.ReadModel;

/// <summary>The part of an article that lists need: all but its text, former URLs and the text of captions.</summary>
internal static class ArticleSummary
{
    public static Article Create(Article article) =>
        article with
        {
            Body = "",
            Restricted = null,
            FormerUrls = null,
            Videos = article.Videos.Any(video => video.Captions is not null)
                ?
                [
                    .. article.Videos.Select(video =>
                        video with
                        {
                            Captions = video.Captions?.Select(RemoveText).ToList(),
                        }
                    ),
                ]
                : article.Videos,
        };

    // TV feeds link to the tracks that have a text.
    private static CaptionTrack RemoveText(CaptionTrack track) => track.Text is null ? track : track with { Text = "" };
}
