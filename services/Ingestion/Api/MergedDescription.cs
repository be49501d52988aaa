using System.Text.Json.Nodes;
using Broadsheet.Api;
using Broadsheet.Clients;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Ingestion.Api;

/// <summary>
/// The description of this process's endpoints and of those that Admin forwards. It is cached, because anybody may ask
/// for it. A service that is down keeps the description that it last gave.
/// </summary>
internal sealed class MergedDescription(
    IServiceProvider services,
    ModuleCatalog modules,
    ModuleClient client,
    TimeProvider time
)
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromSeconds(10);

    private readonly Lazy<Task<string>> own = new(() => ApiRegistration.CreateDescriptionAsync(services));
    private readonly List<ModuleManifest> others =
    [
        .. modules.ListWithRemoteApi().Intersect(modules.Modules).DistinctBy(module => module.Service),
    ];
    private readonly Dictionary<string, JsonObject> parts = [];
    private readonly SingleFlight<int, string> merging = new();
    private string? merged;
    private long mergedAt;

    public async Task<string> ReadAsync()
    {
        if (others.Count == 0)
            return await own.Value;
        return merged is not null && time.GetElapsedTime(mergedAt) < Lifetime
            ? merged
            : await merging.RunAsync(0, _ => MergeAsync());
    }

    private async Task<string> MergeAsync()
    {
        var document = JsonNode.Parse(await own.Value)!;
        foreach (var module in others)
        {
            var part = await client.ReadDescriptionAsync(module).OrNullIfUnavailableAsync()
                ?? parts.GetValueOrDefault(module.Service);
            if (part is null)
            {
                var info = document["info"]!;
                info["description"] =
                    $"{info["description"]} The endpoints of {module.Service} are missing: it is not responding.";
                continue;
            }

            parts[module.Service] = part;
            AddMissing(document["paths"]!, part["paths"]);
            AddMissing(document["components"]!["schemas"]!, part["components"]?["schemas"]);
        }
        mergedAt = time.GetTimestamp();
        merged = document.ToJsonString(JsonDefaults.Options);
        return merged;
    }

    private static void AddMissing(JsonNode target, JsonNode? source)
    {
        foreach (var (name, value) in source?.AsObject() ?? [])
            target.AsObject().TryAdd(name, value?.DeepClone());
    }
}
