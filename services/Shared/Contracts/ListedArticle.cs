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
);
