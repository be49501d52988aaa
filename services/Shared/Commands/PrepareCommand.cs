using System.CommandLine;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>
/// <c>broadsheet media prepare</c>: has the site clean and convert the recordings that it already has.
/// </summary>
internal static class PrepareCommand
{
    private const string Path = "/api/recordings/conversions";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private static readonly Option<bool> AllowLoss = new("--allow-loss")
    {
        Description = "Also convert the files that lose subtitles, further tracks, covers or tags by it",
    };

    public static Command Create() =>
        new Command(
            "prepare",
            "Remove locations from earlier video and audio, convert them, and retry failed conversions; "
                + "the site goes on if you stop waiting"
        )
        {
            AllowLoss,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                // Release 0.5 has no such list, and would remove content without asking.
                await ListHeldAsync(site, cancellation);
                var queued = await QueueAsync(site, parsed.GetValue(AllowLoss), cancellation);
                var report = await WaitAsync(site, cancellation);
                var held = await ListHeldAsync(site, cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(
                        JsonSerializer.SerializeToNode(
                            new
                            {
                                queued,
                                report.HasTranscoder,
                                report.Failed,
                                held,
                            },
                            JsonDefaults.Options
                        )!
                    );
                else
                    Print(queued, report, held);
                return report.Failed.Count > 0 ? 1 : 0;
            }
        );

    private static async Task<List<HeldRecording>> ListHeldAsync(SiteClient site, CancellationToken cancellation)
    {
        try
        {
            return await site.GetAsync<List<HeldRecording>>($"{Path}/held", cancellation);
        }
        catch (CommandException exception) when (exception.Status == 404)
        {
            throw new CommandException("This site would erase subtitles and chapters. Upgrade it first.");
        }
    }

    private static async Task<int> QueueAsync(SiteClient site, bool allowLoss, CancellationToken cancellation)
    {
        var queued = 0;
        var step = new PreparationStep(0, "");
        while (step.Next is { } after)
        {
            var response = await site.PostAsync($"{Path}?after={after}&allowLoss={allowLoss}", null, cancellation);
            step = response.Deserialize<PreparationStep>(JsonDefaults.Options)!;
            queued += step.Queued;
        }
        return queued;
    }

    private static async Task<ConversionReport> WaitAsync(SiteClient site, CancellationToken cancellation)
    {
        var line = new ProgressLine();
        try
        {
            while (true)
            {
                var report = (await site.GetAsync(Path, cancellation)).Deserialize<ConversionReport>(
                    JsonDefaults.Options
                )!;
                if (report.Pending == 0)
                    return report;
                line.Show(
                    $"{Output.Count((int)report.Pending, "recording")} left. If you stop waiting, the site goes on."
                );
                await Task.Delay(PollInterval, cancellation);
            }
        }
        finally
        {
            line.Clear();
        }
    }

    private static void Print(int queued, ConversionReport report, List<HeldRecording> held)
    {
        var count = Output.Count(queued, "recording");
        Console.WriteLine(
            report.HasTranscoder
                ? $"Queued {count}. None is left, and {report.Failed.Count} failed."
                : $"Removed the locations from {count}. They are converted as soon as the site has ffmpeg."
        );
        foreach (var (id, problem) in report.Failed)
            Console.WriteLine($"{id}: {problem}");
        if (held is [])
            return;
        Console.WriteLine(
            $"Left {Output.Count(held.Count, "recording")} unconverted, because readers would lose content:"
        );
        foreach (var recording in held)
        {
            var parts = NameParts(recording.AtRisk.Select(part => part.Kind));
            Console.WriteLine($"  {recording.Id} {recording.FileName}".TrimEnd() + $": {parts}");
        }
        Console.WriteLine(
            "Find each in the media library by its id and decide there, or convert all with --allow-loss."
        );
    }

    public static string NameParts(IEnumerable<OmissionKind> parts) => string.Join(", ", parts.Select(Name));

    private static string Name(OmissionKind part) =>
        part switch
        {
            OmissionKind.OtherSound => "a further sound track",
            OmissionKind.OtherVideo => "a further video track",
            OmissionKind.Subtitles => "embedded subtitles (check them for positions)",
            OmissionKind.Attachment => "a cover or an attached file",
            OmissionKind.Chapters => "chapters",
            OmissionKind.Tags => "tags such as the title and the author",
            _ => "content of an unknown kind",
        };
}
