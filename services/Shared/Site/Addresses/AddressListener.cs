using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Microsoft.Extensions.Options;

namespace Broadsheet.Site.Addresses;

/// <summary>Lets the links in settings, static pages, redirects and all other site records follow a move.</summary>
internal sealed class AddressListener(SiteRecords records, IOptions<SiteOptions> site) : ISiteRecordListener
{
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        var links = site.Value.GetAddresses().Links;
        if (links.HasFormer && changed.Any(record => record.Kind == SiteRecordKinds.Address))
            records.Rewrite(links.Update);
        return Task.CompletedTask;
    }
}
