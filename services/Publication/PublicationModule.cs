using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Publication.Addresses;
using Broadsheet.Publication.Design;
using Broadsheet.Publication.Fronts;
using Broadsheet.Publication.Languages;
using Broadsheet.Publication.Library;
using Broadsheet.Publication.Mirrors;
using Broadsheet.Publication.Pages;
using Broadsheet.Publication.Reads;
using Broadsheet.Publication.Redirects;
using Broadsheet.Publication.Settings;
using Broadsheet.Publication.Sponsors;
using Broadsheet.Publication.Terms;
using Broadsheet.Site.Legal;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Publication;

/// <summary>
/// Keeps what editors decide about the site: settings, terms, fronts, static pages, redirects and the media library.
/// Also counts reads and checks mirrors.
/// </summary>
public sealed class PublicationModule() : SiteModule(ModuleManifest.Find("publication"))
{
    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddAudienceClient();
        var services = builder.Services;
        builder.AddStorageClient();
        builder.AddRenderingClient();
        services.AddSingleton<UploadClient>();
        builder.AddLibrary(Manifest.Service);
        builder.AddTerms();
        builder.AddFronts(Manifest.Service);
        services.AddSingleton<PublicationBackup>();
        services.AddBackupPart<PublicationBackup, PublicationBackup.FileRecord>(
            Manifest.Service,
            "publication",
            (files, cancellation) => files.ReadFilesAsync(cancellation),
            (files, file, cancellation) => files.RestoreFileAsync(file, cancellation),
            (files, id, _) =>
            {
                files.SetAside(id);
                return Task.CompletedTask;
            }
        );
        services.AddBackupPart<MirrorService, MirrorState>(
            Manifest.Service,
            "mirrors",
            (mirrors, cancellation) => BackupPaging.ReadListAsync(() => mirrors.ListStatesAsync(cancellation)),
            (mirrors, mirror, cancellation) => mirrors.ChangeAsync(mirror.Host, _ => mirror, cancellation)
        );
        services.AddDocuments(Manifest.Service, MirrorStore.Schema);
        services.AddSingleton<MirrorStore>().AddSingleton<MirrorService>().AddJob<MirrorChecker>();
        services.AddSiteRecords(Manifest.Service);
        builder.AddAddressKeeper();
        builder.AddSiteSettings();
        services.AddSingleton<DesignStore>().AddSingleton<DesignCheck>();
        services.AddSingleton<ModuleSettingsClient>();
        services.AddRedirects();
        services.AddStaticPages();
        services.AddSingleton<SponsorEditor>();
        ReadsApi.Add(builder);
    }

    public override void AddConsumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumer<DropFrontPictures>();
        bus.AddConsumer<RecordReads>();
    }

    public override void Map(IEndpointRouteBuilder routes)
    {
        var (api, operators) = (routes.GetApi(SectionReach.Handler), routes.GetOperatorApi());
        api.MapStaticPages();
        api.MapTerms();
        ReadsApi.Map(api);
        api.MapFronts();
        api.MapMedia();
        api.MapLibrary();
        api.MapRecordings();
        api.MapUploads();
        operators.MapAddress();
        operators.MapMirrors();
        operators.MapSiteSettings();
        operators.MapDesign();
        operators.MapRedirects();
        operators.MapSponsors();
        operators.MapLanguages();
        routes.MapMirrorsForServices();
        routes.MapSiteRecords();
        routes.MapDesignFiles();
        routes.MapModuleSettings();
        routes.MapSettings(LegalSettings.Record);
        routes.GetOpsPages().MapMirrorPages();
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<PublicationEraser>(services);

    public override Task NoteRestoreAsync(IServiceProvider services, CancellationToken cancellation) =>
        services.GetRequiredService<CatalogBackfill>().PostponeAsync(cancellation);

    public override async Task<Func<SiteStatus, SiteStatus>> ReadStatusAsync(
        IServiceProvider services,
        CancellationToken cancellation
    )
    {
        var mirrors = await services.GetRequiredService<MirrorService>().ListAsync(cancellation);
        var unreachable = mirrors.Where(mirror => mirror is { On: true, Reachable: false });
        return status => status with { UnreachableMirrors = [.. unreachable.Select(mirror => mirror.Address)] };
    }
}
