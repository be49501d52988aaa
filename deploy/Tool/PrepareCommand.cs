using System.CommandLine;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Tool;

/// <summary>
/// <c>broadsheet media prepare</c>: has the site clean and convert the recordings that it already has.
/// </summary>
internal static class PrepareCommand
{
    private const string Path = "/api/recordings/conversions";

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    public static Command Create() =>
        new Command(
            "prepare",
            "Remove metadata from earlier video and audio, convert them, and retry failed conversions; "
                + "the site goes on if you stop waiting"
        ).WithAction(
            async (site, parsed, cancellation) =>
            {
                var queued = await QueueAsync(site, cancellation);
                var report = await WaitAsync(site, cancellation);
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(
                        JsonSerializer.SerializeToNode(
                            new
                            {
                                queued,
                                report.HasTranscoder,
                                report.Failed,
                            },
                            JsonDefaults.Options
                        )!
                    );
                else
                    Print(queued, report);
                return report.Failed.Count > 0 ? 1 : 0;
            }
        );

    private static async Task<int> QueueAsync(SiteClient site, CancellationToken cancellation)
    {
        var queued = 0;
        var step = new PreparationStep(0, "");
        while (step.Next is { } after)
        {
            var response = await site.PostAsync($"{Path}?after={after}", null, cancellation);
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

    private static void Print(int queued, ConversionReport report)
    {
        var count = Output.Count(queued, "recording");
        Console.WriteLine(
            report.HasTranscoder
                ? $"Queued {count}. None is left, and {report.Failed.Count} failed."
                : $"Removed the metadata of {count}. They are converted as soon as the site has ffmpeg."
        );
        foreach (var (id, problem) in report.Failed)
            Console.WriteLine($"{id}: {problem}");
    }
}
