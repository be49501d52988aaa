using Broadsheet.Contracts;
using static System.FormattableString;

namespace Broadsheet.Transcoder.Plans;

/// <summary>
/// Decides from ffprobe's answer alone what to ask of ffmpeg. A stream that browsers play well is copied.
/// </summary>
internal sealed class ConversionPlan
{
    /// <summary>Most pixels of a frame: 8K.</summary>
    public const int MaxPixels = 8_192 * 4_352;

    private const int FullHd = 1_080;
    private const int LightHeight = 360;
    private const int MaxHeightWithoutLightCopy = 480;
    private const int MaxFramesPerSecond = 60;

    // Nothing but the mapped streams reaches the result.
    private const string Mp4 =
        "-map_metadata -1 -map_chapters -1 -max_muxing_queue_size 4096 -movflags +faststart -f mp4";

    // Other containers have no length, so ffprobe guesses it from the bit rate.
    private static readonly string[] ContainersWithLength = ["mov", "mxf", "flac", "asf"];

    private readonly Probe probe;
    private readonly bool hasZscale;
    private readonly ProbedStream? video;
    private readonly IReadOnlyList<ProbedStream> audio;

    /// <param name="probe">The source.</param>
    /// <param name="isAudio">Whether the result must be an audio file.</param>
    /// <param name="hasZscale">Whether ffmpeg has the filter zscale.</param>
    public ConversionPlan(Probe probe, bool isAudio, bool hasZscale)
    {
        this.probe = probe;
        this.hasZscale = hasZscale;
        var known = probe
            .Streams.Where(stream => stream.CodecName is not (null or "none" or "unknown" or "apple_apac"))
            .OrderByDescending(stream => stream.Disposition.GetValueOrDefault("default"))
            .ToList();
        video = isAudio ? null : known.Find(stream => stream is { CodecType: "video", IsPicture: false });
        audio = ChooseAudio(known.FindAll(stream => stream is { CodecType: "audio", Channels: > 0 }));
        // Without its picture or its sound, the result would be wrong in silence.
        var lacksVideo =
            !isAudio && video is null && probe.Streams.Any(one => one is { CodecType: "video", IsPicture: false });
        var lacksAudio =
            audio.Count == 0
            && (video is null || probe.Streams.Any(one => one.CodecType == "audio" && one.CodecName is null));
        if (lacksVideo || lacksAudio)
            Fault = RecordingFault.Unsupported;
        else if (video is not null && (long)video.Width * video.Height > MaxPixels)
            Fault = RecordingFault.TooLarge;
        else if (video is { Width: <= 0 } or { Height: <= 0 })
            Fault = RecordingFault.Damaged;
    }

    /// <summary>The reason why the file cannot be converted; null if it can.</summary>
    public RecordingFault? Fault { get; }

    /// <summary>Whether a copy would keep frames that were cut away.</summary>
    public bool IsTrimmed { get; init; }

    /// <summary>The indexes of the chosen audio streams, if the file has others.</summary>
    public IReadOnlyList<int> ReplaceableAudio =>
        probe.Streams.Count(stream => stream.CodecType == "audio") > audio.Count
            ? [.. audio.Select(stream => stream.Index)]
            : [];

    public bool HasVideo => video is not null;

    /// <summary>Length of the chosen streams in seconds, if known.</summary>
    public double? Duration => audio.Append(video).Max(stream => stream?.Duration) ?? probe.Format.Duration;

    /// <summary>Whether browsers play the chosen streams well as they are.</summary>
    public bool CopiesAll => (video is null || CanCopy(video)) && (audio is [] || CanCopyAudio() || IsMp3File);

    public bool NeedsLightCopy => video is not null && Min(Fit(video, FullHd)) > MaxHeightWithoutLightCopy;

    private bool IsMp3File => probe.Format.FormatName == "mp3" && audio is [{ CodecName: "mp3" }];

    /// <summary>Splits arguments at spaces. They never contain text from the file or from a user.</summary>
    public static string[] Split(string arguments) => arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether a result is so much shorter than the source claims that the source was cut short.</summary>
    public bool IsCutShort(double? resultSeconds) =>
        ContainersWithLength.Contains(probe.Format.FormatName.Split(',')[0])
        && (resultSeconds ?? 0) < Duration * 0.95 - 0.3;

    public string[] ListMainArguments()
    {
        var sound = MapAudio(CanCopyAudio() ? "-c:a copy" : EncodeAudio(kilobitsPerChannel: 80));
        if (video is null)
            return Split($"{sound} {Mp4}");
        var picture = CanCopy(video) ? "-c:v copy" : EncodeVideo(video, FullHd, quality: 23, MaxFramesPerSecond);
        return Split($"{MapVideo()} {picture} {sound} {Mp4}");
    }

    /// <summary>Writes a moment of an audio stream, or nothing if it is silent throughout.</summary>
    public static string[] ListSoundTestArguments(int stream) =>
        Split(Invariant($"-map 0:{stream} -af silenceremove=start_periods=1:start_threshold=-60dB -t 0.1 -f s16le"));

    public string[] ListLightArguments()
    {
        var picture = EncodeVideo(video!, LightHeight, quality: 28, maxFramesPerSecond: 30);
        return Split($"{MapVideo()} {picture} {MapAudio(EncodeAudio(kilobitsPerChannel: 32))} {Mp4}");
    }

