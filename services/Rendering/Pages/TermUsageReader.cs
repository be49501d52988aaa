using System.Collections.Concurrent;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>Counts the published articles of sections, topics and authors, for Ingestion's API.</summary>
internal sealed class TermUsageReader(
    IReadModel model,
    ReadModelUpdater updater,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxSubsections = 10_000;

    // A slow count of all topics or authors is used for this multiple of its duration. Others are always fresh.
    private const int ReuseFactor = 20;
    private static readonly TimeSpan SlowCount = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, (DateTimeOffset Until, List<TermUsage> Usage)> slowCounts = new();

    /// <summary>The usage as JSON; status 503 while the read model is incomplete.</summary>
    public async Task<IResult> ReadAsync(TermUsageQuery query, CancellationToken cancellation)
    {
        if (!updater.IsComplete)
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        var editions = PublicationProfile.For(site.Value).Editions;
        var prefix = query.Kind == TermKind.Topic ? ListNames.TopicPrefix : ListNames.AuthorPrefix;
        if (query is { Kind: not TermKind.Section, Keys: null })
            return Results.Ok(await CountAllAsync(prefix, cancellation));
        var usage = new List<TermUsage>();
        foreach (var edition in editions)
            if (query.Kind == TermKind.Section)
                await AddSectionsAsync(usage, edition.Root, cancellation);
            else
                foreach (var key in query.Keys!.Distinct())
                    if (await FindAsync(prefix, edition.Segment, key, cancellation) is { } found)
                        usage.Add(found);
        return Results.Ok(usage);
    }

    private async Task AddSectionsAsync(List<TermUsage> usage, string parent, CancellationToken cancellation)
    {
        foreach (var section in await model.ListSubsectionsAsync(parent, MaxSubsections, cancellation))
        {
            var count = await model.CountArticlesAsync(section.Address, cancellation);
            usage.Add(new(SectionLimit.ToPath(section.Names), section.Edition, count, section.Names));
            await AddSectionsAsync(usage, section.Address, cancellation);
        }
    }

    private async Task<TermUsage?> FindAsync(
        string prefix,
        string edition,
        string key,
        CancellationToken cancellation
    ) =>
        ListNames.ForName(prefix, edition, key) is { } list
        && await model.ListArticlesAsync(list, 0, 1, bodies: false, cancellation) is [var newest]
        && ListNames.GetNames(prefix, newest).FirstOrDefault(name => NameKey.Create(name) == key) is { } spelling
            ? new(key, edition, await model.CountArticlesAsync(list, cancellation), [spelling])
            : null;

    private async Task<List<TermUsage>> CountAllAsync(string prefix, CancellationToken cancellation)
    {
        var start = time.GetUtcNow();
        if (slowCounts.TryGetValue(prefix, out var last) && start < last.Until)
            return last.Usage;
        var usage = (await model.CountListsAsync(prefix, cancellation))
            .Select(list =>
                list.List[prefix.Length..].Split('/') is var parts && parts is [var edition, var key]
                    ? new TermUsage(key, edition, list.Count, null)
                    : new TermUsage(parts[0], "", list.Count, null)
            )
            .ToList();
        if (time.GetUtcNow() - start is var duration && duration > SlowCount)
            slowCounts[prefix] = (start + duration * ReuseFactor, usage);
        return usage;
    }
}
