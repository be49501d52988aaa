namespace Broadsheet.Contracts;

/// <summary>A scheduled change and the fields that it sets. It has a problem if it was stopped.</summary>
/// <param name="Id">Names the scheduled change in <c>/api/articles/{id}/plans/{plan}</c>.</param>
/// <param name="Time">Time at which the change is applied.</param>
/// <param name="By">The key or person that scheduled it.</param>
/// <param name="Note">The reason for the change, which only editors see.</param>
/// <param name="Changes">Names of the article's fields that it sets, such as <c>headline</c>.</param>
/// <param name="Headline">The headline of the article as it was scheduled.</param>
/// <param name="Problem">The reason why it was stopped; absent if it is active. A new time reactivates it.</param>
public sealed record ListedPlan(
    string Id,
    DateTimeOffset Time,
    string? By,
    string? Note,
    IReadOnlyList<string> Changes,
    string Headline,
    string? Problem
)
{
    /// <summary>The notes for readers that it adds to the article; absent if it adds none.</summary>
    public IReadOnlyList<ArticleNote>? Notes { get; init; }
}
