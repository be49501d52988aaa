using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Redirects;

/// <summary>Stores many redirects at once. A faulty rule is reported, and does not stop the others.</summary>
internal sealed class RedirectImporter(
    SiteRecordStore store,
    RedirectTable table,
    RenderingProbe probe,
    SiteRecords records,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int BatchSize = 400;
    private const int MaxProbed = 200;
    private const int MaxQuoted = 200;

    // The gateway waits 30 s for a response. Rows that are stored cost little when the file is sent again.
    private static readonly TimeSpan MaxFileTime = TimeSpan.FromSeconds(15);

    /// <summary>
    /// Adds the old URLs of a page or an archive. They are never patterns, which would reach beyond the sender's
    /// rights. A rule that exists or was deleted is left alone, as is a URL that stays.
    /// </summary>
    public Task<RedirectImportReport> AddMissingAsync(
        IReadOnlyList<RedirectRequest> rules,
        CancellationToken cancellation
    ) => ImportAsync([.. rules.Select(rule => rule with { IsLiteral = true })], overwrites: false, cancellation);

    /// <summary>Adds the rules of an editor's file, and replaces those with the same old URL.</summary>
    public async Task<RedirectImportReport> ReplaceAsync(
        IReadOnlyList<RedirectRequest> rules,
        CancellationToken cancellation
    )
    {
        var report = await ImportAsync(rules, overwrites: true, cancellation);
        var rejected = report.Rejected.Select(note => note.Row - 1).ToHashSet();
        var shadows = await probe.FindShadowsAsync(
            rules
                .Take(MaxProbed)
                .Where((_, index) => !rejected.Contains(index))
                .Select(rule => rule.Parse(site.Value).Value!.Key),
            cancellation
        );
        return report with { Shadowed = [.. shadows.Where(shadow => shadow.Value).Select(shadow => shadow.Key)] };
    }

    private async Task<RedirectImportReport> ImportAsync(
        IReadOnlyList<RedirectRequest> rules,
        bool overwrites,
        CancellationToken cancellation
    )
    {
        var (rejected, earlier, added, changed) = (
            new List<RedirectNote>(),
            new Dictionary<string, RedirectRule>(),
            0,
            0
        );
        var (start, done, rank) = (time.GetTimestamp(), 0, 0);
        var patterns = records.List<RedirectRule>(SiteRecordKinds.RedirectPattern).Count;
        foreach (var batch in rules.Index().Chunk(BatchSize))
        {
            if (overwrites && time.GetElapsedTime(start) > MaxFileTime)
                break;
            done += batch.Length;
            var counts = await table.WriteAsync(() => StoreBatchAsync(batch), cancellation);
            (added, changed) = (added + counts.Added, changed + counts.Changed);
        }
        return new()
        {
            Added = added,
            Changed = changed,
            Unchanged = done - added - changed - rejected.Count,
            Remaining = rules.Count - done,
            Rejected = rejected,
        };

        async Task<(int Added, int Changed)> StoreBatchAsync((int Index, RedirectRequest Item)[] batch)
        {
            var chains = new RedirectChains(store, probe: null);
            var (fresh, replaced) = (new Dictionary<string, RedirectRule>(), new Dictionary<string, RedirectRule>());
            foreach (var (index, request) in batch)
            {
                var parsed = request.Parse(site.Value);
                if ((parsed.Problem ?? await PlanAsync(parsed.Value!)) is { } problem)
                    rejected.Add(new(index + 1, PlainText.ToLine(request.From, MaxQuoted) ?? "", problem.Detail));
            }
            var count = 0;
            foreach (var kind in fresh.GroupBy(rule => KeyedRule.GetKind(rule.Key)))
                count += await store.AddMissingAsync(kind.Key, kind.ToDictionary(), cancellation);
            if (!overwrites)
                return (count, 0);
            // The others were deleted once, and the editor brings them back.
            await Task.WhenAll((count < fresh.Count ? replaced.Concat(fresh) : replaced).Select(OverwriteAsync));
            return (fresh.Count, replaced.Count);

            async Task<Problem?> PlanAsync(KeyedRule next)
            {
                var (key, rule) = next;
                if (RedirectPattern.IsPattern(key))
                    rule = rule with { Rank = earlier.GetValueOrDefault(key)?.Rank ?? ++rank };
                if (overwrites && earlier.TryGetValue(key, out var first) && first != rule)
                    return new("An earlier row has the same old URL.");
                var stored = await chains.FindAsync(key, cancellation);
                if (rule.Rank is not null && stored is null && ++patterns > RedirectPattern.MaxCount)
                    return RedirectTable.TooManyPatterns;
                if (
                    overwrites
                        ? stored == rule
                        : stored is not null || (rule.To[0] == '/' && FormerUrl.ToKey(rule.To) == key)
                )
                {
                    earlier[key] = rule;
                    return null;
                }
                if (await chains.CheckAsync(next, cancellation) is { } loop)
                    return loop;
                earlier[key] = (stored is null ? fresh : replaced)[key] = rule;
                chains.Assume(key, rule);
                return null;
            }
        }

        Task OverwriteAsync(KeyValuePair<string, RedirectRule> rule) =>
            store.UpdateAsync<RedirectRule>(
                KeyedRule.GetKind(rule.Key),
                rule.Key,
                stored => stored == rule.Value ? stored : rule.Value,
                cancellation
            );
    }
}
