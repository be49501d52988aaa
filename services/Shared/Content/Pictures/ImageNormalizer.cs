using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Imaging;
using NetVips;

namespace Broadsheet.Content.Pictures;

/// <summary>
/// Creates the master of a picture. It decodes the file within limits, turns the picture upright, converts it to sRGB,
/// shrinks it if necessary, and encodes it again. So nothing else from the file is left: no location, no camera, no
/// comment and no attack on decoders. Parts that a person would miss are listed in <see cref="Medium.Omissions"/>.
/// </summary>
public static class ImageNormalizer
{
    /// <summary>Longest side of a master in pixels: the widest rendition, with room for crops.</summary>
    public const int MaxEdge = 2_560;

    /// <summary>Most pixels that are decoded, by the file's header. Cameras have about 50 megapixels.</summary>
    public const long MaxPixels = 64_000_000;

    // Smaller pictures are tracking pixels or lines.
    private const int MinEdge = 16;

    // JPEG quality with hardly a visible difference. Renditions have a much lower one.
    private const int MasterQuality = 92;

    private const int FocusImageEdge = 128;

    // A master that is much larger than its download only preserves the download's artefacts.
    private const double MaxWireGrowth = 1.35;

    private static readonly int[] WireQualities = [90, 85, 80, 75];

