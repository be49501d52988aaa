using System.Globalization;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Transcoder.Plans;
using Microsoft.Extensions.Options;

namespace Broadsheet.Transcoder.Programs;

/// <summary>
/// Runs ffprobe and ffmpeg on a file that anybody may have made. They open that one file, as one of the listed
/// containers. Playlists are not among them, so a file cannot name another file or a URL.
/// </summary>
internal sealed class Ffmpeg(FfmpegInstallation installation, IOptions<TranscoderOptions> options, TimeProvider time)
{
    private const string Containers =
        "mov,matroska,mxf,mpegts,mpeg,avi,asf,flv,dv,ogg,wav,aiff,caf,flac,mp3,aac,ac3,eac3,amr";
    private const string ProgressPrefix = "out_time_us=";

    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromMinutes(5);

    private readonly string threads = Format(options.Value.Threads ?? Math.Min(Environment.ProcessorCount, 8));
    private volatile string? configuration;

    /// <summary>
    /// Whether it has the filter zscale. Builds without it, such as conda-forge's, map colours in scale.
    /// </summary>
    public bool HasZscale => configuration?.Contains("--enable-libzimg", StringComparison.Ordinal) == true;

    /// <summary>The reason why this installation cannot convert; null if it can.</summary>
    public async Task<string?> FindProblemAsync(CancellationToken cancellation)
    {
        if (configuration is not null)
            return null;
        var output = new StringBuilder();
        try
        {
            await RunAsync(
                installation.Ffmpeg,
                ["-version"],
                AppContext.BaseDirectory,
                line => output.AppendLine(line),
                ProbeTimeout,
                cancellation
            );
        }
        catch (ConversionException exception)
        {
            return $"{installation.Ffmpeg} does not run: {exception.Message}";
        }
        if (!output.ToString().Contains("--enable-libx264", StringComparison.Ordinal))
            return $"{installation.Ffmpeg} cannot write H.264, because it was built without libx264.";
        configuration = output.ToString();
        return null;
    }

    /// <exception cref="ConversionException">The file cannot be read.</exception>
    public async Task<Probe> ProbeAsync(string file, CancellationToken cancellation)
    {
        var json = new StringBuilder();
        string[] arguments =
        [
            "-v",
            "error",
            "-of",
            "json",
            "-show_entries",
            Probe.Entries,
            .. ListInputArguments(file),
        ];
        await RunAsync(
            installation.Ffprobe,
            arguments,
            Path.GetDirectoryName(file)!,
            line => json.Append(line),
            ProbeTimeout,
            cancellation
        );
        return Probe.Parse(json.ToString());
    }

    /// <summary>Writes a result beside its source.</summary>
    /// <param name="source">Path of the source.</param>
    /// <param name="output">The arguments between the input and the name of the result.</param>
    /// <param name="result">Path of the result.</param>
    /// <param name="timeout">Time after which ffmpeg is killed.</param>
    /// <param name="reportSeconds">Gets the length of the result so far.</param>
    /// <param name="cancellation">Kills ffmpeg.</param>
    /// <exception cref="ConversionException">ffmpeg has failed.</exception>
    public Task ConvertAsync(
        string source,
        IEnumerable<string> output,
        string result,
        TimeSpan timeout,
        Action<double> reportSeconds,
        CancellationToken cancellation
    )
    {
        string[] general = ["-nostdin", "-y", "-v", "error", "-progress", "pipe:1", "-filter_threads", threads];
        string[] arguments =
        [
            .. general,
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
            timeout,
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
            var (exitCode, errors) = await ChildProcess.RunAsync(program, arguments, folder, readLine, ending.Token);
            // Some versions report a full disk and still end with 0.
            if (errors.Contains("No space left on device", StringComparison.Ordinal))
                throw new ConversionException(RecordingFault.NoSpace, errors);
            if (exitCode != 0)
                throw new ConversionException(FindFault(exitCode, errors), $"Exit code {exitCode}. {errors}");
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new ConversionException(RecordingFault.TimedOut, $"Stopped after {timeout}.");
        }
    }

    // Recent versions end with their error's number, so only the codes of the shell and of signals are told apart.
    private static RecordingFault FindFault(int exitCode, string errors)
    {
        if (exitCode is 126 or 127 or 130 or 137 or 143 or 255)
            return RecordingFault.Interrupted;
        if (errors.Contains("exceeds specified max pixel count", StringComparison.Ordinal))
            return RecordingFault.TooLarge;
        return errors.Contains("not on whitelist", StringComparison.Ordinal)
            ? RecordingFault.Unsupported
            : RecordingFault.Damaged;
    }

    private static string Format(int number) => number.ToString(CultureInfo.InvariantCulture);
}
