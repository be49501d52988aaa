using Broadsheet.Contracts;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// A source's orders on its article: kill, withhold, release, embargo and expiry. They act whoever has edited
/// the words, because the right to publish is the source's.
/// </summary>
internal static class SourceOrders
{
    /// <summary>Applies the orders in a copy whose words are not shown.</summary>
    public static StoredArticle Apply(StoredArticle current, Article copy, Article? previous, DateTimeOffset now)
    {
        if (copy.Status == ArticleStatus.Withdrawn)
            return Withdraw(current);
        var article = current.Article;
        // An embargo that the desk has moved gives way only to a later one. A public article keeps its public words.
        var isLater =
            copy.Embargo > now
            && !(article.Embargo > copy.Embargo)
            && (copy.Embargo != previous?.Embargo || current.StatusBeforeOrder is not null);
        var embargo =
            !current.IsPublic && (isLater || article.Embargo == previous?.Embargo) ? copy.Embargo : article.Embargo;
        var next = current with
        {
            Article = article with
            {
                Status = current.StatusBeforeOrder ?? article.Status,
                Embargo = embargo,
                Expires = copy.Expires,
            },
            StatusBeforeOrder = null,
        };
        // A source releases its new version, not the words that it had killed or held back.
        var isRelease = current.StatusBeforeOrder is not null || (article.Embargo > now && !(embargo > now));
        return
            isRelease
            && next.Others.FirstOrDefault(other => other.IsProposal && other.Article.Id == copy.Id) is { } proposal
            ? CopyProposals.Accept(next, proposal.ProposalId, copy.Source.Name, now).Value ?? current
            : next;
    }

    /// <summary>Withdraws the article until its source sends a usable version.</summary>
    public static StoredArticle Withdraw(StoredArticle current) =>
        ArticleSchedule.StopPlans(current, plan => plan.IsDesk ? null : "Its source withdrew the article.") with
        {
            Article = current.Article with { Status = ArticleStatus.Withdrawn },
            StatusBeforeOrder = current.StatusBeforeOrder ?? current.Article.Status,
        };

    /// <summary>Withdraws an expired article. One that is published again is under no order any more.</summary>
    public static StoredArticle ApplyExpiry(StoredArticle next, DateTimeOffset now) =>
        next.Article.Expires <= now ? Withdraw(next)
        : next.Article.Status == ArticleStatus.Published ? next with { StatusBeforeOrder = null }
        : next;

    /// <summary>
    /// The reason why the desk's change must not publish the article, or null. A plan or a whole article may have been
    /// written before the order came, so only an explicit change overrules it.
    /// </summary>
    public static string? FindObjection(
        StoredArticle current,
        PlannedChange change,
        bool isExplicit,
        DateTimeOffset now
    ) =>
        !change.IsDesk
        || change.To.Status != ArticleStatus.Published
        || !change.GetFields().Contains(ArticleMerge.Status)
            ? null
        : current.Article.Expires <= now
            ? $"The right to publish the article expired at {current.Article.Expires:u}. Only its source can renew it."
        : current.StatusBeforeOrder is not null && !isExplicit
            ? "Its source has withdrawn the article. To publish it anyway, PATCH its status to Published."
        : null;
}
