using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Tests.EndToEnd.Hosted;

/// <summary>
/// Follows the events of a hosted site, in memory or through RabbitMQ. An event is under way from the moment before it
/// is published until every consumer of its type has handled it.
/// </summary>
internal sealed class BusTraffic : IPublishObserver, IReceiveObserver
{
    private readonly Lock gate = new();
    private readonly Dictionary<string, List<Type>> consumedByProgram = [];
    private readonly Dictionary<Guid, (Type Type, int ConsumersLeft)> underWay = [];
    private long published;
    private int startingPrograms;

    /// <summary>Number of events so far.</summary>
    public long Published => Volatile.Read(ref published);

    /// <summary>Notes the consumers of a program that is starting, and observes its bus.</summary>
    public void Observe(string program, IServiceCollection services)
    {
        var consumed = services
            .Where(service => service.ServiceType.IsClass)
            .Select(service => service.ServiceType)
            .Distinct()
            .SelectMany(type => type.GetInterfaces())
            .Where(face => face.IsGenericType && face.GetGenericTypeDefinition() == typeof(IConsumer<>))
            .Select(face => face.GenericTypeArguments[0]);
        lock (gate)
        {
            consumedByProgram[program] = [.. consumed];
            startingPrograms++;
        }
        services.AddSingleton<IPublishObserver>(this).AddSingleton<IReceiveObserver>(this);
        // Hosted services start in order, so the last one starts when all queues of the program exist.
        services.Configure<MassTransitHostOptions>(bus => bus.WaitUntilStarted = true);
        services.AddSingleton<IHostedService>(new StartSignal(this));
    }

    /// <summary>The types of the events that are under way.</summary>
    public List<string> ListUnderWay()
    {
        lock (gate)
            return [.. underWay.Values.Select(entry => entry.Type.Name).Distinct()];
    }

    /// <summary>Stops waiting for the events so far, because their queues have ended or did not exist yet.</summary>
    public void Forget()
    {
        lock (gate)
            underWay.Clear();
    }

    Task IPublishObserver.PrePublish<T>(PublishContext<T> context)
    {
        lock (gate)
        {
            published++;
            var consumers = consumedByProgram.Values.Sum(types => types.Count(type => type == typeof(T)));
            // An event is lost for a queue that does not exist yet. The product makes up for that by polling.
            if (consumers > 0 && startingPrograms == 0)
                underWay[context.MessageId!.Value] = (typeof(T), consumers);
        }
        return Task.CompletedTask;
    }

    Task IPublishObserver.PublishFault<T>(PublishContext<T> context, Exception exception)
    {
        lock (gate)
            underWay.Remove(context.MessageId!.Value);
        return Task.CompletedTask;
    }

    Task IReceiveObserver.PostReceive(ReceiveContext context) => CountHandled(context);

    Task IReceiveObserver.ReceiveFault(ReceiveContext context, Exception exception) => Task.CompletedTask;

    Task IPublishObserver.PostPublish<T>(PublishContext<T> context) => Task.CompletedTask;

    Task IReceiveObserver.PreReceive(ReceiveContext context) => Task.CompletedTask;

    Task IReceiveObserver.PostConsume<T>(ConsumeContext<T> context, TimeSpan duration, string consumerType) =>
        Task.CompletedTask;

    Task IReceiveObserver.ConsumeFault<T>(
        ConsumeContext<T> context,
        TimeSpan duration,
        string consumerType,
        Exception exception
    ) => Task.CompletedTask;

    private Task CountHandled(ReceiveContext context)
    {
        lock (gate)
            if (context.GetMessageId() is { } id && underWay.Remove(id, out var entry) && entry.ConsumersLeft > 1)
                underWay[id] = (entry.Type, entry.ConsumersLeft - 1);
        return Task.CompletedTask;
    }

    private sealed class StartSignal(BusTraffic traffic) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            lock (traffic.gate)
                traffic.startingPrograms--;
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
