using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Api;

/// <summary>The endpoints of <see cref="ModuleSettings{T}"/>. The module validates, and Publication stores.</summary>
public static class ModuleSettingsApi
{
    private static readonly JsonSerializerOptions Strict = new(JsonDefaults.Options)
    {
        RespectNullableAnnotations = true,
        PropertyNameCaseInsensitive = false,
        AllowDuplicateProperties = false,
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    public static void MapSettings<T>(this IEndpointRouteBuilder routes, ModuleSettings<T> settings)
        where T : class, new()
    {
        var api = routes.GetOperatorApi().ProducesProblem(503);
        var path = $"/{settings.Name}/settings";
        api.MapGet(path, async (HttpRequest request, ModuleSettingsClient store) =>
                Respond<T>(request, await store.ReadAsync(settings.Name, request.HttpContext.RequestAborted))
            )
            .WithSummary($"Read the settings of {settings.Name}")
            .WithDescription(
                "Settings that nobody has changed have their defaults. These are separate from `/api/site/settings`."
            )
            .SendsETag(field: null)
            .Produces<T>();
        api.MapPatch(path, async (HttpRequest request, ModuleSettingsClient store) =>
                Respond<T>(request, await ChangeAsync(request, store, settings))
            )
            .Audit("settings.changed")
            .Accepts<T>("application/json", "application/merge-patch+json")
            .WithSummary($"Change settings of {settings.Name}; each field replaces its setting, and null resets it")
            .WithDescription(
                "Settings that you leave out stay, and a list or an object is replaced as a whole. An unknown field "
                    + "gets 400. Earlier values are not kept."
            )
            .Versioned(field: null)
            .Produces<T>()
            .ProducesProblem(400);
    }

    private static async Task<Result<SiteRecord>> ChangeAsync<T>(
        HttpRequest request,
        ModuleSettingsClient store,
        ModuleSettings<T> settings
    )
        where T : class, new()
    {
        var patch = await RequestBody.ReadJsonAsync<Dictionary<string, JsonElement>>(request);
        if (!patch.Ok)
            return patch.Problem;
        if (EntityVersion.Parse(request.Headers.IfMatch) is not { } expected)
            return new Problem("If-Match: send the ETag of the settings as it was, for example \"5\".");

        var cancellation = request.HttpContext.RequestAborted;
        while (true)
        {
            var current = await store.ReadAsync(settings.Name, cancellation);
            if (!current.Ok)
                return current;
            if (expected != 0 && expected != GetVersion(current.Value))
                return new Problem(
                    "Somebody else has changed the settings. Read them again.",
                    StatusCodes.Status412PreconditionFailed
                );

            var values = Apply<T>(current.Value, patch.Value, request.HttpContext.RequestServices);
            if (!values.Ok)
                return values.Problem;

            var saved = await store.SaveAsync(settings.Name, current.Value.Version, values.Value, cancellation);
            if (saved.Problem?.Status != StatusCodes.Status412PreconditionFailed)
                return saved;
        }
    }

    // It changes the JSON, so the settings of a newer release stay.
    private static Result<JsonObject> Apply<T>(
        SiteRecord current,
        Dictionary<string, JsonElement> patch,
        IServiceProvider services
    )
    {
        var known = Strict.GetTypeInfo<T>().Properties.ToDictionary(property => property.Name);
        var values = current.Read<JsonObject>() ?? [];
        foreach (var (name, value) in patch)
        {
            if (!known.TryGetValue(name, out var property))
                return RequestFields.DescribeUnknown("", name, known.Keys, "setting");
            if (RequestFields.Check(property.PropertyType, value, path: name) is { } nested)
                return nested;

            values.Remove(name);
            if (value.ValueKind == JsonValueKind.Null)
                continue;
            try
            {
                values[name] = JsonSerializer.SerializeToNode(value.Deserialize(property.PropertyType, Strict), Strict);
            }
            catch (JsonException exception)
            {
                return new Problem(
                    $"{name}{exception.Path?.TrimStart('$')}: the value cannot be read. "
                        + "/api/openapi.json shows its form."
                );
            }
        }

        object settings = values.Deserialize<T>(JsonDefaults.Options)!;
        var faults = new List<ValidationResult>();
        return Validator.TryValidateObject(settings, new(settings, services, null), faults, validateAllProperties: true)
            ? values
            : (faults[0] as ProblemResult)?.Problem ?? new Problem(faults[0].ErrorMessage!);
    }

    // Version 1 is the state without a record, as for the site's settings.
    private static int GetVersion(SiteRecord record) => record.Version + 1;

    private static IResult Respond<T>(HttpRequest request, Result<SiteRecord> record)
        where T : class, new()
    {
        if (!record.Ok)
            return record.Problem.ToHttpResult();

        request.HttpContext.Response.Headers.ETag = EntityVersion.ToTag(GetVersion(record.Value));
        return TypedResults.Ok(record.Value.Read<T>() ?? new());
    }
}
