using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The pictures and recordings of an article that are not in its text: the lead, and those below the text.
/// </summary>
internal sealed record ArticleMedia(SafeHtml Lead, Picture? LeadPicture, SafeHtml Others)
{
    // Characters of the body, markup included, of a text that only accompanies a video.
    private const int TextOfVideo = 1_500;

    /// <summary>Renders a lead picture for the place that a theme gives it.</summary>
    public Func<PicturePlacement, SafeHtml>? RenderLead { get; init; }

    public static ArticleMedia Create(Article article, UiStrings strings, EmbedView embeds, PlayerView players)
    {
        // A picture without a copy of our own, as in a page saved as text, still has a caption worth reading.
        var pictures = article
            .Pictures.Where(picture => PictureView.HasOwnCopy(picture) || !string.IsNullOrWhiteSpace(picture.Caption))
            .Where(picture => !PictureView.IsInText(picture, article))
            .ToList();
        if (players.LooseVideos.Count > 0 && article.Body.Length < TextOfVideo)
            return LeadWithVideo(players, pictures, strings, embeds);

        var lead = pictures.FirstOrDefault();
        var others = pictures.Skip(1).ToList();
        return new(
            lead is null ? SafeHtml.None : MediaView.Lead(lead, others, strings),
            PictureView.HasOwnCopy(lead) ? lead : null,
            SafeHtml.Join([
                players.RenderLooseAudio(),
                players.RenderLooseVideos(embeds),
                MediaView.Pictures(lead, others, strings),
            ])
        )
        {
            RenderLead = lead is null ? null : place => MediaView.Lead(lead, others, strings, place),
        };
    }

    // A video without a still of its own shows the first picture in its player.
    private static ArticleMedia LeadWithVideo(
        PlayerView players,
        List<Picture> pictures,
        UiStrings strings,
        EmbedView embeds
    )
    {
        var video = players.LooseVideos[0];
        var hasPlayer = video.Playback is not { IsReady: false } && Embed.Find(video.Address) is null;
        var still = video.Still is null && hasPlayer ? pictures.Find(PictureView.HasOwnCopy) : null;
        // An animation does not move in the player, so it also keeps its own place.
        if (still is { IsAnimated: not true })
            pictures.Remove(still);
        return new(
            players.RenderLooseVideos(embeds, isLead: true, still),
            LeadPicture: null,
            SafeHtml.Join([players.RenderLooseAudio(), MediaView.Pictures(null, pictures, strings)])
        );
    }
}
