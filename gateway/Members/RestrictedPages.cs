using Broadsheet.Contracts;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Limits;
using Broadsheet.Site.Members;
using Broadsheet.Site.Newsletters;
using Microsoft.AspNetCore.WebUtilities;

namespace Broadsheet.Gateway.Members;

/// <summary>Chooses the variant of a restricted page by the request's cookie or gift link.</summary>
internal sealed class RestrictedPages(PageCache cache, AccessCache access, ClientLimits limits, SiteHosts hosts)
{
    /// <summary>The page for this reader in place of a teaser; null if the client has reached its rate limit.</summary>
    public async ValueTask<CacheResult?> ChooseAsync(HttpContext context, string target, CacheResult teaser)
    {
        var isUnchecked = false;
        var refusal = PageVariant.Teaser;
        foreach (var query in new[] { ReadSession(context.Request), ReadGift(context.Request) })
        {
            if (query is null)
                continue;
            // A remembered no is asked again, because the reader may just have paid through another gateway.
            if (access.FindFresh(query) is var held && !Opens(held, teaser.Page))
            {
                if (!limits.Allows(context, RateLimitKind.ColdPage))
                    return null;
                held = await access.RenewAsync(query);
            }
            isUnchecked |= held is null;
            if (query.Session is not null && held?.Levels is [_, ..])
                refusal = PageVariant.SignedIn;
            if (query.Gift is not null && held?.Levels is [])
                refusal = PageVariant.EndedGift;
            if (!Opens(held, teaser.Page))
                continue;
            var whole = await GetAsync(context, query.Gift is null ? PageVariant.Whole : PageVariant.Gift, target);
            // The whole page may be newer than the teaser, and admit fewer readers.
            if (whole is not { } found || Opens(held, found.Page))
                return whole;
        }
        if (isUnchecked)
            return await GetAsync(context, PageVariant.Outage, target);
        var offer = refusal == PageVariant.Teaser ? null : await GetAsync(context, refusal, target);
        return offer?.Page?.RestrictedTo is null ? teaser : offer;
    }

    /// <summary>Middleware. A reader who uses an account page may have signed out or cancelled.</summary>
    public Task WatchAccountPagesAsync(HttpContext context, RequestDelegate next)
    {
        if (context.Request.Path.StartsWithSegments(AccountPaths.Root) && ReadSession(context.Request) is { } session)
            context.Response.OnStarting(() =>
            {
                access.Expire(session);
                // Without Audience the session cannot end, but the next user of this browser must not inherit it.
                if (
                    context is
                    { Request: { Method: "POST", Path.Value: AccountPaths.SignOut }, Response.StatusCode: >= 500 }
                )
                    context.Response.Cookies.Delete(
                        ReaderCookie.GetName(context.Request.IsHttps),
                        new() { Secure = context.Request.IsHttps }
                    );
                return Task.CompletedTask;
            });
        return next(context);
    }

    /// <summary>Carries a gift link over the site's own redirects, and keeps its page from search engines.</summary>
    public static void KeepGift(HttpContext context)
    {
        if (ReadGift(context.Request)?.Gift is not { } token)
            return;
        var headers = context.Response.Headers;
        context.Response.OnStarting(() =>
        {
            if (headers.Location is [['/', ..] path])
                headers.Location = QueryHelpers.AddQueryString(path, AccessQuery.GiftParameter, token);
            headers["X-Robots-Tag"] = "noindex";
            // A CDN may ignore the query, and would give this response to everybody.
            headers.CacheControl = "private, no-store";
            headers.Remove("CDN-Cache-Control");
            headers.Remove("Surrogate-Control");
            return Task.CompletedTask;
        });
    }

    private static bool Opens(ReaderAccess? held, RenderedPage? page) =>
        page?.RestrictedTo is not { } admitted
        || (
            held is not null
            && AccessLevels.Admit(admitted, held.Levels)
            && (held.ArticleId is null || ArticleTag.FromId(held.ArticleId) == page.MainArticle?.Tag)
        );

    private async ValueTask<CacheResult?> GetAsync(HttpContext context, PageVariant variant, string target)
    {
        var key = VariantKey.Create(variant, target);
        if (cache.TryServe(key, out var cached))
            return cached;
        return limits.Allows(context, RateLimitKind.ColdPage)
            ? await cache.GetPageAsync(key, context.RequestAborted)
            : null;
    }

    // Others may run a mirror, so it takes no session.
    private AccessQuery? ReadSession(HttpRequest request) =>
        request.Cookies[ReaderCookie.GetName(request.IsHttps)] is { Length: > 0 and <= AccessQuery.MaxLength } session
        && hosts.Table.FindHost(request.Host.Value).Kind != HostKind.Mirror
            ? new(session, null)
            : null;

    private static AccessQuery? ReadGift(HttpRequest request) =>
        request.QueryString.HasValue
        && request.Query[AccessQuery.GiftParameter] is [{ Length: > 0 and <= AccessQuery.MaxLength } token]
            ? new(null, token)
            : null;
}
