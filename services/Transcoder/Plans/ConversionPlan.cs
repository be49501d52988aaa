using Broadsheet.Contracts;
using static System.FormattableString;

namespace Broadsheet.Transcoder.Plans;

/// <summary>
/// Decides from ffprobe's answer alone what to ask of ffmpeg. A stream that browsers play well is copied.
/// <see cref="SourceInventory"/> reports what the plan leaves out.
/// </summary>
internal sealed class ConversionPlan
{
    /// <summary>Most pixels of a frame: 8K.</summary>
    public const int MaxPixels = 8_192 * 4_352;

    private const int FullHd = 1_080;
    private const int LightHeight = 360;
    private const int MaxHeightWithoutLightCopy = 480;
    private const int MaxFramesPerSecond = 60;

    // Nothing but the mapped streams and the titles of chapters reaches the result.
    private const string Mp4 =
        "-map_metadata:g -1 -map_metadata:s -1 -max_muxing_queue_size 4096 -movflags +faststart -f mp4";

    // Other containers have no length, so ffprobe guesses it from the bit rate.
    private static readonly string[] ContainersWithLength = ["mov", "mxf", "flac", "asf"];

    private readonly FfmpegAbilities abilities;
    private readonly ConversionClaim claim;

    public ConversionPlan(Probe probe, ConversionClaim claim, FfmpegAbilities abilities)
    {
        this.abilities = abilities;
        this.claim = claim;
        Probe = probe;
        Video = ListVideos().Where(stream => stream.HasKnownCodec).MaxBy(stream => stream.IsDefault);
        Sound = new(probe, claim.Sounds);
        Chapters = new(probe.Chapters, Duration);
    }

    public Probe Probe { get; }

    public ProbedStream? Video { get; }

    public SoundPlan Sound { get; }

    public ChapterList Chapters { get; }

    /// <summary>The streams that reach the result.</summary>
    public IEnumerable<ProbedStream> Streams => Video is null ? Sound.Chosen : Sound.Chosen.Prepend(Video);

    /// <summary>Length of the chosen streams in seconds, if known.</summary>
    public double? Duration => Streams.Max(stream => stream.Duration) ?? Probe.Format.Duration;

    /// <summary>Whether browsers play the chosen streams well as they are.</summary>
    public bool CopiesAll => (Video is null || CanCopy(Video)) && (Sound.Chosen is [] || CopiesSound || IsMp3File);

    public bool NeedsLightCopy => Video is not null && Min(Fit(Video, FullHd)) > MaxHeightWithoutLightCopy;

    // A copy would keep what was cut away.
    private bool CopiesSound => !claim.IsTrimmed && Sound.CanCopy;

    private bool IsMp3File => Probe.Format.FormatName == "mp3" && Sound.Chosen is [{ CodecName: "mp3" }];

    /// <summary>The reason why the file cannot be converted; null if it can.</summary>
    public RecordingFault? FindFault()
    {
        // Without its picture or its sound, the result would be wrong in silence.
        var lacksVideo = Video is null && ListVideos().Any();
        var hasUnknownSound = Probe.Streams.Any(stream => stream is { CodecType: "audio", CodecName: null });
        var lacksSound = Sound.Chosen is [] && (Video is null || hasUnknownSound);
        if (lacksVideo || lacksSound || FindMissingAbility() is not null)
            return RecordingFault.Unsupported;
        if (Video is not null && (long)Video.Width * Video.Height > MaxPixels)
            return RecordingFault.TooLarge;
        return Video is { Width: <= 0 } or { Height: <= 0 } ? RecordingFault.Damaged : null;
    }

    /// <summary>The first ability that this file needs and ffmpeg lacks.</summary>
    public string? FindMissingAbility()
    {
        var needed = Streams.Select(stream => "decoder " + stream.CodecName).ToList();
        if (Video is { IsHdr: true })
            needed.Add(FfmpegAbilities.Zscale);
        if (Video is { IsInterlaced: true })
            needed.Add(FfmpegAbilities.Deinterlacer);
        return needed.Find(abilities.Lacks);
    }

    public string[] ListInputArguments() => InputCorrections.List(this, abilities);

