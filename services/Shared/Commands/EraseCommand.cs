using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Commands;

/// <summary><c>broadsheet erase ID</c>: erases a killed article's text and history for good.</summary>
internal static class EraseCommand
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    public static Command Create()
    {
        var id = new Argument<string>("ID") { Description = "Id of the article, the last 16 characters of its URL" };
        var yes = new Option<bool>("--yes") { Description = "Confirm the erasure, which cannot be undone" };
        return new Command(
            "erase",
            "Erase a killed article's text and history permanently; exit code 1 if a service has not confirmed it"
        )
        {
            id,
            yes,
        }.WithAction(
            async (site, parsed, cancellation) =>
            {
                if (!parsed.GetValue(yes))
                    throw new CommandException("An erasure cannot be undone. Repeat the command with --yes.");
                var (started, progress) = (Stopwatch.GetTimestamp(), new ProgressLine());
                var report = await EraseAsync(site, parsed.GetValue(id)!, cancellation);
                while (report.WaitingFor.Count > 0 && Stopwatch.GetElapsedTime(started) < Patience)
                {
                    progress.Show($"Waiting for {string.Join(", ", report.WaitingFor)}");
                    report = await EraseAsync(site, report.Id, cancellation);
                }
                progress.Clear();
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(JsonSerializer.SerializeToNode(report, JsonDefaults.Options)!);
                else
                    Console.WriteLine(
                        report.WaitingFor.Count > 0
                            ? $"Article {report.Id} is erased in the store, but {string.Join(", ", report.WaitingFor)} "
                                + "did not confirm it. Run broadsheet doctor, then this command again."
                            : $"Article {report.Id} is erased. Earlier backups keep its text until they expire."
                    );
                return report.WaitingFor.Count > 0 ? 1 : 0;
            }
        );
    }

    public static async Task<ErasureReport> EraseAsync(SiteClient site, string id, CancellationToken cancellation) =>
        (
            await site.PostAsync($"/api/articles/{Uri.EscapeDataString(id)}/erase", null, cancellation)
        ).Deserialize<ErasureReport>(JsonDefaults.Options)!;
}
