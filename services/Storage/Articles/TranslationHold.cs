using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>Keeps a scheduled translation from coming out after its original was stopped or postponed.</summary>
internal static class TranslationHold
{
    /// <summary>The command for the translations of an article that changes; null if they are not affected.</summary>
    public static ArticleCommand.HoldTranslation? Create(StoredArticle current, StoredArticle next, DateTimeOffset now)
    {
        var (before, after) = (current.Unmask().Article, next.Unmask().Article);
        if (after.Kill is not null)
            return before.Kill is null ? new(null, null) : null;
        if (after.Status != ArticleStatus.Published)
            return before.Status == ArticleStatus.Published ? new(before.Embargo, null) : null;
        return after.Embargo > now && !(after.Embargo <= before.Embargo) ? new(before.Embargo, after.Embargo) : null;
    }

    public static StoredArticle Apply(StoredArticle stored, ArticleCommand.HoldTranslation hold)
    {
        if (
            stored is not { IsPublic: false, Article: { Status: ArticleStatus.Published, Kill: null } article }
            || article.Embargo < hold.From
            || article.Embargo >= hold.Until
        )
            return stored;
        var (status, note) = hold.Until is null
            ? (ArticleStatus.Withdrawn, "Unscheduled, because its original was stopped")
            : (ArticleStatus.Published, "Postponed with its original");
        return stored.Change(article with { Status = status, Embargo = hold.Until }, null, note);
    }
}
