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

    /// <summary>Reads the body as JSON. An unknown field or an unreadable value is a problem.</summary>
    public static async Task<Result<T>> ReadJsonAsync<T>(HttpRequest request)
        where T : class
    {
        var bytes = await ReadBytesAsync(request);
        var site = request.HttpContext.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value;
        var ignored = new List<string>();
        var parsed = bytes.Then(json => JsonInput.Parse<T>(json, site.FindZone(), ignored));
        return parsed.Ok ? UnknownFields.NoteSkipped(request.HttpContext, ignored) ?? parsed : parsed;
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
