using Broadsheet.Contracts;
using Broadsheet.Imaging;
using Broadsheet.Site.Pictures;
using NetVips;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Encodes a rendition of a master: crops it around the focal point, resizes and compresses it. Pure function. Masters
/// were made by Ingestion or the Transcoder, so no untrusted file is decoded.
/// </summary>
internal static class RenditionEncoder
{
    private const int AvifQuality = 50;
    private const int WebpQuality = 75;
    private const int JpegQuality = 78;

    // From 0 to 9. Higher values take twice the time for hardly smaller files.
    private const int AvifEffort = 3;

    // First bytes of each format.
    private static ReadOnlySpan<byte> JpegHeader => [0xFF, 0xD8, 0xFF];
    private static ReadOnlySpan<byte> PngHeader => [0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A];

    private static readonly double[] White = [255, 255, 255];

    /// <summary>The encoded file, or null if the rendition would be larger than the master.</summary>
    public static byte[]? Encode(Medium medium, byte[] master, Rendition rendition)
    {
        if (rendition == Rendition.Animation)
            return rendition.ExistsFor(medium) ? master : null;
        if (rendition.GetSize(medium.Width, medium.Height) is not { } size)
            return null;
        VipsSetup.Prepare();
        using var resized =
            rendition.Ratio == AspectRatio.Original
                ? Image.ThumbnailBuffer(master, size.Width, height: size.Height, size: Enums.Size.Force)
                : Crop(medium with { Focus = rendition.Focus ?? medium.Focus }, master, rendition.Ratio, size);
        return EncodeFormat(resized, rendition.Format);
    }

    /// <summary>
    /// Whether a file looks like a master made by Ingestion: JPEG, PNG or, for an animation, WebP, with the size that
    /// <paramref name="medium"/> gives. Reads only the header.
    /// </summary>
    public static bool IsMaster(Medium medium, byte[] master)
    {
        var hasFormat = medium.IsAnimated is true
            ? master.AsSpan().StartsWith("RIFF"u8)
            : master.AsSpan().StartsWith(JpegHeader) || master.AsSpan().StartsWith(PngHeader);
        if (!hasFormat)
            return false;
        VipsSetup.Prepare();
        try
        {
            using var image = Image.NewFromBuffer(master, access: Enums.Access.Sequential);
            return (image.Width, image.Height) == (medium.Width, medium.Height);
        }
        catch (VipsException)
        {
            return false;
        }
    }

    /// <summary>The facts about a JPEG file that the Transcoder has made; null if it is none.</summary>
    public static Medium? DescribeMaster(string id, byte[] master)
    {
        if (!master.AsSpan().StartsWith(JpegHeader))
            return null;
        VipsSetup.Prepare();
        try
        {
            using var image = Image.NewFromBuffer(master, access: Enums.Access.Sequential);
            using var pixel = Image.ThumbnailBuffer(master, 1, height: 1, size: Enums.Size.Force);
            var mean = pixel.WriteToMemory<byte>();
            return new()
            {
                Id = id,
                Width = image.Width,
                Height = image.Height,
                Focus = new() { X = 0.5, Y = 0.5 },
                Colour = mean.Length == 3 ? "#" + Convert.ToHexStringLower(mean) : null,
            };
        }
        catch (VipsException)
        {
            return null;
        }
    }

    /// <summary>The top left corner of a crop whose centre is as near to the focal point as possible.</summary>
    public static (int Left, int Top) GetCropCorner(Medium medium, (int Width, int Height) crop) =>
        (
            Rendition.GetCropStart(medium.Focus.X, medium.Width, crop.Width),
            Rendition.GetCropStart(medium.Focus.Y, medium.Height, crop.Height)
        );

    private static Image Crop(Medium medium, byte[] master, AspectRatio ratio, (int Width, int Height) size)
    {
        var crop = Rendition.GetCropSize(medium.Width, medium.Height, ratio);
        var (left, top) = GetCropCorner(medium, crop);
        using var picture = Image.NewFromBuffer(master, access: Enums.Access.Sequential);
        using var cropped = picture.ExtractArea(left, top, crop.Width, crop.Height);
        return cropped.ThumbnailImage(size.Width, height: size.Height, size: Enums.Size.Force);
    }

    private static byte[] EncodeFormat(Image image, string format)
    {
        switch (format)
        {
            case "avif":
                return image.HeifsaveBuffer(
                    q: AvifQuality,
                    effort: AvifEffort,
                    bitdepth: 8,
                    compression: Enums.ForeignHeifCompression.Av1,
                    keep: Enums.ForeignKeep.None
                );
            case "webp":
                return image.WebpsaveBuffer(q: WebpQuality, effort: 4, keep: Enums.ForeignKeep.None);
            default:
                // JPEG has no transparency.
                using (var opaque = image.HasAlpha() ? image.Flatten(background: White) : image.Copy())
                    return opaque.JpegsaveBuffer(
                        q: JpegQuality,
                        optimizeCoding: true,
                        interlace: true,
                        keep: Enums.ForeignKeep.None
                    );
        }
    }
}
