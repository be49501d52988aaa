using Broadsheet.Gateway.Responses;
using Broadsheet.Site;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Hosts;

/// <summary>
/// Keeps readers' pages and the staff's apart, if the newsroom has a host name of its own. A script on the former then
/// has another origin than the latter, and gets neither their cookies nor their responses.
/// </summary>
internal sealed class NewsroomHost(SiteHosts hosts, OwnRequests own, IOptions<SiteOptions> site)
{
    /// <summary>Answers a request for a page of the staff at another host name. Null if it may pass.</summary>
    public Task? RedirectStaffPage(HttpContext context) =>
        site.Value.NewsroomAddress is null || IsNewsroom(context) || own.Contains(context)
            ? null
            : Redirect(context, site.Value.NewsroomAddressOf(""));

    /// <summary>Answers a request for a reader's page at the newsroom's host name. Null if it may pass.</summary>
    public Task? RedirectReaderPage(HttpContext context) =>
        // Previews need the site's script and fonts.
        IsNewsroom(context)
        && !context.Request.Path.StartsWithSegments("/assets")
        && context.Request.Path != "/favicon.ico"
            ? Redirect(context, site.Value.AddressOf(""))
            : null;

    // A script can send X-Forwarded-Host, and some proxies pass that on.
    private bool IsNewsroom(HttpContext context) =>
        hosts.Table.GetKind(context.Request.Headers.Host.ToString()) == HostKind.Newsroom
        && hosts.Table.GetKind(context.Request.Headers[ForwardedHeadersDefaults.XOriginalHostHeaderName].ToString())
            is not (HostKind.Main or HostKind.Mirror or HostKind.Former);

    private static Task Redirect(HttpContext context, string origin)
    {
        var request = context.Request;
        if (!HttpMethods.IsGet(request.Method) && !HttpMethods.IsHead(request.Method))
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status421MisdirectedRequest,
                $"Send this request to {origin}."
            );
        var url = new Uri(origin);
        context.Response.Redirect(
            new UriBuilder(url) { Host = url.IdnHost }.Uri.GetLeftPart(UriPartial.Authority)
                + request.Path.ToUriComponent()
                + request.QueryString.ToUriComponent()
        );
        return Task.CompletedTask;
    }
}
