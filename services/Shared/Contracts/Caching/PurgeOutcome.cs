namespace Broadsheet.Contracts;

/// <summary>The outcome of a request to the CDN.</summary>
/// <param name="Batch">The batch that was sent.</param>
/// <param name="Pause">Time in which no gateway may send another request.</param>
/// <param name="IsRejected">Whether the CDN objects to the tags, rather than being unavailable.</param>
/// <param name="Failure">A short reason that anyone may read; null if the tags are purged.</param>
public sealed record PurgeOutcome(PurgeBatch Batch, TimeSpan Pause, bool IsRejected = false, string? Failure = null);
