using System.Globalization;
using System.Text;
using Broadsheet.Site;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// A publication's own colours, adjusted until text in them is readable: a contrast of at least 4.5 to 1 with the
/// background (WCAG 2.2, 1.4.3).
/// </summary>
internal static class AccentColours
{
    private const double MinContrast = 4.6;

    // Backgrounds of the stylesheet.
    public const string LightBackground = "#fdfcf9";
    public const string DarkBackground = "#131518";

    /// <summary>Number of colours in the stylesheet's palette.</summary>
    public const int Hues = 12;

    /// <summary>Moves the colour towards black or white, as little as readability needs.</summary>
    public static string MakeReadable(string background, string colour)
    {
        var (luminance, (red, green, blue)) = (Luminance(Parts(background)), Parts(colour));
        var target = luminance > 0.5 ? 0.0 : 1.0;
        for (var step = 0; step <= 100; step++)
        {
            var mixed = (Mix(red), Mix(green), Mix(blue));
            if (Contrast(luminance, Luminance(mixed)) >= MinContrast)
                return Text(mixed);
            double Mix(double part) => part + (target - part) * step / 100;
        }
        return target == 0 ? "#000000" : "#ffffff";
    }

    /// <summary>Contrast ratio of two colours, 1 to 21.</summary>
    public static double Contrast(string one, string other) => Contrast(Luminance(Parts(one)), Luminance(Parts(other)));

    /// <summary>CSS rules for the publication's own colours; empty without any.</summary>
    public static string BuildCss(SiteOptions site)
    {
        var (light, dark) = (new StringBuilder(), new StringBuilder());
        Add(":root", "--accent", site.Colour);
        foreach (var (index, section) in site.Sections.Index())
            Add(".own-" + index.ToString(CultureInfo.InvariantCulture), "--hue", section.Colour);
        return light.Length == 0 ? "" : $"{light}@media (prefers-color-scheme:dark){{{dark}}}";

        void Add(string selector, string property, ColourOptions colour)
        {
            if (colour.Light is null)
                return;
            light.Append(
                CultureInfo.InvariantCulture,
                $"{selector}{{{property}:{MakeReadable(LightBackground, colour.Light)}}}"
            );
            dark.Append(
                CultureInfo.InvariantCulture,
                $"{selector}{{{property}:{MakeReadable(DarkBackground, colour.Dark ?? colour.Light)}}}"
            );
        }
    }

    private static double Contrast(double one, double other) =>
        (Math.Max(one, other) + 0.05) / (Math.Min(one, other) + 0.05);

    private static double Luminance((double Red, double Green, double Blue) colour)
    {
        return 0.2126 * Linear(colour.Red) + 0.7152 * Linear(colour.Green) + 0.0722 * Linear(colour.Blue);
        static double Linear(double part) => part <= 0.04045 ? part / 12.92 : Math.Pow((part + 0.055) / 1.055, 2.4);
    }

    private static (double, double, double) Parts(string colour) => (Part(colour, 1), Part(colour, 3), Part(colour, 5));

    private static double Part(string colour, int start) =>
        int.Parse(colour.AsSpan(start, 2), NumberStyles.HexNumber, CultureInfo.InvariantCulture) / 255.0;

    private static string Text((double Red, double Green, double Blue) colour) =>
        $"#{Byte(colour.Red):x2}{Byte(colour.Green):x2}{Byte(colour.Blue):x2}";

    private static int Byte(double part) => (int)Math.Round(part * 255);
}
