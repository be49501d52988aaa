namespace Broadsheet.Contracts;

/// <summary>Ingestion's response to a <see cref="PurgePoll"/>.</summary>
/// <param name="Purges">Tags for one request to the CDN; empty for all gateways but one.</param>
/// <param name="Taken">Time at which they were read from the queue.</param>
/// <param name="Warning">A sentence for health checks; null if purging works.</param>
public sealed record PurgeBatch(IReadOnlyList<PendingPurge> Purges, DateTimeOffset Taken, string? Warning = null);
