namespace Broadsheet.Contracts;

/// <summary>A version of an article: when it was made, by whom and why.</summary>
public sealed record ListedVersion(
    int Version,
    DateTimeOffset Stored,
    string? By,
    string? Note,
    ArticleStatus Status,
    string Headline
);
