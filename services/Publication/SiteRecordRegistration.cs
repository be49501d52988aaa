using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Publication.Addresses;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication;

/// <summary>Registers the store of the site records, its backup part and the route that replicas poll.</summary>
internal static class SiteRecordRegistration
{
    public static void AddSiteRecords(this IServiceCollection services, string service)
    {
        services.AddDocuments(
            service,
            SiteRecordRow.Schema with
            {
                IsJournaled = true,
            },
            (provider, row, cancellation) =>
                row.Kind switch
                {
                    SiteRecordKinds.Address => provider
                        .GetRequiredService<AddressKeeper>()
                        .RestoreAsync(row.ToRecord().Read<AddressRecord>()!, cancellation),
                    // Their states have a part of their own, and a copy must not get the original's secret.
                    SiteRecordKinds.Mirrors => Task.CompletedTask,
                    _ => provider.GetRequiredService<SiteRecordStore>().RestoreAsync(row, cancellation),
                }
        );
        services.AddSingleton<SiteRecordCopy, StoredSiteRecords>().AddSingleton<SiteRecordStore>();
    }

    public static void MapSiteRecords(this IEndpointRouteBuilder routes) =>
        routes
            .MapGet(
                SiteRecordPage.Path,
                (long from, bool redirects, SiteRecordStore store, CancellationToken cancellation) =>
                    store.ReadPageAsync(from, redirects, cancellation)
            )
            .ExcludeFromDescription();
}
