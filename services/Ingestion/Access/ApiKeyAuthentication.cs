using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Access;

/// <summary>Authenticates by API key. The endpoint finds the key as the feature <see cref="ApiKeyRecord"/>.</summary>
internal sealed class ApiKeyAuthentication(IOptionsMonitor<AuthenticationSchemeOptions> options, ApiKeyVerifier keys)
    : ScopeAuthentication(options)
{
    public const string Policy = "api-key";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var key = await keys.FindAsync(Request.Headers.Authorization, Context.RequestAborted);
        Context.Features.Set(key);
        return key is null ? AuthenticateResult.NoResult() : Grant(key.Scopes);
    }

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
            $"This key has no scope {ScopePolicy.GetScope(Context)}. "
                + "Use a key with it; POST /api/keys or /ops/keys creates one.",
            StatusCodes.Status403Forbidden
        );

    private Task RejectAsync(string detail, int status) =>
        Results.Problem(detail, statusCode: status).ExecuteAsync(Context);
}
