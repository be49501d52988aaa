namespace Broadsheet.Contracts;

/// <summary>The progress of one process with rebuilding a service's data from the stored articles.</summary>
/// <param name="Request">The service that is rebuilt, and the time at which that was requested.</param>
/// <param name="Articles">Articles written so far.</param>
/// <param name="IsDone">Whether all articles are written.</param>
/// <param name="Error">
/// The reason why the last attempt failed; absent if it did not. The process tries again by itself.
/// </param>
public sealed record RebuildProgress(
    RebuildRequested Request,
    int Articles = 0,
    bool IsDone = false,
    string? Error = null
)
{
    /// <summary>Number of Storage's articles, those that were never public included; absent if it is unknown.</summary>
    public int? Total { get; init; }

    /// <summary>Articles that an earlier process had written; absent if this one got the request itself.</summary>
    public int? ResumedAfter { get; init; }
}
