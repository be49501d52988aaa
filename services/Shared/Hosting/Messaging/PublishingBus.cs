using MassTransit;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Runs the bus that has the process's connection for publishing. During an alarm RabbitMQ stops reading from every
/// connection that publishes, acknowledgements included, so consumers need one of their own
/// (https://www.rabbitmq.com/docs/alarms).
/// </summary>
internal sealed class PublishingBus(IBusControl bus) : IHostedService
{
    public IBus Bus => bus;

    // It has no queue, so it connects with its first message.
    public Task StartAsync(CancellationToken cancellationToken) => bus.StartAsync(cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => bus.StopAsync(cancellationToken);
}
