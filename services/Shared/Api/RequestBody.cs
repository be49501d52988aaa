using Broadsheet.Contracts;
using Broadsheet.Formats;
using Broadsheet.Formats.Articles;
using Broadsheet.Site;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace Broadsheet.Api;

/// <summary>Reads the API's request bodies as bytes or JSON.</summary>
public static class RequestBody
{
    /// <summary>Reads the body as bytes, at most <see cref="ArticleFile.MaxBytes"/> of them.</summary>
    public static Task<Result<byte[]>> ReadBytesAsync(HttpRequest request) =>
        LimitedBody.ReadAsync(request, ArticleFile.MaxBytes, "Refer to pictures and videos by their URL.");

    /// <summary>Reads the body as JSON.</summary>
    public static async Task<Result<T>> ReadJsonAsync<T>(HttpRequest request)
        where T : class
    {
        var bytes = await ReadBytesAsync(request);
        var site = request.HttpContext.RequestServices.GetRequiredService<IOptions<SiteOptions>>().Value;
        return bytes.Ok ? JsonInput.Parse<T>(bytes.Value, site.FindZone()) : bytes.Problem;
    }

    /// <summary>Reads the body as JSON. An empty body counts as an empty object.</summary>
    public static async Task<Result<T>> ReadOptionalJsonAsync<T>(HttpRequest request)
        where T : class, new() =>
        request.HttpContext.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == false
            ? new T()
            : await ReadJsonAsync<T>(request);

    /// <summary>The problem as an HTTP response (RFC 9457).</summary>
    public static Microsoft.AspNetCore.Http.HttpResults.ProblemHttpResult ToHttpResult(this Problem problem) =>
        TypedResults.Problem(problem.Detail, statusCode: problem.Status, extensions: problem.Extensions);
}
