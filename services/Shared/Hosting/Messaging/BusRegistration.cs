using System.Diagnostics;
using System.Text.Json;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Metrics;
using MassTransit;
using MassTransit.Logging;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Registers the message bus. It uses RabbitMQ if <c>ConnectionStrings:RabbitMQ</c> is set, else the memory of the
/// process. No other file knows the transport.
/// </summary>
/// <remarks>
/// Consumers publish through <see cref="IBus"/>, never through their consume context. The context writes to the channel
/// on which the event came, so a broker's alarm would block the queue. With RabbitMQ, <see cref="IBus"/> is the
/// <see cref="PublishingBus"/>.
/// </remarks>
public static class BusRegistration
{
    /// <summary>Interval of the signs of life on a connection to the broker.</summary>
    internal static readonly TimeSpan Heartbeat = TimeSpan.FromSeconds(10);

    // Part of the name of every queue that belongs to one process alone.
    private const string ProcessPrefix = "process-";
    private const int IdLength = 12;

    // Messages of one queue that are handled at the same time. The in-memory bus would take one for each core: too few,
    // since each message waits for the next commit or refresh.
    private const int MaxConcurrentMessages = 64;

    // Part of the name of every queue that belongs to one shape of a store.
    private const string ShapePrefix = "shape-";

    // The broker deletes the queue of a shape that no process has used for this long, as after an upgrade.
    private static readonly TimeSpan ShapeQueueExpiry = TimeSpan.FromHours(1);

    /// <summary>Adds the bus with the consumers of every service that this process holds.</summary>
    public static void AddBus(
        this IHostApplicationBuilder builder,
        params ReadOnlySpan<Action<IBusRegistrationConfigurator>> consumers
    )
    {
        builder.Services.AddSingleton<BusConnectionMonitor>();
        builder.Services.AddReceiveEndpointObserver<BusConnectionMonitor>(services =>
            services.GetRequiredService<BusConnectionMonitor>()
        );

        builder.AddMeasurement("bus", (provider, _) =>
        {
            SiteMetrics.BusConnected.Record(provider.GetRequiredService<BusConnectionMonitor>().IsConnected ? 1 : 0);
            return Task.CompletedTask;
        });
        var broker = ReadBrokerAddress(builder.Configuration);
        if (broker is not null)
        {
            builder.AddQueueLengthWarning(broker);
            // Before the consumers, so that it stops after them.
            builder.Services.AddHostedService(provider => provider.GetRequiredService<PublishingBus>());
        }
        var services = consumers.ToArray();
        if (builder.Services.Any(service => service.ServiceType == typeof(SiteRecords)))
        {
            // Before the bus, so that consumers start with the stored settings.
            builder.Services.AddSingleton<SiteRecordUpdater>();
            SiteRecordReplica.Add(builder);
            services = [.. services, bus => bus.AddConsumerPerProcess<ApplySiteRecords>()];
        }
        builder.Services.AddMassTransit(bus =>
        {
            bus.DisableUsageTelemetry();
            bus.SetKebabCaseEndpointNameFormatter();
            bus.ConfigureHealthCheckOptions(check =>
            {
                check.Name = "bus";
                check.MinimalFailureStatus = HealthStatus.Unhealthy;
            });
            foreach (var add in services)
                add(bus);
            bus.AddConfigureEndpointsCallback(
                (context, name, endpoint) =>
                    endpoint.ConfigureError(error =>
                        error.UseFilter(new FailedMessageFilter(context, GetConsumerName(name)))
                    )
            );
            if (broker is not null)
                UseRabbitMq(bus, broker);
            else
                UseMemory(bus);
        });
        builder.Services.AddSingleton(provider =>
            ActivatorUtilities.CreateInstance<ProcessReporter>(provider, broker is null)
        );
        // After the bus, so that it stops first and its last report still leaves.
        if (broker is not null)
            builder
                .Services.AddHostedService(provider => provider.GetRequiredService<ProcessReporter>())
                .AddHostedService<ProcessStateReporter>();
    }

