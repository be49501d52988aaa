using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Routing;
using Broadsheet.Search.Queries;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;
using Xunit;

namespace Broadsheet.Tests.Unit.Ingestion;

/// <summary>
/// <c>/api/openapi.json</c> describes every public address. Ingestion alone creates it, so it is the same in one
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
        // This fixture has no Audience. ModuleContractTests shows that other services add their descriptions.
        var missing = ApiRoutes
            .PublicPaths.Except(Broadsheet.Hosting.ModuleManifest.Find("audience").ApiPaths)
            .Select(path => path.Split("/{")[0])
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
    public async Task The_description_of_a_search_has_its_real_parameters_and_results()
    {
        var search = (await ReadDescriptionAsync())["paths"]!["/api/search"]!["get"]!;
        foreach (var name in search["parameters"]!.AsArray().Select(parameter => (string)parameter!["name"]!))
        {
            // Only a parameter that the service reads is refused when it is given twice.
            var given = new QueryCollection(new Dictionary<string, StringValues> { [name] = new(["1", "2"]) });
            Assert.Contains($"'{name}'", SearchRequest.Parse(given).Problem?.Detail);
        }
        var results = search["responses"]!["200"]!["content"]!["application/json"]!["schema"]!;
        AssertProperties<SearchResponse>(results);
        AssertProperties<ArticleHit>(results["properties"]!["hits"]!["items"]!);
        AssertProperties<SectionCount>(results["properties"]!["sections"]!["items"]!);

        static void AssertProperties<T>(JsonNode schema) =>
            Assert.Equal(
                typeof(T)
                    .GetProperties()
                    .Select(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name))
                    .Order(),
                schema["properties"]!.AsObject().Select(property => property.Key).Order()
            );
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
