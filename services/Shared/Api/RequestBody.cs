using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Text.Json;
using Broadsheet.Web;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Broadsheet.Api;

/// <summary>Reads the API's request bodies as bytes or JSON.</summary>
public static class RequestBody
{
    /// <summary>Reads the body as bytes, at most <see cref="JsonInput.MaxBytes"/> of them.</summary>
    public static Task<Result<byte[]>> ReadBytesAsync(HttpRequest request) =>
        LimitedBody.ReadAsync(request, JsonInput.MaxBytes, "Refer to pictures and videos by their URL.");

    /// <summary>
    /// Reads the body as JSON. The response names unknown fields. One that asks to hide something is rejected where
    /// the request would publish it. Without <paramref name="isContent"/>, the body has nothing for readers.
    /// </summary>
    public static async Task<Result<T>> ReadJsonAsync<T>(HttpRequest request, bool isContent = true)
        where T : class
    {
        var bytes = await ReadBytesAsync(request);
        var site = request.HttpContext.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value;
        var parsed = bytes.Then(json => JsonInput.Parse<T>(json, site.FindZone()));
        if (!parsed.Ok || JsonInput.Parse<object>(bytes.Value).Value is not JsonElement body)
            return parsed;
        var ignored = UnknownFields.Note<T>(request.HttpContext, body);
        var hiding = UnknownFields.ListNoted(request.HttpContext).FirstOrDefault(HidingField.Matches).Key;
        if (isContent && hiding is not null && EndpointRights.Find(request.HttpContext).Effect == EndpointEffect.Public)
            return new Problem(
                $"{hiding}: this endpoint has no such field, so nothing would be hidden. Nothing was changed. "
                    + "/api/openapi.json lists its fields."
            );
        return ignored ?? parsed;
    }

    /// <summary>Reads the body as JSON. An empty body counts as an empty object.</summary>
    public static async Task<Result<T>> ReadOptionalJsonAsync<T>(HttpRequest request)
        where T : class, new() =>
        request.HttpContext.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == false
            ? new T()
            : await ReadJsonAsync<T>(request);

    /// <summary>The problem as an HTTP response (RFC 9457).</summary>
    public static Microsoft.AspNetCore.Http.HttpResults.ProblemHttpResult ToHttpResult(this Problem problem) =>
        TypedResults.Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields());
}
