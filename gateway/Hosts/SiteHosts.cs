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
    private readonly bool addressIsSet;
    private readonly Lock updateLock = new();
    private volatile MirrorsChanged? mirrors;
    private volatile HostTable table;

    public SiteHosts(IOptions<SiteOptions> site, IConfiguration configuration)
    {
        this.site = site;
        addressIsSet = !string.IsNullOrWhiteSpace(configuration["Site:Address"]);
        table = new HostTable(site.Value, addressIsSet, null);
    }

    /// <summary>The current table.</summary>
    public HostTable Table => table;

    /// <summary>Raised after the table has changed.</summary>
    public event Action? Changed;

    /// <summary>Takes in the site's former addresses.</summary>
    public Task OnChangedAsync(IReadOnlyList<SiteRecord> changed, CancellationToken cancellation)
    {
        if (changed.Any(record => record.Kind == SiteRecordKinds.Address))
            lock (updateLock)
                table = new HostTable(site.Value, addressIsSet, mirrors);
        return Task.CompletedTask;
    }

    /// <summary>Applies the state of mirrors from Ingestion, unless a newer one is known.</summary>
    public void UpdateMirrors(MirrorsChanged newState)
    {
        lock (updateLock)
        {
            if (mirrors is not null && mirrors.Revision >= newState.Revision && mirrors.Secret == newState.Secret)
                return;
            mirrors = newState;
            table = new HostTable(site.Value, addressIsSet, newState);
        }
        Changed?.Invoke();
    }

    /// <summary>
    /// Computes the answer to a challenge that was sent to a host. Null until the secret has arrived.
    /// </summary>
    public string? ComputeProof(string challenge, ReadOnlySpan<char> host) =>
        mirrors is { Secret: var secret }
            ? MirrorChallenge.ComputeAnswer(secret, challenge, HostTable.ParseHostName(host).ToString())
            : null;
}
