using System.Globalization;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Transcoder.Plans;

namespace Broadsheet.Transcoder.Programs;

/// <summary>
/// Runs ffprobe and ffmpeg on a file that anybody may have made. They open that one file, as one of the listed
/// containers. Playlists are not among them, so a file cannot name another file or a URL.
/// </summary>
internal sealed class Ffmpeg(
    FfmpegInstallation installation,
    TranscoderOptions options,
    PauseSwitch pause,
    TimeProvider time
)
{
    private const string Containers =
        "mov,matroska,mxf,mpegts,mpeg,avi,asf,flv,dv,ogg,wav,aiff,caf,flac,mp3,aac,ac3,eac3,amr";
    private const string ProgressPrefix = "out_time_us=";

    // A day of sound.
    private const int MaxTimedPackets = 4_000_000;

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromMinutes(5);

    private readonly string threads = Format(options.Threads ?? Math.Min(Environment.ProcessorCount, 8));

    /// <exception cref="ConversionException">The file cannot be read.</exception>
    public Task<Probe> ProbeAsync(string file, CancellationToken cancellation) =>
        ProbeAsync(file, "", ProbeTimeout, cancellation);

    /// <summary>
    /// Whether most of a chosen stream cannot be decoded. This uses none of the plan's arguments, so it tells a fault
    /// of the file from one of ours.
    /// </summary>
    public async Task<bool> IsDamagedAsync(string file, ConversionPlan plan, CancellationToken cancellation)
    {
        var counted = await ProbeAsync(file, "-count_frames -count_packets", GetTimeLimit(plan), cancellation);
        // An interlaced frame can be two packets.
        return counted
            .Streams.IntersectBy(plan.Streams.Select(stream => stream.Index), stream => stream.Index)
            .Any(stream => 3 * stream.NbReadFrames <= stream.NbReadPackets);
    }

    /// <summary>Reads the times of a stream's packets, without decoding them.</summary>
    public async Task<Dropouts> MeasureDropoutsAsync(
        string file,
        ConversionPlan plan,
        int stream,
        CancellationToken cancellation
    )
    {
        var times = new List<double>();
        var question = $"-select_streams {Format(stream)} -show_entries packet=dts_time -of default=nw=1:nk=1";
        await AskAsync(file, question, ReadTime, GetTimeLimit(plan), cancellation);
        return Dropouts.Measure(times);

        void ReadTime(string line)
        {
            if (times.Count < MaxTimedPackets && double.TryParse(line, CultureInfo.InvariantCulture, out var seconds))
                times.Add(seconds);
        }
    }

    /// <summary>Writes a result beside its source.</summary>
    /// <param name="source">Path of the source.</param>
    /// <param name="plan">The plan for it.</param>
    /// <param name="output">The arguments between the input and the name of the result.</param>
    /// <param name="result">Path of the result.</param>
    /// <param name="reportSeconds">Gets the length of the result so far.</param>
    /// <param name="cancellation">Kills ffmpeg.</param>
    /// <exception cref="ConversionException">ffmpeg has failed.</exception>
    public Task ConvertAsync(
        string source,
        ConversionPlan plan,
        IEnumerable<string> output,
        string result,
        Action<double> reportSeconds,
        CancellationToken cancellation
    )
    {
        string[] general = ["-nostdin", "-y", "-v", "error", "-progress", "pipe:1", "-filter_threads", threads];
        string[] arguments =
        [
            .. general,
            .. plan.ListInputArguments(),
            .. ListInputArguments(source),
            .. output,
            "-threads",
            threads,
            Path.GetFileName(result),
        ];
        return RunAsync(
            installation.Ffmpeg,
            arguments,
            Path.GetDirectoryName(source)!,
            ReadProgress,
            GetTimeLimit(plan),
            cancellation
        );

        void ReadProgress(string line)
        {
            if (
                line.StartsWith(ProgressPrefix, StringComparison.Ordinal)
                && long.TryParse(line.AsSpan(ProgressPrefix.Length), CultureInfo.InvariantCulture, out var microseconds)
            )
                reportSeconds(microseconds / 1e6);
        }
    }

    // One slow core needs about ten times the length for 4K with HDR, and gets only the time that readers leave.
    private static TimeSpan GetTimeLimit(ConversionPlan plan) =>
        TimeSpan.FromSeconds(Math.Min(600 + 30 * (plan.Duration ?? 3_600), TimeSpan.SecondsPerDay * 2));

    private async Task<Probe> ProbeAsync(string file, string counting, TimeSpan timeout, CancellationToken cancellation)
    {
        var json = new StringBuilder();
        var question = $"-of json -show_entries {Probe.Entries} {counting}";
        await AskAsync(file, question, line => json.Append(line), timeout, cancellation);
        return Probe.Parse(json.ToString());
    }

    private async Task AskAsync(
        string file,
        string question,
        Action<string> readLine,
        TimeSpan timeout,
        CancellationToken cancellation
    )
    {
        string[] arguments = ["-v", "error", .. ConversionPlan.Split(question), .. ListInputArguments(file)];
        try
        {
            await RunAsync(
                installation.Ffprobe,
                arguments,
                Path.GetDirectoryName(file)!,
                readLine,
                timeout,
                cancellation
            );
        }
        // ffprobe names the file only if it cannot open it.
        catch (ConversionException exception)
            when (exception.Fault == RecordingFault.Interrupted
                && exception.Message.Contains(Path.GetFileName(file) + ": ", StringComparison.Ordinal)
            )
        {
            throw new ConversionException(RecordingFault.Damaged, exception.Message);
        }
    }

    private string[] ListInputArguments(string file) =>
        [
            .. ConversionPlan.Split($"-protocol_whitelist file -format_whitelist {Containers} -max_streams 100"),
            .. ConversionPlan.Split($"-max_pixels {Format(ConversionPlan.MaxPixels)} -threads {threads}"),
            "-i",
            Path.GetFileName(file),
        ];

    private async Task RunAsync(
        string program,
        string[] arguments,
        string folder,
        Action<string> readLine,
        TimeSpan timeout,
        CancellationToken cancellation
    )
    {
        using var limit = new CancellationTokenSource(timeout, time);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        try
        {
            var (exitCode, errors) = await ChildProcess.RunAsync(
                program,
                arguments,
                folder,
                readLine,
                pause,
                ending.Token
            );
            // Some versions report a full disk and still end with 0.
            if (DiskFullException.IsMentioned(errors))
                throw new ConversionException(RecordingFault.NoSpace, errors);
            if (exitCode != 0)
                throw new ConversionException(FindFault(errors), $"Exit code {exitCode}. {errors}");
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new ConversionException(RecordingFault.TimedOut, $"Stopped after {timeout}.");
        }
    }

    // Any other error may be that of our own arguments, so it does not blame the file.
    private static RecordingFault FindFault(string errors)
    {
        if (errors.Contains("exceeds specified max pixel count", StringComparison.Ordinal))
            return RecordingFault.TooLarge;
        var isRefused =
            errors.Contains("not on whitelist", StringComparison.Ordinal)
            || errors.Contains("exceeds max_streams", StringComparison.Ordinal);
        return isRefused ? RecordingFault.Unsupported : RecordingFault.Interrupted;
    }

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
