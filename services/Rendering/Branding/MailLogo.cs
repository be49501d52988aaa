using Broadsheet.Imaging;
using NetVips;

namespace Broadsheet.Rendering.Branding;

/// <summary>Draws the logo for mail programs, which show no SVG and may put a dark page behind it.</summary>
internal static class MailLogo
{
    /// <summary>In CSS pixels. The file has twice as many.</summary>
    public const int MaxWidth = 280;
    private const int MaxHeight = 64;

    /// <summary>An opaque PNG; null if the logo cannot be drawn, so that mail shows the name instead.</summary>
    public static Logo? Draw(Logo logo)
    {
        try
        {
            return VipsSetup.RunWithSvg(() =>
            {
                using var sized = NetVips.Image.ThumbnailBuffer(logo.File.Content, 2 * MaxWidth, height: 2 * MaxHeight);
                using var rgb = sized.Colourspace(Enums.Interpretation.Srgb);
                using var opaque = rgb.HasAlpha() ? rgb.Flatten(background: IconSet.Background) : rgb.Copy();
                var file = Asset.Create(
                    "mail-logo.png",
                    "image/png",
                    opaque.PngsaveBuffer(keep: Enums.ForeignKeep.None)
                );
                return new Logo(file, opaque.Width / 2, opaque.Height / 2);
            });
        }
        catch (VipsException)
        {
            return null;
        }
    }
}
