using System.Collections.Concurrent;
using MassTransit;

namespace Broadsheet.Tests.Unit;

/// <summary>
/// Records the messages that a bus published and consumed, in order. The test harness's own lists wait for a second in
/// which nothing happens. That is too long on an idle machine and too short on a busy one.
/// </summary>
internal sealed class BusLog : IPublishObserver, IConsumeObserver
{
    private readonly ConcurrentQueue<object> published = new();
    private readonly ConcurrentQueue<object> consumed = new();

    public BusLog(IBus bus)
    {
        bus.ConnectPublishObserver(this);
        bus.ConnectConsumeObserver(this);
    }

    /// <summary>Returns the messages of a type that were published so far.</summary>
    public IReadOnlyList<T> GetPublished<T>() => [.. published.OfType<T>()];

    /// <summary>Returns the messages of a type that were consumed so far.</summary>
    public IReadOnlyList<T> GetConsumed<T>() => [.. consumed.OfType<T>()];

    /// <summary>Waits until a number of messages of a type have been published, and returns them.</summary>
    public async Task<IReadOnlyList<T>> GetPublishedAsync<T>(int count)
    {
        await TestWait.UntilAsync(
            () => published.OfType<T>().Count() >= count,
            $"{count} published {typeof(T).Name} events"
        );
        return GetPublished<T>();
    }

    /// <summary>
    /// Waits until a number of messages of a type have been consumed. The log then has all that their consumer
    /// published.
    /// </summary>
    public Task WaitForConsumedAsync<T>(int count = 1) =>
        TestWait.UntilAsync(() => consumed.OfType<T>().Count() >= count, $"{count} consumed {typeof(T).Name} events");

    Task IPublishObserver.PrePublish<T>(PublishContext<T> context) => Task.CompletedTask;

    Task IPublishObserver.PostPublish<T>(PublishContext<T> context) => RecordAsync(published, context.Message);

    Task IPublishObserver.PublishFault<T>(PublishContext<T> context, Exception exception) => Task.CompletedTask;

    Task IConsumeObserver.PreConsume<T>(ConsumeContext<T> context) => Task.CompletedTask;

    Task IConsumeObserver.PostConsume<T>(ConsumeContext<T> context) => RecordAsync(consumed, context.Message);

    Task IConsumeObserver.ConsumeFault<T>(ConsumeContext<T> context, Exception exception) => Task.CompletedTask;

    private static Task RecordAsync(ConcurrentQueue<object> queue, object message)
    {
        queue.Enqueue(message);
        return Task.CompletedTask;
    }
}
