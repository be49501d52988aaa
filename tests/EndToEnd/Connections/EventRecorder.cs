using System.Collections.Concurrent;
using System.Text.Json;
using MassTransit;

namespace Broadsheet.Tests.EndToEnd.Connections;

/// <summary>Keeps every event of a bus as JSON, also those that nobody consumes.</summary>
internal sealed class EventRecorder : IPublishObserver
{
    public ConcurrentQueue<string> Events { get; } = new();

    Task IPublishObserver.PrePublish<T>(PublishContext<T> context)
    {
        Events.Enqueue(JsonSerializer.Serialize(new object[] { context.Message, context.Headers.GetAll() }));
        return Task.CompletedTask;
    }

    Task IPublishObserver.PostPublish<T>(PublishContext<T> context) => Task.CompletedTask;

    Task IPublishObserver.PublishFault<T>(PublishContext<T> context, Exception exception) => Task.CompletedTask;
}
