using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Api;

/// <summary>
/// The responses to a client without a valid key or without the scope, which are the same in all services.
/// </summary>
public abstract class KeyAuthentication(IOptionsMonitor<AuthenticationSchemeOptions> options)
    : ScopeAuthentication(options)
{
    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.Headers.WWWAuthenticate = "Bearer";
        return RejectAsync(
            "Send a key of this site as the header \"Authorization: Bearer KEY\". The first one is in "
                + "the file api-key of the data folder.",
            StatusCodes.Status401Unauthorized
        );
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) =>
        RejectAsync(
            OnBehalfOf.Read(Request) is not null
                ? $"This needs the scope {ScopePolicy.GetScope(Context)}, which the person or the key lacks."
                : $"This key has no scope {ScopePolicy.GetScope(Context)}. "
                    + "Use a key with it; POST /api/keys or /ops/keys creates one.",
            StatusCodes.Status403Forbidden
        );

    protected Task RejectAsync(string detail, int status) =>
        Results.Problem(detail, statusCode: status).ExecuteAsync(Context);
}
