namespace Broadsheet.Admin.Removals;

/// <summary>The right of one gateway to purge, with the state that its successor needs.</summary>
internal sealed record PurgeLease
{
    public required string Process { get; init; }

    public required string Release { get; init; }

    public required DateTimeOffset Ends { get; init; }

    public DateTimeOffset? PausedUntil { get; init; }

    /// <summary>The reason why the last request failed; null if it succeeded.</summary>
    public string? Failure { get; init; }

    /// <summary>Counts changes, from 1.</summary>
    public long Revision { get; init; }
}
