namespace Broadsheet.Contracts;

/// <summary>The state of a site. <c>broadsheet status</c> and <c>doctor</c> describe it in sentences.</summary>
public sealed record SiteStatus
{
    /// <summary>Version of the program.</summary>
    public required string Version { get; init; }

    /// <summary>The server's clock when it made this report.</summary>
    public required DateTimeOffset Time { get; init; }

    /// <summary>The public URL in the site's configuration.</summary>
    public required string Address { get; init; }

    /// <summary>Whether this is the real site or a copy.</summary>
    public SiteRole Role { get; init; }

    /// <summary>The transport of events: <c>memory</c> or <c>rabbitmq</c>.</summary>
    public required string Bus { get; init; }

    /// <summary>Whether the responding process can reach the transport of events.</summary>
    public required bool BusConnected { get; init; }

    /// <summary>The kind of database: <c>sqlite</c> or <c>mongodb</c>.</summary>
    public required string Database { get; init; }

    /// <summary>Whether the broker's password is a default or too short.</summary>
    public required bool HasWeakBrokerPassword { get; init; }

    /// <summary>Whether MongoDB is reached over a network without a password.</summary>
    public required bool HasOpenDatabase { get; init; }

    /// <summary>Whether uploaded video and audio are converted.</summary>
    public bool HasTranscoder { get; init; }

    /// <summary>The result of each service's readiness check.</summary>
    public required IReadOnlyList<ServiceStatus> Services { get; init; }

    /// <summary>This process, and every other that reports through the broker.</summary>
    public required IReadOnlyList<ProcessStatus> Processes { get; init; }

    /// <summary>Accepted articles that Storage has not confirmed, counted up to 1,000.</summary>
    public int? Waiting { get; init; }

    /// <summary>
    /// Time at which the oldest of the <see cref="Waiting"/> articles was accepted; absent if none waits.
    /// </summary>
    public DateTimeOffset? OldestWaiting { get; init; }

    /// <summary>Stored articles that were not announced within a minute. Absent if Storage did not answer.</summary>
    public int? Unannounced { get; init; }

    /// <summary>
    /// Time since which the oldest of the <see cref="Unannounced"/> articles waits; absent if there is none.
    /// </summary>
    public DateTimeOffset? OldestUnannounced { get; init; }

    /// <summary>Number of messages that consumers have given up on; absent if the database did not respond.</summary>
    public int? FailedMessages { get; init; }

    /// <summary>The last and the next backup. Absent if the database did not answer.</summary>
    public BackupStatus? Backup { get; init; }

    /// <summary>Number of feeds that the site has, paused ones included; absent if it could not be read.</summary>
    public int? Sources { get; init; }

    /// <summary>Names of sources whose last poll failed.</summary>
    public IReadOnlyList<string> FailingSources { get; init; } = [];

    /// <summary>Names of the sources whose items all wait, because nobody has chosen their review policy.</summary>
    public IReadOnlyList<string> SourcesWithoutPolicy { get; init; } = [];

    /// <summary>Names of sources that were paused because they failed too often.</summary>
    public IReadOnlyList<string> PausedSources { get; init; } = [];

    /// <summary>Names of sources whose hub (WebSub) does not deliver, so that they are only polled.</summary>
    public IReadOnlyList<string> SourcesWithoutHub { get; init; } = [];

    /// <summary>Mirrors that are switched on and cannot be reached.</summary>
    public IReadOnlyList<string> UnreachableMirrors { get; init; } = [];
}
