using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>
/// Names the input that an endpoint ignores: a read's unknown parameters, and the read-only fields of a response that
/// is sent back. They are in the header <c>Ignored-Fields</c>, and fields also in <c>ignored</c> of the response. With
/// <c>Prefer: handling=strict</c> (RFC 7240, section 4.4), each method that notes a name returns a problem instead, and
/// the caller must change nothing. <see cref="RequestFields"/> rejects the unknown fields of a write.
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
            Code = RequestFields.ProblemCode,
            Field = Shorten(names[0]),
        };
    }

    /// <summary>The result of an endpoint, with the fields that were noted.</summary>
    public static object? Report(HttpContext context, object? result) =>
        context.Features.Get<NotedInput>() is { InBody: [_, ..] names } && result is IResult inner
            ? new NamingResult(inner, names)
            : result;

    /// <summary>Cuts a name that a client has sent to a length that fits into a message.</summary>
    public static string Shorten(string name) => string.Concat(name.EnumerateRunes().Take(MaxLength));

    private static NotedInput GetNoted(HttpContext context)
    {
        var noted = context.Features.Get<NotedInput>() ?? new([], []);
        context.Features.Set(noted);
        return noted;
    }

    private sealed record NotedInput(List<string> InHeader, List<string> InBody);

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
