using System.Collections.Concurrent;
using Broadsheet.Contracts;
using MassTransit;

namespace Broadsheet.Tests.EndToEnd.Followers;

/// <summary>Takes the events of articles away from all consumers while it is set, and remembers them.</summary>
internal sealed class EventTrap : IConfigureReceiveEndpoint, IFilter<ConsumeContext>
{
    private readonly ConcurrentDictionary<Guid, bool> seen = new();

    public bool IsSet { get; set; }

    /// <summary>The events, in the order in which Storage sent them.</summary>
    public ConcurrentQueue<object> Caught { get; } = new();

    public void Configure(string name, IReceiveEndpointConfigurator configurator)
    {
        configurator.DiscardSkippedMessages();
        configurator.UseFilter(this);
    }

    public Task Send(ConsumeContext context, IPipe<ConsumeContext> next)
    {
        var message = Find<ArticlePublished>(context)
            ?? Find<ArticleWithdrawn>(context)
            ?? Find<EventBatch<ArticlePublished>>(context)
            ?? Find<EventBatch<ArticleWithdrawn>>(context);
        if (!IsSet || message is null)
            return next.Send(context);
        if (seen.TryAdd(context.MessageId!.Value, true))
            Caught.Enqueue(message);
        return Task.CompletedTask;
    }

    public void Probe(ProbeContext context) { }

    private static object? Find<T>(ConsumeContext context)
        where T : class => context.TryGetMessage<T>(out var typed) ? typed.Message : null;
}
