using Broadsheet.Hosting;
using MassTransit;

namespace Broadsheet.Ingestion.Outbound;

/// <summary>Registers the hub, webhooks and their deliveries.</summary>
internal static class SubscriberRegistration
{
    public static void AddSubscribers(this WebApplicationBuilder builder)
    {
        builder.AddServiceClient("rendering");
        builder.Services.AddSingleton<WebhookService>();
        builder.Services.AddSingleton<FeedClient>();
        builder.Services.AddSingleton<DeliverySender>();
        builder.Services.AddSingleton<OutsideHub>();
        builder.Services.AddSingleton<FeedHub>();
        builder.Services.AddHostedService(services => services.GetRequiredService<FeedHub>());
        builder.Services.AddSingleton<DeliveryWorker>();
        builder.Services.AddHostedService(services => services.GetRequiredService<DeliveryWorker>());
    }

    /// <summary>Adds the consumers of changed articles and lists.</summary>
    public static void AddSubscriberConsumers(this IBusRegistrationConfigurator bus)
    {
        bus.AddConsumer<NoteChangedFeeds>();
        bus.AddConsumer<QueueDeliveries>()
            .Endpoint(endpoint =>
                endpoint.AddConfigureEndpointCallback(
                    (services, queue) =>
                    {
                        // The filter skips messages, which would otherwise be kept in a queue of skipped messages.
                        queue.DiscardSkippedMessages();
                        queue.ConfigureReceive(receive =>
                            receive.UseFilter(new WebhookFilter(services.GetRequiredService<SubscriberStore>()))
                        );
                    }
                )
            );
    }
}
