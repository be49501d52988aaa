namespace Broadsheet.Storage.Articles;

/// <summary>The facts that stay of an expired item, in its tombstone and in backups.</summary>
/// <param name="Language">Its language, for the page that says that it is gone.</param>
/// <param name="Edition">Its edition, for the same page.</param>
/// <param name="Copies">Ids under which other sources have sent it, so that they do not bring it back.</param>
/// <param name="Media">Its media, which backups have until their next full run.</param>
/// <param name="WasPublic">Whether readers ever got it.</param>
internal sealed record ExpiredItem(
    string Language,
    string? Edition,
    IReadOnlyList<string> Copies,
    IReadOnlyList<string> Media,
    bool WasPublic
)
{
    public static ExpiredItem From(StoredArticle stored) =>
        new(
            stored.Article.Language,
            stored.Article.Edition,
            [.. stored.Copies],
            stored.ErasedMedia ?? [],
            stored.WasPublic
        );
}
