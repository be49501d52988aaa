using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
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
        var listed = await BrokerControl.RunAsync(site, "--formatter json list_queues name consumers arguments");
        var queues = JsonNode.Parse(listed)!.AsArray();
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
