using Broadsheet.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Articles;

/// <summary>Records and reports the moments that mail and notifications follow.</summary>
internal static class ArticleTimelines
{
    // An alert that arrives later than this was marked by its source, as in the backlog of a new feed.
    private static readonly TimeSpan MaxDelivery = TimeSpan.FromMinutes(30);

    /// <summary>The article with its <see cref="Article.BreakingSince"/>, for the bar and notifications.</summary>
    public static Article AddMarking(StoredArticle stored)
    {
        var article = stored.Article;
        if (article.Urgency != 1 || stored.BreakingSince is not { } marked)
            return article;
        var due = article.Embargo > article.FirstPublished ? article.Embargo : article.FirstPublished;
        var isBacklog = marked == stored.Released && marked - due > MaxDelivery;
        return isBacklog ? article : article with { BreakingSince = marked };
    }

    public static StoredArticle Record(StoredArticle? current, StoredArticle next, DateTimeOffset now)
    {
        var isNews = next.IsPublic && !next.Article.IsAsImported();
        var isReleased = isNews && current?.WasPublic != true;
        var isMarked = isNews && next.Article.Urgency == 1 && (isReleased || current?.Article.Urgency != 1);
        var isStopped = IsStopped(next) && current is not null && !IsStopped(current);
        return next with
        {
            Released = isReleased ? now : current?.Released,
            HeldSince = GetHeldSince(current, next),
            BreakingSince = isMarked ? now : current?.BreakingSince,
            StoppedVersion = isStopped ? next.Article.Version : current?.StoppedVersion,
            IsFileImport = (current ?? next).IsFileImport,
            HasAssumedDate = (current ?? next).HasAssumedDate,
            Drafted = (current ?? next).Drafted,
            AppliedPlans = next.AppliedPlans ?? current?.AppliedPlans,
        };
    }

    public static async Task<List<ArticleTimeline>> ListAsync(
        [FromBody] string[] ids,
        IArticleStore store,
        TimeProvider time,
        CancellationToken cancellation
    ) => [.. (await store.FindAllAsync(ids, cancellation)).Select(stored => Describe(stored, time.Now()))];

    public static ArticleTimeline Describe(StoredArticle stored, DateTimeOffset now) =>
        new(stored.Id, DeskRoutes.GetStateName(stored, now), stored.Article.Version)
        {
            Embargo = stored.Article.Embargo,
            IsFileImport = stored.IsFileImport,
            Released = stored.Released,
            Drafted = stored.Drafted,
            HeldSince = stored.WasPublic ? stored.HeldSince : stored.HeldSince ?? stored.StoredAt,
            BreakingSince = stored.BreakingSince,
            StoppedVersion = stored.StoppedVersion ?? 0,
            Plans = stored.Plans.ToDictionary(plan => plan.Id, plan => plan.Time),
            StoppedPlans = [.. stored.Plans.Where(plan => plan.Problem is not null).Select(plan => plan.Id)],
            AppliedPlans = stored.AppliedPlans ?? [],
        };

    // A release replaces the time of storing without a new version, so the history does not keep it.
    private static DateTimeOffset? GetHeldSince(StoredArticle? current, StoredArticle next)
    {
        if (current is { WasPublic: false, HeldSince: null } && next.StoredAt != current.StoredAt)
            return current.StoredAt;
        return current?.HeldSince;
    }

    private static bool IsStopped(StoredArticle stored) =>
        stored is { Article.Status: ArticleStatus.Withdrawn, IsRecalled: false };
}
