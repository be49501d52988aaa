using Broadsheet.Gateway.Limits;
using Broadsheet.Hosting;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Gateway.CrossOrigin;

/// <summary>
/// Lets scripts of other sites read the paths that modules declare (Fetch standard, “CORS protocol”). The headers
/// follow from the path alone, so caches need no variants, and the gateway's own errors have them too.
/// </summary>
internal static class CrossOriginPolicy
{
    private static readonly string[] Declared = [.. ModuleManifest.BuiltIn.SelectMany(one => one.CrossOriginPaths)];
    private static readonly string[] Endings = [.. Declared.Where(path => path[0] == '*').Select(path => path[1..])];
    private static readonly string[] Trees = [.. Declared.Where(path => path[^1] == '*').Select(path => path[..^2])];

    /// <summary>The headers of such a response. With <c>*</c>, browsers hide it from a request with cookies.</summary>
    public static IReadOnlyList<KeyValuePair<string, StringValues>> Headers { get; } =
    [
        new("Access-Control-Allow-Origin", "*"),
        new("Access-Control-Expose-Headers", "ETag, Retry-After, Link, Ignored-Fields"),
    ];

    /// <summary>Whether a path, without a query, is open to other sites.</summary>
    public static bool IsOpen(string path)
    {
        if (!path.StartsWith('/'))
            return false;
        // An id in another service's route may end like a feed.
        if (HasOpenEnding(path) && IsPage(new(path)))
            return true;
        foreach (var tree in Trees)
            if (new PathString(path).StartsWithSegments(tree))
                return true;
        return Declared.Contains(path);
    }

    /// <summary>Middleware. Sets the headers when the response starts, so that no error page removes them.</summary>
    public static Task AddHeadersAsync(HttpContext context, RequestDelegate next)
    {
        context.Response.OnStarting(
            static state =>
            {
                var current = (HttpContext)state;
                // A browser checks each step, also that from a feed's old URL.
                var location = current.Response.Headers.Location.ToString().Split('?')[0];
                if (IsOpen(current.Request.Path.Value ?? "") || (IsPage(current.Request.Path) && IsOpen(location)))
                    foreach (var (name, value) in Headers)
                        current.Response.Headers[name] = value;
                return Task.CompletedTask;
            },
            context
        );
        return next(context);
    }

    /// <summary>Middleware. Answers the request with which a browser asks whether it may send a condition.</summary>
    public static Task AnswerPreflightAsync(HttpContext context, RequestDelegate next)
    {
        var request = context.Request;
        if (
            !HttpMethods.IsOptions(request.Method)
            || request.Headers.AccessControlRequestMethod.Count == 0
            || !IsOpen(request.Path.Value ?? "")
        )
            return next(context);
        var response = context.Response;
        response.StatusCode = StatusCodes.Status204NoContent;
        response.Headers.AccessControlAllowMethods = "GET, HEAD";
        response.Headers.AccessControlAllowHeaders = "If-None-Match, If-Modified-Since, Cache-Control, Content-Type";
        response.Headers.AccessControlMaxAge = "86400";
        return Task.CompletedTask;
    }

    // The routes of the other services have a limit of their own kind.
    private static bool IsPage(PathString path) => ClientLimits.GetLimitKind(path, hasNewsroom: true) is null;

    private static bool HasOpenEnding(string path)
    {
        foreach (var ending in Endings)
            if (path.EndsWith(ending, StringComparison.Ordinal))
                return true;
        return false;
    }
}
