namespace Broadsheet.Contracts;

/// <summary>A page of the site records from a stamp on, for replicas that may have missed events.</summary>
/// <param name="Records">The records by their stamps, deleted ones too.</param>
/// <param name="Next">The stamp from which to read on: at once if there are more, else at the next poll.</param>
/// <param name="HasMore">Whether another page follows.</param>
public sealed record SiteRecordPage(IReadOnlyList<SiteRecord> Records, long Next, bool HasMore)
{
    /// <summary>Ingestion's route for it. The gateway does not forward it.</summary>
    public const string Path = "/site-records";

    /// <summary>False from releases up to 0.6, which have the mirrors at <see cref="MirrorsChanged.Path"/>.</summary>
    public bool SharesMirrors { get; init; }
}
