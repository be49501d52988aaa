using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Pages;

/// <summary>
/// The mirrors that pages link to: those that are switched on and that Ingestion's check has reached.
/// </summary>
internal sealed partial class MirrorAddresses(
    IOptions<SiteOptions> site,
    SiteRecords records,
    PageEvictor evictor,
    TimeProvider time,
    ILogger<MirrorAddresses> logger
) : ISiteRecordListener
{
    private readonly IReadOnlyDictionary<string, Uri> configured = site.Value.MirrorsByHost();
    private readonly Lock gate = new();
    private volatile IReadOnlyList<string>? linked;
    private volatile bool hasFailed;

    /// <summary>Absolute addresses without a trailing slash, in the order of the configuration.</summary>
    public IReadOnlyList<string> Addresses => linked ?? [];

    /// <summary>The list for browsers; null until the state is known, since an empty one deletes theirs.</summary>
    public MirrorList? CreateList()
    {
        if (linked is null && configured.Count > 0)
            return null;
        lock (gate)
            return new(Addresses is [] ? [] : [.. Addresses, site.Value.AddressOf("")], time.Now());
    }

    /// <summary>Evicts the pages that show the addresses, if those have changed.</summary>
    public async Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (!changed.Any(record => record.Kind == SiteRecordKinds.Mirrors))
            return;
        lock (gate)
        {
            var state = records.Find<MirrorsChanged>(SiteRecordKinds.Mirrors, MirrorsChanged.Key)!;
            var hosts = state.Mirrors.Where(mirror => mirror.On && mirror.Reachable).Select(mirror => mirror.Host);
            var addresses = configured
                .IntersectBy(hosts, mirror => mirror.Key)
                .Select(mirror => mirror.Value.GetLeftPart(UriPartial.Authority))
                .ToList();
            if (linked?.SequenceEqual(addresses) == true && !hasFailed)
                return;
            linked = addresses;
            hasFailed = false;
            Log.Changed(logger, addresses is [] ? "none" : string.Join(", ", addresses));
        }
        try
        {
            await evictor.EvictAsync([PageTags.Mirrors], cancellation);
        }
        catch
        {
            hasFailed = true;
            throw;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Pages now link to these mirrors: {Mirrors}")]
        public static partial void Changed(ILogger logger, string mirrors);
    }
}
