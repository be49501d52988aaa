using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Asks Storage for takedowns while the broker is down. Without it, their pages would be served stale if Rendering
/// failed too, and a CDN would keep them.
/// </summary>
internal sealed class TakedownPoller(
    PageCache cache,
    CdnPurger cdn,
    IHttpClientFactory clients,
    BusConnectionMonitor bus,
    TimeProvider time
) : Job(new("takedown-polls", Interval) { FirstPause = Interval, IsMonitor = true })
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private DateTimeOffset informedAt = time.Now();

    public override async Task RunAsync(CancellationToken stopping)
    {
        var startedAt = time.Now();
        // The overlap also covers the time until a lost connection is noticed.
        if (!bus.IsConnected)
            await EvictAsync(informedAt - ArticleFollower.Overlap, stopping);
        informedAt = startedAt;
    }

    private async Task EvictAsync(DateTimeOffset since, CancellationToken stopping)
    {
        var query = QueryString.Create("since", since.ToString("O", CultureInfo.InvariantCulture));
        using var export = await ExportReader.OpenAsync(clients, query, stopping);
        await foreach (var (lines, _) in export.ReadBatchesAsync(stopping))
        {
            var tags = lines.SelectMany(line => ListHiddenTags(line.Article)).ToHashSet();
            if (tags.Count == 0)
                continue;
            cache.Evict(tags, tags);
            // Each poll of the overlap repeats it, since Rendering may learn of the takedown later.
            cdn.QueueTakedowns(tags);
        }
    }

    private static string[] ListHiddenTags(Article article) =>
        article switch
        {
            { Status: ArticleStatus.Withdrawn } => [.. ArticleTag.ListAll(article.Id), ArticleTag.Any],
            { Version: > 1 } when article.IsRetracted() => [.. ArticleTag.ListAll(article.Id), ArticleTag.Any],
            { RestrictedTo: not null, Version: > 1 } => [ArticleTag.FromId(article.Id), ArticleTag.Any],
            _ => [],
        };
}
