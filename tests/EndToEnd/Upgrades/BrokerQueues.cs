using System.Diagnostics;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Upgrades;

/// <summary>Asks the RabbitMQ of a site for its queues, which AMQP cannot list.</summary>
internal static class BrokerQueues
{
    // A quorum queue updates its number of consumers every five seconds.
    private static readonly TimeSpan StatisticsLag = TimeSpan.FromSeconds(12);

    /// <summary>The queues without a consumer, and whether the broker deletes each by itself.</summary>
    public static async Task<List<(string Name, bool Expires)>> ListUnusedAsync(DistributedSite site)
    {
        await Task.Delay(StatisticsLag);
        var root = ServerProcess.RequireBackingServers();
        var port = $"{LoopbackPorts.Reserve()}";
        var start = new ProcessStartInfo(
            Path.Combine(root, "lib/rabbitmq/sbin/rabbitmqctl"),
            "--node broadsheet@localhost --quiet --formatter json list_queues name consumers arguments"
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // As in tests/backing/run.
            Environment =
            {
                ["HOME"] = site.GetDataFolder("rabbitmq"),
                ["PATH"] = $"{root}/bin:{Environment.GetEnvironmentVariable("PATH")}",
                ["ERL_EPMD_ADDRESS"] = "127.0.0.1",
                ["ERL_EPMD_PORT"] = $"{site.BrokerPort + 3}",
                ["RABBITMQ_CTL_ERL_ARGS"] = "-kernel inet_dist_use_interface {127,0,0,1}",
                ["RABBITMQ_CTL_DIST_PORT_MIN"] = port,
                ["RABBITMQ_CTL_DIST_PORT_MAX"] = port,
            },
        };
        using var process = Process.Start(start)!;
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
        Assert.True(process.ExitCode == 0, await output + await errors);
        var queues = JsonNode.Parse(await output)!.AsArray();
        Assert.Contains(queues, queue => (string?)queue!["name"] == "store-article");
        return
        [
            .. queues
                .Where(queue => (int)queue!["consumers"]! == 0)
                .Select(queue =>
                    (
                        (string)queue!["name"]!,
                        queue["arguments"]!.ToJsonString().Contains("x-expires", StringComparison.Ordinal)
                    )
                )
                .Order(),
        ];
    }
}
