using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Views;

/// <summary>
/// Pictures on pages: our own renditions in all formats and useful widths. Size and main colour are in the markup, so
/// that nothing moves while they load. A picture without a copy of our own is not shown: its server would learn who
/// reads what, and could change it.
/// </summary>
internal static partial class PictureView
{
    // For browsers without support for srcset.
    private const int PlainWidth = 640;

    /// <summary>Whether there is a copy of our own, so that the picture can be shown.</summary>
    public static bool HasOwnCopy(Picture? picture) =>
        picture is { Width: > 0, Height: > 0 } && Rendition.IsMediumId(picture.MediaId);

    /// <summary>Whether the picture is higher than wide.</summary>
    public static bool IsPortrait(Picture picture) => picture.Height > picture.Width;

    /// <summary>The first picture of an article that can be shown, or else the poster of an uploaded video.</summary>
    public static Picture? FindFirst(Article article) =>
        article.Pictures.FirstOrDefault(HasOwnCopy)
        ?? article.Videos.Where(video => video.MediaId is not null).Select(FindPoster).FirstOrDefault(HasOwnCopy);

    /// <summary>The poster that an editor has chosen for a video, or else one of its frames.</summary>
    public static Picture? FindPoster(Video video) => video.Still ?? video.Playback?.Poster;

    /// <summary>Whether the picture is in the article's text.</summary>
    public static bool IsInText(Picture picture, Article article) =>
        BodyPictures.Contains(article.Body, picture.Address);

    /// <summary>
    /// Address, below the site, of the largest rendition up to <paramref name="maxWidth"/> pixels, for programs that
    /// load a single file; null if there is none.
    /// </summary>
    public static string? FindAddress(
        Picture? picture,
        int widest,
        AspectRatio ratio = AspectRatio.Original,
        string format = "jpg"
    ) => HasOwnCopy(picture) ? GetPath(picture!, ratio, Widths(picture!, ratio, widest)[^1], format) : null;

    /// <summary>
    /// Renders the picture; empty if there is no copy of our own. <paramref name="alt"/> is empty if the text beside
    /// the picture says the same.
    /// </summary>
    public static SafeHtml Render(Picture picture, PicturePlacement place, string? alt, bool isMoving = false)
    {
        if (!HasOwnCopy(picture))
            return SafeHtml.None;
        if (place.Ratio == AspectRatio.Original && IsPortrait(picture))
            place = place.ForPortrait();
        var widths = Widths(picture, place.Ratio, place.MaxWidth);
        var (width, height) = Rendition.GetCropSize(picture.Width!.Value, picture.Height!.Value, place.Ratio);
        var sources = Rendition
            .Formats.SkipLast(1)
            .Select(format => new { format.MediaType, Set = Set(format.Extension) })
            .ToList();
        var url = GetPath(picture, place.Ratio, widths.Last(width => width <= PlainWidth || width == widths[0]), "jpg");
        return Component.Render(
            "picture",
            new
            {
                sources,
                Animation = isMoving ? Rendition.Animation.GetPath(picture.MediaId!) : null,
                url,
                Set = Set("jpg"),
                Colour = PlaceholderColours.FindClass(picture.Colour),
                place,
                width,
                height,
                alt,
            }
        );

        string Set(string format) =>
            string.Join(
                ", ",
                widths.Select(width => $"{GetPath(picture, place.Ratio, width, format)} {Actual(width)}w")
            );

        // The largest rendition may be narrower than its name says.
        int Actual(int named) => Math.Min(named, width);
    }

    /// <summary>Our own copy of the picture in an <c>img</c> of a body, with the tag's alt text; or null.</summary>
    public static Picture? FindForTag(string tag, IReadOnlyList<Picture> pictures)
    {
        var address = Value(Source().Match(tag));
        var alt = Value(Alternative().Match(tag));
        var copy = pictures.FirstOrDefault(picture => picture.Address == address && HasOwnCopy(picture));
        return copy is not null && alt.Length > 0 ? copy with { Alt = alt } : copy;
    }

    private static string GetPath(Picture picture, AspectRatio ratio, int width, string format) =>
        new Rendition(ratio, width, format) { Focus = picture.ChosenFocus }.GetPath(picture.MediaId!);

    private static IReadOnlyList<int> Widths(Picture picture, AspectRatio ratio, int widest)
    {
        var all = Rendition.GetWidths(picture.Width!.Value, picture.Height!.Value, ratio);
        return [.. all.Where((width, place) => place == 0 || width <= widest)];
    }

    private static string Value(Match match) => WebUtility.HtmlDecode(match.Groups[1].Value);

    [GeneratedRegex(" src=\"([^\"]*)\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Source();

    [GeneratedRegex(" alt=\"([^\"]*)\"", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex Alternative();
}
