using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>Judges the states of a site's processes. A cause that several of them report is one problem.</summary>
internal static class ProcessTroubleFinder
{
    public const string TokenRemedy =
        "Give every process of the site the same Services__Token, and start those again that had another.";

    private const string Broker = "bus";
    private const string Database = "database";

    public static IEnumerable<Trouble> FindTroubles(SiteFacts facts) =>
        ListSymptoms(facts)
            .GroupBy(symptom => symptom.Cause)
            .Select(same =>
                same.Select(symptom => symptom.Service).Distinct().Skip(1).ToList() is { Count: > 0 } others
                    ? same.First().Trouble with
                    {
                        Remedy = $"{same.First().Trouble.Remedy} Also affected: {string.Join(", ", others)}.",
                    }
                    : same.First().Trouble
            );

    /// <summary>Whether the broker, a database or Storage is down.</summary>
    public static bool IsDeliveryBlocked(SiteFacts facts) =>
        ListSymptoms(facts).Any(symptom => symptom.Cause is Broker or Database or "down storage");

    private static IEnumerable<(string Cause, string Service, Trouble Trouble)> ListSymptoms(SiteFacts facts)
    {
        var status = facts.Status;
        IEnumerable<ServiceState?> states = [facts.Gateway, .. status?.Services ?? [], .. status?.Processes ?? []];
        var outside = (status?.Processes ?? [])
            .SelectMany(process => process.OutsideServices)
            .ToLookup(one => one.Name);
        foreach (var state in states.OfType<ServiceState>())
        foreach (var (cause, trouble) in ListSymptoms(state, status?.Version, outside))
            // The process that answered as the site is also in the list under its own name.
            yield return (cause, state.Name == "all-in-one" ? facts.Gateway?.Name ?? state.Name : state.Name, trouble);
        if (status is { BusConnected: false, Processes: [] })
            yield return (Broker, "ingestion", CreateBrokerTrouble("ingestion"));
    }

    private static IEnumerable<(string Cause, Trouble Trouble)> ListSymptoms(
        ServiceState state,
        string? siteVersion,
        ILookup<string, OutsideServiceStatus> outside
    )
    {
        var name = state.Process is null ? state.Name : $"{state.Name} ({state.Process})";
        if (state.Status == "unreachable")
            yield return (
                "down " + state.Name,
                new(
                    $"The service {name} does not answer.",
                    $"Start it, or correct the setting Services__{name}. See {ManualUrl.ServiceDown}"
                )
            );
        if (state.Status == "silent")
            yield return (
                "down " + state.Name,
                new(
                    $"The process {name} has stopped reporting.",
                    "Check that it runs and reaches the message broker. If it was replaced, it leaves the list after "
                        + "five minutes."
                )
            );
        if (state.Status == "refused")
            yield return ("token", new($"The service {name} has another service token than ingestion.", TokenRemedy));
        if (state.Missing.ContainsKey(Broker) || state.Warnings.ContainsKey(Broker))
            yield return (Broker, CreateBrokerTrouble(name));
        foreach (var (part, reason) in state.Missing.Where(missing => missing.Key != Broker))
            // With OpenSearch, its warning has the cause.
            if (part != "index" || !state.Warnings.ContainsKey("opensearch"))
                yield return DescribeMissing(name, part, TroubleFinder.AsClause(reason));
        foreach (var (part, reason) in state.Warnings.Where(warning => warning.Key != Broker))
        {
            // The reports of processes have the details that a health endpoint keeps from the public.
            var declared = outside[part].MaxBy(one => one.Problem is not null);
            var problem = declared?.Problem ?? reason;
            // Processes that share a disk or a queue measure it at different times.
            yield return (
                string.Concat(problem.Where(letter => !char.IsDigit(letter))),
                new($"{TroubleFinder.TrimEnd(problem)} ({name}).", declared?.Remedy ?? GetWarningRemedy(name, part))
            );
        }
        if (Math.Abs(state.ClockDifference) is > TroubleFinder.MaxClockDifference and var seconds)
            yield return (
                "clock",
                new(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"The clock of {name} differs by {seconds:0} s from that of ingestion."
                    ),
                    "Synchronise the clocks of all machines, for example with chrony."
                )
            );
        if (
            state is { Version: { } version, Status: not "silent" }
            && siteVersion is not null
            && version != siteVersion
        )
            yield return (
                "version " + version,
                new(
                    $"{name} runs version {version}, ingestion runs version {siteVersion}.",
                    "Finish the upgrade of all processes. Until then both versions work beside each other."
                )
            );
    }

    private static (string Cause, Trouble Trouble) DescribeMissing(string name, string part, string reason)
    {
        const string Wait =
            "Wait until all articles were read. If the number does not grow, look at the log of the service storage.";
        return part switch
        {
            "store" or "acceptances" or "newsroom store" or "audience store" => (
                Database,
                new(
                    $"{name} cannot use its database: {reason}.",
                    "Start MongoDB and check ConnectionStrings__MongoDB, or check the data folder of SQLite."
                )
            ),
            "index" => (part, new($"The search index is not complete: {reason}.", Wait)),
            "read model" => (part, new($"The pages are not complete: {reason}.", Wait)),
            _ => (part, new($"{name} is not ready: {part}: {reason}.", $"Look at the log of {name}.")),
        };
    }

    private static string GetWarningRemedy(string name, string part) =>
        part switch
        {
            "address" => "If the site has moved, stop the old one and run broadsheet address moved. "
                + "Otherwise run broadsheet address copy.",
            "disk" => DiskReport.Remedy,
            "stores" or "lost media" =>
                $"Keep your backups, and restore the data. The steps are at {ManualUrl.LostData}",
            "removals" => "Check that Storage and its bucket answer. Until then, the bucket may still have the files.",
            "audience hold" => "Stop the original site first, so that readers get nothing twice.",
            "releases" => "Check that ingestion and the broker run, that Storage reaches Services__Ingestion, and "
                + "look at /ops/failed. The stories come out by themselves afterwards.",
            "queue" => $"Look at the log of {name}. If it has no errors, start another process of it.",
            "ingestion shards" or "storage shards" or "rendering shards" =>
                "Name the routers (mongos) in ConnectionStrings__MongoDB, with a user who may shard. "
                    + $"The log of {name} has MongoDB's answer. The site works meanwhile.",
            _ => $"Look at the log of {name}.",
        };

    private static Trouble CreateBrokerTrouble(string name) =>
        new(
            $"{name} has no working connection to the message broker.",
            "Start RabbitMQ, and check ConnectionStrings__RabbitMQ. If it runs, look for a memory or disk alarm with "
                + "rabbitmq-diagnostics alarms. Articles are accepted meanwhile and follow later. "
                + $"See {ManualUrl.BrokerDown}"
        );
}
