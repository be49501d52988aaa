using Broadsheet.Newsroom.Layout;

namespace Broadsheet.Newsroom.Overview;

/// <summary>The parts of <c>GET /api/status</c> that the overview shows. A null is a part that was not read.</summary>
internal sealed record SiteHealth
{
    private static readonly TimeSpan LongestDelivery = TimeSpan.FromMinutes(2);

    // The same as for the alerts and broadsheet doctor.
    private static readonly TimeSpan OldestBackup = TimeSpan.FromHours(26);

    public string Version { get; init; } = "";
    public DateTimeOffset Time { get; init; }
    public bool BusConnected { get; init; }
    public IReadOnlyList<Service> Services { get; init; } = [];
    public IReadOnlyList<Service> Processes { get; init; } = [];
    public int? Waiting { get; init; }
    public DateTimeOffset? OldestWaiting { get; init; }
    public int? Unannounced { get; init; }
    public Backups? Backup { get; init; }
    public int? Sources { get; init; }
    public IReadOnlyList<string> FailingSources { get; init; } = [];
    public IReadOnlyList<string> PausedSources { get; init; } = [];
    public IReadOnlyList<string> UnreachableMirrors { get; init; } = [];

    /// <summary>One verdict for each part of the system.</summary>
    public IEnumerable<Check> Judge(UiText text)
    {
        var troubled = Services
            .Concat(Processes)
            .Where(service => service.Status != "healthy" || service.Warnings.Count > 0)
            .Select(service => service.Describe(text))
            .Distinct()
            .ToList();
        yield return new("overview.services", null, troubled is [] ? "good" : "bad", troubled);
        yield return JudgeDelivery(text);
        List<string> failing = [.. FailingSources, .. PausedSources];
        yield return new(
            "nav.sources",
            "/newsroom/sources",
            Sources is null ? "unknown"
                : failing is [] ? "good"
                : "warn",
            failing is [] ? [] : [text["overview.failing", string.Join(", ", failing)]]
        );
        if (UnreachableMirrors is not [])
            yield return new(
                "nav.mirrors",
                "/newsroom/mirrors",
                "warn",
                [text["overview.unreachable", string.Join(", ", UnreachableMirrors)]]
            );
        yield return JudgeBackups(text);
    }

    private Check JudgeDelivery(UiText text)
    {
        var late = (Time - OldestWaiting > LongestDelivery ? Waiting ?? 0 : 0) + (Unannounced ?? 0);
        var (verdict, note) =
            !BusConnected ? ("bad", text["overview.noBus"])
            : late > 0 ? ("bad", text["overview.late", text.FormatNumber(late)])
            : (Waiting is null || Unannounced is null ? "unknown" : "good", null);
        return new("overview.delivery", null, verdict, note is null ? [] : [note]);
    }

    private Check JudgeBackups(UiText text)
    {
        var (verdict, note) = Backup switch
        {
            null => ("unknown", null),
            { Failure: { } failure } => ("bad", failure),
            { LastAt: { } last } => (
                Time - last > OldestBackup ? "warn" : "good",
                text["overview.lastBackup", text.FormatTime(last)]
            ),
            _ => ("warn", text["overview.noBackup"]),
        };
        return new("nav.backups", "/newsroom/backups", verdict, note is null ? [] : [note]);
    }

    /// <summary>A part of the system. Its verdict is <c>good</c>, <c>warn</c>, <c>bad</c> or <c>unknown</c>.</summary>
    internal sealed record Check(string Key, string? Url, string Verdict, IReadOnlyList<string> Notes);

    internal sealed record Backups(DateTimeOffset? LastAt, string? Failure);

    internal sealed record Service(
        string Name,
        string Status,
        Dictionary<string, string> Missing,
        Dictionary<string, string> Warnings
    )
    {
        public string Describe(UiText text) =>
            string.Join(" ", [text["overview.status." + Status, Name], .. Missing.Values, .. Warnings.Values]);
    }
}
