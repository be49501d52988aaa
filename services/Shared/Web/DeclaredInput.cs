using System.Buffers;
using System.Text.Json;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;
using Microsoft.AspNetCore.Routing;
using Microsoft.Net.Http.Headers;

namespace Broadsheet.Web;

/// <summary>
/// Finds the parts of a request that its endpoint does not declare. They reject a write, and a read names them.
/// </summary>
internal sealed class DeclaredInput
{
    private const int MaxStrayBytes = 64 * 1024;

    private static readonly string[] Conditions =
    [
        HeaderNames.IfMatch,
        HeaderNames.IfNoneMatch,
        HeaderNames.IfUnmodifiedSince,
    ];

    private readonly HashSet<string> parameters = new(StringComparer.OrdinalIgnoreCase);
    private readonly SingleLookup? lookup;
    private readonly bool isList;
    private readonly HashSet<string> headers;
    private readonly string[] booleans;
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
        booleans = [.. declared.Where(one => one.IsBoolean).Select(one => one.Name)];
        takesBody = metadata.OfType<IAcceptsMetadata>().Any();
    }

    /// <summary>Names what a read ignores in its response. Returns a problem if the request must not go on.</summary>
    public async ValueTask<Problem?> CheckAsync(HttpContext context)
    {
        var request = context.Request;
        if (UnknownFields.IsStrict(request))
            context.Response.Headers["Preference-Applied"] = UnknownFields.StrictPreference;

        var unknown = request
            .Query.Where(one => !parameters.Contains(one.Key))
            .ToDictionary(one => one.Key, one => one.Value.ToString());
        var hasBody = context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true;
        var stray = hasBody && !takesBody ? await ReadStrayFieldsAsync(request) : [];
        if (unknown.Concat(stray).FirstOrDefault(one => SelectsOne(one.Key, one.Value)).Key is { } filter)
            return DescribeFilter(UnknownFields.Shorten(filter));
        // Browsers and caches add conditions to a read by themselves. A search is a read, also by POST.
        if (isList || HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
            return UnknownFields.NoteInHeader(context, [.. unknown.Keys.Union(stray.Keys)]);

        if (unknown.Keys.FirstOrDefault() is { } parameter)
            return RequestFields.DescribeUnknown("", parameter, parameters, "query parameter");
        if (Array.Find(booleans, name => IsNoBoolean(request, name)) is { } unreadable)
            return new Problem($"{unreadable}: give true or false.").At(unreadable);
        if (stray.Keys.FirstOrDefault() is { } field)
            return RequestFields.DescribeUnknown("", field, []);
        var unevaluated = Array.Find(Conditions, name => IsUnevaluated(request, name));
        return unevaluated is null ? null : EntityVersion.DescribeUnevaluated(unevaluated);
    }

    private static bool IsNoBoolean(HttpRequest request, string name) =>
        request.Query.TryGetValue(name, out var value) && !bool.TryParse(value, out _);

    // An empty value is a script's unset variable. Handlers compare If-None-Match only with *.
    private bool IsUnevaluated(HttpRequest request, string name) =>
        request.Headers.TryGetValue(name, out var value)
        && (!headers.Contains(name) || value == "" || (name == HeaderNames.IfNoneMatch && value != "*"));

    private Problem DescribeFilter(string field) =>
        new(
            $"{field}: this endpoint has no such filter, and would take all entries. "
                + (lookup?.Advice ?? "/api/openapi.json lists its filters.")
        )
        {
            Code = "unknownFilter",
            Field = field,
        };

    private bool SelectsOne(string name, string value)
    {
        // An empty search means all. An empty address is a script's unset variable, and must not.
        if (lookup is null)
            return isList && value != "" && SingleLookup.IsByEmail(name, value);
        return SingleLookup.IsByEmail(name, value) || (SingleLookup.IsSelector(name) && (value != "" || !isList));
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
