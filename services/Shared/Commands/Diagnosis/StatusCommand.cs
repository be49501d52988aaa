using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using Broadsheet.Commands.Backup;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary><c>broadsheet status</c>: the state of every process, store, queue and source in words.</summary>
internal static class StatusCommand
{
    public static Command Create() =>
        new Command(
            "status",
            "Show the state of every process, store, queue and source; exit code 1 if something is wrong"
        ).WithAction(
            async (site, parsed, cancellation) =>
            {
                var facts = await FactsReader.ReadAsync(site, null, cancellation);
                var troubles = TroubleFinder.FindTroubles(facts);
                if (parsed.GetValue(GlobalOptions.Json))
                    Output.WriteJson(JsonSerializer.SerializeToNode(facts, JsonDefaults.Options)!);
                else
                {
                    foreach (var line in Describe(facts))
                        Console.WriteLine(line);
                    Console.WriteLine(
                        troubles.Count == 0
                            ? "All is well."
                            : $"{Output.Count(troubles.Count, "problem")} found. broadsheet doctor says what to do."
                    );
                    foreach (var trouble in troubles)
                        Console.WriteLine($"  {trouble.Problem}");
                }
                return troubles.Count == 0 ? 0 : 1;
            }
        );

    /// <summary>One line for each part of the site.</summary>
    internal static IEnumerable<string> Describe(SiteFacts facts)
    {
        yield return Format("site", facts.Gateway is { } gateway ? Describe(gateway) : "does not answer");
        if (facts.Status is not { } status)
            yield break;
        foreach (var process in status.Processes)
            yield return Format(process.Name, $"{Describe(process)} ({process.Process})");
        foreach (var process in status.Processes.Where(process => process.Status != "silent"))
        foreach (var rebuild in process.Rebuilds.Where(rebuild => !rebuild.IsDone))
            yield return Format(
                "rebuild",
                $"{rebuild.Request.Service}: {RebuildCommand.Describe(rebuild)} ({process.Process})"
            );
        // The response at a service's URL adds something if it failed, or if none of its processes reports.
        foreach (var service in status.Services)
            if (
                service.Status is "unreachable" or "refused"
                || !status.Processes.Any(process => process.Name == service.Name && process.Status != "silent")
            )
                yield return Format(service.Name, Describe(service));
        var bus = status.Bus == "memory" ? "in memory" : "RabbitMQ";
        var connection = status.BusConnected ? "connected" : "not connected or not delivering";
        yield return Format("queue", $"{bus}, {connection}");
        yield return Format("store", status.Database == "sqlite" ? "SQLite" : "MongoDB");
        foreach (
            var part in status.Processes.SelectMany(process => process.Backends).Distinct().GroupBy(one => one.Key)
        )
            yield return Format(part.Key, string.Join(", ", part.Select(one => one.Value)));
        yield return Format(
            "articles",
            $"{DescribeCount(status.Waiting)} pending, {DescribeCount(status.Unannounced)} overdue"
        );
        yield return Format("messages", $"{DescribeCount(status.FailedMessages)} failed");
        yield return Format(
            "sources",
            $"{DescribeCount(status.Sources)}, {status.FailingSources.Count} failing, "
                + $"{status.PausedSources.Count} paused after failures"
        );
        var outside = status.Processes.SelectMany(process => process.OutsideServices);
        foreach (var same in outside.GroupBy(service => service.Name, service => service.Problem))
            yield return Format("outside", $"{same.Key}: {same.Max() ?? "no known problem"}");
        if (status.Backup is { } backup)
            yield return Format("backup", backup.Describe());
        yield return Format("version", status.Version);
        foreach (var line in JobReport.Describe(status))
            yield return Format("job", line);
    }

    private static string Format(string name, string state) => $"{name, -12}{state}";

    private static string DescribeCount(int? count) =>
        count?.ToString(CultureInfo.InvariantCulture) ?? "unknown number";

    private static string Describe(ServiceState service) =>
        string.Join(
            ", ",
            [
                service.Status switch
                {
                    "healthy" => "ready",
                    "degraded" => "ready with a warning",
                    "unhealthy" => "not ready",
                    "silent" => "stopped reporting",
                    "refused" => "has another service token",
                    var other => other,
                },
                .. service.Missing.Select(missing => $"{missing.Key}: {missing.Value}"),
                .. service.Warnings.Select(warning => $"{warning.Key}: {warning.Value}"),
            ]
        );
}
