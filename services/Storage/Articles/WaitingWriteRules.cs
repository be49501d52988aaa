using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Copies;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Keeps a command from showing a text that a write on its way to Storage forbids. Events arrive in any order, so the
/// command takes along that write's kill, withdrawal, restriction or embargo. The write itself follows with its text.
/// </summary>
internal static class WaitingWriteRules
{
    /// <summary>The writes of an article that Storage has not applied. Pins are left out: they hide nothing.</summary>
    /// <param name="all">Writes of any articles. Those whose receipt is on its way back are among them.</param>
    /// <param name="id">The id under which the article is known.</param>
    /// <param name="stored">The article; null if Storage does not have it yet.</param>
    /// <param name="ownReceipt">The acceptance that is being applied.</param>
    public static WaitingWrites SelectUnapplied(WaitingWrites all, string id, StoredArticle? stored, Guid ownReceipt)
    {
        if (!all.HasAny())
            return all;
        var ids = ListIds(id, stored).ToHashSet();
        var copies = all.Copies.Where(copy =>
            ids.Contains(copy.Article.Id) && copy.ReceiptId != ownReceipt && !IsApplied(copy, stored)
        );
        var orders = all.Orders.Where(order =>
            ids.Contains(order.ArticleId)
            && order.ReceiptId != ownReceipt
            && order.Pin is null
            && !(order.OrderedAt <= stored?.KillOrdered)
        );
        return new([.. copies], [.. orders], [.. all.InReview.Where(ids.Contains)]);
    }

    /// <summary>The ids under which writes of an article are accepted.</summary>
    public static IEnumerable<string> ListIds(string id, StoredArticle? stored) =>
        stored is null ? [id] : [id, stored.Id, .. stored.Copies];

    /// <summary>Whether a copy must wait for a revival, because the killed article would set it aside.</summary>
    public static bool AwaitsRevival(ArticleReceived copy, WaitingWrites waiting) =>
        waiting.Orders.Any(order => order.Revive && order.OrderedAt < copy.ReceivedAt);

    /// <summary>The copy with the embargo of a newer one.</summary>
    public static ArticleReceived Postpone(
        ArticleReceived copy,
        StoredArticle? current,
        WaitingWrites waiting,
        DateTimeOffset now
    )
    {
        // The correction of a public article does not wait for the embargo of the next one.
        if (current?.IsPublic == true && !(copy.Article.Embargo > copy.ReceivedAt))
            return copy;
        var end = waiting
            .Copies.Where(other => other.Article.Id == copy.Article.Id && IsNewer(other, copy))
            .Max(other => other.Article.Embargo);
        return end > now && !(copy.Article.Embargo >= end)
            ? copy with
            {
                Article = copy.Article with { Embargo = end },
            }
            : copy;
    }

    /// <summary>The article that a command wants, with the restriction and the takedowns that wait.</summary>
    public static StoredArticle ApplyTakedowns(
        StoredArticle wanted,
        ArticleCommand command,
        SiteOptions site,
        DateTimeOffset now
    )
    {
        var waiting = command.Waiting;
        if (!waiting.HasAny())
            return wanted;
        if (FindRestriction(wanted, (command as ArticleCommand.Receive)?.Copy, waiting, now) is [_, ..] levels)
            wanted = wanted with { Article = wanted.Article with { RestrictedTo = levels } };
        var end = waiting.Copies.Where(copy => copy.Article.Id == wanted.ShownId).Max(copy => copy.Article.Embargo);
        // A revival is the first publication of a text that was killed before it came out.
        var isRevival = command is ArticleCommand.Order or ArticleCommand.FollowKill;
        var mayBeUnseen = !wanted.WasPublic || wanted.Article.Embargo is not null;
        if (isRevival && mayBeUnseen && end > now && !(wanted.Article.Embargo >= end))
            wanted = wanted with { Article = wanted.Article with { Embargo = end } };
        // Until its embargo ends, the writes can take their turns.
        if (wanted.Article.Embargo > now)
            return wanted;
        // A killed article would set a withdrawal aside, so that is left to its revival.
        foreach (var copy in waiting.Copies.Where(copy => copy.Article.Status == ArticleStatus.Withdrawn))
            if (wanted.Article is { Status: ArticleStatus.Published, Kill: null } && wanted.Has(copy.Article.Id))
                wanted = ReceivedCopies.Apply(wanted, OmittedEmbargo.Keep(copy, wanted, waiting), site, now);
        foreach (var order in waiting.Orders.Where(order => order.Kill is not null))
            wanted = ArticleOrders.Apply(wanted, order, now);
        return wanted;
    }

    // Also that of an older copy: it is ignored when it arrives, and a newer one that names no readers keeps them.
    private static IReadOnlyList<string>? FindRestriction(
        StoredArticle wanted,
        ArticleReceived? own,
        WaitingWrites waiting,
        DateTimeOffset now
    ) =>
        waiting
            .Copies.Where(copy => copy.Article.Id == wanted.ShownId && copy.Article.RestrictedTo is [_, ..])
            // A source's copy of the desk's article is only a proposal.
            .Where(copy => !wanted.IsKeptByDesk || copy.Origin is { IsDesk: true })
            // A copy under embargo becomes a plan of a public article.
            .Where(copy => !(wanted.IsPublic && copy.Article.Embargo > now))
            // An implied restriction names no tiers, so those of the article stay.
            .Where(copy => copy.Origin?.IsRestrictionImplied != true || wanted.Article.RestrictedTo is null or [])
            .LastOrDefault(copy => own?.Article.RestrictedTo is null || IsNewer(copy, own))
            ?.Article.RestrictedTo;

    /// <summary>Whether a copy follows another one of its sender.</summary>
    public static bool IsNewer(ArticleReceived copy, ArticleReceived other) =>
        CopyStamp.FromCopy(copy, isFirst: false).CompareTo(CopyStamp.FromCopy(other, isFirst: false)) > 0;

    /// <summary>Whether the article has had this copy or a newer one.</summary>
    public static bool IsKnown(ArticleReceived copy, StoredArticle? stored)
    {
        var id = copy.Article.Id;
        var known = stored?.Others.FirstOrDefault(other => other.Article.Id == id)?.Newest;
        if (id == stored?.ShownId && (known is null || copy.Origin is { IsDesk: true }))
            known = stored.Newest;
        return known?.ReceivedAt >= copy.ReceivedAt && known.Updated >= copy.Article.Updated;
    }

    private static bool IsApplied(ArticleReceived copy, StoredArticle? stored) =>
        stored is not null && !RestrictionRules.IsOvertaken(stored, copy) && IsKnown(copy, stored);
}
