using Broadsheet.Contracts;
using Broadsheet.Hosting.Followers;
using MassTransit;

namespace Broadsheet.Webhooks;

/// <summary>Queues messages of changed articles and posts for webhooks.</summary>
internal sealed class QueueDeliveries(WebhookFollower follower, DeliveryQueue queue)
    : ArticleConsumer(follower),
        IConsumer<LivePostChanged>
{
    public Task Consume(ConsumeContext<LivePostChanged> context) =>
        queue.QueueAsync(context.Message.Post, context.CancellationToken);
}
