using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Sources.Agencies;

/// <summary>An agency's item that has not been accepted yet.</summary>
internal sealed record AgencyRetry : ExtensibleRecord
{
    /// <summary>See <see cref="AgencyItem.Key"/>.</summary>
    public required string Key { get; init; }

    /// <summary>The item; null if the agency sends it again by itself.</summary>
    public string? Json { get; init; }

    /// <summary>Time of its first failure; null if it has not had its turn.</summary>
    public DateTimeOffset? FailedAt { get; init; }
}
