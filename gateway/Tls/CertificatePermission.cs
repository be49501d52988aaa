using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Responses;

namespace Broadsheet.Gateway.Tls;

/// <summary>
/// Tells a proxy whether to obtain a certificate for a domain: the <c>ask</c> endpoint of Caddy's on-demand TLS.
/// </summary>
internal static class CertificatePermission
{
    /// <summary>Below <c>/health</c>, because the proxy asks under the gateway's internal name.</summary>
    public const string EndpointPath = "/health/certificate";

    /// <summary>
    /// Answers 200 for the site's URLs, with the newsroom's and enabled mirrors, if they are https; else 404.
    /// </summary>
    public static Task AnswerAsync(HttpContext context, SiteHosts hosts)
    {
        context.Response.Headers.CacheControl = "no-store";
        var host = hosts.Table.FindHost(context.Request.Query["domain"].ToString());
        return host is { SecureAddress: not null, Kind: not HostKind.Unknown }
            ? Task.CompletedTask
            : GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status404NotFound,
                "This domain is neither the https URL in Site__Address nor that of an enabled mirror."
            );
    }
}
