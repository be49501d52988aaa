using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Rules for copies of an article from several sources. The article keeps its id and shows the copy of the highest <see
/// cref="SourceRank"/>; of equal ranks, the first. The other sources are listed beside it. Each source's latest copy is
/// stored, so that it can replace the shown one or be split off.
/// </summary>
internal static class CopyRules
{
    private const int MaxCopies = 20;
    private const int MaxCharacters = 4_000_000;
    private const int MaxNames = 60;

    /// <summary>Whether a new copy belongs to an existing article.</summary>
    /// <param name="current">The article.</param>
    /// <param name="received">The copy.</param>
    /// <param name="now">The current time. Articles under embargo neither join others nor are joined.</param>
    public static bool CanJoin(StoredArticle current, Article received, DateTimeOffset now) =>
        SharesName(current, received.Names) is var sharesName && current.Article.Kill is not null
            // A killed article takes in every copy of itself, so that none of them becomes an article of its own.
            // An erased one has no text to compare, but is found only by the hashes of its names and text.
            ? sharesName
                || current.Article.IsErased()
                || CopySimilarity.IsSimilar(current.Article, received, sharesName)
            : IsEligible(current, received, now) && CopySimilarity.IsSimilar(current.Article, received, sharesName);

    /// <summary>Whether a copy may belong to an article, apart from its text.</summary>
    public static bool IsEligible(StoredArticle current, Article received, DateTimeOffset now) =>
        current.Article.Status == ArticleStatus.Published
        && !current.IsHeld(now)
        && !(received.Embargo > now)
        && HasSameLanguage(current.Article, received)
        && current.Others.Count < MaxCopies
        && current.Others.Sum(other => other.Article.Body.Length) + received.Body.Length < MaxCharacters
        && !IsSameSource(current.Article.Source, received.Source)
        && !current.Others.Any(other => IsSameSource(other.Article.Source, received.Source));

    /// <summary>
    /// The article after a copy other than the shown one was received. Null if the copy is not newer than the known
    /// one.
    /// </summary>
    public static StoredArticle? ApplyCopy(StoredArticle current, ArticleReceived received, DateTimeOffset now)
    {
        var (article, copy) = (received.Article with { Names = [] }, CopyStamp.FromCopy(received, isFirst: false));
        var previous = current.Others.FirstOrDefault(other => other.Article.Id == article.Id);
        if (copy.CompareTo(previous?.Newest) <= 0)
            return null;
        var (isWithdrawn, isOriginal, names) = (
            article.Status == ArticleStatus.Withdrawn,
            article.Id == current.Id,
            received.Article.Names
        );
        var other = new SourceCopy(
            isWithdrawn && previous is not null ? previous.Article with { Status = ArticleStatus.Withdrawn } : article,
            copy,
            previous?.Named ?? SharesName(current, names)
        )
        {
            // A withdrawal carries no names, so the rank of the earlier copy stays.
            Rank = isWithdrawn ? previous?.Rank : SourceRank.FromCopy(received).Kept,
            ProposalCount = previous?.ProposalCount ?? 0,
        };
        // The desk may change the article of any source that it names.
        var isTakeover = other.Named && !isWithdrawn && received.Origin is { IsDesk: true };
        var isOutranked = current.Standing.Outranks(other.Standing);
        var isUnrelated =
            !isWithdrawn
            && !isTakeover
            && previous is not null
            && !CopySimilarity.StillBelongs(current.Article, current.Standing, other);
        if (isUnrelated && !isOriginal)
            return RefreshArticle(
                current with
                {
                    Others = [.. current.Others.Where(existing => existing != previous)],
                },
                copy
            );

        other = other with { IsStrange = isUnrelated && isOutranked };
        var updated = current with
        {
            Others = previous is null
                ? [.. current.Others, other]
                : [.. current.Others.Select(existing => existing == previous ? other : existing)],
            Names = MergeNames(current.Names, names),
        };
        return ShouldLead(other, current, isTakeover, now)
            ? ReplaceShownCopy(
                updated with
                {
                    IsKeptByDesk = current.IsKeptByDesk || isTakeover,
                },
                other,
                current.Article.Status,
                copy
            )
            : RefreshArticle(updated, copy);
    }

    // At equal rank, the first source leads again when it publishes again. Another source leads only if no copy is
    // published. Rank never changes who may read an article that is on the site.
    private static bool ShouldLead(SourceCopy copy, StoredArticle current, bool isTakeover, DateTimeOffset now)
    {
        if (copy.Article.Status == ArticleStatus.Withdrawn || copy.IsStrange || copy.Article.Embargo > now)
            return false;
        var isOffSite = current.Article.Status == ArticleStatus.Withdrawn;
        var hasSameReaders = (copy.Article.RestrictedTo ?? []).SequenceEqual(current.Article.RestrictedTo ?? []);
        if (!isTakeover && !isOffSite && !hasSameReaders)
            return false;
        return isTakeover
            || copy.Standing.Outranks(current.Standing)
            || (!current.Standing.Outranks(copy.Standing) && (copy.Article.Id == current.Id || isOffSite));
    }

