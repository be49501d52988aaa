using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.HttpOverrides;

namespace Broadsheet.Hosting;

/// <summary>Tells a service who the gateway's client is.</summary>
public static class GatewayHeaders
{
    /// <summary>Trusts the gateway's headers from any address, so call it after the check of the token.</summary>
    public static IApplicationBuilder UseGatewayHeaders(this IApplicationBuilder app)
    {
        var options = new ForwardedHeadersOptions { ForwardedHeaders = ForwardedHeaders.All };
        options.KnownProxies.Clear();
        options.KnownIPNetworks.Clear();
        return app.UseForwardedHeaders(options);
    }
}
