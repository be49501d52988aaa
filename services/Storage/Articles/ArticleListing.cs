using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Copies;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Lists current articles in the order of their last change, with filters. A page ends with the position of its last
/// article. With the oldest first, an article that changes meanwhile is listed again later and never left out.
/// </summary>
internal static class ArticleListing
{
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    // Articles that one request compares with the filters.
    private const int MaxScanned = 10_000;

    private static readonly string[] States = ["published", "embargoed", "scheduled", "withdrawn", "killed"];

    public static async Task<IResult> ListAsync(
        HttpRequest request,
        IArticleStore store,
        TimeProvider time,
        ArticleEditor editor,
        IOptions<SiteOptions> site,
        CancellationToken cancellation,
        string? state = null,
        string? since = null,
        string? after = null,
        int limit = DefaultLimit
    )
    {
        if (limit is < 1 or > MaxLimit)
            return TypedResults.Problem($"limit: give a number from 1 to {MaxLimit}.", statusCode: 400);
        state = state?.ToLowerInvariant();
        // An empty list would say that there are no such articles.
        if (state is not null && !States.Contains(state))
            return TypedResults.Problem($"state: give one of {string.Join(", ", States)}.", statusCode: 400);
        var parsed = ArticleFilter.Parse(request.Query, site.Value.FindZone(), site.Value);
        if (parsed.Value is not { } filter)
            return TypedResults.Problem(parsed.Problem!.Detail, statusCode: 400);
        if (ArticleExport.ParseSince(since, site.Value) is not { } start)
            return ArticleExport.UnreadableSince;
        var position = after is null
            ? new(filter.IsNewestFirst ? DateTimeOffset.MaxValue : start, "", filter.IsNewestFirst)
            : ListPosition.Parse(after, filter.IsNewestFirst);
        if (position is null)
            return TypedResults.Problem("after: give the value of next from the page before.", statusCode: 400);

        var (now, sections, found) = (time.Now(), SectionLimit.ReadHeader(request), new List<ListedArticle>());
        var subsets = ChooseSubsets(state, filter);
        var keys = subsets is [ArticleSubset.All] ? FilterKey.ForTerms(filter.ChooseTerms(sections)) : [];
        var named = await FindNamedAsync(store, filter, cancellation);
        // Most lists are full after the first read.
        for (
            var (scanned, count) = (0, limit + 1);
            scanned < MaxScanned;
            (scanned, count) = (scanned + count, MaxLimit)
        )
        {
            var page = await ReadPageAsync(position, count);
            var originals = await FindOriginalsAsync(store, page, cancellation);
            foreach (var stored in page)
            {
                if (filter.IsNewestFirst && stored.StoredAt < start)
                    return TypedResults.Ok(new ArticleListPage(found, null));
                if (found.Count == limit)
                    return TypedResults.Ok(new ArticleListPage(found, position.ToCursor()));
                position = position with { StoredAt = stored.StoredAt, Id = stored.Id };
                var current = await editor.UpgradeAsync(stored, cancellation);
                var change = FindOriginalChange(current, originals, now);
                var isOutdated =
                    change == OriginalLink.Restricted
                        ? current.Article.TranslationOf!.IsKeptFree != true
                        : change is not null;
                if (
                    SectionLimit.Includes(sections, current.Article)
                    && Matches(current, state, filter, now)
                    && (isOutdated || filter.Has != ArticleFilter.HasOriginalChange)
                    && (filter.Has != ArticleFilter.HasDesk || ConcernsDesk(current, state, site.Value))
                )
                    found.Add(ToListed(current, site.Value, now) with { OriginalChange = change });
            }
            if (page.Count < count)
                return TypedResults.Ok(new ArticleListPage(found, null));
        }
        return TypedResults.Ok(new ArticleListPage(found, position.ToCursor()));

        async Task<IReadOnlyList<StoredArticle>> ReadPageAsync(ListPosition place, int count)
        {
            if (named is not null)
                return TakePage(named, place, count);
            if (subsets is not [ArticleSubset.All] || filter.Has != ArticleFilter.HasDesk)
                return await ReadAsync(store, subsets, keys, place, count, now, cancellation);
            var first = filter.PublishedSince ?? DateTimeOffset.MinValue;
            var last = filter.PublishedBefore ?? DateTimeOffset.MaxValue;
            return first < last ? await store.ListDeskStoriesAsync(first, last, place, count, cancellation) : [];
        }
    }

    // The desk may schedule a change of a wire item that it has not touched yet.
    private static bool ConcernsDesk(StoredArticle stored, string? state, SiteOptions site) =>
        WireStories.IsDeskStory(stored, site) || (state == "scheduled" && stored.Plans.Any(plan => plan.IsDesk));

    // The smallest indexed sets that hold the whole list. An earlier release stored a plan as a text under embargo.
    private static ArticleSubset[] ChooseSubsets(string? state, ArticleFilter filter) =>
        (state, filter.Has) switch
        {
            (_, "pin") => [ArticleSubset.Pinned],
            ("embargoed", _) => [ArticleSubset.Embargoed],
            ("scheduled", _) or (_, "plans") => [ArticleSubset.Embargoed, ArticleSubset.WithPlans],
            (_, "proposals") => [ArticleSubset.WithProposals, ArticleSubset.WithDroppedEmbargo],
            _ when filter.Kind == ArticleKind.Live => [ArticleSubset.Live],
            ("killed", _) => [ArticleSubset.Killed, ArticleSubset.Unmigrated],
            ("withdrawn", _) => [ArticleSubset.WithdrawnUnkilled],
            _ => [ArticleSubset.All],
        };

