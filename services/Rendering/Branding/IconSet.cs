using System.Buffers.Binary;
using Broadsheet.Imaging;
using NetVips;
using Raster = NetVips.Image;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// A publication's icons for programs that do not support SVG: the product's icons, unless the publication has an icon
/// or a logo.
/// </summary>
internal sealed class IconSet
{
    // Background of the stylesheet, for icons that must not be transparent.
    public static readonly double[] Background = [0xfd, 0xfc, 0xf9];

    private static Tuple<string, IconSet>? last;

    private IconSet(Func<string, Asset> load)
    {
        (Small, Large, Maskable, Touch, Card) = (
            load("icon-192.png"),
            load("icon-512.png"),
            load("icon-maskable.png"),
            load("icon-touch.png"),
            load("card.png")
        );
        Favicon = load("favicon.ico");
    }

    /// <summary>The product's icons, embedded in the program. <c>Icons/render</c> draws them.</summary>
    public static IconSet Default { get; } = new(file => CreateAsset(file, LoadEmbedded(file)));

    /// <summary>192 × 192 pixels.</summary>
    public Asset Small { get; }

    /// <summary>512 × 512 pixels.</summary>
    public Asset Large { get; }

    /// <summary>512 × 512 pixels, with a margin so that launchers can crop it to any shape.</summary>
    public Asset Maskable { get; }

    /// <summary>180 × 180 pixels without transparency, as iOS requires.</summary>
    public Asset Touch { get; }

    /// <summary>1280 × 720 pixels: the poster of a video without a picture.</summary>
    public Asset Card { get; }

    /// <summary>For browsers that request <c>/favicon.ico</c> without reading a page.</summary>
    public Asset Favicon { get; }

    /// <summary>All icons whose address contains a hash; <see cref="Favicon"/> has a fixed address.</summary>
    public IReadOnlyList<Asset> All => [Small, Large, Maskable, Touch, Card];

    /// <summary>Width and height of <see cref="Small"/> in pixels.</summary>
    public const int SmallSize = 192;

    /// <summary>Width and height of <see cref="Large"/> and <see cref="Maskable"/> in pixels.</summary>
    public const int LargeSize = 512;

    /// <summary>The icons of a picture. The last set is kept, because few changes of settings affect it.</summary>
    public static IconSet For(Asset picture)
    {
        if (Volatile.Read(ref last) is { } kept && kept.Item1 == picture.Path)
            return kept.Item2;
        var icons = DrawFrom(picture);
        Volatile.Write(ref last, Tuple.Create(picture.Path, icons));
        return icons;
    }

    /// <summary>Draws all icons from a publication's own picture, centred and in its proportions.</summary>
    /// <exception cref="InvalidDataException">No icons can be drawn from the picture.</exception>
    public static IconSet DrawFrom(Asset picture)
    {
        try
        {
            return VipsSetup.RunWithSvg(() =>
                new IconSet(file =>
                    CreateAsset(
                        file,
                        file switch
                        {
                            "icon-192.png" => Draw(picture.Content, SmallSize, SmallSize, SmallSize, null),
                            "icon-512.png" => Draw(picture.Content, LargeSize, LargeSize, LargeSize, null),
                            // Launchers crop at most the outer fifth (w3.org/TR/appmanifest, safe zone). The drawing
                            // stays inside.
                            "icon-maskable.png" => Draw(picture.Content, LargeSize, LargeSize, 400, Background),
                            "icon-touch.png" => Draw(picture.Content, 180, 180, 150, Background),
                            "card.png" => Draw(picture.Content, 1280, 720, 480, Background),
                            _ => Ico(48, Draw(picture.Content, 48, 48, 48, null)),
                        }
                    )
                )
            );
        }
        catch (VipsException exception)
        {
            throw new InvalidDataException(
                $"{picture.Path}: cannot draw icons from this picture: {exception.Message.ReplaceLineEndings(" ").Trim()}",
                exception
            );
        }
    }

    private static byte[] Draw(byte[] picture, int width, int height, int maxSize, double[]? background)
    {
        using var sized = Raster.ThumbnailBuffer(picture, maxSize, height: maxSize, size: Enums.Size.Both);
        using var rgb = sized.Colourspace(Enums.Interpretation.Srgb);
        using var withAlpha = rgb.HasAlpha() ? rgb.Copy() : rgb.AddAlpha();
        using var centred = withAlpha.Gravity(
            Enums.CompassDirection.Centre,
            width,
            height,
            Enums.Extend.Background,
            [0, 0, 0, 0]
        );
        using var icon = background is null ? centred.Copy() : centred.Flatten(background: background);
        return icon.PngsaveBuffer(keep: Enums.ForeignKeep.None);
    }

    // An icon file with one PNG: a header of 6 bytes and a directory entry of 16 bytes.
    private static byte[] Ico(byte size, byte[] png)
    {
        var header = new byte[22];
        (header[2], header[4], header[6], header[7], header[10], header[12]) = (1, 1, size, size, 1, 32);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(14), png.Length);
        BinaryPrimitives.WriteInt32LittleEndian(header.AsSpan(18), header.Length);
        return [.. header, .. png];
    }

    private static Asset CreateAsset(string file, byte[] content) =>
        Asset.Create(file, Path.GetExtension(file) == ".ico" ? "image/x-icon" : "image/png", content);

    private static byte[] LoadEmbedded(string file)
    {
        using var stream = typeof(IconSet).Assembly.GetManifestResourceStream("Icons/" + file)!;
        var content = new byte[stream.Length];
        stream.ReadExactly(content);
        return content;
    }
}
