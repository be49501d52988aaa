using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Followers;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Modules;
using Broadsheet.Hosting.Outside;
using Broadsheet.Hosting.Senders;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Webhooks;

/// <summary>Delivers changes to webhooks and to the subscribers of the site's WebSub hub.</summary>
public sealed class WebhooksModule() : SiteModule(ModuleManifest.Find("webhooks"))
{
    public override void Add(WebApplicationBuilder builder)
    {
        // Parts of a backup are restored in reverse order, and a delivery needs its subscriber.
        builder.Services.AddDocuments(Manifest.Service, SubscriberStore.DeliverySchema);
        builder.Services.AddDocuments(Manifest.Service, SubscriberStore.SubscriberSchema);
        builder.Services.AddSingleton<SubscriberStore>();
        builder.AddRenderingClient();
        builder.Services.AddSingleton<WebhookService>();
        builder.Services.AddSingleton<FeedClient>();
        builder.Services.AddSingleton<DeliverySender>();
        builder.Services.AddSingleton<OutsideHub>();
        builder.Services.AddSingleton<FeedHub>();
        builder.Services.AddHostedService(services => services.GetRequiredService<FeedHub>());
        builder.Services.AddSingleton<DeliveryQueue>();
        builder.AddFollower<WebhookFollower>();
        builder.AddOutsideService(
            "webhook-receivers",
            "Open the webhook under Settings, Webhooks. Fix its receiver, or remove it.",
            TimeSpan.FromMinutes(1),
            (services, stopping) => services.GetRequiredService<WebhookService>().DescribeFailuresAsync(stopping)
        );
        builder.AddMeasurement("webhooks", (services, cancellation) =>
            services.GetRequiredService<WebhookService>().RecordBacklogAsync(cancellation)
        );
        builder.Services.AddSingleton(
            new Sender("webhooks", "deliveries", "slow-deliveries")
            {
                HasRecipients = (services, cancellation) =>
                    services.GetRequiredService<SubscriberStore>().Subscribers.AnyAsync(cancellation),
                FindAnnouncedUrl = (services, cancellation) =>
                    services.GetRequiredService<SubscriberStore>().FindAnnouncedUrlAsync(cancellation),
            }
        );
        foreach (var isSlow in new[] { false, true })
            builder.Services.AddJob<DeliveryWorker>(
                new(isSlow ? "slow-deliveries" : "deliveries", DeliveryWorker.Interval) { IsPolling = true },
                (worker, stopping) => worker.RunAsync(isSlow, stopping)
            );
    }

    /// <summary>Adds the consumers of changed articles and lists.</summary>
    public override void AddConsumers(IBusRegistrationConfigurator bus)
    {
        bus.AddConsumer<NoteChangedFeeds>();
        bus.AddConsumer<QueueDeliveries>()
            .Endpoint(endpoint => endpoint.SkipWhileUnused<WebhookFollower, Subscriber>());
    }

    public override void Map(IEndpointRouteBuilder routes)
    {
        routes.GetOperatorApi().MapWebhooks();
        routes.MapHub();
        routes.MapMemberChanges();
        routes.GetOpsPages().MapWebhookPages();
    }

    public override ModuleEraser CreateEraser(IServiceProvider services) =>
        ActivatorUtilities.CreateInstance<DeliveryEraser>(services);

    public override Task<IReadOnlyList<DateTimeOffset?>> ListKillNoticesAsync(
        IServiceProvider services,
        ArticleState killed,
        CancellationToken cancellation
    ) => services.GetRequiredService<WebhookService>().ListKillNoticesAsync(killed, cancellation);
}
