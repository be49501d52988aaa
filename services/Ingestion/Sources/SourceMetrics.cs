using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Ingestion.Sources;

/// <summary>Records metrics of sources and their polls.</summary>
internal static class SourceMetrics
{
    private static readonly string[] States = ["ok", "failing", "given_up", "paused"];

    /// <summary>Counts all sources by state.</summary>
    public static async Task RecordSourcesAsync(ISourceStore sources, CancellationToken cancellation)
    {
        var counts = (await sources.ListAsync(cancellation)).CountBy(GetState).ToDictionary();
        foreach (var state in States)
            SiteMetrics.Sources.Record(
                counts.GetValueOrDefault(state),
                new KeyValuePair<string, object?>("state", state)
            );
    }

    /// <summary>Counts a poll that was answered.</summary>
    public static void CountSuccess(bool isUnchanged) =>
        SiteMetrics.Polls.Add(1, new KeyValuePair<string, object?>("result", isUnchanged ? "unchanged" : "changed"));

    /// <summary>Counts a poll that failed, with its reason.</summary>
    public static void CountFailure(Problem problem) =>
        SiteMetrics.Polls.Add(
            1,
            new KeyValuePair<string, object?>("result", "failed"),
            new KeyValuePair<string, object?>("error.type", GetReason(problem))
        );

    private static string GetState(FeedSource source) =>
        source switch
        {
            { Paused: true } => "paused",
            { State.GivenUp: not null } => "given_up",
            { State.Failures: > 0 } => "failing",
            _ => "ok",
        };

    private static string GetReason(Problem problem) =>
        problem switch
        {
            { RemoteStatus: { } status } => status.ToString(CultureInfo.InvariantCulture),
            { IsUnreachable: true } => "unreachable",
            { IsTooLarge: true } => "too_large",
            { IsOverBudget: true } => "too_slow",
            _ => "unreadable",
        };
}
