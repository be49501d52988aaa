using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Rules for a copy that names other readers than the article of another source has. No source may restrict or free
/// another's article, so the copy is not shown, and its restriction becomes a proposal to the desk.
/// </summary>
internal static class RestrictionConflicts
{
    /// <summary>Whether a copy names other readers than the article has. Naming none is no conflict.</summary>
    public static bool Exists(Article article, Article copy) =>
        copy.RestrictedTo is { } levels && !levels.SequenceEqual(article.RestrictedTo ?? []);

    /// <summary>Whether the desk has yet to decide on the restriction of the copy with this id.</summary>
    public static bool IsOpen(StoredArticle stored, string copyId) =>
        copyId != stored.ShownId
        && FindCopy(stored, copyId) is { IsProposal: true } copy
        && Exists(stored.Article, copy.Article);

    /// <summary>The copy with the restriction that its source has proposed, if it leaves that out.</summary>
    public static ArticleReceived KeepProposed(StoredArticle stored, ArticleReceived received)
    {
        var copy = received.Article;
        if (copy.RestrictedTo is not null || !IsOpen(stored, copy.Id))
            return received;
        return received with { Article = copy with { RestrictedTo = stored.CopyOf(copy.Id).RestrictedTo } };
    }

    /// <summary>The article with a proposal for a copy that it has just taken in, if the two conflict.</summary>
    public static StoredArticle Propose(StoredArticle before, StoredArticle next, string copyId)
    {
        if (
            copyId == next.ShownId
            || FindCopy(next, copyId) is not { Article.Status: ArticleStatus.Published, IsStrange: false } copy
            || !Exists(next.Article, copy.Article)
        )
            return next;
        var previous = FindCopy(before, copyId);
        var isDeclined =
            previous is { IsProposal: false, Article.RestrictedTo: not null }
            && !Exists(previous.Article, copy.Article);
        if (isDeclined)
            return next;
        // Only the restricted copy knows where the teaser ends.
        var hasMarker = copy.Article.Body.Contains(Paywall.Marker, StringComparison.Ordinal);
        var basis = copy.Basis ?? copy.Article;
        var proposal = copy with
        {
            IsProposal = true,
            Basis = basis with
            {
                RestrictedTo = next.Article.RestrictedTo,
                Body = hasMarker ? next.Article.Body : basis.Body,
            },
            ProposalCount = (previous?.ProposalCount ?? 0) + 1,
        };
        return next with { Others = [.. next.Others.Select(other => ReferenceEquals(other, copy) ? proposal : other)] };
    }

    private static SourceCopy? FindCopy(StoredArticle stored, string id) =>
        stored.Others.FirstOrDefault(other => other.Article.Id == id);
}
