using Broadsheet.Clients;
using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Addresses;

/// <summary>Stores the site's address, and the answer to whether the site has moved or is a copy.</summary>
internal sealed partial class AddressKeeper(
    SiteRecordStore store,
    FirstAddress first,
    ModuleCatalog modules,
    ModuleClient client,
    AudienceClient audience,
    IOptions<SiteOptions> site,
    IConfiguration configuration,
    IServiceProvider services,
    ILogger<AddressKeeper> logger
) : Job(new("site-address", TimeSpan.FromMinutes(1)))
{
    private volatile bool hasChecked;

    // Only once, because a restore brings the address before the recipients.
    public override async Task RunAsync(CancellationToken stopping)
    {
        if (hasChecked)
            return;
        await first.NoteDoubtAsync(stopping);
        await CheckAsync(stopping);
        hasChecked = true;
    }

    /// <summary>Notes the present address. A site that has nobody to send to moves there without a question.</summary>
    public async Task<AddressReport> CheckAsync(CancellationToken cancellation)
    {
        var report = await ChangeAsync(record => record, cancellation);
        if (report.Role == SiteRole.Undecided && await ListSendersInUseAsync(cancellation) is [])
            return await ChangeAsync(record => AddressRules.Move(record, site.Value), cancellation);
        return report.Role == SiteRole.Original ? report : Announce(report);
    }

    /// <summary>Makes this the real site, which releases all that has waited.</summary>
    public async Task<Result<AddressReport>> ConfirmMoveAsync(CancellationToken cancellation)
    {
        if (site.Value.IsCopy)
            return new Problem(
                "The setting Site__IsCopy makes this site a copy. Remove it and restart first.",
                409
            ).WithCode("site.isCopy");
        // The same answer ends the hold that follows every restore.
        if (configuration.HasAudience() && await audience.ReleaseHoldAsync() is { } problem)
            return problem;
        return Announce(await ChangeAsync(Confirm, cancellation));

        AddressRecord Confirm(AddressRecord record)
        {
            var moved = AddressRules.Move(record, site.Value);
            return moved.Address == record.Address ? moved : moved with { MovedFrom = record.Address };
        }
    }

    public async Task<AddressReport> ConfirmCopyAsync(CancellationToken cancellation) =>
        Announce(await ChangeAsync(record => record with { CopyAddress = site.Value.Address }, cancellation));

    public async Task<Result<AddressReport>> ForgetAsync(string url, CancellationToken cancellation)
    {
        Problem? problem = null;
        var report = await ChangeAsync(Forget, cancellation);
        return problem is null ? report : problem;

        AddressRecord Forget(AddressRecord record)
        {
            var result = AddressRules.Forget(record, url, site.Value);
            problem = result.Problem;
            return result.Value ?? record;
        }
    }

    public Task RestoreAsync(AddressRecord restored, CancellationToken cancellation) =>
        ChangeAsync(own => AddressRules.Visit(AddressRules.Restore(own, restored), site.Value), cancellation);

    private async Task<List<string>> ListSendersInUseAsync(CancellationToken cancellation)
    {
        var names = await Sender.ListInUseAsync(services, cancellation);
        var others = modules.ListServicesExcept(ServiceOptions.IngestionName);
        foreach (var service in others.Where(service => service.BackupPath is not null))
        {
            var found = await client.ListSendersInUseAsync(service, cancellation).OrNullIfUnavailableAsync();
            if (found is null)
                throw new OutageException(
                    new($"The service {service.Name} is not responding, so sending stays on hold.")
                );
            names.AddRange(found);
        }
        return names;
    }

    private async Task<AddressReport> ChangeAsync(
        Func<AddressRecord, AddressRecord> change,
        CancellationToken cancellation
    )
    {
        var stored = await store.ChangeAsync<AddressRecord>(
            SiteRecordKinds.Address,
            AddressRecord.Key,
            known => change(AddressRules.Visit(known, site.Value)),
            version: null,
            cancellation
        );
        return new SiteAddresses(stored.Value!.Read<AddressRecord>(), site.Value).Report;
    }

    private AddressReport Announce(AddressReport report)
    {
        var description = report.Describe();
        Log.Role(logger, description);
        return report;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "{Description}")]
        public static partial void Role(ILogger logger, string description);
    }
}
