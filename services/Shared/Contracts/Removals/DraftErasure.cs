namespace Broadsheet.Contracts;

/// <summary>
/// Asks a module to delete its records of articles that are being erased. The response lists those of the media that
/// it still uses.
/// </summary>
/// <param name="ArticleIds">Ids of the articles.</param>
/// <param name="Media">Ids of their media.</param>
public sealed record DraftErasure(IReadOnlyList<string> ArticleIds, IReadOnlyList<string> Media)
{
    /// <summary>The endpoint, below the erasure path of a service's manifest.</summary>
    public const string Path = "/erasure";

    /// <summary>The endpoint beside it that takes ids of articles, and returns those with unpublished edits.</summary>
    public const string EditedPath = "/edited";

    /// <summary>The endpoint beside it that takes ids of articles, and returns those that must not expire.</summary>
    public const string KeptPath = "/kept";

    /// <summary>Whether the articles are only old, so that their words need not vanish from other records.</summary>
    public bool IsExpiry { get; init; }
}