    /// <summary>The copy that can replace the shown one, or null.</summary>
    public static SourceCopy? FindReplacement(StoredArticle current) =>
        current
            .Others.Where(other => other.Article.Status == ArticleStatus.Published && !other.IsStrange)
            .Aggregate((SourceCopy?)null, (best, other) =>
                best is null || other.Standing.Outranks(best.Standing) ? other : best
            );

    /// <summary>The article after another copy replaced the shown one.</summary>
    /// <param name="updated">The stored article, with the newest copy already recorded.</param>
    /// <param name="next">The copy to show.</param>
    /// <param name="replacedStatus">The status of the replaced copy at its source.</param>
    /// <param name="copy">The time stamps of the copy that caused the change.</param>
    public static StoredArticle ReplaceShownCopy(
        StoredArticle updated,
        SourceCopy next,
        ArticleStatus replacedStatus,
        CopyStamp copy
    )
    {
        var replacedCopy = new SourceCopy(
            updated.Article with
            {
                Id = updated.Lead ?? updated.Id,
                Status = replacedStatus,
                Path = null,
                Version = 0,
                AlsoFrom = [],
                AlsoAs = [],
                Pin = null,
            },
            updated.Newest,
            next.Named
        )
        {
            Rank = updated.Rank,
        };
        var replaced = updated with
        {
            Lead = next.Article.Id == updated.Id ? null : next.Article.Id,
            Newest = next.Newest,
            Rank = next.Rank,
            Others = [.. updated.Others.Where(other => other.Article.Id != next.Article.Id), replacedCopy],
        };
        // A copy that leads by rank also replaces the date of first publication that another source claimed.
        var current =
            next.Standing.Outranks(updated.Standing) && !updated.IsScheduled
                ? updated.Article with
                {
                    FirstPublished = next.Article.FirstPublished,
                }
                : updated.Article;
        var candidate = ReceivedCopies.ReplaceContent(updated with { Article = current }, next.Article);
        return ReceivedCopies.ShowContent(SplitUnrelatedCopies(replaced, updated.Article, candidate), candidate, copy);
    }

    /// <summary>
    /// Removes copies whose text no longer matches the article; see <see cref="StoredArticle.Parted"/>.
    /// </summary>
    public static StoredArticle SplitUnrelatedCopies(StoredArticle updated, Article before, Article after)
    {
        if (updated.Others.Count == 0 || CopySimilarity.HaveSameWords(before, after))
            return updated;
        var (staying, split) = (new List<SourceCopy>(), new List<SourceCopy>());
        foreach (var other in updated.Others)
        {
            var isUnrelated =
                other.Article.Id != updated.ShownId
                && other.Article.Status == ArticleStatus.Published
                && !CopySimilarity.StillBelongs(after, updated.Standing, other);
            if (isUnrelated && other.Article.Id != updated.Id)
                split.Add(other);
            else
                // The first copy never leaves, because the article has its id and address. It stays, but is not shown.
                staying.Add(other with { IsStrange = isUnrelated });
        }
        return updated with { Others = staying, Parted = split };
    }

    /// <summary>Adds the names of one more copy, up to a limit.</summary>
    public static IReadOnlyList<string> MergeNames(IReadOnlyList<string> names, IReadOnlyList<string> added) =>
        added.All(names.Contains) ? names : [.. names.Union(added).TakeLast(MaxNames)];

    private static StoredArticle RefreshArticle(StoredArticle updated, CopyStamp copy) =>
        ReceivedCopies.ShowContent(updated, updated.Article, copy);

    /// <summary>Adds the names of the other sources, each once, and the ids of their copies.</summary>
    public static Article AddOtherSources(Article article, StoredArticle stored) =>
        article with
        {
            AlsoFrom =
            [
                .. stored
                    .Others.Where(other => other.Article.Status == ArticleStatus.Published && !other.IsStrange)
                    .Select(other => other.Article.Source)
                    .Where(source => !IsSameName(source, article.Source))
                    .DistinctBy(source => source.Name.ToUpperInvariant()),
            ],
            AlsoAs = [.. stored.Copies.Distinct().Order(StringComparer.Ordinal)],
        };

    /// <summary>Whether both have the same source id and name.</summary>
    public static bool IsSameSource(Source a, Source b) => a.Id == b.Id && IsSameName(a, b);

    private static bool SharesName(StoredArticle current, IReadOnlyList<string> names) =>
        names.Any(current.Names.Contains);

    private static bool HasSameLanguage(Article a, Article b) =>
        string.Equals(a.Language.Split('-')[0], b.Language.Split('-')[0], StringComparison.OrdinalIgnoreCase);

    private static bool IsSameName(Source a, Source b) =>
        string.Equals(a.Name, b.Name, StringComparison.OrdinalIgnoreCase);
}
