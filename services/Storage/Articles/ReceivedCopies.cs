using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>Decides how a received copy changes the stored article.</summary>
internal static class ReceivedCopies
{
    /// <summary>The article that a first copy makes.</summary>
    public static StoredArticle CreateArticle(ArticleReceived received, DateTimeOffset now) =>
        new()
        {
            Article = received.Article with { Names = [] },
            StoredAt = now,
            Newest = CopyStamp.FromCopy(received, isFirst: true),
            Names = received.Article.Names,
            ReadersStated = received.Article.RestrictedTo is null ? null : received.ReceivedAt,
            Rank = SourceRank.FromCopy(received).Kept,
            FirstPublicVersion = 0,
            IsFromSource = received.Origin?.By is null,
            HasAssumedDate = received.Origin?.HasAssumedDate,
            Drafted = received.Origin?.Drafted,
            ChangedBy = GetSender(received),
            ChangeNote = received.Origin?.Note,
        };

    /// <summary>The article that a copy makes when it leaves another one.</summary>
    public static StoredArticle CreateArticle(SourceCopy copy, DateTimeOffset now) =>
        new()
        {
            Article = copy.Article,
            StoredAt = now,
            Newest = copy.Newest,
            Names = copy.Standing.Names,
            Rank = copy.Rank,
            FirstPublicVersion = 0,
        };

    /// <summary>
    /// The article after a copy; the same object if a newer copy is known. If the result does not include the copy
    /// (<see cref="StoredArticle.Has"/>), store that as an article of its own.
    /// </summary>
    public static StoredArticle Apply(
        StoredArticle stored,
        ArticleReceived received,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        stored = RestrictionRules.ApplyOvertaken(stored, received, GetSender(received));
        var current = FutureStamps.Rewind(stored, received, now);
        var isDesk = received.Origin is { IsDesk: true };
        if (
            isDesk
            && received.Article.Id == current.ShownId
            && CopyStamp.FromCopy(received, isFirst: false).CompareTo(current.Newest) <= 0
        )
            return stored;
        received = RestrictionConflicts.KeepProposed(current, OpenOrders.AssignTime(received, current));
        // A kill may overtake a copy, which is then the text that a revival brings back.
        var isOvertaken = received.Article.Id == current.ShownId && received.ReceivedAt < current.KillOrdered;
        // Nothing orders a translation's copies against the kill and the revival of its original.
        var isKilled = current is { Article.Kill: not null, KilledWithOriginal: null };
        var next =
            (isKilled && !isOvertaken) || (current.IsKeptByDesk && !isDesk) ? KeepBeside(current, received, site, now)
            : received.Article.Id == current.ShownId ? ApplyShownCopy(current, received, now)
            : CopyRules.ApplyCopy(current, received, now);
        if (next is not null)
            next = RestrictionConflicts.Propose(current, next, received.Article.Id);
        // The sender was given the URL of its copy, which must lead to the article even if the desk keeps that.
        if (next is { Article.Kill: null })
            next = next with
            {
                Article = next.Article with { AlsoAs = CopyRules.AddOtherSources(next.Article, next).AlsoAs },
            };
        // Also from a copy that is not shown: its old links must lead somewhere.
        if (next is not null && received.Article.FormerUrls is { } added && next.Has(received.Article.Id))
            next = next with
            {
                Article = next.Article with
                {
                    FormerUrls = FormerUrl.Clean([.. next.Article.FormerUrls ?? [], .. added]),
                },
            };
        return next?.Change(next.Article, GetSender(received), received.Origin?.Note) ?? stored;
    }

    /// <summary>
    /// The article with the content of a newer copy. Id, URLs, orders, notes and first date are kept.
    /// </summary>
    public static Article ReplaceContent(StoredArticle stored, Article received)
    {
        var current = stored.Article;
        return LocalPictures.CarryOver(received, current) with
        {
            Id = current.Id,
            // If the source gives no time, Ingestion assumes the time of receipt, which is later. So the earlier time
            // is the source's.
            FirstPublished =
                received.FirstPublished < current.FirstPublished && !stored.IsScheduled
                    ? received.FirstPublished
                    : current.FirstPublished,
            FormerUrls = current.FormerUrls,
            Kill = current.Kill,
            Pin = current.Pin,
            PinnedUntil = current.PinnedUntil,
            Notes = [.. current.Notes, .. received.Notes.Where(note => !current.Notes.Any(note.IsSameAs))],
            Story = received.Story ?? (StoryNames.IsGenerated(current.Story) ? current.Story : null),
            TranslationOf = received.TranslationOf ?? current.TranslationOf,
            Alert = received.Alert ?? current.Alert?.Follow(current, received),
            Names = [],
        };
    }

