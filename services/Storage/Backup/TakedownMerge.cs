using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Backup;

/// <summary>
/// Merges the takedowns in two histories of an article. Kills, withdrawals by the source and withdrawals by the desk
/// are independent. For each, the site that began or ended one last decides; an edit decides nothing.
/// </summary>
internal sealed class TakedownMerge(IReadOnlyList<StoredArticle> own, IReadOnlyList<StoredArticle> saved)
{
    private readonly StoredArticle byKill =
        Nullable.Compare(own[^1].KillOrdered, saved[^1].KillOrdered) > 0 ? own[^1] : saved[^1];
    private readonly StoredArticle bySource = FindDeciding(own, saved, IsWithdrawnBySource);
    private readonly StoredArticle byDesk = FindDeciding(own, saved, IsWithdrawnByDesk);

    /// <summary>Whether any takedown holds.</summary>
    public bool IsDown => byKill.Article.Kill is not null || IsWithdrawnBySource(bySource) || IsWithdrawnByDesk(byDesk);

    /// <summary>Whether a version has exactly the takedowns that hold.</summary>
    public bool Matches(StoredArticle version) =>
        version.Article.Kill == byKill.Article.Kill
        && IsWithdrawnBySource(version) == IsWithdrawnBySource(bySource)
        && IsWithdrawnByDesk(version) == IsWithdrawnByDesk(byDesk);

    /// <summary>The version with the takedowns that hold.</summary>
    public StoredArticle Apply(StoredArticle version)
    {
        if (Matches(version))
            return version with { KillOrdered = byKill.KillOrdered };
        var status = IsWithdrawnByDesk(byDesk) ? ArticleStatus.Withdrawn : ArticleStatus.Published;
        var next = version with
        {
            Article = version.Article with { Status = status, Kill = byKill.Article.Kill },
            KillOrdered = byKill.KillOrdered,
            StatusBeforeOrder = null,
            LastPublic = IsDown ? own[^1].ToPublic() : null,
        };
        if (IsWithdrawnBySource(bySource))
            next = SourceOrders.Withdraw(next) with { Newest = bySource.Newest };
        return next.Mask(version.StoredAt);
    }

    private static bool IsWithdrawnBySource(StoredArticle version) => version.StatusBeforeOrder is not null;

    private static bool IsWithdrawnByDesk(StoredArticle version) =>
        (version.StatusBeforeOrder ?? version.Unmask().Article.Status) == ArticleStatus.Withdrawn;

    private static StoredArticle FindDeciding(
        IReadOnlyList<StoredArticle> own,
        IReadOnlyList<StoredArticle> saved,
        Func<StoredArticle, bool> isDown
    )
    {
        return Nullable.Compare(FindLastChange(own), FindLastChange(saved)) > 0 ? own[^1] : saved[^1];

        DateTimeOffset? FindLastChange(IReadOnlyList<StoredArticle> history) =>
            history
                .Where((version, index) => isDown(version) != (index > 0 && isDown(history[index - 1])))
                .Max(version => (DateTimeOffset?)version.StoredAt);
    }
}