    /// <summary>
    /// Adds a consumer that receives every event in every process, on a queue that ends with the process's connection.
    /// The service must fetch the events that it missed (<c>ArticleFollower</c>) or do without them. All other
    /// consumers share one durable queue among the processes of their service.
    /// </summary>
    public static void AddConsumerPerProcess<T>(
        this IBusRegistrationConfigurator bus,
        Action<IEndpointRegistrationConfigurator>? configure = null
    )
        where T : class, IConsumer =>
        bus.AddConsumer<T>()
            .Endpoint(endpoint =>
            {
                // An id for each queue and not for the process, so that one process can host the same consumer twice.
                endpoint.InstanceId = ProcessPrefix + Guid.NewGuid().ToString("N")[..IdLength];
                configure?.Invoke(endpoint);
            });

    /// <summary>
    /// Adds a consumer that fills a store whose shape changes between releases. Each shape has its own durable queue,
    /// so during an upgrade the old and the new store both get every event. An unused queue expires, so the service
    /// must fetch the events that it missed (<c>ArticleFollower</c>).
    /// </summary>
    public static void AddConsumerPerShape<T>(this IBusRegistrationConfigurator bus, string shape)
        where T : class, IConsumer
    {
        bus.AddConsumer<T>().Endpoint(endpoint => endpoint.InstanceId = ShapePrefix + shape);
        // Up to data format 2, the queue had no shape in its name and no expiry.
        bus.AddSingleton(new RetiredQueue(KebabCaseEndpointNameFormatter.Instance.Consumer<T>()));
    }

    /// <summary>
    /// Publishes a message, and stops waiting when the token is cancelled even if the transport does not: a write to a
    /// dying connection may never end.
    /// </summary>
    public static Task PublishCancellableAsync<T>(this IPublishEndpoint bus, T message, CancellationToken cancellation)
        where T : class
    {
        if (Activity.Current is not { Recorded: false, Id: { } trace } || !Telemetry.Source.HasListeners())
            return bus.Publish(message, cancellation).WaitAsync(cancellation);

        // MassTransit passes on only a trace that is sampled, so each consumer would begin one of its own.
        return bus.Publish(message, context => context.Headers.Set(DiagnosticHeaders.ActivityId, trace), cancellation)
            .WaitAsync(cancellation);
    }

    // The name of a consumer may contain the prefix too, as record-process-state does.
    internal static bool BelongsToOneProcess(string queue) =>
        queue.Length > IdLength && queue[..^IdLength].EndsWith("-" + ProcessPrefix, StringComparison.Ordinal);

    private static string GetConsumerName(string queue) =>
        BelongsToOneProcess(queue)
            ? queue[..^($"-{ProcessPrefix}".Length + IdLength)]
            : queue.Split("-" + ShapePrefix)[0];

    // Null if the bus stays in the memory of the process.
    private static Uri? ReadBrokerAddress(IConfiguration configuration)
    {
        var connection = configuration.GetConnectionString("RabbitMQ");
        if (string.IsNullOrEmpty(connection))
            return null;
        return
            Uri.TryCreate(connection, UriKind.Absolute, out var broker)
            && broker.Scheme is "amqp" or "amqps"
            && broker.Segments.Length <= 2
            ? broker
            // The connection may contain a password, so the message does not repeat it.
            : throw new StartException(
                "ConnectionStrings__RabbitMQ must be an address like amqp://user:password@host. "
                    + "Write characters like / in the password as %2F."
            );
    }

    private static void AddQueueLengthWarning(this IHostApplicationBuilder builder, Uri broker)
    {
        builder.Services.AddSingleton(provider => new QueueLengthMonitor(
            broker,
            provider.GetRequiredService<BusConnectionMonitor>()
        ));
        builder.Services.AddSingleton<Job>(provider => provider.GetRequiredService<QueueLengthMonitor>());
        builder.AddWarning("queue", provider => provider.GetRequiredService<QueueLengthMonitor>().Warning);
    }

    private static void UseMemory(IBusRegistrationConfigurator bus) =>
        bus.UsingInMemory(
            (context, memory) =>
            {
                memory.PrefetchCount = MaxConcurrentMessages;
                memory.ConcurrentMessageLimit = MaxConcurrentMessages;
                memory.ConfigureJsonSerializerOptions(WithoutIndentation);
                ConfigureRetries(memory, context);
                memory.ConfigureEndpoints(context);
            }
        );

