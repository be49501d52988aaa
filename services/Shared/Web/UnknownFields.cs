using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// Names the fields of a request that its endpoint does not know: in the header <c>Ignored-Fields</c>, and in the field
/// <c>ignored</c> of a JSON object.
/// </summary>
public static class UnknownFields
{
    public const string Header = "Ignored-Fields";

    private const int MaxNames = 20;
    private const int MaxLength = 40;

    /// <summary>Notes the fields that a type lacks for <see cref="Report"/>. Returns those at the top level.</summary>
    public static IReadOnlyList<KeyValuePair<string, JsonElement>> Note<T>(
        HttpContext context,
        Dictionary<string, JsonElement> fields
    )
    {
        var type = JsonSerializerOptions.Web.GetTypeInfo(typeof(T));
        if (type.Kind != JsonTypeInfoKind.Object || type.Properties.Any(property => property.IsExtensionData))
            return [];
        var unknown = fields
            .ExceptBy(
                type.Properties.Select(property => property.Name),
                field => field.Key,
                StringComparer.OrdinalIgnoreCase
            )
            .ToList();
        string[] names =
        [
            .. unknown
                .Select(field => field.Key)
                .Concat(NestedFields.ListUnknown<T>(fields))
                .Take(MaxNames)
                .Select(name => string.Concat(name.EnumerateRunes().Take(MaxLength))),
        ];
        if (names.Length > 0)
            context.Features.Set(new IgnoredNames(names, unknown));
        return unknown;
    }

    /// <summary>Notes the names of fields that an endpoint knows and skips, for <see cref="Report"/>.</summary>
    public static void NoteSkipped(HttpContext context, IReadOnlyList<string> names)
    {
        if (names.Count == 0)
            return;
        var noted = context.Features.Get<IgnoredNames>() ?? new([], []);
        context.Features.Set(noted with { Names = [.. noted.Names, .. names] });
    }

    /// <summary>The top-level fields that were noted.</summary>
    public static IReadOnlyList<KeyValuePair<string, JsonElement>> ListNoted(HttpContext context) =>
        context.Features.Get<IgnoredNames>()?.Fields ?? [];

    /// <summary>The result of an endpoint, with the names that were noted.</summary>
    public static object? Report(HttpContext context, object? result) =>
        context.Features.Get<IgnoredNames>() is { } ignored && result is IResult inner
            ? new NamingResult(inner, ignored.Names)
            : result;

    private sealed record IgnoredNames(string[] Names, IReadOnlyList<KeyValuePair<string, JsonElement>> Fields);

    private sealed class NamingResult(IResult inner, string[] names) : IResult
    {
        public async Task ExecuteAsync(HttpContext httpContext)
        {
            var (response, body) = (httpContext.Response, httpContext.Response.Body);
            response.Headers[Header] = string.Join(", ", names.Select(Uri.EscapeDataString));
            using var written = new MemoryStream();
            response.Body = written;
            try
            {
                await inner.ExecuteAsync(httpContext);
            }
            finally
            {
                response.Body = body;
            }
            var content = written.ToArray();
            if (content is [(byte)'{', ..] && JsonNode.Parse(content) is JsonObject json)
            {
                json.TryAdd("ignored", JsonSerializer.SerializeToNode(names));
                content = JsonSerializer.SerializeToUtf8Bytes(json, JsonDefaults.Options);
                response.ContentLength = content.Length;
            }
            if (content.Length > 0)
                await body.WriteAsync(content, httpContext.RequestAborted);
        }
    }
}
