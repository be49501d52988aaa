using Broadsheet.Contracts;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Publication.Redirects;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Imports;

/// <summary>
/// Finds the articles of threads: the one that an earlier import chose, else the one with the post's id, else the one
/// to which the old URL leads. Ids do not change when an article is edited, moved or merged.
/// </summary>
internal sealed class ThreadMatcher(
    IAcceptanceStore acceptances,
    DocumentCollection<ReviewItem> reviews,
    DocumentCollection<ImportedItem> imported,
    RenderingProbe rendering
)
{
    /// <summary>The threads that have an article, or whose article a dry run expects.</summary>
    /// <exception cref="HttpRequestException">Rendering is down.</exception>
    public async Task<List<ThreadMatch>> MatchAsync(
        List<ImportThread> threads,
        IReadOnlySet<string> expected,
        CancellationToken cancellation
    )
    {
        threads = threads.FindAll(thread => !thread.IsPage);
        if (threads.Count == 0)
            return [];
        var items = await imported.ListAsync(
            new(ImportedItem.ById.In(threads.Select(thread => thread.Id))),
            cancellation
        );
        var earlier = items.ToDictionary(item => item.Id);
        var ids = threads
            .Select(thread => earlier.GetValueOrDefault(thread.Id)?.ArticleId ?? thread.ArticleId)
            .ToList();
        var isErased = await FindArticlesAsync([.. ids.OfType<string>().Distinct()], expected, cancellation);
        var matches = new List<ThreadMatch>();
        var linked = new List<ImportThread>();
        foreach (var (thread, id) in threads.Zip(ids))
            if (id is not null && (isErased.ContainsKey(id) || earlier.ContainsKey(thread.Id)))
                matches.Add(
                    new(thread, id, earlier.GetValueOrDefault(thread.Id)?.Comments ?? [])
                    {
                        IsErased = isErased.GetValueOrDefault(id),
                    }
                );
            else if (thread.UrlKey is not null)
                linked.Add(thread);
        return [.. matches, .. await FollowUrlsAsync(linked, cancellation)];
    }

    // Whether each article that the site has or had is erased. A post in review keeps its id when it is released.
    private async Task<Dictionary<string, bool>> FindArticlesAsync(
        List<string> ids,
        IReadOnlySet<string> expected,
        CancellationToken cancellation
    )
    {
        var isErased = ids.Where(expected.Contains).ToDictionary(id => id, _ => false);
        if (ids.Count == 0)
            return isErased;
        foreach (var item in await reviews.ListAsync(new(ReviewItem.ById.In(ids)), cancellation))
            if (item.State == ReviewItem.Rejected)
                isErased.Remove(item.Id);
            else
                isErased[item.Id] = false;
        foreach (var receipt in await acceptances.ListReceiptsAsync(ids, cancellation))
            isErased[receipt.Id] = receipt.Version == Erasure.Version;
        return isErased;
    }

    private async Task<IEnumerable<ThreadMatch>> FollowUrlsAsync(
        List<ImportThread> threads,
        CancellationToken cancellation
    )
    {
        if (threads.Count == 0)
            return [];
        var targets = await rendering.ListTargetsAsync(threads.ConvertAll(thread => thread.UrlKey!), cancellation);
        return threads
            .Zip(targets, (thread, target) => target.ArticleId is { } id ? new ThreadMatch(thread, id, []) : null)
            .OfType<ThreadMatch>();
    }
}
