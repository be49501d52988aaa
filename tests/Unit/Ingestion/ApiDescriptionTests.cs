using System.Text.Json.Nodes;
using Broadsheet.Gateway.Routing;
using Broadsheet.Search.Queries;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion;

/// <summary>
/// <c>/api/openapi.json</c> describes every public address. Ingestion alone serves it, so it is the same in one
/// process and distributed.
/// </summary>
public sealed class ApiDescriptionTests
{
    // Pages for a browser, the callback for WebSub hubs, and the parts of a backup, whose form is known to
    // the command line only.
    private static readonly string[] UndescribedPrefixes = ["/ops", "/newsroom", "/_account", "/websub", "/api/backup"];

    [Fact]
    public async Task Every_public_address_of_the_API_is_described()
    {
        var paths = (await ReadDescriptionAsync())["paths"]!.AsObject().Select(path => path.Key).ToList();
        var missing = ApiRoutes
            .PublicPaths.Select(path => path.Split("/{")[0])
            .Where(prefix =>
                !UndescribedPrefixes.Contains(prefix) && !prefix.StartsWith("/api/openapi", StringComparison.Ordinal)
            )
            .Append("/live")
            .Append("/health/live")
            .Where(prefix =>
                !paths.Any(path => path == prefix || path.StartsWith(prefix + "/", StringComparison.Ordinal))
            );
        Assert.Empty(missing);
        Assert.DoesNotContain(paths, path => path.StartsWith("/api/inner", StringComparison.Ordinal));
        Assert.Equal(paths.Distinct(), paths);
    }

    [Fact]
    public async Task A_search_reads_each_of_its_described_parameters()
    {
        var parameters = (await ReadDescriptionAsync())["paths"]!["/api/search"]!["get"]!["parameters"]!.AsArray();
        // The host reads those of the conventions.
        var names = parameters
            .Select(parameter => (string?)parameter!["name"])
            .Where(name => name is not (null or "limit"))
            .ToList();

        Assert.Contains("q", names);
        foreach (var name in names)
        {
            // Only a parameter that the service reads is refused when it is given twice.
            var given = new QueryCollection(new Dictionary<string, StringValues> { [name!] = new(["1", "2"]) });
            Assert.Contains($"'{name}'", SearchRequest.Parse(given).Problem?.Detail);
        }
    }

    [Theory]
    [InlineData("409")]
    [InlineData("412")]
    public async Task Publishing_lists_the_status_for_a_killed_or_changed_article(string status) =>
        Assert.NotNull((await ReadDescriptionAsync())["paths"]!["/api/articles"]!["post"]!["responses"]![status]);

    private static async Task<JsonNode> ReadDescriptionAsync()
    {
        await using var service = await IngestionFixture.StartAsync();
        using var client = new HttpClient { BaseAddress = service.Address };
        return JsonNode.Parse(await client.GetStringAsync("/api/openapi.json"))!;
    }
}
