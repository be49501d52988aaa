using Broadsheet.Site;
using Broadsheet.Site.Addresses;
using Microsoft.AspNetCore.Http.Extensions;

namespace Broadsheet.Gateway.Hosts;

/// <summary>Leads readers from a former address of the site to the present one.</summary>
internal static class FormerHost
{
    /// <summary>
    /// False if the request is to be served where it is. Neither a one-click unsubscription (RFC 8058, section 3.1) nor
    /// Stripe's webhook follows a redirect, and API clients drop their key when they do.
    /// </summary>
    public static bool TryRedirect(HttpContext context, SiteOptions site)
    {
        var request = context.Request;
        var isRead = HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);
        if (!isRead || request.Path.StartsWithSegments("/api"))
            return false;

        // A service worker takes a redirect for a block if its list is redirected too.
        if (request.Path == MirrorList.Path)
            return false;
        var isConfirmed = site.GetAddresses().IsOriginal;
        var url = new Uri(site.Address);
        var origin = new UriBuilder(url) { Host = url.IdnHost }.Uri.GetLeftPart(UriPartial.Authority);
        context.Response.Redirect(origin + request.GetEncodedPathAndQuery(), permanent: isConfirmed);
        // Browsers would keep it for ever, and a site may move back.
        context.Response.Headers.CacheControl = isConfirmed ? "max-age=3600" : "no-store";
        return true;
    }
}
