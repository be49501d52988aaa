using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// The videos, audio files and live channels of one article, in the browser's own player. Nothing of them is loaded
/// before the reader presses play. The site's own files have relative URLs, so that a mirror needs no other host.
/// </summary>
internal sealed class PlayerView(Article article, SiteOptions site, UiStrings strings)
{
    // Width by height. The stylesheet has a class for each, because the security policy allows no style attribute.
    private static readonly (double Ratio, string? Class)[] Shapes =
    [
        (9 / 16.0, "upright"),
        (3 / 4.0, "portrait-3-4"),
        (1, "square"),
        (4 / 3.0, "landscape-4-3"),
        (16 / 9.0, null),
    ];

    /// <summary>Whether a player of a live channel was rendered, for the page's Content-Security-Policy.</summary>
    public bool HasChannel { get; private set; }

    /// <summary>The videos that have no place in the text.</summary>
    public IReadOnlyList<Video> LooseVideos { get; } =
    [
        .. article.Videos.Where(video =>
            Embed.Find(video.Address) is not null
            || !PlacedRecordings.Contains(article.Body, video.Address, video.MediaId)
        ),
    ];

    /// <summary>The player for a place in the text; empty if its link leads to none of the article's files.</summary>
    public SafeHtml RenderPlaced(string link)
    {
        var url = link.StartsWith('/') ? site.AddressOf(link) : link;
        if (
            article
                .Videos.Except(LooseVideos)
                .FirstOrDefault(one => PlacedRecordings.Matches(url, one.Address, one.MediaId)) is
            { } video
        )
            return RenderVideo(video, leadPicture: null, isFirst: false);
        if (article.Audio.FirstOrDefault(one => PlacedRecordings.Matches(url, one.Address, one.MediaId)) is { } audio)
            return RenderAudio(audio);
        if (ChannelView.Find(site, url) is not { } channel)
            return ChannelView.IsPage(site, url) ? Component.Render("off-air", strings, new { }) : SafeHtml.None;
        HasChannel = true;
        return ChannelView.RenderPlayer(channel, site, strings, hasCaption: true);
    }

    /// <summary>The audio files that have no place in the text.</summary>
    public SafeHtml RenderLooseAudio() =>
        SafeHtml.Join(
            article
                .Audio.Where(audio => !PlacedRecordings.Contains(article.Body, audio.Address, audio.MediaId))
                .Select(RenderAudio)
        );

    /// <summary>The <see cref="LooseVideos"/>. A single video that leads the article has no heading.</summary>
    /// <param name="embeds">Writes the cards of videos on other sites.</param>
    /// <param name="isLead">Whether they stand above the text.</param>
    /// <param name="leadPicture">The article's picture, as the poster of the first video.</param>
    public SafeHtml RenderLooseVideos(EmbedView embeds, bool isLead = false, Picture? leadPicture = null)
    {
        var figures = LooseVideos
            .Select(
                (video, index) =>
                    Embed.Find(video.Address) is { } embed
                        ? embeds.Card(embed, video.Title)
                        : RenderVideo(video, index == 0 ? leadPicture : null, isLead && index == 0)
            )
            .Where(figure => !figure.IsEmpty)
            .ToList();
        if (figures is [])
            return SafeHtml.None;
        var title = isLead && figures.Count == 1 ? null : strings.Videos;
        return Component.Render("media", strings, new { title, Figures = SafeHtml.Join(figures) });
    }

    // The still lies below the transparent player instead of in its attribute poster, which browsers load at once and
    // in one format only. Without any poster, Chromium would paint the player grey, so it gets an empty picture.
    private SafeHtml RenderVideo(Video video, Picture? leadPicture, bool isFirst)
    {
        var url = FindUrl(video.Address);
        if (url is null && video.Playback is null)
            return SafeHtml.None;
        var still = leadPicture ?? PictureView.FindPoster(video);
        var shape = video is { Width: > 0, Height: > 0 }
            ? Shapes.MinBy(known => Math.Abs(Math.Log(known.Ratio * video.Height.Value / video.Width.Value))).Class
            : null;
        var place = PicturePlacement.Still with
        {
            IsFirst = isFirst,
            Ratio = shape is null ? AspectRatio.Wide : AspectRatio.Original,
        };
        // From this site: browsers take the captions of another only if it allows that, and then the video too.
        var tracks = CaptionFile
            .List(article, article.Videos.ToList().IndexOf(video))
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
                url,
                shape,
                video.Type,
                Title = video.Title ?? video.Caption,
                video.Width,
                video.Height,
                tracks,
                Still = still is null || url is null ? SafeHtml.None : PictureView.Render(still, place, alt: ""),
                Poster = still is null ? null : PageScript.NoPicture.Path,
                Caption = JoinWords(video.Title, video.Caption ?? still?.Caption),
                Maker = video.Credit,
                still?.Credit,
                LightUrl = video.Playback?.LightPath,
                LightSize = FormatMegabytes(video.Playback?.LightSize ?? 0),
            }
        );
    }

    private SafeHtml RenderAudio(AudioFile audio)
    {
        var url = FindUrl(audio.Address);
        if (url is null && audio.Playback is null)
            return SafeHtml.None;
        return Component.Render(
            "audio",
            strings,
            new
            {
                url,
                audio.Type,
                Label = audio.Title ?? audio.Caption ?? new Presentation(article, strings).Headline,
                Caption = JoinWords(audio.Title, audio.Caption),
                Maker = audio.Credit,
            }
        );
    }

    private string? FindUrl(string address) => SafeUrl.ToPageUrl(address, site);

    private string FormatMegabytes(long bytes) =>
        strings.FormatNumber(
            Math.Max(bytes / 1e6, 0.1).ToString(bytes < 1_000_000 ? "0.#" : "0", CultureInfo.InvariantCulture)
        );

    private static string JoinWords(params string?[] words) =>
        string.Join(". ", words.Where(text => !string.IsNullOrWhiteSpace(text)));
}
