using Broadsheet.Gateway.Responses;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Hosts;

/// <summary>Accepts requests to the site's host names and rejects others with 421 (RFC 9110 section 15.5.20).</summary>
internal sealed partial class HostFilterMiddleware(
    RequestDelegate next,
    SiteHosts hosts,
    IOptions<SiteOptions> site,
    ILogger<HostFilterMiddleware> logger
)
{
    private int hasWarned;

    /// <summary>Accepts or rejects a request by its host name.</summary>
    public Task InvokeAsync(HttpContext context)
    {
        var host = context.Request.Headers.Host.ToString();
        switch (hosts.Table.GetKind(host))
        {
            case HostKind.Main or HostKind.Mirror or HostKind.Newsroom:
                return next(context);
            // Health checks reach this process under any internal name or address.
            case var _ when context.Request.Path.StartsWithSegments("/health"):
                return next(context);
            case HostKind.Any:
                if (hasWarned == 0 && Interlocked.Exchange(ref hasWarned, 1) == 0)
                    Log.AnyHost(logger, host);
                return next(context);
            case HostKind.Former:
                return FormerHost.TryRedirect(context, site.Value) ? Task.CompletedTask : next(context);
            case HostKind.PendingMirror:
                return GatewayResponses.WriteUnavailablePageAsync(context, site.Value);
            default:
                return GatewayResponses.WriteMisdirectedAsync(context, site.Value);
        }
    }

    /// <summary>Answers the challenge of the mirror check, which proves that a mirror leads to this site.</summary>
    public static Task AnswerMirrorChallengeAsync(HttpContext context, SiteHosts hosts)
    {
        var challenge = context.Request.Query["challenge"].ToString();
        if (challenge.Length is < 16 or > 64 || !challenge.All(char.IsAsciiHexDigit))
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status400BadRequest,
                "Give a challenge of 16 to 64 hexadecimal digits: ?challenge=…"
            );
        if (hosts.ComputeProof(challenge, context.Request.Headers.Host.ToString()) is not { } proof)
            return GatewayResponses.WriteProblemAsync(
                context,
                StatusCodes.Status503ServiceUnavailable,
                "This gateway is still starting: try again in a few seconds."
            );
        context.Response.Headers.CacheControl = "no-store";
        context.Response.ContentType = "text/plain";
        return context.Response.WriteAsync(proof);
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Site:Address is not set, so requests to {Host} and any other host name are accepted. "
                + "Set it to the site's main address to reject other names"
        )]
        public static partial void AnyHost(ILogger logger, string host);
    }
}
