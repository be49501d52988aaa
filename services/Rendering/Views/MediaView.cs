using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Syndication;

namespace Broadsheet.Rendering.Views;

/// <summary>Pictures, videos and sound recordings of an article's page.</summary>
internal static class MediaView
{
    /// <summary>
    /// A picture with caption and credit. The lead picture is loaded at once, all others when they come near the
    /// visible part.
    /// </summary>
    public static SafeHtml Figure(Picture picture, UiStrings strings, bool isLead) =>
        SafeHtml.Format(
            $"""
            <figure{SafeHtml.Attribute("class", Classes(picture, isLead))}>{PictureView.Render(
                picture,
                isLead ? PicturePlacement.Lead : PicturePlacement.Text,
                picture.Alt
            )}{Caption(picture.Caption, picture.Credit, strings)}</figure>

            """
        );

    /// <summary>
    /// Sound recordings in the browser's own player; nothing is loaded before the reader presses play.
    /// </summary>
    public static SafeHtml Audio(Article article) =>
        SafeHtml.Join(
            article
                .Audio.Select(audio => (Address: SafeUrl.RequireHttp(audio.Address), audio.Type, audio.Title))
                .Where(audio => audio.Address is not null)
                .Select(audio =>
                    SafeHtml.Format(
                        $"""
                        <figure class="audio"><audio controls preload="none" aria-label="{audio.Title
                            ?? article.Headline}"><source src="{audio.Address}"{SafeHtml.Attribute(
                            "type",
                            audio.Type
                        )}><a href="{audio.Address}">{audio.Title ?? article.Headline}</a></audio>{(
                            audio.Title is null ? SafeHtml.None : SafeHtml.Format($"<figcaption>{audio.Title}</figcaption>")
                        )}</figure>

                        """
                    )
                )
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
        var videos = article
            .Videos.Index()
            .Where(video => SafeUrl.RequireHttp(video.Item.Address) is not null)
            .ToList();
        if (videos.Count == 0)
            return SafeHtml.None;
        var figures = videos.ConvertAll(entry =>
        {
            var (index, video) = entry;
            var picture = video.Still ?? (index == 0 ? still : null);
            string?[] words = [video.Title, video.Caption ?? picture?.Caption];
            return Embed.Find(video.Address) is { } embed
                ? embeds.Card(embed, video.Title)
                : SafeHtml.Format(
                    $"""
                <figure class="film">{Still(
                    picture,
                    isLead && index == 0
                )}<video controls preload="none"{(
                    picture is null
                        ? SafeHtml.None
                        : SafeHtml.Format($" poster=\"{PageScript.NoPicture.Path}\"")
                )} aria-label="{video.Title
                    ?? strings.Video}"{Size(video.Width, video.Height)}><source src="{SafeUrl.RequireHttp(
                    video.Address
                )}"{SafeHtml.Attribute("type", video.Type)}>{Captions(article, index)}<a href="{SafeUrl.RequireHttp(
                    video.Address
                )}">{strings.Download}</a></video>{Caption(
                    string.Join(". ", words.Where(text => !string.IsNullOrWhiteSpace(text))),
                    picture?.Credit,
                    strings
                )}</figure>

                """
                );
        });
        return isLead && figures.Count == 1
            ? SafeHtml.Format($"<div class=\"media\">\n{figures}</div>\n")
            : SafeHtml.Format(
                $"<section class=\"media\"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.Videos}</h2>\n{figures}</section>\n"
            );
    }

    // From this site: browsers take the captions of another only if it allows that, and then the video too.
    private static SafeHtml Captions(Article article, int video) =>
        SafeHtml.Join(
            CaptionFile
                .List(article, video)
                .Select(file =>
                    SafeHtml.Format(
                        $"""<track kind="captions" src="{file.Path}" srclang="{file.Language}" label="{UiStrings.NameOf(
                            file.Language
                        )}">"""
                    )
                )
        );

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
        return SafeHtml.Format(
            $"<section class=\"media\" id=\"pictures\"><h2{PageLayout.LangAttributes(strings.Language)}>{strings.Pictures}</h2>\n{figures}</section>\n"
        );
    }

    private static int CountShown(IReadOnlyList<Picture> pictures) => pictures.Count(PictureView.HasOwnCopy);

    private static SafeHtml GalleryFigure(Picture picture, int number, int count, UiStrings strings, bool isLead)
    {
        var label = string.IsNullOrWhiteSpace(picture.Alt)
            ? $"{strings.Pictures} {strings.FormatNumber(number)}"
            : null;
        return SafeHtml.Format(
            $"""
            <figure id="picture-{number}"{SafeHtml.Attribute("class", Classes(picture, isLead))}><a href="#picture-{number}"{SafeHtml.Attribute(
                "aria-label",
                label
            )}>{PictureView.Render(
                picture,
                isLead ? PicturePlacement.Lead : PicturePlacement.Text,
                picture.Alt
            )}</a><p class="turn"{PageLayout.LangAttributes(strings.Language)}>{Turn(number - 1, count, "prev", strings.Previous)}<span>{strings.FormatNumber(
                number
            )} / {strings.FormatNumber(count)}</span>{Turn(number + 1, count, "next", strings.Next)}<a href="{(isLead ? "#main" : "#pictures")}">{strings.Close}</a></p>{Caption(
                picture.Caption,
                picture.Credit,
                strings
            )}</figure>

            """
        );
    }

    private static SafeHtml Turn(int number, int count, string relation, string text) =>
        number < 1 || number > count
            ? SafeHtml.None
            : SafeHtml.Format($"<a rel=\"{relation}\" href=\"#picture-{number}\">{text}</a>");

    private static SafeHtml Caption(string? caption, string? credit, UiStrings strings)
    {
        if (string.IsNullOrWhiteSpace(caption) && string.IsNullOrWhiteSpace(credit))
            return SafeHtml.None;
        var by = string.IsNullOrWhiteSpace(credit)
            ? SafeHtml.None
            : SafeHtml.Format(
                $" <span class=\"credit\"{PageLayout.LangAttributes(strings.Language)}>{strings.Picture.Replace("{credit}", credit, StringComparison.Ordinal)}</span>"
            );
        return SafeHtml.Format($"<figcaption>{caption}{by}</figcaption>");
    }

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

    // Both or none: with only one the browser would reserve the wrong space.
    private static SafeHtml Size(int? width, int? height) =>
        width > 0 && height > 0
            ? SafeHtml.Format($" width=\"{width.Value}\" height=\"{height.Value}\"")
            : SafeHtml.None;
}
