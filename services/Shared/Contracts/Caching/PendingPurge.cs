namespace Broadsheet.Contracts;

/// <summary>A cache tag that the CDN has yet to purge.</summary>
public sealed record PendingPurge
{
    /// <summary>The tag.</summary>
    public required string Id { get; init; }

    /// <summary>Differs each time the tag is queued, so that a purge confirms no later change.</summary>
    public required Guid Stamp { get; init; }

    /// <summary>Time since which it waits, or of its last rejection.</summary>
    public required DateTimeOffset Queued { get; init; }

    /// <summary>Whether it takes something down. Such tags go first.</summary>
    public bool IsUrgent { get; init; }

    /// <summary>Whether the CDN has rejected this very tag. Such tags go last, apart from the others.</summary>
    public bool IsRejected { get; init; }

    /// <summary>The version that withdrew the tag's article; 0 if there is none.</summary>
    public int Version { get; init; }
}
