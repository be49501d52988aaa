using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Pictures;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// Evicts pages when a focal point changes, and when a right ends or is extended. It evicts all of them: both are rare,
/// and a tag for each picture would double the tags of every page.
/// </summary>
internal sealed class PictureRuleListener(PageEvictor evictor, TimeProvider time) : ISiteRecordListener
{
    private readonly ConcurrentDictionary<string, PictureRule?> shown = new();

    public async Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        var rules = changed
            .Where(record => record.Kind == SiteRecordKinds.Picture)
            .Select(record => (Id: record.Key, Rule: record.Read<PictureRule>()))
            .ToList();
        foreach (var (id, rule) in rules)
            evictor.Schedule(
                PictureTag.FromId(id),
                rule?.RightsEnd is { } end ? [end] : [],
                [PageTags.Site, PictureTag.FromId(id)]
            );
        // Read after the scheduling, so that no end falls between the two.
        var now = time.GetUtcNow();
        if (rules.Exists(one => IsVisibleChange(shown.GetValueOrDefault(one.Id), one.Rule, now)))
            await evictor.EvictAsync([PageTags.Site], cancellation);
        foreach (var (id, rule) in rules)
            shown[id] = rule;
    }

    private static bool IsVisibleChange(PictureRule? before, PictureRule? after, DateTimeOffset now) =>
        before?.Focus != after?.Focus || before?.RightsEnd <= now || after?.RightsEnd <= now;
}
