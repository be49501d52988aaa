using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;

namespace Broadsheet.Rendering.Pages;

/// <summary>Evicts all pages when a topic's record changes, because any article or feed may show the topic.</summary>
internal sealed class TopicListener(PageEvictor evictor) : ISiteRecordListener
{
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation) =>
        changed.Any(record => record.Kind == SiteRecordKinds.Topic)
            ? evictor.EvictAsync([PageTags.Site], cancellation)
            : Task.CompletedTask;
}
