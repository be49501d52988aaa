using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Senders;
using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Broadsheet.Stores;
using Microsoft.Extensions.Options;

namespace Broadsheet.Publication.Addresses;

/// <summary>Keeps data that remembers no address from taking the present one, if there is reason for doubt.</summary>
internal sealed partial class FirstAddress(
    SiteRecordStore store,
    IOptions<SiteOptions> site,
    IOptions<DatabaseOptions> database,
    IServiceProvider services,
    ILogger<FirstAddress> logger
)
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(3);

    /// <summary>Notes a doubt before any sender runs. A site also starts without its database or free space.</summary>
    public async Task CheckStartAsync()
    {
        using var timeout = new CancellationTokenSource(StartTimeout);
        try
        {
            await NoteDoubtAsync(timeout.Token);
        }
        catch (Exception exception) when (exception is not OptionsValidationException)
        {
            Log.Postponed(logger, exception.Message);
        }
    }

    public async Task NoteDoubtAsync(CancellationToken cancellation)
    {
        if (await store.WasUsedAsync(SiteRecordKinds.Address, AddressRecord.Key, cancellation))
            return;
        var record = await InferAsync(cancellation);
        if (record is null)
            return;

        var records = new Dictionary<string, AddressRecord> { [AddressRecord.Key] = record };
        await store.AddMissingAsync(SiteRecordKinds.Address, records, cancellation);
    }

    private async Task<AddressRecord?> InferAsync(CancellationToken cancellation)
    {
        if (database.Value.IsGivenUp(ServiceOptions.IngestionName))
            return AddressRules.Visit(null, site.Value) with { IsInDoubt = true };

        foreach (var sender in services.GetServices<Sender>().Where(sender => sender.FindAnnouncedUrl is not null))
        {
            var url = await sender.FindAnnouncedUrl!(services, cancellation);
            if (url is not null && url.Authority != new Uri(site.Value.Address).Authority)
                return AddressEvidence.CreateRecord(url, isConfigured: true);
        }
        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "The site's address is checked later: {Reason}")]
        public static partial void Postponed(ILogger logger, string reason);
    }
}
