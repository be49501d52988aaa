namespace Broadsheet.Contracts;

/// <summary>
/// The version of an article that the import of an archive wrote is no news: no webhook, hub or open page hears of it,
/// and it is compared with no other text. Later versions, and a scheduled post when its time comes, are like any other.
/// </summary>
public static class ArchiveVersion
{
    /// <summary>Whether this is such a version, or the copy that is about to become one.</summary>
    public static bool IsAsImported(this Article article) =>
        article.Version <= article.ImportedVersion && article is { Status: ArticleStatus.Published, Embargo: null };

    /// <summary>A version that only moves <paramref name="before"/>. An imported post stays no news.</summary>
    public static Article KeepAsImported(this Article moved, Article before) =>
        before.IsAsImported() ? moved with { ImportedVersion = moved.Version } : moved;
}