    private static async Task<List<StoredArticle>> ReadAsync(
        IArticleStore store,
        ArticleSubset[] subsets,
        long[] keys,
        ListPosition after,
        int count,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        // Articles without keys are read first: one that gets its keys meanwhile is then read twice, and not missed.
        var unindexed = keys is []
            ? []
            : await store.FilterIndex.ListAsync(FilterKey.Missing, after, count, cancellation);
        var pages = await Task.WhenAll(
            keys is []
                ? subsets.Select(set => store.ListAsync(set, after, count, now, cancellation))
                : keys.Select(key => store.FilterIndex.ListAsync(key, after, count, cancellation))
        );
        var sorted = pages
            .SelectMany(page => page)
            .Concat(unindexed)
            .DistinctBy(stored => stored.Id)
            .OrderBy(stored => stored.StoredAt)
            .ThenBy(stored => stored.Id, StringComparer.Ordinal);
        return [.. (after.IsNewestFirst ? sorted.Reverse() : sorted).Take(count)];
    }

    // Ids and stories have their own indexes, which are not in the order of the list.
    private static async Task<IReadOnlyList<StoredArticle>?> FindNamedAsync(
        IArticleStore store,
        ArticleFilter filter,
        CancellationToken cancellation
    )
    {
        if (filter.Ids is { } ids)
            return await store.FindAllAsync(ids, cancellation);
        return filter.Story is { } story ? await store.FindByStoryAsync(story, MaxScanned, cancellation) : null;
    }

    private static List<StoredArticle> TakePage(IReadOnlyList<StoredArticle> articles, ListPosition after, int count)
    {
        var direction = after.IsNewestFirst ? -1 : 1;
        var sorted = articles
            .Where(stored => direction * Compare(stored) > 0)
            .OrderBy(stored => stored.StoredAt)
            .ThenBy(stored => stored.Id, StringComparer.Ordinal);
        return [.. (after.IsNewestFirst ? sorted.Reverse() : sorted).Take(count)];

        int Compare(StoredArticle stored) =>
            stored.StoredAt == after.StoredAt
                ? string.CompareOrdinal(stored.Id, after.Id)
                : stored.StoredAt.CompareTo(after.StoredAt);
    }

    private static bool Matches(StoredArticle stored, string? state, ArticleFilter filter, DateTimeOffset now) =>
        !stored.Article.IsErased()
        && (state, DeskRoutes.GetStateName(stored, now)) switch
        {
            (null, _) or ("scheduled", "embargoed") => true,
            ("scheduled", var actual) => actual != "killed" && FindNextPlan(stored) is not null,
            var (wanted, actual) => wanted == actual,
        }
        && filter.Has switch
        {
            "proposals" => CopyProposals.Count(stored) > 0,
            "plans" => stored.Plans.Count > 0,
            "pin" => stored.Article.Pin is not null,
            _ => true,
        }
        && filter.Matches(stored.Article, stored.ChangedBy);

    private static async Task<IReadOnlyList<StoredArticle>> FindOriginalsAsync(
        IArticleStore store,
        IReadOnlyList<StoredArticle> page,
        CancellationToken cancellation
    ) =>
        page.Select(stored => stored.Article.TranslationOf?.Id).OfType<string>().Distinct().ToList() is [_, ..] ids
            ? await store.FindAllAsync(ids, cancellation)
            : [];

    private static string? FindOriginalChange(
        StoredArticle stored,
        IReadOnlyList<StoredArticle> originals,
        DateTimeOffset now
    )
    {
        if (stored.Article.TranslationOf is not { } link)
            return null;
        var original = originals.FirstOrDefault(one => one.Id == link.Id);
        return link.FindChange(original is null ? null : DeskRoutes.GetStateName(original, now), original?.TextVersion)
            ?? OriginalLink.FindRestriction(stored.Article, original?.Article);
    }

    private static DateTimeOffset? FindNextPlan(StoredArticle stored) =>
        stored.Plans.FirstOrDefault(plan => plan.Problem is null)?.Time;

    private static ListedArticle ToListed(StoredArticle stored, SiteOptions site, DateTimeOffset now) =>
        new ListedArticle(
            stored.Id,
            stored.Article.Version,
            DeskRoutes.GetStateName(stored, now),
            stored.StoredAt,
            stored.ChangedBy,
            stored.Article.Headline,
            stored.Article.Section,
            stored.Article.Source.Name,
            stored.Article.Path,
            CopyProposals.Count(stored),
            stored.Plans.Count,
            stored.Plans.Count(plan => plan.Problem is not null)
        )
        {
            NextPlan = FindNextPlan(stored),
            ScheduledChanges = stored.Plans is [] ? null : [.. stored.Plans.Select(plan => plan.ToListed())],
            SourceEmbargo = WireStories.FindEmbargo(stored, site, now),
            HasDroppedEmbargo = OmittedEmbargo.FindProposal(stored) is null ? null : true,
            IsUnreleased = stored.WasPublic ? null : true,
        }.AddDetails(stored.Article);
}
