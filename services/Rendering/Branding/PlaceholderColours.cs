using System.Globalization;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// The colour shown until a picture has loaded, as one of 64 CSS classes: four steps each of red, green and blue.
/// Classes, because the site's Content-Security-Policy forbids style attributes. 64 are enough for a colour that is
/// visible for a moment.
/// </summary>
internal static class PlaceholderColours
{
    private const int Steps = 4;

    /// <summary>CSS rules of the 64 classes.</summary>
    public static string Css { get; } =
        string.Concat(
            from red in Enumerable.Range(0, Steps)
            from green in Enumerable.Range(0, Steps)
            from blue in Enumerable.Range(0, Steps)
            select $".t{red}{green}{blue}{{background:#{Middle(red)}{Middle(green)}{Middle(blue)}}}"
        );

    /// <summary>The class for a colour like <c>#8a6d3f</c>; null if it is not a colour.</summary>
    public static string? FindClass(string? colour) =>
        colour is ['#', .. { Length: 6 } digits]
        && int.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value)
            ? $"t{(value >> 22) & 3}{(value >> 14) & 3}{(value >> 6) & 3}"
            : null;

    // The middle of a step as one hexadecimal digit; CSS reads #27a as #2277aa.
    private static char Middle(int step) => "26ad"[step];
}