    private static void UseRabbitMq(IBusRegistrationConfigurator bus, Uri broker)
    {
        bus.AddConfigureEndpointsCallback(
            (_, name, endpoint) =>
            {
                if (endpoint is not IRabbitMqReceiveEndpointConfigurator queue)
                    return;
                if (BelongsToOneProcess(name))
                {
                    // Exclusive, because RabbitMQ 4.3 no longer allows a queue that is neither durable nor exclusive.
                    queue.Durable = false;
                    queue.AutoDelete = true;
                    queue.Exclusive = true;
                }
                else
                {
                    queue.SetQuorumQueue();
                    // Drops an event after its process ended twenty times while handling it. Ingestion and Storage
                    // repeat events that were not answered, so a poisonous article loses only its place in the queue.
                    queue.SetQueueArgument(
                        "x-delivery-limit",
                        name == FailedMessageFilter.RecorderQueue ? 1_000_000 : 20
                    );
                    if (name.Contains("-" + ShapePrefix, StringComparison.Ordinal))
                        queue.QueueExpiration = ShapeQueueExpiry;
                }
            }
        );
        bus.UsingRabbitMq(
            (context, rabbit) =>
            {
                rabbit.Host(broker, host => host.Heartbeat(Heartbeat));
                rabbit.PrefetchCount = MaxConcurrentMessages;
                rabbit.ConfigureJsonSerializerOptions(WithoutIndentation);
                ConfigureRetries(rabbit, context);
                rabbit.ConfigureEndpoints(context);
            }
        );
        bus.AddSingleton(services => CreatePublishingBus(broker, services));
        bus.Replace(ServiceDescriptor.Singleton(services => services.GetRequiredService<PublishingBus>().Bus));
        bus.AddSingleton<Job>(services => new BusReconnector(
            services.GetRequiredService<BusConnectionMonitor>(),
            broker,
            services.GetRequiredService<TimeProvider>(),
            services.GetRequiredService<ILogger<BusReconnector>>()
        ));
        bus.AddSingleton<Job>(services => ActivatorUtilities.CreateInstance<BrokerProbe>(services, broker));
        bus.AddSingleton<Job>(services => ActivatorUtilities.CreateInstance<RetiredQueueCleaner>(services, broker));
    }

    private static PublishingBus CreatePublishingBus(Uri broker, IServiceProvider services)
    {
        LogContext.ConfigureCurrentLogContextIfNull(services);
        return new(
            Bus.Factory.CreateUsingRabbitMq(rabbit =>
            {
                rabbit.Host(broker, "broadsheet-publisher", host => host.Heartbeat(Heartbeat));
                rabbit.ConfigureJsonSerializerOptions(WithoutIndentation);
                // MassTransit does this only for the buses that it creates itself.
                foreach (var observer in services.GetServices<IPublishObserver>())
                    rabbit.ConnectPublishObserver(observer);
            })
        );
    }

    // MassTransit indents by default, and each consumer would read past the spaces several times.
    private static JsonSerializerOptions WithoutIndentation(JsonSerializerOptions options) =>
        new(options) { WriteIndented = false };

    // An outage is retried for about three minutes, enough for a database to restart. Any other failure is retried for
    // a few seconds: it would only repeat. Then the message goes to the operators' list of failed messages. Each
    // attempt has a time limit: a queue whose connection broke is not reopened while an event from it is still being
    // handled.
    private static void ConfigureRetries(IConsumePipeConfigurator pipe, IServiceProvider services)
    {
        pipe.UseMessageRetry(retry =>
        {
            retry.Handle<Exception>(exception => OutageCause.IsOutage(exception, services));
            retry.Exponential(
                10,
                TimeSpan.FromMilliseconds(200),
                TimeSpan.FromSeconds(30),
                TimeSpan.FromMilliseconds(400)
            );
        });
        pipe.UseMessageRetry(retry =>
        {
            retry.Handle<Exception>(exception => !OutageCause.IsOutage(exception, services));
            retry.Exponential(
                3,
                TimeSpan.FromMilliseconds(200),
                TimeSpan.FromSeconds(5),
                TimeSpan.FromMilliseconds(400)
            );
        });
        pipe.UseTimeout(timeout => timeout.Timeout = TimeSpan.FromSeconds(20));
    }
}
