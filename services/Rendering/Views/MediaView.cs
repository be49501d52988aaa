using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Views;

/// <summary>Pictures, videos and sound recordings of an article's page.</summary>
internal static class MediaView
{
    /// <summary>
    /// A picture with caption and credit. The lead picture is loaded at once, all others when they come near the
    /// visible part.
    /// </summary>
    public static SafeHtml Figure(Picture picture, UiStrings strings, bool isLead) =>
        Component.Render(
            "figure",
            strings,
            new
            {
                Classes = Classes(picture, isLead),
                Image = RenderImage(picture, isLead),
                picture.Caption,
                picture.Credit,
            }
        );

    /// <summary>
    /// Sound recordings in the browser's own player; nothing is loaded before the reader presses play.
    /// </summary>
    public static SafeHtml Audio(Article article) =>
        SafeHtml.Join(
            article
                .Audio.Select(audio => new
                {
                    Url = SafeUrl.RequireHttp(audio.Address),
                    audio.Type,
                    audio.Title,
                    Label = audio.Title ?? article.Headline,
                })
                .Where(audio => audio.Url is not null)
                .Select(audio => Component.Render("audio", audio))
        );

    /// <summary>
    /// Videos in the browser's own player; nothing of them is loaded before the reader presses play. The still lies
    /// below the transparent player instead of in <c>poster</c>, which browsers load at once and in one format only.
    /// Without any poster, Chromium would paint the player grey, so it gets an empty picture.
    /// </summary>
    /// <remarks>
    /// A single video that leads the article has no heading. <paramref name="still"/> is shown for the first one if it
    /// has none of its own.
    /// </remarks>
    public static SafeHtml Videos(
        Article article,
        UiStrings strings,
        EmbedView embeds,
        bool isLead = false,
        Picture? still = null
    )
    {
        var figures = new List<SafeHtml>();
        foreach (var (index, video) in article.Videos.Index())
        {
            if (SafeUrl.RequireHttp(video.Address) is null)
                continue;
            var picture = video.Still ?? (index == 0 ? still : null);
            figures.Add(
                Embed.Find(video.Address) is { } embed
                    ? embeds.Card(embed, video.Title)
                    : RenderPlayer(article, index, picture, strings, isLead)
            );
        }
        if (figures is [])
            return SafeHtml.None;
        var title = isLead && figures.Count == 1 ? null : strings.Videos;
        return Component.Render("media", strings, new { title, Figures = SafeHtml.Join(figures) });
    }

    private static SafeHtml RenderPlayer(Article article, int index, Picture? still, UiStrings strings, bool isLead)
    {
        var video = article.Videos[index];
        string?[] words = [video.Title, video.Caption ?? still?.Caption];
        // From this site: browsers take the captions of another only if it allows that, and then the video too.
        var tracks = CaptionFile
            .List(article, index)
            .Select(file => new
            {
                file.Path,
                file.Language,
                Name = UiStrings.NameOf(file.Language),
            });
        return Component.Render(
            "video",
            strings,
            new
            {
                Url = SafeUrl.RequireHttp(video.Address),
                video.Type,
                video.Title,
                video.Width,
                video.Height,
                tracks,
                Still = Still(still, isLead && index == 0),
                Poster = still is null ? null : PageScript.NoPicture.Path,
                Caption = string.Join(". ", words.Where(text => !string.IsNullOrWhiteSpace(text))),
                still?.Credit,
            }
        );
    }

    /// <summary>The lead picture. If the article has <paramref name="others"/>, it is the first of them all.</summary>
    public static SafeHtml Lead(Picture lead, IReadOnlyList<Picture> others, UiStrings strings) =>
        PictureView.HasOwnCopy(lead) && CountShown(others) is > 0 and var more
            ? GalleryFigure(lead, 1, 1 + more, strings, isLead: true)
            : Figure(lead, strings, isLead: true);

    /// <summary>
    /// Pictures that are neither the lead nor in the text. Each has an address of its own, at which the stylesheet
    /// shows it on the whole screen, with links to its neighbours.
    /// </summary>
    public static SafeHtml Pictures(Picture? lead, IReadOnlyList<Picture> others, UiStrings strings)
    {
        if (others.Count == 0)
            return SafeHtml.None;
        var before = PictureView.HasOwnCopy(lead) ? 1 : 0;
        var (number, count) = (before, before + CountShown(others));
        var figures = new List<SafeHtml>();
        foreach (var picture in others)
            figures.Add(
                PictureView.HasOwnCopy(picture)
                    ? GalleryFigure(picture, ++number, count, strings, isLead: false)
                    : Figure(picture, strings, isLead: false)
            );
        return Component.Render(
            "media",
            strings,
            new
            {
                Id = "pictures",
                Title = strings.Pictures,
                Figures = SafeHtml.Join(figures),
            }
        );
    }

    private static int CountShown(IReadOnlyList<Picture> pictures) => pictures.Count(PictureView.HasOwnCopy);

    private static SafeHtml GalleryFigure(Picture picture, int number, int count, UiStrings strings, bool isLead) =>
        Component.Render(
            "gallery-figure",
            strings,
            new
            {
                number,
                count,
                isLead,
                NumberText = strings.FormatNumber(number),
                CountText = strings.FormatNumber(count),
                Classes = Classes(picture, isLead),
                Image = RenderImage(picture, isLead),
                picture.Alt,
                picture.Caption,
                picture.Credit,
            }
        );

    private static SafeHtml RenderImage(Picture picture, bool isLead) =>
        PictureView.Render(picture, isLead ? PicturePlacement.Lead : PicturePlacement.Text, picture.Alt);

    private static string? Classes(Picture picture, bool isLead) =>
        (isLead, PictureView.HasOwnCopy(picture) && PictureView.IsPortrait(picture)) switch
        {
            (true, true) => "leading tall",
            (true, false) => "leading",
            (false, true) => "tall",
            _ => null,
        };

    private static SafeHtml Still(Picture? still, bool isFirst) =>
        still is null
            ? SafeHtml.None
            : PictureView.Render(still, PicturePlacement.Still with { IsFirst = isFirst }, alt: "");
}
