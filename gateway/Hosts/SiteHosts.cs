using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Hosts;

/// <summary>
/// Holds the current <see cref="HostTable"/>, and computes the proof that a mirror leads to this site.
/// </summary>
internal sealed class SiteHosts : ISiteRecordListener
{
    private readonly IOptions<SiteOptions> site;
    private readonly SiteRecords records;
    private readonly bool addressIsSet;
    private readonly Lock updateLock = new();
    private volatile HostTable table;

    public SiteHosts(IOptions<SiteOptions> site, SiteRecords records, IConfiguration configuration)
    {
        this.site = site;
        this.records = records;
        addressIsSet = !string.IsNullOrWhiteSpace(configuration["Site:Address"]);
        table = new HostTable(site.Value, addressIsSet, Mirrors);
    }

    /// <summary>The current table.</summary>
    public HostTable Table => table;

    /// <summary>Raised after the table has changed.</summary>
    public event Action? Changed;

    private MirrorsChanged? Mirrors => records.Find<MirrorsChanged>(SiteRecordKinds.Mirrors, MirrorsChanged.Key);

    /// <summary>Takes in the site's former addresses and the states of its mirrors.</summary>
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (!changed.Any(record => record.Kind is SiteRecordKinds.Address or SiteRecordKinds.Mirrors))
            return Task.CompletedTask;
        lock (updateLock)
            table = new HostTable(site.Value, addressIsSet, Mirrors);
        Changed?.Invoke();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Computes the answer to a challenge that was sent to a host. Null until the secret has arrived.
    /// </summary>
    public string? ComputeProof(string challenge, ReadOnlySpan<char> host) =>
        Mirrors is { Secret: var secret }
            ? MirrorChallenge.ComputeAnswer(secret, challenge, HostTable.ParseHostName(host).ToString())
            : null;
}
