namespace Broadsheet.Storage.Articles;

/// <summary>
/// Finds articles by the values that lists filter for, see <see cref="FilterKey"/>. The store writes the keys with each
/// article.
/// </summary>
internal interface IFilterIndex
{
    /// <summary>Current versions with a key that follow a position, in its order. Reads no other articles.</summary>
    Task<IReadOnlyList<StoredArticle>> ListAsync(
        long key,
        ListPosition after,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Writes the keys of articles, except of those that have changed since they were read.</summary>
    Task AddKeysAsync(IReadOnlyList<StoredArticle> articles, CancellationToken cancellation);
}
