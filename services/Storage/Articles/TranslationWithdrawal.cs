using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Unpublishes a translation when a source kills or withholds its original. Only an editor brings it back, because a
/// source releases its new version, and the translation has the words that were killed.
/// </summary>
internal static class TranslationWithdrawal
{
    /// <summary>The command for the translations of an article; null unless this change is such an order.</summary>
    public static ArticleCommand.FollowWithdrawal? CreateCommand(
        StoredArticle? current,
        StoredArticle next,
        ArticleCommand? cause
    )
    {
        if (cause is ArticleCommand.FollowWithdrawal followed)
            return followed with { OriginalId = next.Id };
        var isOrder =
            cause is ArticleCommand.Receive { Copy: { Article.Status: ArticleStatus.Withdrawn } copy }
            && copy.Origin?.IsDesk != true;
        return isOrder && current is { StatusBeforeOrder: null } && next.StatusBeforeOrder is not null
            ? new(next.Id) { RootId = next.Id }
            : null;
    }

    public static StoredArticle Follow(StoredArticle stored) =>
        stored is { WasPublic: true, Article: { Status: ArticleStatus.Published, Kill: null } article }
            ? stored.Change(
                article with
                {
                    Status = ArticleStatus.Withdrawn,
                },
                null,
                "Unpublished, because the source withdrew its original"
            )
            : stored;
}
