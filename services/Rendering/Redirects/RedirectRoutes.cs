using Broadsheet.Contracts;
using Broadsheet.Rendering.Pages;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Microsoft.Extensions.Options;

namespace Broadsheet.Rendering.Redirects;

/// <summary>Applies redirects where no live page is, so that they cost the site's pages nothing.</summary>
internal static class RedirectRoutes
{
    /// <summary>Adds redirects to all pages, and maps the gateway's lookup of URLs with a query.</summary>
    public static void MapRedirects(this RouteGroupBuilder pages)
    {
        pages.AddEndpointFilter(RedirectAsync);
        pages.MapGet(FormerUrl.LookupPath, LookUpAsync);
        pages.MapPost(UrlClaim.CheckPath, (UrlClaim claim, RedirectResolver resolver, CancellationToken cancellation) =>
            resolver.ListTakenAsync(claim, cancellation)
        );
        pages.MapPost(UrlTarget.ListPath, ListTargetsAsync);
    }

    private static async Task<List<UrlTarget>> ListTargetsAsync(
        string[] keys,
        RedirectResolver resolver,
        IOptions<SiteOptions> site,
        CancellationToken cancellation
    )
    {
        var targets = new List<UrlTarget>();
        foreach (var key in keys)
            targets.Add(
                PageRoutes.FindSearchEdition(site.Value, key) is null
                    ? await resolver.FindTargetAsync(key, cancellation)
                    : new(key, null) { IsTaken = true }
            );
        return targets;
    }

    private static async ValueTask<object?> RedirectAsync(
        EndpointFilterInvocationContext invocation,
        EndpointFilterDelegate next
    )
    {
        var (context, result) = (invocation.HttpContext, await next(invocation));
        if (result is PageResponse own && context.Request.Headers.ContainsKey(PageHeaderNames.WithoutRedirects))
            return own.Status >= StatusCodes.Status500InternalServerError
                ? own
                : TypedResults.Ok(new UrlState(!RedirectResolver.GivesWay(own), own.Location));
        if (
            result is not PageResponse page
            || !RedirectResolver.GivesWay(page)
            || FormerUrl.ToKey(context.Request.Path.ToUriComponent()) is not { } key
        )
            return result;
        var resolver = context.RequestServices.GetRequiredService<RedirectResolver>();
        var found =
            page.Status == StatusCodes.Status404NotFound
                ? await resolver.ResolveAsync(key, context.RequestAborted)
                : await resolver.FollowAsync([key], context.RequestAborted);
        // Archives come last, so that a section, a page or a redirect with a year as its name keeps its URL.
        if (found is null && page.Status == StatusCodes.Status404NotFound)
            found = await context
                .RequestServices.GetRequiredService<ArchivePages>()
                .FindAsync(key, context.Request.Query, context.RequestAborted);
        // The gateway learns of a withdrawal from this header too.
        return found is null ? page : found with { Article = found.Article ?? page.Article };
    }

    // 204 leaves the request to the page at the path.
    private static async Task<PageResponse> LookUpAsync(
        HttpRequest request,
        RedirectResolver resolver,
        MessagePages messages,
        CancellationToken cancellation
    )
    {
        if (FormerUrl.ToKey(request.Query["url"].ToString()) is not { } key)
            return await messages.NotFoundAsync(cancellation);
        if (await resolver.ResolveAsync(key, cancellation) is { } found)
            return found;
        // The gateway has not asked for the page at this path, and so no filter has seen it.
        if (
            request.Query.ContainsKey("withPath")
            && FormerUrl.Split(key) is (var path, [_, ..])
            && await resolver.ResolveAsync(path, cancellation) is { } byPath
        )
            return byPath;
        // The link to a post that did not move in is dead, and must not pass for the home page.
        return
            FormerUrl.Split(key) is ("/", var parameters)
            && parameters.Any(parameter =>
                parameter.Split('=') is ["p" or "page_id", var id] && id.All(char.IsAsciiDigit)
            )
            ? await messages.NotFoundAsync(cancellation)
            : new PageResponse(StatusCodes.Status204NoContent, "text/plain", []);
    }
}
