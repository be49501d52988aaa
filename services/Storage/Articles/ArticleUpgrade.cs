using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Migrates a withdrawn or embargoed article of an earlier release, from its history. It happens when the article is
/// read, so it also covers restored backups and processes of that release that still run.
/// </summary>
internal static class ArticleUpgrade
{
    private static readonly TimeSpan MaxTimeToAccept = TimeSpan.FromMilliseconds(100);

    /// <summary>Whether the article must be migrated before anything is decided or told about it.</summary>
    public static bool IsNeeded(StoredArticle stored) => stored.FirstPublicVersion is null && !WasShown(stored);

    public static StoredArticle Apply(
        StoredArticle current,
        IReadOnlyList<StoredArticle> versions,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        var shown = versions.Where(WasShown).Select(version => version.Article).ToList();
        var next = current with
        {
            FirstPublicVersion = shown is [var first, ..] ? first.Version : 0,
            IsScheduled = shown is [] && current.StoredAt < current.Article.Embargo,
            Revision = current.Revision + 1,
        };
        if (IsTakedown(current, versions, site))
            next = next with
            {
                Article = current.Article with { Kill = new KillNotice() },
                KillOrdered = current.Newest.ReceivedAt,
                StatusBeforeKill = ArticleStatus.Published,
            };
        if (shown is not [.., var last])
            return next;
        next = next with { LastPublic = CopySimilarity.HaveSameWords(last, current.Article) ? null : last };
        if (!current.IsHeld(now))
            return current.Article.Status == ArticleStatus.Withdrawn ? next : next with { LastPublic = null };

        // A correction under embargo had replaced the public text. That text returns, unless it was withdrawn.
        var wanted = next;
        if (
            !versions.Any(version =>
                version.Article.Version > last.Version && version.Article.Status == ArticleStatus.Withdrawn
            )
        )
            wanted = ArticleSchedule.PlanWholeArticle(
                next.Change(
                    last with
                    {
                        Pin = current.Article.Pin,
                        PinnedUntil = current.Article.PinnedUntil,
                    },
                    null,
                    "The text under embargo became a plan"
                ),
                current.Article,
                current.ChangedBy,
                current.ChangeNote,
                current.IsKeptByDesk
            );
        // Compared with the public text, so that this keeps its URL and its notes.
        var before = next with
        {
            Article = last with { Version = current.Article.Version, Embargo = DateTimeOffset.MaxValue },
        };
        return ArticleVersioning.Complete(before, wanted, site, now);
    }

    // The end of an embargo moves the time of storing, so a version stored before it never came out.
    private static bool WasShown(StoredArticle version) =>
        version.Article.Status == ArticleStatus.Published && !(version.StoredAt < version.Article.Embargo);

    // Data format 1 names no makers, and stored DELETE as a withdrawal dated by its own arrival. The site's own
    // articles stay withdrawn: an undated withdrawal by POST looks the same, and no source can bring them back.
    private static bool IsTakedown(StoredArticle current, IReadOnlyList<StoredArticle> versions, SiteOptions site) =>
        current.Article is { Status: ArticleStatus.Withdrawn, Kill: null, Version: > 1 }
        && versions.All(version => version.ChangedBy is null)
        && (current.Newest.ReceivedAt - current.Newest.Updated).Duration() <= MaxTimeToAccept
        && (!site.IsOwnName(current.Article.Source.Name) || current.Names.Count > 0);
}
