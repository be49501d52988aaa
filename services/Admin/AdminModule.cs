using Broadsheet.Admin.Access;
using Broadsheet.Admin.Backup;
using Broadsheet.Admin.FailedMessages;
using Broadsheet.Admin.Keys;
using Broadsheet.Admin.Ops;
using Broadsheet.Admin.Processes;
using Broadsheet.Admin.Removals;
using Broadsheet.Admin.Samples;
using Broadsheet.Admin.Status;
using Broadsheet.Api;
using Broadsheet.Api.Ops;
using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Senders;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Admin;

/// <summary>
/// Serves operators: API keys, status, backups, erasure, kill reports, failed messages and the frame of
/// <c>/ops</c>. It knows the other modules only through <see cref="SiteModule"/>.
/// </summary>
public sealed class AdminModule() : SiteModule(ModuleManifest.Find("admin"))
{
    public override void Add(WebApplicationBuilder builder)
    {
        builder.AddStorageClient();
        builder.AddModuleClient();
        builder.Services.AddSingleton<ExpiryClient>();

        builder.Services.AddAdminStores(Manifest.Service);
        builder.Services.AddAdminBackup();
        builder.AddBackupSchedule();
        builder.Services.AddSingleton<IFailedAcceptances>(services =>
            services.GetRequiredService<IFailedMessageStore>()
        );
        builder.Services.AddSingleton<FailedMessageMetrics>();
        builder.AddMeasurement("failed messages", (services, cancellation) =>
            services.GetRequiredService<FailedMessageMetrics>().RecordAsync(cancellation)
        );
        builder.Services.AddSingleton<PurgeQueue>();
        builder.Services.AddSingleton<KillReportReader>().AddSingleton<KilledArticleEraser>();
        builder.Services.AddSingleton<PictureRemovals>().AddSingleton<PictureKiller>();
        builder.Services.AddDocuments(Manifest.Service, UnfinishedRemoval.Schema);
        // The gateway sends the purges, but only their queue remembers that the site has a CDN.
        builder.Services.AddSingleton(
            new Sender("cdn")
            {
                HasRecipients = async (services, cancellation) =>
                    await services.GetRequiredService<IPurgeStore>().FindLeaseAsync(cancellation) is not null,
            }
        );
        builder.Services.AddJob<UnfinishedRemovals>();
        builder.AddWarning("removals", services => services.GetRequiredService<UnfinishedRemovals>().Warning);
        builder.Services.AddSingleton<ErasureCleanup>().AddSingleton<SamplePublication>().AddSingleton<SampleRemover>();
        builder.Services.AddJob<FailedMessageService>();
        builder.Services.AddSingleton<SiteStatusReader>().AddSingleton<RunningVersions>();
        builder.Services.AddSingleton(services =>
        {
            var registry = new ProcessRegistry(services.GetRequiredService<TimeProvider>());
            services.GetRequiredService<BusConnectionMonitor>().Lost += registry.Clear;
            return registry;
        });
        builder.Services.AddSingleton<ApiKeyVerifier>();
        builder.Services.AddSingleton<ApiKeyService>();
        builder.Services.AddHostedService<FirstKeyCreator>();
        builder.Services.AddJob<ApiKeyUsageWriter>();
        builder.Services.AddSingleton<OperatorSessionService>();
        builder.Services.AddScopePolicy<ApiKeyAuthentication>(ApiKeyAuthentication.Policy);
        builder.Services.AddScopePolicy<OperatorAuthentication>(OperatorAuthentication.Policy);
        builder.Services.AddSingleton<OpsLayout>(OpsFrame.Render);
    }

    public override void AddConsumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumer<RecordFailedMessage>();
        bus.AddConsumer<RecordRemovals>();
        bus.AddConsumerPerProcess<RecordProcessState>();
        bus.AddConsumer<QueuePurges>();
    }

    public override void Use(IApplicationBuilder app) => app.UseOps();

    public override void Map(IEndpointRouteBuilder routes)
    {
        var (api, operators) = (routes.GetApi(SectionReach.None), routes.GetOperatorApi());
        api.MapGet("/me", RequestActor.Describe)
            .RequireScope(ScopePolicy.AnyScope)
            .WithSummary("Read the name and the rights of the key")
            .WithDescription("Any valid key may call it. Use it to check a key before you rely on it.");
        routes.GetApi(SectionReach.Article).MapKillReport();
        api.MapPictureKill();
        api.MapMediaDeletion();
        operators.MapKeys();
        operators.MapFailedMessages();
        operators.MapBackup();
        operators.MapStatus();
        operators.MapSamples();
        operators.MapErasure();
        routes.MapModuleApis();
        routes
            .MapPost(PurgePoll.Path, (PurgePoll poll, PurgeQueue queue, CancellationToken cancellation) =>
                queue.PollAsync(poll, cancellation)
            )
            .ExcludeFromDescription();
        routes.MapOps();
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<FailedMessageEraser>(services);

    public override async Task<Func<SiteStatus, SiteStatus>> ReadStatusAsync(
        IServiceProvider services,
        CancellationToken cancellation
    )
    {
        var failed = await services.GetRequiredService<IFailedMessageStore>().ListAsync(cancellation);
        var backup = await services.GetRequiredService<BackupLog>().ReadStatusAsync(cancellation);
        return status => status with { FailedMessages = failed.Count, Backup = backup };
    }
}
