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

    private readonly HashSet<string> parameters = new(StringComparer.OrdinalIgnoreCase);
    private readonly PersonLookup? lookup;
    private readonly bool isList;
    private readonly bool takesIfMatch;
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
        lookup = metadata.OfType<PersonLookup>().LastOrDefault();
        takesIfMatch = declared.Exists(one => one.Name == ApiParameter.IfMatch.Name);
        takesBody = metadata.OfType<IAcceptsMetadata>().Any();
    }

    /// <summary>Names what is ignored in the response. Returns a problem if the request must not go on.</summary>
    public async ValueTask<Problem?> CheckAsync(HttpContext context)
    {
        var request = context.Request;
        if (UnknownFields.IsStrict(request))
            context.Response.Headers["Preference-Applied"] = UnknownFields.StrictPreference;

        var ignored = request.Query.Keys.Where(name => !parameters.Contains(name)).ToList();
        if (ignored.Find(name => SelectsPerson(name, request.Query[name].ToString())) is { } filter)
            return new Problem(
                $"{UnknownFields.Shorten(filter)}: this list has no such filter, and would return everybody. "
                    + (lookup?.Advice ?? "/api/openapi.json lists its filters.")
            )
            {
                Code = "unknownFilter",
                Field = UnknownFields.Shorten(filter),
            };

        if (!takesIfMatch && request.Headers.IfMatch.Count > 0)
            ignored.Add(ApiParameter.IfMatch.Name);
        if (!takesBody && context.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true)
            ignored.AddRange(await ListStrayFieldsAsync(request));
        return UnknownFields.NoteInHeader(context, ignored);
    }

    private bool SelectsPerson(string name, string value)
    {
        if (lookup is not null && PersonLookup.IsByPerson(name))
            return true;
        return (isList || lookup is not null) && PersonLookup.IsByEmail(name, value);
    }

    // Many clients send {} or null where there is nothing to send. The body is left unread for the handler.
    private static async Task<IEnumerable<string>> ListStrayFieldsAsync(HttpRequest request)
    {
        var read = await request.BodyReader.ReadAtLeastAsync(MaxStrayBytes, request.HttpContext.RequestAborted);
        var body = read.Buffer.ToArray();
        request.BodyReader.AdvanceTo(read.Buffer.Start);
        if (body is [])
            return [];
        try
        {
            return JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(body)?.Keys.ToList() ?? [];
        }
        catch (JsonException)
        {
            return ["body"];
        }
    }
}
