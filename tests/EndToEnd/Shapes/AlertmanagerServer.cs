using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Broadsheet.Tests.Unit;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// A real Alertmanager with the configuration of <c>deploy/observability</c>, whose receivers are the tests.
/// </summary>
internal sealed class AlertmanagerServer : IAsyncDisposable
{
    private static readonly string Root = Environment.GetEnvironmentVariable("BROADSHEET_TEST_PROMETHEUS") ?? "";
    private static readonly string Program = Path.Combine(Root, "usr/bin/prometheus-alertmanager");

    // Debian's build reads its templates from /usr/share. Only this process sees the unpacked ones there.
    private const string Start =
        "mount -t overlay overlay -o lowerdir=$0/usr/share:/usr/share /usr/share && exec \"$@\"";

    private readonly ConcurrentQueue<Notification> notifications = new();
    private LocalWebServer? receiver;
    private ServerProcess? process;

    /// <summary>A notification about an alert.</summary>
    /// <param name="Receiver"><c>pager</c> or <c>tickets</c>.</param>
    /// <param name="Alert">Name of the alert.</param>
    /// <param name="Service">Its label <c>service</c>, or an empty text.</param>
    public sealed record Notification(string Receiver, string Alert, string Service);

    /// <summary>Whether the program is there.</summary>
    public static bool IsAvailable => File.Exists(Program);

    /// <summary>Its address for Prometheus.</summary>
    public Uri Address { get; } = new($"http://127.0.0.1:{LoopbackPorts.Reserve()}");

    /// <summary>All notifications so far.</summary>
    public IReadOnlyCollection<Notification> Notifications => notifications;

    /// <summary>Starts it.</summary>
    public static async Task<AlertmanagerServer> StartAsync()
    {
        var server = new AlertmanagerServer();
        server.receiver = await LocalWebServer.StartAsync(server.ReceiveAsync);
        var folder = TestEnvironment.CreateFolder("alertmanager");
        var configuration = await File.ReadAllTextAsync(
            Path.Combine(TestEnvironment.Root, "deploy/observability/alertmanager/alertmanager.yaml")
        );
        foreach (var name in new[] { "pager", "tickets" })
            configuration = configuration.Replace(
                $"  - name: {name}\n",
                $$"""
                  - name: {{name}}
                    webhook_configs:
                      - { url: "http://127.0.0.1:{{server.receiver.Port}}/{{name}}", send_resolved: false }

                """,
                StringComparison.Ordinal
            );
        var file = Path.Combine(folder, "alertmanager.yaml");
        await File.WriteAllTextAsync(file, configuration);
        var client = new HttpClient { BaseAddress = server.Address };
        server.process = new ServerProcess(
            "alertmanager",
            "unshare",
            [
                "--mount",
                "sh",
                "-c",
                Start,
                Root,
                Program,
                "--config.file=" + file,
                "--storage.path=" + Path.Combine(folder, "data"),
                "--web.listen-address=" + server.Address.Authority,
                "--cluster.listen-address=",
            ],
            new Dictionary<string, string>(),
            folder,
            async () => (await client.GetAsync("/-/ready")).IsSuccessStatusCode
        );
        await server.process.StartAsync();
        return server;
    }

    // https://prometheus.io/docs/alerting/latest/configuration/#webhook_config
    private async Task ReceiveAsync(HttpContext context)
    {
        var message = (await JsonNode.ParseAsync(context.Request.Body, cancellationToken: context.RequestAborted))!;
        foreach (var alert in message["alerts"]!.AsArray())
            notifications.Enqueue(
                new Notification(
                    context.Request.Path.Value!.TrimStart('/'),
                    alert!["labels"]!["alertname"]!.GetValue<string>(),
                    alert["labels"]!["service"]?.GetValue<string>() ?? ""
                )
            );
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        if (process is not null)
            await process.DisposeAsync();
        if (receiver is not null)
            await receiver.DisposeAsync();
    }
}
