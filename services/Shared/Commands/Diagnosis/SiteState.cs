using Broadsheet.Contracts;

namespace Broadsheet.Commands.Diagnosis;

/// <summary>
/// The answer of <c>GET /api/status</c>. Unlike <see cref="SiteStatus"/> it requires no field, because the site may run
/// an earlier release.
/// </summary>
internal sealed record SiteState
{
    public string Version { get; init; } = "";
    public DateTimeOffset Time { get; init; }
    public string Address { get; init; } = "";
    public SiteRole Role { get; init; }

    public string Bus { get; init; } = "memory";
    public bool BusConnected { get; init; } = true;
    public string Database { get; init; } = "sqlite";
    public bool HasWeakBrokerPassword { get; init; }
    public bool HasOpenDatabase { get; init; }
    public bool? HasTranscoder { get; init; }
    public IReadOnlyList<ServiceState> Services { get; init; } = [];
    public IReadOnlyList<ServiceState> Processes { get; init; } = [];
    public int? Waiting { get; init; }
    public DateTimeOffset? OldestWaiting { get; init; }
    public int? Unannounced { get; init; }
    public DateTimeOffset? OldestUnannounced { get; init; }
    public int? FailedMessages { get; init; }
    public BackupStatus? Backup { get; init; }
    public int? Sources { get; init; }
    public IReadOnlyList<string> FailingSources { get; init; } = [];

    public IReadOnlyList<string> SourcesWithoutPolicy { get; init; } = [];
    public IReadOnlyList<string> PausedSources { get; init; } = [];
    public IReadOnlyList<string> SourcesWithoutHub { get; init; } = [];
    public IReadOnlyList<string> UnreachableMirrors { get; init; } = [];
}
