using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// Names the input that an endpoint ignores in the header <c>Ignored-Fields</c>, and fields of a JSON body also in the
/// field <c>ignored</c> of the response. With <c>Prefer: handling=strict</c> (RFC 7240, section 4.4), each method that
/// notes a name returns a problem instead, and the caller must change nothing.
/// </summary>
public static class UnknownFields
{
    public const string Header = "Ignored-Fields";
    public const string StrictPreference = "handling=strict";

    private const int MaxNames = 20;
    private const int MaxLength = 40;

    /// <summary>Whether the request asks to be rejected if a part of it would be ignored.</summary>
    public static bool IsStrict(HttpRequest request) =>
        request
            .Headers["Prefer"]
            .SelectMany(line => (line ?? "").Split(','))
            .Select(preference => string.Concat(preference.Split(';')[0].Where(letter => letter is not (' ' or '"'))))
            .Contains(StrictPreference, StringComparer.OrdinalIgnoreCase);

    /// <summary>Notes the fields of a JSON body that a type lacks, at any depth.</summary>
    public static Problem? Note<T>(HttpContext context, JsonElement body)
    {
        var type = JsonSerializerOptions.Web.GetTypeInfo<T>();
        if (type.Kind != JsonTypeInfoKind.Object)
            return NoteSkipped(context, NestedFields.ListUnknown<T>(body));
        // Its handler sees the unknown fields, and decides.
        if (type.Properties.Any(property => property.IsExtensionData))
            return null;

        var known = type.Properties.Select(property => property.Name).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var unknown = body.EnumerateObject().Where(field => !known.Contains(field.Name));
        GetNoted(context).Fields.AddRange(unknown.Select(field => KeyValuePair.Create(field.Name, field.Value)));
        return NoteSkipped(context, NestedFields.ListUnknown<T>(body));
    }

    /// <summary>Notes fields of the body that an endpoint skips.</summary>
    public static Problem? NoteSkipped(HttpContext context, IReadOnlyList<string> names)
    {
        if (names.Count > 0)
            GetNoted(context).InBody.AddRange(names.Take(MaxNames).Select(Shorten));
        return NoteInHeader(context, names);
    }

    /// <summary>Notes input that is no field, or that the handler names in its response itself.</summary>
    public static Problem? NoteInHeader(HttpContext context, IReadOnlyList<string> names)
    {
        if (names.Count == 0)
            return null;
        var noted = GetNoted(context).InHeader;
        noted.AddRange(names.Take(MaxNames).Select(Shorten));
        context.Response.Headers[Header] = string.Join(", ", noted.Distinct().Select(Uri.EscapeDataString));
        return RejectIfStrict(context.Request, names);
    }

    /// <summary>The problem of a strict request with input that would be ignored; otherwise null.</summary>
    public static Problem? RejectIfStrict(HttpRequest request, IReadOnlyList<string> names)
    {
        if (names.Count == 0 || !IsStrict(request))
            return null;
        var all = string.Join(", ", names.Take(MaxNames).Select(Shorten));
        return new Problem(
            $"{all}: this would be ignored, and the request asks for strict handling. Nothing was changed. "
                + "/api/openapi.json lists the input that the endpoint takes."
        )
        {
            Code = "ignoredInput",
            Field = Shorten(names[0]),
        };
    }

    /// <summary>The top-level fields that were noted.</summary>
    public static IReadOnlyList<KeyValuePair<string, JsonElement>> ListNoted(HttpContext context) =>
        context.Features.Get<NotedInput>()?.Fields ?? [];

    /// <summary>The result of an endpoint, with the fields that were noted.</summary>
    public static object? Report(HttpContext context, object? result) =>
        context.Features.Get<NotedInput>() is { InBody: [_, ..] names } && result is IResult inner
            ? new NamingResult(inner, names)
            : result;

    /// <summary>Cuts a name that a client has sent to a length that fits into a message.</summary>
    public static string Shorten(string name) => string.Concat(name.EnumerateRunes().Take(MaxLength));

    private static NotedInput GetNoted(HttpContext context)
    {
        var noted = context.Features.Get<NotedInput>() ?? new([], [], []);
        context.Features.Set(noted);
        return noted;
    }

    private sealed record NotedInput(
        List<string> InHeader,
        List<string> InBody,
        List<KeyValuePair<string, JsonElement>> Fields
    );

    private sealed class NamingResult(IResult inner, List<string> names) : IResult
    {
        public async Task ExecuteAsync(HttpContext httpContext)
        {
            var content = await ResponseBuffer.CaptureAsync(httpContext, inner.ExecuteAsync);
            if (content is [(byte)'{', ..] && JsonNode.Parse(content) is JsonObject json)
            {
                json.TryAdd("ignored", JsonSerializer.SerializeToNode(names));
                content = JsonSerializer.SerializeToUtf8Bytes(json, JsonDefaults.Options);
            }
            await ResponseBuffer.SendAsync(httpContext, content);
        }
    }
}
