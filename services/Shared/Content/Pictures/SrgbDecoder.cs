using NetVips;

namespace Broadsheet.Content.Pictures;

/// <summary>Decodes a picture to sRGB, however its file names its colour space.</summary>
public static class SrgbDecoder
{
    // The light of HDR stays as it is up to this share of white. All that is brighter must fit into the rest.
    private const double Knee = 0.6;

    /// <summary>The first frame, upright, and shrunk to fit a size in pixels.</summary>
    /// <exception cref="VipsException">The file is damaged.</exception>
    public static Image Decode(byte[] content, int width, int height)
    {
        content = PictureFormat.MakeLoadable(content);
        using var image = Image.NewFromBuffer(content, access: Enums.Access.Sequential, failOn: Enums.FailOn.Truncated);
        var space = ColourSpaceReader.Find(content, image);
        if (space is null || space == ColourSpace.Srgb)
            // This uses the file and not the decoded picture, because JPEG and WebP can be decoded at a smaller size.
            return Image.ThumbnailBuffer(
                content,
                width,
                optionString: "[fail_on=truncated]",
                height: height,
                size: Enums.Size.Down,
                outputProfile: "srgb"
            );

        // Shrinking comes last, because it leaves 8 bits, which are too few for HDR.
        using var converted = Convert(image, space);
        return converted.ThumbnailImage(width, height: height, size: Enums.Size.Down);
    }

    private static Image Convert(Image image, ColourSpace space)
    {
        using var light = ToLight(image, space);
        using var matrix = Image.NewFromArray(space.Primaries.GetMatrixToSrgb());
        using var mixed = light.Recomb(matrix);
        using var limited = space.Curve is TransferCurve.Pq or TransferCurve.Hlg ? MapTones(mixed) : mixed.Copy();
        using var linear = limited.Copy(interpretation: Enums.Interpretation.Scrgb);
        using var colours = linear.ScRGB2sRGB();
        if (!image.HasAlpha())
            return colours.Copy();

        using var alpha = image[image.Bands - 1];
        using var alphaBytes = alpha.Cast(Enums.BandFormat.Uchar, shift: true);
        return colours.Bandjoin(alphaBytes);
    }

    private static Image ToLight(Image image, ColourSpace space)
    {
        var isDeep = image.Format == Enums.BandFormat.Ushort;
        var count = isDeep ? 65_536 : 256;
        float[] values = [.. Enumerable.Range(0, count).Select(value => (float)space.ToLight(value / (count - 1.0)))];
        using var table = Image.NewFromMemoryCopy<float>(values, count, 1, 1, Enums.BandFormat.Float);
        using var coloured = image.Colourspace(isDeep ? Enums.Interpretation.Rgb16 : Enums.Interpretation.Srgb);
        using var opaque = coloured.ExtractBand(0, n: 3);
        return opaque.Maplut(table);
    }

    // Reinhard's curve above the knee. A pixel's three colours get the same factor, which keeps its hue.
    private static Image MapTones(Image light)
    {
        using var red = light[0];
        using var green = light[1];
        using var blue = light[2];
        using var brightest = red.Bandrank([green, blue], index: 2);
        using var peak = brightest.Clamp(min: Knee, max: 1_000);
        using var shifted = peak + (1 - 2 * Knee);
        using var headroom = (1 - Knee) * (1 - Knee) / shifted;
        using var mapped = 1 - headroom;
        using var factor = mapped / peak;
        return light * factor;
    }
}
