using System.Buffers.Binary;
using Broadsheet.Contracts;
using Broadsheet.Imaging;
using NetVips;

namespace Broadsheet.Content.Pictures;

/// <summary>The decision on all that a file has besides its first picture. It needs no decoding.</summary>
/// <param name="KeepsMotion">Whether the file is an animation within the limits.</param>
/// <param name="Omitted">The part that readers do not get, if any.</param>
internal sealed record PicturePlan(bool KeepsMotion = false, OmissionKind? Omitted = null)
{
    private const int MaxFrames = 5_000;
    private const long MaxPixelsOfAllFrames = 300_000_000;

    /// <summary>Plans a file whose format was checked. A damaged one gets an empty plan; decoding rejects it.</summary>
    public static PicturePlan Create(byte[] content)
    {
        VipsSetup.Prepare();
        try
        {
            using var header = Image.NewFromBuffer(
                PictureFormat.MakeLoadable(content),
                access: Enums.Access.Sequential
            );
            return Create(content, header);
        }
        catch (VipsException)
        {
            return new();
        }
    }

    private static PicturePlan Create(ReadOnlySpan<byte> content, Image header)
    {
        var frames = header.Contains("n-pages") ? (int)header.Get("n-pages") : 1;
        if (frames > 1 && (content.StartsWith("GIF"u8) || content.StartsWith("RIFF"u8)))
            return PlanAnimation(content, header, frames);
        if (PictureFormat.HasBrand(content, "avis") || IsAnimatedPng(content))
            return new(Omitted: OmissionKind.Animation);
        if (frames > 1 || MultiPictureJpeg.HasFurtherPictures(content))
            return new(Omitted: OmissionKind.FurtherPictures);
        return IsMotionPhoto(content) ? new(Omitted: OmissionKind.MotionPhoto) : new();
    }

    private static PicturePlan PlanAnimation(ReadOnlySpan<byte> content, Image header, int frames)
    {
        if (frames > MaxFrames || (long)header.Width * header.Height * frames > MaxPixelsOfAllFrames)
            return new(Omitted: OmissionKind.LargeAnimation);
        // libvips holds the frames as one tall picture, and would turn that as a whole.
        var isTurned = header.Contains("orientation") && (int)header.Get("orientation") > 1;
        if (isTurned)
            return new(Omitted: OmissionKind.Animation);
        return new(KeepsMotion: true, LacksGifTrailer(content) ? OmissionKind.CutShort : null);
    }

    private static bool IsAnimatedPng(ReadOnlySpan<byte> content) =>
        BinaryPrimitives.TryReadUInt32BigEndian(PngChunks.Find(content, "acTL"u8), out var frames) && frames > 1;

    // Makers mark it in different ways or not at all, but each appends an MP4 file.
    private static bool IsMotionPhoto(ReadOnlySpan<byte> content)
    {
        var video = content.LastIndexOf("ftyp"u8);
        return video > 4 && content[video..].IndexOf("moov"u8) >= 0;
    }

    // The decoder stops at the last whole frame without an error. Some programs add bytes after the trailer.
    private static bool LacksGifTrailer(ReadOnlySpan<byte> content) =>
        content.StartsWith("GIF"u8) && content[Math.Max(0, content.Length - 1_024)..].IndexOf("\0;"u8) < 0;
}
