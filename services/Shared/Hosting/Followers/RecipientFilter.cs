using MassTransit;

namespace Broadsheet.Hosting.Followers;

/// <summary>
/// Discards events while a follower has no recipients. It runs before the message is parsed, which would take most of
/// the time.
/// </summary>
internal sealed class RecipientFilter<T>(RecipientFollower<T> follower) : IFilter<ReceiveContext>
{
    public async Task Send(ReceiveContext context, IPipe<ReceiveContext> next)
    {
        if (await HasRecipientsAsync(context.CancellationToken))
            await next.Send(context);
    }

    public void Probe(ProbeContext context) => context.CreateFilterScope("recipients");

    private async Task<bool> HasRecipientsAsync(CancellationToken cancellation)
    {
        try
        {
            return (await follower.ListAsync(cancellation)).Count > 0;
        }
        catch (Exception) when (!cancellation.IsCancellationRequested)
        {
            // The consumer asks again, and is repeated until the store answers.
            return true;
        }
    }
}
