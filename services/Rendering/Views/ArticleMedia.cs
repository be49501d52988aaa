using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The pictures and recordings of an article that are not in its text: the lead, and those below the text.
/// </summary>
internal sealed record ArticleMedia(SafeHtml Lead, bool HasLeadPicture, SafeHtml Others)
{
    // Characters of the body, markup included, of a text that only accompanies a video.
    private const int TextOfVideo = 1_500;

    public static ArticleMedia Create(Article article, UiStrings strings, EmbedView embeds)
    {
        // A picture without a copy of our own, as in a page saved as text, still has a caption worth reading.
        var pictures = article
            .Pictures.Where(picture => PictureView.HasOwnCopy(picture) || !string.IsNullOrWhiteSpace(picture.Caption))
            .Where(picture => !PictureView.IsInText(picture, article))
            .ToList();
        if (article.Videos.Count > 0 && article.Body.Length < TextOfVideo)
            return LeadWithVideo(article, pictures, strings, embeds);

        var lead = pictures.FirstOrDefault();
        var others = pictures.Skip(1).ToList();
        return new(
            lead is null ? SafeHtml.None : MediaView.Lead(lead, others, strings),
            PictureView.HasOwnCopy(lead),
            SafeHtml.Join([
                MediaView.Audio(article),
                MediaView.Videos(article, strings, embeds),
                MediaView.Pictures(lead, others, strings),
            ])
        );
    }

    // A video without a still of its own shows the first picture in its player.
    private static ArticleMedia LeadWithVideo(
        Article article,
        List<Picture> pictures,
        UiStrings strings,
        EmbedView embeds
    )
    {
        var video = article.Videos[0];
        var still =
            video.Still is null && Embed.Find(video.Address) is null ? pictures.Find(PictureView.HasOwnCopy) : null;
        if (still is not null)
            pictures.Remove(still);
        return new(
            MediaView.Videos(article, strings, embeds, isLead: true, still),
            HasLeadPicture: false,
            SafeHtml.Join([MediaView.Audio(article), MediaView.Pictures(null, pictures, strings)])
        );
    }
}
