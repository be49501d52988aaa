using Broadsheet.Contracts;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Keeps a translation from coming out while its original is under embargo, killed or stopped. A translation with an
/// earlier embargo than its original's was meant to be first, and only a kill stops it.
/// </summary>
internal static class TranslationHold
{
    private const string Stopped = "Unscheduled, because its original was stopped";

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
            ? (ArticleStatus.Withdrawn, Stopped)
            : (ArticleStatus.Published, "Postponed with its original");
        // A stopped translation keeps its own embargo for a later version that leaves it out.
        return stored.Change(article with { Status = status, Embargo = hold.Until ?? article.Embargo }, null, note);
    }

    /// <summary>Notes on an article that it was postponed or stopped, for translations that arrive late.</summary>
    public static StoredArticle Record(
        StoredArticle? current,
        StoredArticle next,
        ArticleCommand? command,
        DateTimeOffset now
    )
    {
        if (next.IsPublic)
            return next.Hold is null ? next : next with { Hold = null };
        var hold = current is null ? null : Create(current, next, now);
        // A copy that was overtaken leaves no other trace of its embargo.
        var sent = (command as ArticleCommand.Receive)?.SentEmbargo;
        var overtaken = command?.Waiting.Copies.Select(copy => copy.Article.Embargo).Append(sent).Min();
        if (hold is null && !(overtaken < next.Article.Embargo))
            return next;
        DateTimeOffset?[] earlier = [hold?.From, overtaken, current?.Hold?.From];
        return next with { Hold = new(earlier.Min(), now) };
    }

    /// <summary>The article that a command wants, held back with its original if it has never been public.</summary>
    public static StoredArticle Follow(StoredArticle? current, StoredArticle wanted, ArticleCommand? command)
    {
        var article = wanted.Article;
        if (
            command?.OriginalState is not { IsPublic: false } original
            || wanted.WasPublic
            || article is not { Status: ArticleStatus.Published, Kill: null }
        )
            return wanted;
        if (original.Article.Kill is null && !IsMeantToFollow(current, article, original, command))
            return wanted;
        if (!original.IsUnderEmbargo)
            return wanted.Change(article with { Status = ArticleStatus.Withdrawn }, null, Stopped);
        var end = original.Article.Embargo;
        return article.Embargo >= end ? wanted : wanted with { Article = article with { Embargo = end } };
    }

    /// <summary>The refusal of an edit that would publish the translation of a killed article; else null.</summary>
    public static Problem? FindObjection(StoredArticle wanted, ArticleCommand command) =>
        command is ArticleCommand.Edit { OriginalState.Article.Kill: not null }
        && wanted is { WasPublic: false, Article.Status: ArticleStatus.Published }
            ? new Problem(
                "The original of this translation is killed. Revive it first, or remove translationOf.",
                StatusCodes.Status409Conflict
            ).WithCode("article.offSite")
            : null;

    /// <summary>Tells the sender of a translation how its original holds it back; null if it does not.</summary>
    public static string? Describe(Article sent, StoredArticle after)
    {
        if (sent is not { TranslationOf: not null, Status: ArticleStatus.Published } || after.WasPublic)
            return null;
        if (after.ChangeNote == Stopped)
            return "status: the original is killed or stopped, so the translation stays off the site.";
        return after.IsUnderEmbargo && sent.Embargo is null
            ? $"embargo: set to {after.Article.Embargo:u}, as in its original. Give an embargo to choose another time."
            : null;
    }

    private static bool IsMeantToFollow(
        StoredArticle? current,
        Article article,
        StoredArticle original,
        ArticleCommand command
    )
    {
        // An archive's post has been public, and an erased article that was not killed holds nothing back.
        if (article.IsAsImported() || original.Article.IsErased())
            return false;
        var hold = original.Hold;
        var isOvertaken = command switch
        {
            ArticleCommand.Receive(var copy) => copy.ReceivedAt <= hold?.At,
            ArticleCommand.ApplyDue => current!.StoredAt < hold?.At,
            _ => false,
        };
        if (isOvertaken && !(article.Embargo < hold!.From))
            return true;
        return command is ArticleCommand.Receive
            && article.Embargo is null
            && (original.IsUnderEmbargo || !original.WasPublic);
    }
}
