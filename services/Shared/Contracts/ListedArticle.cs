namespace Broadsheet.Contracts;

/// <summary>An article in the desk's list.</summary>
public sealed record ListedArticle(
    string Id,
    int Version,
    string State,
    DateTimeOffset Stored,
    string? By,
    string Headline,
    IReadOnlyList<string> Section,
    string Source,
    string? Path,
    int Proposals,
    int Plans,
    int StoppedPlans
)
{
    /// <summary>The reasons why it is in review; null in the lists of stored articles.</summary>
    public IReadOnlyList<string>? Reasons { get; init; }

    /// <summary>Ids of the articles that a suspected kill may mean; null for other items.</summary>
    public IReadOnlyList<string>? Candidates { get; init; }
}
