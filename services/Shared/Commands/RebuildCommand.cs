using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Broadsheet.Commands.Diagnosis;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet rebuild</c>: has search or the pages write all articles from Storage again.</summary>
internal static class RebuildCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan StallLimit = TimeSpan.FromMinutes(1);

    public static Command Create()
    {
        var target = new Argument<string>("TARGET") { Description = "search or pages" };
        target.AcceptOnlyFromAmong("search", "pages");
        var noWait = new Option<bool>("--no-wait") { Description = "Start the rebuild, and do not wait for its end" };
        return new Command("rebuild", "Rebuild the search index or the pages from the articles in Storage")
        {
            target,
            noWait,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                var response = await site.PostAsync($"/api/rebuild/{parsed.GetValue(target)}", null, cancellation);
                var isJson = parsed.GetValue(GlobalOptions.Json);
                // Sites of earlier releases report no progress.
                if (parsed.GetValue(noWait) || response["requestedAt"] is null)
                {
                    if (isJson)
                        Output.WriteJson(response);
                    else
                        Console.WriteLine("The rebuild has begun. broadsheet status shows its progress.");
                    return 0;
                }
                var request = response.Deserialize<RebuildRequested>(JsonDefaults.Options)!;
                var processes = await WaitAsync(site, request, cancellation);
                if (isJson)
                    Output.WriteJson(JsonSerializer.SerializeToNode(processes, JsonDefaults.Options)!);
                else
                    Console.WriteLine($"The rebuild is complete. {Describe(processes)}");
                return 0;
            }
        );
    }

    // The progress of each process of the service, once all are done.
    private static async Task<Dictionary<string, RebuildProgress?>> WaitAsync(
        SiteClient site,
        RebuildRequested request,
        CancellationToken cancellation
    )
    {
        var line = new ProgressLine();
        var (shown, changedAt) = ("", Stopwatch.GetTimestamp());
        try
        {
            while (true)
            {
                string text;
                try
                {
                    var processes = SelectProgress(
                        await site.GetAsync<List<ServiceState>>("/api/status/processes", cancellation),
                        request
                    );
                    if (processes.Count > 0 && processes.Values.All(progress => progress is { IsDone: true }))
                        return processes;
                    text = processes.Count > 0 ? Describe(processes) : $"No process of {request.Service} reports.";
                }
                catch (CommandException exception)
                {
                    // The site may be restarting, and then resumes the rebuild.
                    text = exception.Message;
                }
                if (text != shown)
                    (shown, changedAt) = (text, Stopwatch.GetTimestamp());
                else if (Stopwatch.GetElapsedTime(changedAt) > StallLimit)
                    throw new CommandException(
                        $"The rebuild has made no progress for a minute. {text} "
                            + "Run broadsheet doctor. The rebuild resumes by itself; broadsheet status shows it."
                    );
                line.Show(text);
                await Task.Delay(PollInterval, cancellation);
            }
        }
        finally
        {
            line.Clear();
        }
    }

    /// <summary>
    /// The progress of each running process of the service; null if it has not begun. A later request counts, because
    /// it replaces this one. A process that fell silent in the middle stays in the list and is never done, until a new
    /// process resumes its work.
    /// </summary>
    internal static Dictionary<string, RebuildProgress?> SelectProgress(
        IEnumerable<ServiceState> processes,
        RebuildRequested request
    )
    {
        var involved = processes
            .Where(process => process.Name == request.Service || process.Name == "all-in-one")
            .Select(process =>
                (
                    State: process,
                    Progress: process.Rebuilds.FirstOrDefault(rebuild =>
                        rebuild.Request.Service == request.Service && rebuild.Request.RequestedAt >= request.RequestedAt
                    )
                )
            )
            .Where(process => process.State.Status != "silent" || process.Progress is not null)
            .ToList();
        var replaced = involved
            .Where(process => process is { State.Status: "silent", Progress.IsDone: false })
            .Take(involved.Count(process => process.Progress?.ResumedAfter is not null));
        return involved.Except(replaced).ToDictionary(process => process.State.Process!, process => process.Progress);
    }

    /// <summary>The progress of one process in words.</summary>
    internal static string Describe(RebuildProgress progress) =>
        Output.Count(progress.Articles, "article")
        + (
            !progress.IsDone && progress.Total >= progress.Articles
                ? string.Create(CultureInfo.InvariantCulture, $" of about {progress.Total:N0}")
                : ""
        )
        + (progress.Error is { } error ? $", retrying ({error})" : "");

    private static string Describe(Dictionary<string, RebuildProgress?> processes) =>
        string.Join(
            "; ",
            processes.Select(process =>
                $"{process.Key}: {(process.Value is { } progress ? Describe(progress) : "not begun")}"
            )
        ) + ".";
}
