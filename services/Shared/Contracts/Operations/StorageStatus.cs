namespace Broadsheet.Contracts;

/// <summary><c>GET /status</c>: how many stored articles the other services have not heard of yet.</summary>
/// <param name="Unannounced">Number of articles that are late; at most 1,000 are counted.</param>
/// <param name="OldestUnannounced">When the oldest of them was stored.</param>
public sealed record StorageStatus(int Unannounced, DateTimeOffset? OldestUnannounced);
