using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary>
/// <c>broadsheet samples remove</c>: removes the sample articles and the sample publication for good.
/// </summary>
internal static class SamplesCommand
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    public static Command Create()
    {
        var includeEdited = new Option<bool>("--include-edited")
        {
            Description = "Also remove sample articles that somebody has edited, with their drafts",
        };
        return new Command("samples", "Remove the samples")
        {
            new Command("remove", "Permanently remove the sample articles and unchanged sample files; keep yours")
            {
                includeEdited,
            }.WithAction(
                async (site, parsed, cancellation) =>
                {
                    var report = await RemoveAsync(site, parsed.GetValue(includeEdited), cancellation);
                    if (parsed.GetValue(GlobalOptions.Json))
                        Output.WriteJson(JsonSerializer.SerializeToNode(report, JsonDefaults.Options)!);
                    else
                        foreach (var line in Describe(report))
                            Console.WriteLine(line);
                    return report.WaitingFor.Count > 0 ? 1 : 0;
                }
            ),
        };
    }

    private static async Task<SampleReport> RemoveAsync(
        SiteClient site,
        bool includeEdited,
        CancellationToken cancellation
    )
    {
        var (started, progress, articles) = (Stopwatch.GetTimestamp(), new ProgressLine(), 0);
        while (true)
        {
            var response = await site.DeleteAsync($"/api/samples?includeEdited={includeEdited}", cancellation);
            var report = response.Deserialize<SampleReport>(JsonDefaults.Options)!;
            articles += report.Articles;
            if (report.WaitingFor.Count == 0 || Stopwatch.GetElapsedTime(started) > Patience)
            {
                progress.Clear();
                return report with { Articles = articles };
            }
            progress.Show($"Removed {articles} so far; waiting for {string.Join(", ", report.WaitingFor)}");
            await Task.Delay(TimeSpan.FromSeconds(1), cancellation);
        }
    }

    private static IEnumerable<string> Describe(SampleReport report)
    {
        if (report.WaitingFor.Count > 0)
        {
            yield return $"The removal is not finished: it waits for {string.Join(", ", report.WaitingFor)}. "
                + "See broadsheet doctor, then run this command again.";
            yield break;
        }
        yield return report is { Articles: 0, Files: [] }
            ? "No samples are left to remove."
            : $"Removed {Output.Count(report.Articles, "sample article")} "
                + $"and {Output.Count(report.Files.Count, "file")}.";
        if (report.Edited.Count > 0)
            yield return $"Kept {Output.Count(report.Edited.Count, "sample article")} that somebody has edited. "
                + "Add --include-edited to remove these too:";
        foreach (var (id, headline) in report.Edited)
            yield return $"  {id}  {headline}";
        if (report.KeptFiles.Count > 0)
            yield return "Kept the files that you have edited, and those they name: "
                + string.Join(", ", report.KeptFiles);
        if (report.SampleFields.Count > 0)
            yield return $"publication.json still has the sample's {string.Join(", ", report.SampleFields)}. Edit it.";
        if (report.NeedsRestart)
            yield return "Restart the site. Until then it shows the sample's name, authors and static pages.";
    }
}
