using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Finds copies of an article by the names and texts that they claim, and similar articles by their bands.
/// </summary>
internal interface ICopyIndex
{
    /// <summary>
    /// Claims keys for an id, in order, until a key is held by another id. Returns that key and its holder, or null if
    /// the id now holds all keys. Of concurrent claims to one key, exactly one succeeds.
    /// </summary>
    /// <param name="keys">Keys to claim.</param>
    /// <param name="id">The id that claims them.</param>
    /// <param name="since">Claims that were last used before this time have expired.</param>
    /// <param name="now">The current time.</param>
    /// <param name="replaceableHolder">A holder whose claims are taken over; null for none.</param>
    /// <param name="cancellation">Cancels the operation.</param>
    Task<CopyClaim?> ClaimKeysAsync(
        IReadOnlyList<string> keys,
        string id,
        DateTimeOffset since,
        DateTimeOffset now,
        string? replaceableHolder,
        CancellationToken cancellation
    );

    /// <summary>The existing claims among these keys.</summary>
    Task<IReadOnlyList<StoredClaim>> FindClaimsAsync(IReadOnlyList<string> keys, CancellationToken cancellation);

    /// <summary>The claims after the one with a given key, sorted by key. For backups.</summary>
    Task<IReadOnlyList<StoredClaim>> FindClaimsAfterAsync(string key, int limit, CancellationToken cancellation);

    /// <summary>
    /// Ids of articles that share at least one of <see cref="StoredArticle.Bands"/>, newest first. Leaves out <paramref
    /// name="exceptId"/> and articles stored before <paramref name="storedSince"/>.
    /// </summary>
    Task<IReadOnlyList<string>> FindSimilarAsync(
        IReadOnlyList<long> bands,
        string exceptId,
        DateTimeOffset storedSince,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Deletes the bands of articles stored before a time, and the claims last used before it.</summary>
    Task DeleteAsync(DateTimeOffset before, CancellationToken cancellation);
}
