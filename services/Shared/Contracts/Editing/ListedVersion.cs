namespace Broadsheet.Contracts;

/// <summary>A version of an article: when it was made, by whom and why.</summary>
/// <param name="Version">Its number, from 1, for <c>/api/articles/{id}/versions/{version}</c>.</param>
/// <param name="Stored">Time at which this version was saved.</param>
/// <param name="By">The key, person or source that made it; absent if the site itself did.</param>
/// <param name="Note">The reason for this version, which only editors see.</param>
/// <param name="Status">Whether the article was published or withdrawn in this version.</param>
/// <param name="Headline">The headline that the article had in this version.</param>
public sealed record ListedVersion(
    int Version,
    DateTimeOffset Stored,
    string? By,
    string? Note,
    ArticleStatus Status,
    string Headline
);
