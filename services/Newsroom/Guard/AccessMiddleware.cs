using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Web;
using Microsoft.AspNetCore.Authorization;

namespace Broadsheet.Newsroom.Guard;

/// <summary>
/// Guards every endpoint of Newsroom. Below <c>/api</c> an API key counts, below <c>/newsroom</c> a session. An
/// endpoint that names no permission needs <see cref="Permissions.Administer"/>.
/// </summary>
internal sealed class AccessMiddleware(RequestDelegate next, FormerSection formerSection, ActJournal journal)
{
    private const string SignInPath = "/newsroom/sign-in";

    private static readonly string[] Prefixes = ["/newsroom", "/api/drafts", "/api/people", "/api/audit"];

    public static bool Applies(HttpContext context) =>
        Prefixes.Any(prefix => context.Request.Path.StartsWithSegments(prefix));

    public async Task InvokeAsync(HttpContext context, UiText text)
    {
        context.Response.OnStarting(() =>
        {
            if (context.Response.Headers.CacheControl != StaticAssets.CacheControl)
                context.Response.Headers.CacheControl = "no-store";
            context.Response.Headers["X-Robots-Tag"] = "noindex, nofollow";
            return Task.CompletedTask;
        });
        var problem = await CheckAsync(context, text) ?? await RunAsync(context, text);
        if (problem is null)
            return;
        if (context.Request.Path.StartsWithSegments("/api") || IsScriptRequest(context.Request))
            await problem.ToResult().ExecuteAsync(context);
        else if (
            problem.Status is not (StatusCodes.Status403Forbidden or StatusCodes.Status507InsufficientStorage)
            && await formerSection.FindAsync(context.Request) is { } moved
        )
            context.Response.Redirect(moved);
        else if (problem.Status == StatusCodes.Status401Unauthorized)
            context.Response.Redirect(SignInPath + GetReturnQuery(context.Request));
        else
            await PageResults.Error(problem).ExecuteAsync(context);
    }

    private async Task<Problem?> RunAsync(HttpContext context, UiText text)
    {
        try
        {
            await (HttpMethods.IsGet(context.Request.Method) ? next(context) : HangUp.IgnoreAsync(context, WriteAsync));
            return null;
        }
        catch (DiskFullException) when (!context.Response.HasStarted)
        {
            return new(text["error.diskFull"], StatusCodes.Status507InsufficientStorage);
        }
    }

    private Task WriteAsync(HttpContext context)
    {
        // Routing's own responses, such as 405, have no route.
        if (
            context.GetEndpoint() is not RouteEndpoint route
            || route.Metadata.GetMetadata<UnwatchedWrite>() is not null
        )
            return next(context);
        var actor = context.Features.Get<Actor>();
        return journal.WatchAsync(context.Request, new(actor?.Name ?? "", ActorId: actor?.Id ?? ""), async () =>
        {
            await next(context);
            return context.Response.StatusCode;
        });
    }

    private static async Task<Problem?> CheckAsync(HttpContext context, UiText text)
    {
        if (context.Request.Path.StartsWithSegments("/api"))
        {
            var key = await context.RequestServices.GetRequiredService<KeyVerifier>().FindAsync(context.Request);
            if (!key.Ok)
                return key.Problem;
            context.Features.Set(key.Value);
        }
        else if (!RequestOrigin.IsSafeOrSameOrigin(context.Request))
            return new(text["error.otherSite"], StatusCodes.Status403Forbidden);
        if (context.GetEndpoint() is not { } endpoint)
            return new(text["error.notFound"], StatusCodes.Status404NotFound);
        // Routing's own responses, such as 405, have no route.
        if (endpoint is not RouteEndpoint || endpoint.Metadata.GetMetadata<IAllowAnonymous>() is not null)
            return null;
        if (context.Features.Get<Actor>() is not { } actor)
            return new(text["error.signedOut"], StatusCodes.Status401Unauthorized);
        var needed = endpoint.Metadata.OfType<Permissions>().LastOrDefault(Permissions.Administer);
        return actor.May(needed) ? null : new(text[$"error.needs{needed}"], StatusCodes.Status403Forbidden);
    }

    private static bool IsScriptRequest(HttpRequest request) => request.Path.StartsWithSegments("/newsroom/api");

    private static QueryString GetReturnQuery(HttpRequest request) =>
        HttpMethods.IsGet(request.Method) ? QueryString.Create("return", request.Path + request.QueryString) : default;
}
