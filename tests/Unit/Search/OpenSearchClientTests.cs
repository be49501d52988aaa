using System.Net;
using System.Text.Json;
using Broadsheet.Search;
using Broadsheet.Search.Engines;
using Broadsheet.Search.Engines.OpenSearch;
using Broadsheet.Tests.Unit.Fetching;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Errors of clusters that the tests' single node cannot give.</summary>
public sealed class OpenSearchClientTests
{
    [Theory]
    [InlineData(
        "Validation Failed: 1: expected max cap on auto expand to be a multiple of total awareness attributes [3];",
        "Set Search__OpenSearchReplicas"
    )]
    [InlineData("Validation Failed: 1: this action would add [2] total shards;", "status 400")]
    public async Task A_cluster_that_balances_zones_names_the_setting_for_replicas(string reason, string advice)
    {
        var body = JsonSerializer.SerializeToUtf8Bytes(
            new { error = new { type = "illegal_argument_exception", reason } }
        );
        using var server = new RawHttpServer(
            IPAddress.Loopback,
            new() { ["/index"] = RawHttpServer.Response("400 Bad Request", body) }
        );
        using var client = new OpenSearchClient(
            new($"http://127.0.0.1:{server.Port}"),
            Options.Create(new SearchOptions())
        );

        var failure = await Assert.ThrowsAsync<EngineUnavailableException>(() =>
            client.WriteAsync(HttpMethod.Put, "index", null, null, default)
        );

        Assert.Contains(advice, failure.Message);
    }
}
