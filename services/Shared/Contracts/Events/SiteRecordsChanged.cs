namespace Broadsheet.Contracts;

/// <summary>Site records have changed. Every process takes those that are newer than its own.</summary>
[SentBy("Publication")]
public sealed record SiteRecordsChanged
{
    /// <summary>The new state of each record.</summary>
    public required IReadOnlyList<SiteRecord> Records { get; init; }

    /// <summary>Time of the change.</summary>
    public required DateTimeOffset ChangedAt { get; init; }
}
