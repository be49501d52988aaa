using System.Text.Json.Nodes;
using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Publication.Settings;

/// <summary>The internal endpoints through which a module stores the settings that it has validated.</summary>
internal static class ModuleSettingsStore
{
    private const string Kind = SiteRecordKinds.ModuleSettings;

    public static void MapModuleSettings(this IEndpointRouteBuilder routes)
    {
        var group = routes.MapGroup(ModuleSettingsClient.Path).ExcludeFromDescription();
        group.MapGet("{name}", async (string name, SiteRecordStore store, CancellationToken cancellation) =>
            await store.FindAsync(Kind, name, cancellation) ?? new SiteRecord { Kind = Kind, Key = name }
        );
        group.MapPut("{name}", async (string name, int version, JsonObject values, SiteRecordStore store) =>
        {
            var saved = await store.ChangeAsync<JsonObject>(Kind, name, _ => values, version, CancellationToken.None);
            return saved.Ok ? Results.Ok(saved.Value) : saved.Problem.ToHttpResult();
        });
    }
}