    /// <summary>Gives the article a source's content, its other sources and its time of change.</summary>
    public static StoredArticle ShowContent(
        StoredArticle stored,
        Article content,
        CopyStamp copy,
        bool isRedated = false
    ) =>
        stored with
        {
            Article = CopyRules.AddOtherSources(content, stored) with
            {
                // A source may edit without a new time of change. Its copy is then dated by the time of receipt, so
                // that readers see that the article changed.
                Updated =
                    ArticleComparison.HasSameSourceContent(stored.Article, content, isRedated) ? stored.Article.Updated
                    : copy.Updated > stored.Article.Updated ? copy.Updated
                    // A repeated import that brings the pictures has not changed the post.
                    : content.IsAsImported() ? stored.Article.Updated
                    : copy.ReceivedAt,
            },
        };

    private static StoredArticle? KeepBeside(
        StoredArticle current,
        ArticleReceived received,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        var copy = received.Article;
        // The desk's own copy may lead in place of the source that brought the article.
        var mayOrder =
            copy.Id == current.ShownId || (copy.Id == current.Id && site.IsOwnName(current.Article.Source.Name));
        var next = CopyProposals.KeepBeside(current, received);
        // The desk's own article must not pass for the source's last copy, or the source could lift its embargo.
        var isKnown = !current.IsKeptByDesk || current.Others.Any(other => other.Article.Id == copy.Id);
        return next is not null && mayOrder && received.Origin is not { IsDesk: true }
            ? SourceOrders.Apply(next, copy, isKnown ? current.CopyOf(copy.Id) : null, now)
            : next;
    }

    private static StoredArticle? ApplyShownCopy(StoredArticle current, ArticleReceived received, DateTimeOffset now)
    {
        var (article, copy) = (received.Article, CopyStamp.FromCopy(received, isFirst: false));
        if (copy.CompareTo(current.Newest) <= 0)
            return null;
        var (isDesk, isWithdrawal) = (received.Origin is { IsDesk: true }, article.Status == ArticleStatus.Withdrawn);
        // The desk takes a source's article over by POST as by PUT. Any other copy replaces the one kept beside.
        var updated =
            isDesk && current.IsFromSource && (current.IsKeptByDesk || !isWithdrawal)
                ? ArticleEdits.KeepByDesk(current, now)
                : current with
                {
                    Others = [.. current.Others.Where(other => other.Article.Id != article.Id)],
                };
        updated = updated with { Newest = copy, Names = CopyRules.MergeNames(current.Names, article.Names) };
        if (isWithdrawal)
            return Withdraw(updated, copy, isDesk, received.Origin?.IsEmbargoKept == true ? article.Embargo : null);

        var expires = isDesk ? current.Article.Expires : article.Expires;
        var content = ReplaceContent(current, article) with { Expires = expires };
        if (isDesk && current is { IsFromSource: true, StatusBeforeOrder: not null })
            content = content with { Status = ArticleStatus.Withdrawn };
        if (current.IsPublic && article.Embargo > now)
            return ArticleSchedule.PlanWholeArticle(
                updated with
                {
                    Article = current.Article with { Expires = expires },
                },
                content,
                GetSender(received),
                received.Origin?.Note,
                isDesk
            );
        updated = ArticleSchedule.StopPlans(updated, plan =>
            isDesk || plan.IsDesk
                ? null
                : $"Its source sent a newer version, in place of the planned {string.Join(", ", plan.GetFields())}."
        ) with
        {
            Rank = SourceRank.FromCopy(received).Kept,
            ReadersStated = article.RestrictedTo is null ? current.ReadersStated : received.ReceivedAt,
        };
        return ShowContent(
            CopyRules.SplitUnrelatedCopies(updated, current.Article, content),
            content,
            copy,
            ArticleComparison.IsRedated(article, current.Newest.Updated)
        );
    }

    private static StoredArticle Withdraw(StoredArticle current, CopyStamp copy, bool isDesk, DateTimeOffset? kept)
    {
        current = ArticleSchedule.StopPlans(current, plan =>
            plan.Id == current.ShownId ? "The article was withdrawn." : null
        );
        // Another source still has a copy: the article stays and shows that one.
        if (!current.IsKeptByDesk && CopyRules.FindReplacement(current) is { } replacement)
            return CopyRules.ReplaceShownCopy(current, replacement, ArticleStatus.Withdrawn, copy);
        var content = current.Article with
        {
            Status = ArticleStatus.Withdrawn,
            Embargo = kept ?? current.Article.Embargo,
        };
        var withdrawn = ShowContent(current, content, copy);
        return withdrawn with
        {
            StatusBeforeOrder =
                !isDesk ? current.StatusBeforeOrder ?? current.Article.Status
                : current.StatusBeforeOrder is null ? null
                : ArticleStatus.Withdrawn,
        };
    }

    private static string GetSender(ArticleReceived received) => received.Origin?.By ?? received.Article.Source.Name;
}
