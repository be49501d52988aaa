using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Web;

namespace Broadsheet.Newsroom.Layout;

/// <summary>Reads a request's JSON, with an error message for each fault.</summary>
internal static class JsonBody
{
    /// <summary>The most bytes. A draft holds one request and its first text, and MongoDB takes 16 MB.</summary>
    public const int MaxBytes = 8_000_000;

    private static readonly JsonSerializerOptions Strict = new(JsonDefaults.Options)
    {
        RespectNullableAnnotations = true,
        AllowDuplicateProperties = false,
    };

    /// <summary>Reads the body and answers with the outcome of an action on it.</summary>
    public static async Task<IResult> HandleAsync<T>(HttpRequest request, Func<T, Task<IResult>> handle)
        where T : class
    {
        var text = request.HttpContext.RequestServices.GetRequiredService<UiText>();
        var bytes =
            request.ContentLength is 0 || request is { ContentLength: null, ContentType: null }
                ? "{}"u8.ToArray()
                : await LimitedBody.ReadAsync(request, MaxBytes, "");
        if (bytes.Problem is { } problem)
            return (
                problem.Status == StatusCodes.Status413PayloadTooLarge
                    ? problem with
                    {
                        Detail = text["error.tooLarge", MaxBytes / 1_000_000],
                    }
                    : problem
            ).ToResult();
        T? body;
        try
        {
            body = JsonSerializer.Deserialize<T>(bytes.Value, Strict);
            // A JSON node reads its strings late, and half of a surrogate pair would fail only then.
            _ = JsonSerializer.SerializeToUtf8Bytes(body, Strict);
        }
        catch (Exception exception) when (exception is JsonException or InvalidOperationException)
        {
            var path = (exception as JsonException)?.Path ?? "$";
            var field = path is ['$', '.', .. var name] ? name : null;
            return new Problem(text["error.json", path]) { Field = field }.ToResult();
        }
        if (body is null)
            return new Problem(text["error.json", "$"]).ToResult();
        var sent = JsonSerializer.Deserialize<JsonElement>(bytes.Value, Strict);
        if (RequestFields.Check(typeof(T), sent) is { } unknown)
            return unknown.ToResult();
        return await handle(body);
    }
}
