using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <inheritdoc />
[Collection("distributed with faults")]
[Trait("level", "all")]
[LongExcept(
    nameof(The_search_index_and_read_model_are_rebuilt_while_articles_arrive),
    nameof(Without_database_and_broker_the_gateway_and_rendering_stay_ready)
)]
public sealed class DistributedRestartTests(SiteWithOwnServers site, ITestOutputHelper output)
    : RestartTests(site, output)
{
    private static readonly string[] ServiceNames = ["gateway", "ingestion", "storage", "search", "rendering"];

    /// <inheritdoc />
    protected override async Task RestartAsync()
    {
        await Task.WhenAll(ServiceNames.Select(name => site[name].StopAsync()));
        // These servers are killed, because their process namespace does not forward SIGTERM.
        await Task.WhenAll(site["rabbitmq"].KillAsync(), site["mongodb"].KillAsync());
        await Task.WhenAll(site["mongodb"].StartAsync(), site["rabbitmq"].StartAsync());
        await site.ResumeAsync(ServiceNames);
    }

    /// <inheritdoc />
    protected override async Task DeleteDerivedDataAsync()
    {
        await Task.WhenAll(site["search"].StopAsync(), site["rendering"].StopAsync());
        Directory.Delete(Path.Combine(site.GetDataFolder("search"), "search"), recursive: true);
        using var mongo = new MongoClient(site.MongoConnection);
        await mongo.DropDatabaseAsync("broadsheet-rendering");
        site["search"].Launch();
        site["rendering"].Launch();
    }

    [Fact]
    public async Task Without_database_and_broker_the_gateway_and_rendering_stay_ready()
    {
        try
        {
            await site["mongodb"].KillAsync();
            await site.ExpectAsync("storage misses its store", async () =>
                (await GetReadinessAsync(site.GetInternalAddress("storage"))).Body["missing"]!["store"] is not null
            );
            await site["rabbitmq"].KillAsync();
            foreach (var address in new[] { site.Address, site.GetInternalAddress("rendering") })
                await site.ExpectAsync($"{address} reports the loss of the broker and is ready", async () =>
                    await GetReadinessAsync(address) is (true, var body)
                    && body["bus"]!.GetValue<string>() == "disconnected"
                );
        }
        finally
        {
            await site.ResumeAsync("mongodb", "rabbitmq");
        }
    }

    private async Task<(bool IsReady, JsonNode Body)> GetReadinessAsync(Uri address)
    {
        using var answer = await site.Reader.GetAsync(new Uri(address, "/health/ready"));
        return (answer.IsSuccessStatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync())!);
    }
}
