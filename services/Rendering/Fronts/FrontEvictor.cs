using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Rendering.Pages;
using Broadsheet.Site.Fronts;

namespace Broadsheet.Rendering.Fronts;

/// <summary>Evicts the page of a front when its record changes, at each scheduled launch and when a pin ends.</summary>
internal sealed class FrontEvictor(PageEvictor evictor) : ISiteRecordListener
{
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        var fronts = changed.Where(record => record.Kind == SiteRecordKinds.Front).ToList();
        foreach (var record in fronts)
            evictor.Schedule(record.Id, record.Read<Front>()?.ListChanges() ?? [], [FrontReader.GetTag(record.Key)]);
        return evictor.EvictAsync(fronts.Select(record => FrontReader.GetTag(record.Key)), cancellation);
    }
}
