using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Search;
using Broadsheet.Search.Engines.OpenSearch;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>An alias of its own on the tests' OpenSearch, whose indexes are deleted with it.</summary>
internal sealed class OpenSearchTestIndex : IDisposable
{
    private const string Variable = "BROADSHEET_TEST_OPENSEARCH";
    private static readonly HttpClient Http = new() { Timeout = TimeSpan.FromMinutes(1) };

    private readonly OpenSearchClient client;

    /// <summary>Chooses a name, and creates no index. Skips the test if there is no server.</summary>
    public OpenSearchTestIndex(int shards = 1)
    {
        Server = RequireServer();
        var options = Options.Create(new SearchOptions { OpenSearchShards = shards });
        client = new(new OpenSearchAddress($"{Server}{Alias}"), options);
        Indexes = new(client, options);
        Engine = new(client, Indexes, new(client, new(client, TimeProvider.System)), TimeProvider.System);
    }

    public Uri Server { get; }

    public string Alias { get; } = "test-" + Guid.NewGuid().ToString("N");

    public OpenSearchIndexes Indexes { get; }

    public OpenSearchEngine Engine { get; }

    public static Uri RequireServer()
    {
        var url = Environment.GetEnvironmentVariable(Variable);
        Assert.SkipWhen(string.IsNullOrEmpty(url), $"Set {Variable} to the URL of an OpenSearch server.");
        return new(url);
    }

    public static async Task<OpenSearchTestIndex> CreateAsync(int shards = 1)
    {
        var index = new OpenSearchTestIndex(shards);
        await index.Indexes.CreateLiveAsync(default);
        return index;
    }

    /// <summary>Sends a request past the product. Its path follows the alias.</summary>
    public async Task<JsonNode> SendAsync(HttpMethod method, string path, string? json = null)
    {
        using var request = new HttpRequestMessage(method, new Uri(Server, Alias + path));
        if (json is not null)
            request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await Http.SendAsync(request);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }

    public void Dispose()
    {
        SendAsync(HttpMethod.Delete, "-v*").GetAwaiter().GetResult();
        client.Dispose();
    }
}
