using System.Buffers;
using System.Text.Json;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;

namespace Broadsheet.Web;

/// <summary>Finds the parts of a request that its endpoint does not declare, and so would ignore.</summary>
internal sealed class DeclaredInput
{
    private const int MaxStrayBytes = 64 * 1024;

    private static readonly string[] Conditions = [ApiParameter.IfMatch.Name, ApiParameter.IfNoneMatch.Name];

    private readonly HashSet<string> parameters = new(StringComparer.OrdinalIgnoreCase);
    private readonly SingleLookup? lookup;
    private readonly bool isList;
    private readonly HashSet<string> headers;
    private readonly bool takesBody;

    public DeclaredInput(RouteEndpointBuilder endpoint)
    {
        var metadata = endpoint.Metadata;
        var declared = metadata.OfType<ApiParameter>().ToList();
        parameters.UnionWith(declared.Where(one => !one.IsHeader).Select(one => one.Name));
        parameters.UnionWith(
            metadata
                .OfType<IParameterBindingMetadata>()
                .Where(bound => bound.HasTryParse || bound.ParameterInfo.ParameterType == typeof(string))
                .Select(bound => bound.Name)
        );
        parameters.ExceptWith(endpoint.RoutePattern.Parameters.Select(part => part.Name));
        isList = metadata.OfType<Paging>().Any();
        if (isList)
            parameters.UnionWith(["limit", "after"]);
        lookup = metadata.OfType<SingleLookup>().LastOrDefault();
        headers = [.. declared.Where(one => one.IsHeader).Select(one => one.Name)];
        takesBody = metadata.OfType<IAcceptsMetadata>().Any();
    }

    /// <summary>Names what is ignored in the response. Returns a problem if the request must not go on.</summary>
    public async ValueTask<Problem?> CheckAsync(HttpContext context)
    {
        var request = context.Request;
        if (UnknownFields.IsStrict(request))
            context.Response.Headers["Preference-Applied"] = UnknownFields.StrictPreference;

        var unknown = request
            .Query.Where(one => !parameters.Contains(one.Key))
            .ToDictionary(one => one.Key, one => one.Value.ToString());
        if (!takesBody && context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true)
            foreach (var (name, value) in await ReadStrayFieldsAsync(request))
                unknown.TryAdd(name, value);

        var harmful = unknown
            .Select(one => FindHarm(request, one.Key, one.Value))
            .FirstOrDefault(found => found is not null);
        if (harmful is not null)
            return harmful;

        List<string> ignored = [.. unknown.Keys];
        // Browsers and caches add conditions to a GET by themselves.
        if (!HttpMethods.IsGet(request.Method))
            ignored.AddRange(Conditions.Where(name => request.Headers.ContainsKey(name) && !headers.Contains(name)));
        return UnknownFields.NoteInHeader(context, ignored);
    }

    private Problem? FindHarm(HttpRequest request, string name, string value)
    {
        var field = UnknownFields.Shorten(name);
        if (SelectsOne(name, value))
            return new Problem(
                $"{field}: this endpoint has no such filter, and would take all entries. "
                    + (lookup?.Advice ?? "/api/openapi.json lists its filters.")
            )
            {
                Code = "unknownFilter",
                Field = field,
            };
        if (takesBody && !isList && HoldsBack(name, value))
            return new Problem(
                $"{field}: this endpoint has no such parameter, so nothing would be held back. Nothing was changed. "
                    + "/api/openapi.json lists the fields of its body."
            )
            {
                Code = "unknownHold",
                Field = field,
            };
        return null;
    }

    private bool SelectsOne(string name, string value)
    {
        // An empty search means all. An empty address is a script's unset variable, and must not.
        if (lookup is null)
            return isList && value != "" && SingleLookup.IsByEmail(name, value);
        return SingleLookup.IsByEmail(name, value) || (SingleLookup.IsSelector(name) && (value != "" || !isList));
    }

    // Other endpoints take time and dryRun as parameters, so the slip is easy.
    private static bool HoldsBack(string name, string value)
    {
        var isUnset = value.ToLowerInvariant() is "" or "0" or "false" or "now";
        return name.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant() switch
        {
            // A number there only defeats a cache.
            "time" or "at" => !isUnset && !value.All(char.IsAsciiDigit),
            "publishat" or "embargountil" or "firstpublished" => !isUnset,
            "dryrun" => value == "" || !isUnset,
            _ => HidingField.Matches(new(name, JsonSerializer.SerializeToElement(value))),
        };
    }

    // Many clients send {} or null where there is nothing to send. The body is left unread for the handler.
    private static async Task<Dictionary<string, string>> ReadStrayFieldsAsync(HttpRequest request)
    {
        var read = await request.BodyReader.ReadAtLeastAsync(MaxStrayBytes, request.HttpContext.RequestAborted);
        var body = read.Buffer.ToArray();
        request.BodyReader.AdvanceTo(read.Buffer.Start);
        if (body is [])
            return [];
        try
        {
            var fields = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(body) ?? [];
            return fields.ToDictionary(field => field.Key, field => field.Value.GetRawText());
        }
        catch (JsonException)
        {
            return new() { ["body"] = "" };
        }
    }
}
