namespace Broadsheet.Contracts;

/// <summary>The progress of one process with a <see cref="RebuildRequested"/>.</summary>
/// <param name="Request">The request.</param>
/// <param name="Articles">Articles written so far.</param>
/// <param name="IsDone">Whether all articles are written.</param>
/// <param name="Error">The reason why the last attempt failed, or null. The process tries again by itself.</param>
public sealed record RebuildProgress(
    RebuildRequested Request,
    int Articles = 0,
    bool IsDone = false,
    string? Error = null
)
{
    /// <summary>Number of Storage's articles, those that were never public included; null if it is unknown.</summary>
    public int? Total { get; init; }

    /// <summary>Articles that an earlier process had written; null if this one got the request itself.</summary>
    public int? ResumedAfter { get; init; }
}
