using System.Text.Json.Nodes;
using Broadsheet.Search.Language;
using Microsoft.Extensions.Options;
using static Broadsheet.Search.Engines.OpenSearch.QueryTranslator;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>Creates and exchanges the two indexes: the live one, and the next one while a rebuild fills it.</summary>
internal sealed class OpenSearchIndexes(OpenSearchClient client, IOptions<SearchOptions> options)
{
    private readonly OpenSearchAddress address = client.Address;

    /// <summary>The number of shards that the live index had when it was last read.</summary>
    public int Shards { get; private set; } = options.Value.OpenSearchShards;

    /// <summary>Reads the indexes behind the aliases; null where there is none.</summary>
    public async Task<(IndexName? Live, IndexName? Next)> ReadAsync(CancellationToken cancellation)
    {
        var found = await client.ReadAsync(
            $"{address.Alias},{address.NextAlias}?ignore_unavailable=true&local=true"
                + "&filter_path=error,*.aliases.*,*.settings.index.number_of_shards",
            null,
            cancellation
        );
        (IndexName? Live, IndexName? Next) names = default;
        foreach (var (text, index) in found.AsObject())
        {
            // A rebuild deletes the index that it replaces.
            if (IndexName.Parse(text) is not { } name || name.Alias != address.Alias)
                throw new EngineUnavailableException(
                    "The name in ConnectionStrings__OpenSearch belongs to an index that Search did not create.",
                    text
                );
            if (index!["aliases"]?[address.Alias] is null)
                names.Next = name;
            else
                (names.Live, Shards) = (
                    name,
                    int.Parse((string)index["settings"]!["index"]!["number_of_shards"]!, null)
                );
        }
        return names;
    }

    /// <summary>Creates an empty live index, which takes events until the first rebuild has replaced it.</summary>
    public async Task CreateLiveAsync(CancellationToken cancellation)
    {
        var name = new IndexName(address.Alias, TextAnalyzer.Version, 0);
        // The index exists if somebody has only removed its alias.
        if ((await CreateAsync(name, address.Alias, cancellation))["error"] is not null)
            await client.WriteAsync(HttpMethod.Put, $"{name}/_alias/{address.Alias}", null, null, cancellation);
    }

    /// <summary>Creates the index that will replace the live one, unless another process has.</summary>
    public Task CreateNextAsync(IndexName live, CancellationToken cancellation) =>
        CreateAsync(new(address.Alias, TextAnalyzer.Version, live.Generation + 1), address.NextAlias, cancellation);

    /// <summary>Makes the next index the live one and deletes the former, in one atomic step.</summary>
    public async Task SwapAsync(CancellationToken cancellation)
    {
        await RefreshAsync(cancellation);
        if (await ReadAsync(cancellation) is not ({ } live, { } next))
            throw new EngineUnavailableException("An index in OpenSearch was deleted during the rebuild.");
        JsonArray actions =
        [
            Wrap("remove_index", Wrap("index", live.ToString())),
            Wrap("remove", new JsonObject { ["index"] = next.ToString(), ["alias"] = address.NextAlias }),
            Wrap("add", new JsonObject { ["index"] = next.ToString(), ["alias"] = address.Alias }),
        ];
        var body = OpenSearchClient.ToBytes(Wrap("actions", actions));
        await client.WriteAsync(HttpMethod.Post, "_aliases", body, null, cancellation);
        await ReadAsync(cancellation);
    }

    /// <summary>Makes all writes visible, in the next index too: it may become the live one at any moment.</summary>
    public Task RefreshAsync(CancellationToken cancellation) =>
        client.WriteAsync(
            HttpMethod.Post,
            $"{address.Alias},{address.NextAlias}/_refresh?ignore_unavailable=true",
            null,
            null,
            cancellation
        );

    private Task<JsonNode> CreateAsync(IndexName name, string alias, CancellationToken cancellation)
    {
        var index = new JsonObject
        {
            ["aliases"] = Wrap(alias, new JsonObject()),
            ["mappings"] = OpenSearchDocument.CreateMapping(),
            ["settings"] = new JsonObject
            {
                ["number_of_shards"] = options.Value.OpenSearchShards,
                // A cluster with fewer nodes gets fewer replicas, and stays green.
                ["auto_expand_replicas"] = $"0-{options.Value.OpenSearchReplicas}",
                ["analysis"] = TokenText.CreateAnalysis(),
            },
        };
        var body = OpenSearchClient.ToBytes(index);
        return client.WriteAsync(
            HttpMethod.Put,
            name.ToString(),
            body,
            "resource_already_exists_exception",
            cancellation
        );
    }
}
