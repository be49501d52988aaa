using Broadsheet.Contracts;
using NetVips;

namespace Broadsheet.Content.Pictures;

/// <summary>Encodes an animation again as WebP without metadata. Only a few frames are in memory at a time.</summary>
internal static class AnimationEncoder
{
    // Readers load the master itself, and the gateway passes on pictures of up to 16 MiB.
    private const int MaxBytes = 16_000_000;

    // An upload must be answered before its request times out, also on a slow machine.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(20);

    /// <summary>The picture with an animated master, or else the still with the reason.</summary>
    public static NormalizedImage AddMotion(NormalizedImage still, byte[] content)
    {
        using var deadline = new CancellationTokenSource(TimeLimit);
        try
        {
            var master = Encode(content, still.Medium, deadline.Token);
            if (master.Length > MaxBytes || deadline.IsCancellationRequested)
                return still.Omit(OmissionKind.LargeAnimation);

            // The encoder joins equal frames, so there may be no motion to keep.
            using var header = Image.NewFromBuffer(master, access: Enums.Access.Sequential);
            if (!header.Contains("n-pages") || (int)header.Get("n-pages") < 2)
                return still;
            return new(still.Medium with { IsAnimated = true, Width = header.Width, Height = header.Height }, master);
        }
        catch (VipsException)
        {
            return still.Omit(deadline.IsCancellationRequested ? OmissionKind.LargeAnimation : OmissionKind.Animation);
        }
    }

    private static byte[] Encode(byte[] content, Medium size, CancellationToken deadline)
    {
        using var frames = Decode(content, size);
        frames.SetProgress(new Progress<int>(), deadline);
        // Mixed: frames with few colours, such as those of charts, stay lossless.
        return frames.WebpsaveBuffer(q: 75, effort: 2, mixed: true, keep: Enums.ForeignKeep.None);
    }

    private static Image Decode(byte[] content, Medium size)
    {
        const string AllFrames = "[n=-1,fail_on=truncated]";
        using var frames = Image.NewFromBuffer(content, AllFrames, access: Enums.Access.Sequential);
        var hasProfile = frames.Contains("icc-profile-data");
        if (frames.Width == size.Width && frames.PageHeight == size.Height && !hasProfile)
            return frames.Copy();
        return Image.ThumbnailBuffer(
            content,
            size.Width,
            AllFrames,
            height: size.Height,
            size: Enums.Size.Force,
            outputProfile: hasProfile ? "srgb" : null
        );
    }
}
