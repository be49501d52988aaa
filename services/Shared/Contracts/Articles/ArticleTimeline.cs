namespace Broadsheet.Contracts;

/// <summary>The times at which an article came out or will. It has none of the article's words.</summary>
/// <param name="Id">Id of the article.</param>
/// <param name="State">One of <see cref="ArticleStates"/>.</param>
/// <param name="Version">The current version.</param>
public sealed record ArticleTimeline(string Id, string State, int Version)
{
    /// <summary>Storage's endpoint. It takes a list of ids, and leaves out the unknown ones.</summary>
    public const string Path = "/articles/timelines";

    public DateTimeOffset? Embargo { get; init; }

    /// <summary>Time at which readers first got it, whatever its date; null for an import, or if unknown.</summary>
    public DateTimeOffset? Released { get; init; }

    /// <summary>Time at which its draft was begun; null if its sender did not say.</summary>
    public DateTimeOffset? Drafted { get; init; }

    /// <summary>Time at which its wait for the first release began; null if it had none, or if unknown.</summary>
    public DateTimeOffset? HeldSince { get; init; }

    /// <summary>Time from which readers have had it as breaking news.</summary>
    public DateTimeOffset? BreakingSince { get; init; }

    /// <summary>The last version that unscheduled, unpublished or killed it; 0 if none did.</summary>
    public int StoppedVersion { get; init; }

    /// <summary>The times of the scheduled changes that are still to be made, by their ids.</summary>
    public Dictionary<string, DateTimeOffset> Plans { get; init; } = [];

    /// <summary>Ids of those that another change has stopped. They wait for an editor.</summary>
    public IReadOnlyList<string> StoppedPlans { get; init; } = [];

    /// <summary>Ids of the latest scheduled changes that were made.</summary>
    public IReadOnlyList<string> AppliedPlans { get; init; } = [];

    /// <summary>
    /// True if <c>broadsheet import</c> has brought it from a file, which posts to no social account.
    /// </summary>
    public bool? IsFileImport { get; init; }
}
