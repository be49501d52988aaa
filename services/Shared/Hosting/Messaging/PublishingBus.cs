using MassTransit;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Runs the bus that has the process's connection for publishing. During an alarm RabbitMQ stops reading from every
/// connection that publishes, acknowledgements included, so consumers need one of their own
/// (https://www.rabbitmq.com/docs/alarms).
/// </summary>
internal sealed class PublishingBus(IBusControl bus) : IHostedService, IDisposable
{
    private readonly CancellationTokenSource stopping = new();
    private Task started = Task.CompletedTask;

    public IBus Bus => bus;

    // The bus is started only once the broker answers, and the process must serve without it.
    public Task StartAsync(CancellationToken cancellationToken)
    {
        started = bus.StartAsync(stopping.Token);
        return Task.CompletedTask;
    }

    public async Task StopAsync(CancellationToken cancellationToken)
    {
        // A start that is cancelled stops the bus itself.
        if (!started.IsCompleted)
            await stopping.CancelAsync();
        await started.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (started.IsCompletedSuccessfully)
            await bus.StopAsync(cancellationToken);
    }

    public void Dispose() => stopping.Dispose();
}