    /// <summary>Splits arguments at spaces. They never contain text from the file or from a user.</summary>
    public static string[] Split(string arguments) => arguments.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether a result is so much shorter than the source claims that the source was cut short.</summary>
    public bool IsCutShort(double? resultSeconds) =>
        ContainersWithLength.Contains(Probe.Format.FormatName.Split(',')[0])
        && (resultSeconds ?? 0) < Duration * 0.95 - 0.3;

    public string[] ListMainArguments()
    {
        var sound = CopiesSound ? Sound.Copy() : Sound.Encode(kilobitsPerChannel: 80);
        if (Video is null)
            return Split($"{MapChapters()} {sound} {Mp4}");
        var picture = CanCopy(Video) ? "-c:v copy" : EncodeVideo(Video, FullHd, quality: 23, MaxFramesPerSecond);
        return Split($"{MapChapters()} {MapVideo()} {picture} {sound} {Mp4}");
    }

    public string[] ListLightArguments()
    {
        var picture = EncodeVideo(Video!, LightHeight, quality: 28, maxFramesPerSecond: 30);
        return Split($"{MapChapters()} {MapVideo()} {picture} {Sound.Encode(kilobitsPerChannel: 32)} {Mp4}");
    }

    /// <summary>
    /// Picks the most typical of the first frames, and if asked, of the first that are not almost black.
    /// </summary>
    public string[] ListPosterArguments(bool skipsDarkFrames)
    {
        var (width, height) = Fit(Video!, FullHd);
        const string Bright = "signalstats,metadata=select:key=lavfi.signalstats.YAVG:value=28:function=greater,";
        var search = skipsDarkFrames ? $"trim=duration=60,fps=3,{Bright}thumbnail=6," : "";
        var jpeg = Invariant($"scale={width}:{height}:out_color_matrix=bt601:out_range=pc,format=yuvj420p");
        return Split(
            $"{MapVideo()} -vf {search}{jpeg} -frames:v 1 -q:v 3 -map_metadata -1 -c:v mjpeg -update 1 -f image2"
        );
    }

    private IEnumerable<ProbedStream> ListVideos() =>
        Probe.Streams.Where(stream => !claim.IsAudio && stream is { CodecType: "video", IsPicture: false });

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
            && !claim.IsTrimmed
            && Fit(stream, FullHd) == ((int)width, (int)height)
            && framesPerSecond < MaxFramesPerSecond + 1
            // AVI and ASF do not store when a frame is shown, which MP4 needs.
            && Probe.Format.FormatName is not ("avi" or "asf")
            && (stream.BitRate ?? Probe.Format.BitRate) <= 1.25 * GetMaxBitRate(width * height, framesPerSecond);
    }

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

    private string MapVideo() => Invariant($"-map 0:{Video!.Index}");

    private string MapChapters() =>
        Chapters.Count == 0 ? "-map_chapters -1" : $"-f ffmetadata -i {ChapterList.FileName} -map_chapters 1";

    // ffmpeg turns the picture upright before these filters.
    private string EncodeVideo(ProbedStream stream, int shortSide, int quality, int maxFramesPerSecond)
    {
        var (width, height) = Fit(stream, shortSide);
        List<string> filters = stream.IsInterlaced ? ["bwdif=mode=send_frame"] : [];
        // The colours cannot be mapped without these tags, and HDR hardly ever has other values.
        if (stream is { IsHdr: true, ColorSpace: null or "unknown" or "reserved" })
            filters.Add("setparams=colorspace=bt2020nc");
        if (stream is { IsHdr: true, ColorPrimaries: null or "unknown" or "reserved" })
            filters.Add("setparams=color_primaries=bt2020");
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
        abilities.Names.Contains(FfmpegAbilities.Zscale)
            ? "zscale=t=linear:npl=203,format=gbrpf32le,zscale=p=bt709,tonemap=mobius:param=0.6:desat=0:peak=5,"
                + "zscale=t=bt709:m=bt709:r=tv"
            : "scale=out_transfer=bt709:out_primaries=bt709:out_color_matrix=bt709:out_range=tv:intent=perceptual";
}
