namespace Broadsheet.Site.Fronts;

/// <summary>A front in the list of all.</summary>
/// <param name="Id">
/// Names the front in <c>/api/site/fronts/{id}</c>: <c>home</c>, <c>home.fa</c> or <c>section.news.local</c>.
/// </param>
/// <param name="Path">Path of its page.</param>
/// <param name="Name">Name of the edition, or those of the section and its parents.</param>
/// <param name="Edition">Language of its edition; absent if the page is not known.</param>
public sealed record ListedFront(string Id, string Path, string Name, string? Edition)
{
    /// <summary>Time of the launch that readers get; absent if the page is wholly automatic.</summary>
    public DateTimeOffset? LaunchedAt { get; init; }

    /// <summary>Whether its draft is neither launched nor scheduled.</summary>
    public bool HasDraft { get; init; }

    /// <summary>Times of its scheduled launches, the earliest first.</summary>
    public IReadOnlyList<DateTimeOffset> Planned { get; init; } = [];
}
