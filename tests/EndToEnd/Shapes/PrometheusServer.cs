using System.Text.Json.Nodes;
using Broadsheet.Tests.Unit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// A Prometheus that reads a site's metrics every second. <c>tests/prometheus/setup</c> unpacks the program into the
/// folder that <c>BROADSHEET_TEST_PROMETHEUS</c> names.
/// </summary>
internal sealed class PrometheusServer : IAsyncDisposable
{
    private static readonly string Program = Path.Combine(
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_PROMETHEUS") ?? "",
        "usr/bin/prometheus"
    );

    private readonly HttpClient client;
    private readonly ServerProcess process;

    private PrometheusServer(HttpClient client, ServerProcess process) =>
        (this.client, this.process) = (client, process);

    /// <summary>Whether the program is there.</summary>
    public static bool IsAvailable => File.Exists(Program);

    /// <summary>A query of a dashboard's panel, with its variables filled in.</summary>
    public sealed record Panel(string Title, string Query);

    /// <summary>All queries of all dashboards.</summary>
    public static IReadOnlyList<Panel> ReadPanels() =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(TestEnvironment.Root, "deploy/observability/grafana/dashboards"), "*.json")
                .SelectMany(path => JsonNode.Parse(File.ReadAllText(path))!["panels"]!.AsArray())
                .SelectMany(panel =>
                    panel!["targets"]!
                        .AsArray()
                        .Select(target => new Panel(
                            panel["title"]!.GetValue<string>(),
                            target!["expr"]!
                                .GetValue<string>()
                                .Replace("$__rate_interval", "1m", StringComparison.Ordinal)
                                .Replace("$__range", "5m", StringComparison.Ordinal)
                        ))
                ),
        ];

    /// <summary>Starts a server that reads these addresses. The keys become the label <c>service</c>.</summary>
    /// <param name="addresses">Addresses of metrics.</param>
    /// <param name="alertmanager">
    /// Receives the alerts. Then the intervals are those of <c>deploy/observability</c>; otherwise all is read each
    /// second.
    /// </param>
    public static async Task<PrometheusServer> StartAsync(
        IReadOnlyDictionary<string, Uri> addresses,
        Uri? alertmanager = null
    )
    {
        var folder = TestEnvironment.CreateFolder("prometheus");
        var port = LoopbackPorts.Reserve();
        var targets = addresses.Select(address =>
            $$"""      - { targets: ["{{address.Value.Authority}}"], labels: { service: {{address.Key}} } }"""
        );
        var interval = alertmanager is null ? "1s" : "15s";
        var receivers = alertmanager is null ? "" : $"'{alertmanager.Authority}'";
        var configuration = Path.Combine(folder, "prometheus.yaml");
        await File.WriteAllTextAsync(
            configuration,
            $$"""
            global: { scrape_interval: {{interval}}, evaluation_interval: {{interval}} }
            alerting: { alertmanagers: [{ static_configs: [{ targets: [{{receivers}}] }] }] }
            rule_files: ["{{TestEnvironment.Root}}/deploy/observability/prometheus/rules.yaml"]
            scrape_configs:
              - job_name: broadsheet
                static_configs:
            {{string.Join('\n', targets)}}

            """
        );
        var client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        var process = new ServerProcess(
            "prometheus",
            Program,
            [
                "--config.file=" + configuration,
                "--storage.tsdb.path=" + Path.Combine(folder, "data"),
                "--web.listen-address=127.0.0.1:" + port,
            ],
            new Dictionary<string, string>(),
            folder,
            async () => (await client.GetAsync("/-/ready")).IsSuccessStatusCode
        );
        await process.StartAsync();
        return new PrometheusServer(client, process);
    }

    /// <summary>Whether a query has an answer with a number in it.</summary>
    public async Task<bool> HasDataAsync(string query)
    {
        using var answer = await client.PostAsync("/api/v1/query", new FormUrlEncodedContent([new("query", query)]));
        var result = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        if (!answer.IsSuccessStatusCode)
            throw new InvalidOperationException($"{query}: {result["error"]}");
        return result["data"]!["result"]!.AsArray().Any(series => series!["value"]![1]!.GetValue<string>() != "NaN");
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        await process.DisposeAsync();
    }
}
