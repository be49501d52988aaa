using Broadsheet.Transcoder.Plans;

namespace Broadsheet.Transcoder.Programs;

/// <summary>
/// Asks ffmpeg for its abilities with each check of outside services. A start relies on the last answer, if that had no
/// gaps and the programs are still the same.
/// </summary>
internal sealed class FfmpegInspector(FfmpegInstallation installation, AbilitiesFile file, TimeProvider time)
{
    private static readonly TimeSpan TimeLimit = TimeSpan.FromMinutes(5);

    private volatile FfmpegAbilities? abilities = file.Read();
    private bool hasBeenChecked;

    /// <summary>The abilities; null while the installation cannot convert at all.</summary>
    public async Task<FfmpegAbilities?> FindAbilitiesAsync(CancellationToken cancellation)
    {
        if (abilities is null)
            await InspectAsync(cancellation);
        return abilities;
    }

    /// <summary>The reason why this installation cannot convert some common files; null if it can.</summary>
    public async Task<string?> FindProblemAsync(CancellationToken cancellation)
    {
        var isFirstCheck = !Interlocked.Exchange(ref hasBeenChecked, true);
        if (isFirstCheck && file.Read() is not null)
            return null;
        var problem = await InspectAsync(cancellation);
        file.Write(problem is null ? abilities : null);
        return problem;
    }

    private async Task<string?> InspectAsync(CancellationToken cancellation)
    {
        using var limit = new CancellationTokenSource(TimeLimit, time);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        try
        {
            var found = await ReadAbilitiesAsync(ending.Token);
            abilities = found.CanConvert ? found : null;
            return found.DescribeGaps();
        }
        catch (IOException exception)
        {
            abilities = null;
            return exception.Message;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return $"{installation.Ffmpeg} has not answered within {TimeLimit}.";
        }
    }

    // The rows of each list begin with flags and a name.
    private async Task<FfmpegAbilities> ReadAbilitiesAsync(CancellationToken cancellation)
    {
        var codecs = await AskAsync(installation.Ffprobe, "-codecs", cancellation);
        var encoders = await AskAsync(installation.Ffmpeg, "-encoders", cancellation);
        var filters = await AskAsync(installation.Ffmpeg, "-filters", cancellation);
        var options = await AskAsync(installation.Ffmpeg, "-h long", cancellation);
        var scale = await AskAsync(installation.Ffmpeg, "-h filter=scale", cancellation);
        HashSet<string> names =
        [
            .. codecs.Where(row => row[0].StartsWith('D')).Select(row => "decoder " + row[1]),
            .. encoders.Select(row => "encoder " + row[1]),
            .. filters.Select(row => "filter " + row[1]),
        ];
        if (scale.Exists(row => row[0] == "out_transfer"))
            names.Add(FfmpegAbilities.ColourScale);
        if (options.Exists(row => row[0] == "-bsf[:<stream_spec>]"))
            names.Add(FfmpegAbilities.InputBitstreamFilters);
        return new(names);
    }

    private static async Task<List<string[]>> AskAsync(string program, string question, CancellationToken cancellation)
    {
        var rows = new List<string[]>();
        var result = await ChildProcess.RunAsync(
            program,
            ConversionPlan.Split("-v error " + question),
            AppContext.BaseDirectory,
            line => rows.Add(ConversionPlan.Split(line)),
            pause: null,
            cancellation
        );
        if (result.ExitCode != 0)
            throw new IOException($"{program} does not run: Exit code {result.ExitCode}. {result.Errors}");
        return rows.FindAll(row => row.Length > 1);
    }
}
