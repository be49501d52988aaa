using System.Collections.Concurrent;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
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
        if (query.Kind == TermKind.Section)
            return Results.Ok(await CountSectionsAsync(editions, cancellation));
        return Results.Ok(await CountNamedAsync(editions, prefix, query.Keys!, cancellation));
    }

    private async Task<List<TermUsage>> CountSectionsAsync(
        IEnumerable<Edition> editions,
        CancellationToken cancellation
    )
    {
        var below = SectionAddresses.GroupByParent(await model.ListSectionsAsync(cancellation));
        var sections = editions.SelectMany(edition => ListBelow(edition.Root)).ToList();
        var counts = await model.CountArticlesAsync(sections.ConvertAll(section => section.Address), cancellation);
        return
        [
            .. sections.Zip(counts, (section, count) =>
                new TermUsage(SectionLimit.ToPath(section.Names), section.Edition, count, section.Names)
            ),
        ];

        IEnumerable<Section> ListBelow(string parent) =>
            below[parent].SelectMany(section => ListBelow(section.Address).Prepend(section));
    }

    // A name has the spelling of its newest article.
    private async Task<List<TermUsage>> CountNamedAsync(
        IEnumerable<Edition> editions,
        string prefix,
        IEnumerable<string> keys,
        CancellationToken cancellation
    )
    {
        var terms = (
            from edition in editions
            from key in keys.Distinct()
            let list = ListNames.ForName(prefix, edition.Segment, key)
            where list is not null
            select (Key: key, Edition: edition.Segment, List: list)
        ).ToList();
        var lists = terms.ConvertAll(term => term.List);
        var newest = await model.FindNewestAsync(lists, cancellation);
        var counts = await model.CountArticlesAsync(lists, cancellation);
        var usage = new List<TermUsage>();
        foreach (var (term, article, count) in terms.Zip(newest, counts))
        {
            var names = article is null ? [] : ListNames.GetNames(prefix, article);
            if (names.FirstOrDefault(name => NameKey.Create(name) == term.Key) is { } spelling)
                usage.Add(new(term.Key, term.Edition, count, [spelling]));
        }
        return usage;
    }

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
