using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Views;

/// <summary>The pictures of an article's page.</summary>
internal static class MediaView
{
    /// <summary>
    /// A picture with caption and credit. The lead picture is loaded at once, all others when they come near the
    /// visible part.
    /// </summary>
    public static SafeHtml Figure(Picture picture, UiStrings strings, bool isLead, PicturePlacement? place = null) =>
        Component.Render(
            "figure",
            strings,
            new
            {
                Classes = Classes(picture, isLead, place),
                Image = RenderImage(picture, isLead, place),
                Pause = AnimationView.RenderPause(picture, strings),
                picture.Caption,
                picture.Credit,
            }
        );

    /// <summary>The lead picture. If the article has <paramref name="others"/>, it is the first of them all.</summary>
    public static SafeHtml Lead(
        Picture lead,
        IReadOnlyList<Picture> others,
        UiStrings strings,
        PicturePlacement? place = null
    ) =>
        PictureView.HasOwnCopy(lead) && CountShown(others) is > 0 and var more
            ? GalleryFigure(lead, 1, 1 + more, strings, isLead: true, place)
            : Figure(lead, strings, isLead: true, place);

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

    private static SafeHtml GalleryFigure(
        Picture picture,
        int number,
        int count,
        UiStrings strings,
        bool isLead,
        PicturePlacement? place = null
    ) =>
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
                Classes = Classes(picture, isLead, place),
                Image = RenderImage(picture, isLead, place),
                Pause = AnimationView.RenderPause(picture, strings),
                picture.Alt,
                picture.Caption,
                picture.Credit,
            }
        );

    private static SafeHtml RenderImage(Picture picture, bool isLead, PicturePlacement? place) =>
        AnimationView.Render(picture, place ?? (isLead ? PicturePlacement.Lead : PicturePlacement.Text), picture.Alt);

    private static string? Classes(Picture picture, bool isLead, PicturePlacement? place) =>
        (
            isLead,
            place?.Ratio is null or AspectRatio.Original
                && PictureView.HasOwnCopy(picture)
                && PictureView.IsPortrait(picture)
        ) switch
        {
            (true, true) => "leading tall",
            (true, false) => "leading",
            (false, true) => "tall",
            _ => null,
        };
}
