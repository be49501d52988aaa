namespace Broadsheet.Contracts;

/// <summary>A source's newer text, and the fields that taking it changes.</summary>
public sealed record ListedProposal(
    string Id,
    string Source,
    DateTimeOffset Received,
    ArticleStatus Status,
    string Headline,
    string? Standfirst,
    string Body,
    IReadOnlyList<string> Changes,
    Article Article
);