    /// <summary>The id of a picture. It depends only on the bytes and the focal point.</summary>
    public static string GetId(ReadOnlySpan<byte> content, FocalPoint? focus)
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(content);
        if (focus is not null)
            hash.AppendData(
                Encoding.ASCII.GetBytes(
                    string.Create(CultureInfo.InvariantCulture, $"focus {focus.X:0.00} {focus.Y:0.00}")
                )
            );
        return Convert.ToHexStringLower(hash.GetHashAndReset().AsSpan(0, 16));
    }

    /// <summary>The id of an animation whose usual id is taken by a still of the same file.</summary>
    public static string GetAnimationId(string stillId) => GetId(Encoding.ASCII.GetBytes("animation " + stillId), null);

    /// <summary>The master, or the reason why there is none.</summary>
    /// <param name="content">The file.</param>
    /// <param name="focus">The focal point, if it is known.</param>
    /// <param name="mostPixels">Most pixels that are decoded, because a small file can unpack to a huge
    /// picture.</param>
    /// <param name="isFromWire">Whether the master of a photograph should be about as small as the file.</param>
    public static Result<NormalizedImage> NormalizeImage(
        byte[] content,
        FocalPoint? focus,
        long mostPixels = MaxPixels,
        bool isFromWire = false
    )
    {
        var still = CreateStill(content, focus, mostPixels, isFromWire);
        if (!still.Ok)
            return still;
        var plan = PicturePlan.Create(content);
        var reported = still.Value.Omit(plan.Omitted);
        return plan.KeepsMotion ? AnimationEncoder.AddMotion(reported, content) : reported;
    }

    /// <summary>Like <see cref="NormalizeImage"/>, but only for the file's first picture.</summary>
    public static Result<NormalizedImage> CreateStill(
        byte[] content,
        FocalPoint? focus,
        long mostPixels = MaxPixels,
        bool isFromWire = false
    )
    {
        if (PictureFormat.CheckSupported(content) is { } refused)
            return refused;
        VipsSetup.Prepare();
        try
        {
            return CheckSize(content, mostPixels) is { } problem ? problem : EncodeStill(content, focus, isFromWire);
        }
        catch (VipsException exception)
        {
            var reason = string.Join(
                ", ",
                exception
                    .Message.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                    .Distinct()
            );
            return new Problem(
                $"It cannot be read to its end as the picture that it begins as ({(reason.Length > 200 ? reason[..200] + "…" : reason)}). Look whether it opens in a browser."
            ).WithCode("damagedFile");
        }
    }

    // This only reads the file's header.
    private static Problem? CheckSize(byte[] content, long mostPixels)
    {
        using var head = Image.NewFromBuffer(PictureFormat.MakeLoadable(content), access: Enums.Access.Sequential);
        if ((long)head.Width * head.Height > mostPixels)
            return new Problem(
                $"It has {head.Width:N0} x {head.Height:N0} pixels; give one of at most {mostPixels / 1_000_000} megapixels.",
                StatusCodes.Status413PayloadTooLarge
            ).WithCode("picture.tooLarge", ("megapixels", mostPixels / 1_000_000));
        if (Math.Min(head.Width, head.Height) < MinEdge)
            return new Problem(
                $"It has {head.Width} x {head.Height} pixels, too few to show anything; give one of at least {MinEdge} x {MinEdge}."
            ).WithCode("picture.tooSmall", ("minimum", MinEdge));
        return null;
    }

    private static Result<NormalizedImage> EncodeStill(byte[] content, FocalPoint? focus, bool isFromWire)
    {
        using var thumbnail = SrgbDecoder.Decode(content, MaxEdge, MaxEdge);
        using var colours = thumbnail.Colourspace(Enums.Interpretation.Srgb);
        using var bytes = colours.Cast(Enums.BandFormat.Uchar);
        using var image = bytes.CopyMemory();
        using var opaque = image.HasAlpha() && IsOpaque(image) ? image.ExtractBand(0, n: 3) : image.Copy();
        var isClear = opaque.HasAlpha();
        var medium = new Medium
        {
            Id = GetId(content, focus),
            Width = opaque.Width,
            Height = opaque.Height,
            Focus = focus ?? FindFocus(opaque),
            IsFromWire = isFromWire ? true : null,
            Colour = isClear ? null : DominantColour.Calculate(GetThumbnail(opaque)),
        };
        // JPEG, if there is no transparency. With colours at full resolution even text stays sharp, at a fraction of
        // PNG's size and time.
        var master = isClear
            ? opaque.PngsaveBuffer(compression: 3, keep: Enums.ForeignKeep.None)
            : opaque.JpegsaveBuffer(
                q: MasterQuality,
                subsampleMode: Enums.ForeignSubsample.Off,
                keep: Enums.ForeignKeep.None
            );
        // PNG and GIF are the formats of charts, whose text a lower quality would blur.
        var isGraphic = content is [0x89, (byte)'P', ..] or [(byte)'G', (byte)'I', ..];
        if (isFromWire && !isClear && !isGraphic)
            master = Compress(opaque, master, content.Length * MaxWireGrowth);
        return new NormalizedImage(medium, master);
    }

    private static byte[] Compress(Image image, byte[] master, double maxBytes)
    {
        foreach (var quality in WireQualities)
        {
            if (master.Length <= maxBytes)
                break;
            master = image.JpegsaveBuffer(
                q: quality,
                optimizeCoding: true,
                subsampleMode: Enums.ForeignSubsample.On,
                keep: Enums.ForeignKeep.None
            );
        }
        return master;
    }

    private static bool IsOpaque(Image image)
    {
        using var alpha = image[image.Bands - 1];
        return alpha.Min() >= 255;
    }

    // libvips looks for skin, saturated colours and sharp edges.
    private static FocalPoint FindFocus(Image image)
    {
        using var small = image.ThumbnailImage(FocusImageEdge, height: FocusImageEdge, size: Enums.Size.Down);
        var part = Math.Max(1, Math.Min(small.Width, small.Height) * 2 / 3);
        using var crop = small.Smartcrop(part, part, out int x, out int y, interesting: Enums.Interesting.Attention);
        return new FocalPoint { X = Fraction(x, small.Width), Y = Fraction(y, small.Height) };
    }

    private static double Fraction(int at, int length) => Math.Round(Math.Clamp((double)at / length, 0, 1), 2);

    private static byte[] GetThumbnail(Image image)
    {
        using var small = image.ThumbnailImage(32, height: 32, size: Enums.Size.Down);
        return small.WriteToMemory<byte>();
    }
}
