using MassTransit;

namespace Broadsheet.Webhooks;

/// <summary>
/// Discards articles for webhooks while there are no webhooks. It runs before the message is parsed, which would take
/// most of the time.
/// </summary>
internal sealed class WebhookFilter(SubscriberStore store) : IFilter<ReceiveContext>
{
    public async Task Send(ReceiveContext context, IPipe<ReceiveContext> next)
    {
        if (await HasWebhooksAsync(context.CancellationToken))
            await next.Send(context);
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("webhooks");

    private async Task<bool> HasWebhooksAsync(CancellationToken cancellation)
    {
        try
        {
            return (await store.ListByTagAsync([Subscriber.WebhookTag], cancellation)).Count > 0;
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            // The consumer asks again, and is repeated until the store answers.
            return true;
        }
    }
}
