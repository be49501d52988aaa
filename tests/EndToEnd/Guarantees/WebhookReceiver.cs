using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>A partner that takes every message of a webhook, and remembers them by article.</summary>
internal sealed class WebhookReceiver : IAsyncDisposable
{
    private readonly ConcurrentQueue<(string Id, int Version, string Type)> messages = new();
    private LocalWebServer server = null!;

    public static async Task<WebhookReceiver> AddAsync(TestSite site, TimeSpan delay = default)
    {
        var receiver = new WebhookReceiver();
        receiver.server = await LocalWebServer.StartAsync(async context =>
        {
            var message = (await JsonNode.ParseAsync(context.Request.Body))!;
            await Task.Delay(delay, context.RequestAborted);
            receiver.messages.Enqueue(
                ((string)message["data"]!["id"]!, (int)message["data"]!["version"]!, (string)message["type"]!)
            );
        });
        await ApiCall.SendAsync(
            site,
            "POST /api/webhooks",
            new { address = $"http://127.0.0.1:{receiver.server.Port}/" }
        );
        return receiver;
    }

    /// <summary>The messages about an article, in the order of their arrival.</summary>
    public List<(int Version, string Type)> List(string id) =>
        [.. messages.Where(message => message.Id == id).Select(message => (message.Version, message.Type))];

    public ValueTask DisposeAsync() => server.DisposeAsync();
}