    /// <summary>
    /// Picks the most typical of the first frames, and if asked, of the first that are not almost black.
    /// </summary>
    public string[] ListPosterArguments(bool skipsDarkFrames)
    {
        var (width, height) = Fit(video!, FullHd);
        const string Bright = "signalstats,metadata=select:key=lavfi.signalstats.YAVG:value=28:function=greater,";
        var search = skipsDarkFrames ? $"trim=duration=60,fps=3,{Bright}thumbnail=6," : "";
        var jpeg = Invariant($"scale={width}:{height}:out_color_matrix=bt601:out_range=pc,format=yuvj420p");
        return Split(
            $"{MapVideo()} -vf {search}{jpeg} -frames:v 1 -q:v 3 -map_metadata -1 -c:v mjpeg -update 1 -f image2"
        );
    }

    // Studios store left and right as two mono tracks. Tracks in two languages are alternatives.
    private static List<ProbedStream> ChooseAudio(List<ProbedStream> streams) =>
        streams is [{ Channels: 1 } left, { Channels: 1 } right, ..]
        && left.Tags.GetValueOrDefault("language") == right.Tags.GetValueOrDefault("language")
            ? [left, right]
            : [.. streams.Take(1)];

    private bool CanCopy(ProbedStream stream)
    {
        var (width, height) = stream.GetDisplaySize();
        var framesPerSecond = stream.FramesPerSecond ?? 30;
        return stream
                is {
                    CodecName: "h264",
                    PixFmt: "yuv420p" or "yuvj420p",
                    IsInterlaced: false,
                    IsHdr: false,
                    PixelAspect: 1
                }
            && !IsTrimmed
            && Fit(stream, FullHd) == ((int)width, (int)height)
            && framesPerSecond < MaxFramesPerSecond + 1
            // AVI and ASF do not store when a frame is shown, which MP4 needs.
            && probe.Format.FormatName is not ("avi" or "asf")
            && (stream.BitRate ?? probe.Format.BitRate) <= 1.25 * GetMaxBitRate(width * height, framesPerSecond);
    }

    private bool CanCopyAudio() =>
        !IsTrimmed && audio is [{ CodecName: "aac", Channels: <= 2, Profile: "LC" or "HE-AAC" or "HE-AACv2" }];

    // 8 Mbit/s for 1080p at 30 frames, and half as much again at 60. Small pictures need more for each pixel.
    private static int GetMaxBitRate(double pixels, double framesPerSecond) =>
        (int)(8e6 * Math.Pow(pixels / (1_920 * 1_080), 0.75) * (framesPerSecond > 31 ? 1.5 : 1));

    // The size within a 16:9 box that is turned like the picture. It is never enlarged, and even, as 4:2:0 needs.
    private static (int Width, int Height) Fit(ProbedStream stream, int shortSide)
    {
        var (width, height) = stream.GetDisplaySize();
        var toShortSide = shortSide / Math.Min(width, height);
        var toLongSide = shortSide * 16.0 / 9 / Math.Max(width, height);
        var scale = Math.Min(1, Math.Min(toShortSide, toLongSide));
        return (ToEven(width * scale), ToEven(height * scale));

        static int ToEven(double pixels) => Math.Max(2, (int)Math.Round(pixels) / 2 * 2);
    }

    private static int Min((int Width, int Height) size) => Math.Min(size.Width, size.Height);

    private string MapVideo() => Invariant($"-map 0:{video!.Index}");

    private string MapAudio(string codec) =>
        audio switch
        {
            [var left, var right] => Invariant($"-filter_complex [0:{left.Index}][0:{right.Index}]")
                + $"join=inputs=2:channel_layout=stereo:map=0.0-FL|1.0-FR[sound] -map [sound] {codec}",
            [var only] => Invariant($"-map 0:{only.Index} {codec}"),
            _ => "",
        };

    private string EncodeAudio(int kilobitsPerChannel)
    {
        var channels = Math.Min(2, audio.Sum(stream => stream.Channels));
        return Invariant($"-c:a aac -ac {channels} -ar 48000 -b:a {channels * kilobitsPerChannel}k");
    }

    // ffmpeg turns the picture upright before these filters.
    private string EncodeVideo(ProbedStream stream, int shortSide, int quality, int maxFramesPerSecond)
    {
        var (width, height) = Fit(stream, shortSide);
        List<string> filters = stream.IsInterlaced ? ["bwdif=mode=send_frame"] : [];
        // A phone that is turned while it records changes the shape of the picture.
        filters.Add(Invariant($"scale='min({width},2*ceil({height}*dar/2))':'min({height},2*ceil({width}/dar/2))'"));
        if (stream.IsHdr)
            filters.Add(MapHdrToSdr());
        filters.Add(Invariant($"format=yuv420p,setsar=1,pad={width}:{height}:-1:-1"));
        var colours = stream.IsHdr ? "-color_primaries bt709 -color_trc bt709 -colorspace bt709" : "";
        var rate = GetMaxBitRate(width * height, Math.Min(stream.FramesPerSecond ?? 30, maxFramesPerSecond));
        if (shortSide == LightHeight)
            rate /= 3;
        return Invariant($"-vf {string.Join(',', filters)} {colours} -fpsmax {maxFramesPerSecond} ")
            + Invariant($"-c:v libx264 -preset veryfast -crf {quality} -maxrate {rate} -bufsize {2 * rate}");
    }

    // White is at 203 cd/m² (ITU-R BT.2408). Mobius leaves the tones below it almost alone, and compresses the rest.
    private string MapHdrToSdr() =>
        hasZscale
            ? "zscale=t=linear:npl=203,format=gbrpf32le,zscale=p=bt709,tonemap=mobius:param=0.6:desat=0:peak=5,"
                + "zscale=t=bt709:m=bt709:r=tv"
            : "scale=out_transfer=bt709:out_primaries=bt709:out_color_matrix=bt709:out_range=tv:intent=perceptual";
}
