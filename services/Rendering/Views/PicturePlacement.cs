using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Views;

/// <summary>The place of a picture on a page, which determines its size.</summary>
/// <param name="Ratio">Aspect ratio to which it is cropped.</param>
/// <param name="MaxWidth">Width in pixels of the largest rendition that is useful there.</param>
/// <param name="Sizes">Layout width, as in the attribute <c>sizes</c>; it must agree with the stylesheet.</param>
/// <param name="IsFirst">The picture is visible at first: it is loaded with high priority instead of lazily.</param>
internal sealed record PicturePlacement(AspectRatio Ratio, int MaxWidth, string Sizes, bool IsFirst = false)
{
    // On phones, sizes states a fifth less than the real width of large pictures. Screens of low density, which slow
    // phones have, then load the next smaller rendition in half the time. Those of three pixels for one load no more
    // than the eye can tell from two.

    /// <summary>Above an article's text; on wide screens beside its head.</summary>
    public static PicturePlacement Lead { get; } =
        new(AspectRatio.Original, 1920, "(min-width: 48rem) 39rem, 75vw", IsFirst: true);

    /// <summary>In an article's text or below it.</summary>
    public static PicturePlacement Text { get; } = new(AspectRatio.Original, 1920, "(min-width: 48rem) 46rem, 75vw");

    /// <summary>Below the player of a video.</summary>
    public static PicturePlacement Still { get; } = new(AspectRatio.Wide, 1280, Text.Sizes);

    /// <summary>For the lead story of the home page.</summary>
    public static PicturePlacement Front { get; } =
        new(
            AspectRatio.Wide,
            1920,
            "(min-width: 82rem) 39rem, (min-width: 62rem) 48vw, (min-width: 40rem) 92vw, 75vw",
            IsFirst: true
        )
        {
            Name = "front",
        };

    /// <summary>For a lead story that takes two thirds of the width.</summary>
    public static PicturePlacement WideFront { get; } =
        new(
            AspectRatio.Wide,
            1920,
            "(min-width: 82rem) 49rem, (min-width: 62rem) 60vw, (min-width: 40rem) 92vw, 75vw",
            IsFirst: true
        )
        {
            Name = "wide_front",
        };

    /// <summary>For the large article of a band of three.</summary>
    public static PicturePlacement TwoThirds { get; } =
        new(AspectRatio.Wide, 1920, "(min-width: 82rem) 50rem, (min-width: 62rem) 61vw, (min-width: 40rem) 44vw, 75vw")
        {
            Name = "two_thirds",
        };

    /// <summary>For the large article of a band.</summary>
    public static PicturePlacement Half { get; } =
        new(
            AspectRatio.Wide,
            1280,
            "(min-width: 82rem) 37.5rem, (min-width: 62rem) 46vw, (min-width: 40rem) 44vw, 75vw"
        )
        {
            Name = "half",
        };

    /// <summary>For one of three articles in a row; a thumbnail on narrow screens.</summary>
    public static PicturePlacement Third { get; } =
        new(
            AspectRatio.Wide,
            960,
            "(min-width: 82rem) 24.5rem, (min-width: 62rem) 30vw, (min-width: 40rem) 9rem, 6.5rem"
        )
        {
            Name = "third",
        };

    /// <summary>For one of four articles in a row; a thumbnail on narrow screens.</summary>
    public static PicturePlacement Card { get; } =
        new(AspectRatio.Wide, 960, "(min-width: 82rem) 18rem, (min-width: 62rem) 22vw, (min-width: 40rem) 9rem, 6.5rem")
        {
            Name = "quarter",
        };

    /// <summary>A thumbnail beside its headline.</summary>
    public static PicturePlacement Row { get; } =
        new(AspectRatio.Wide, 640, "(min-width: 62rem) 13rem, (min-width: 40rem) 9rem, 6.5rem") { Name = "thumbnail" };

    /// <summary>Across the page.</summary>
    public static PicturePlacement Full { get; } =
        new(AspectRatio.Wide, 1920, "(min-width: 82rem) 77rem, (min-width: 40rem) 92vw, 75vw") { Name = "full" };

    /// <summary>The places that templates can name.</summary>
    public static IReadOnlyDictionary<string, PicturePlacement> ByName { get; } =
        new[] { Full, WideFront, TwoThirds, Front, Half, Third, Card, Row }.ToDictionary(place => place.Name!);

    public string? Name { get; private init; }

    /// <summary>The same place for a portrait picture, which is as high as the screen allows.</summary>
    public PicturePlacement ForPortrait() => this with { Sizes = "(min-width: 48rem) 46vh, 75vw" };
}
