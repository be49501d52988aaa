using Broadsheet.Ingestion.Access;
using Broadsheet.Site;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Admin.Ops;

/// <summary>Authenticates by an operator's session cookie. Others see the sign-in page.</summary>
internal sealed class OperatorAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    OperatorSessionService sessions,
    IOptions<SiteOptions> site
) : ScopeAuthentication(options)
{
    public const string Policy = "operator";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var formToken = Context.Items[OpsRoutes.FormTokenItem] = await sessions.GetFormTokenAsync(Context);
        return formToken is null ? AuthenticateResult.NoResult() : Grant(KeyScope.Operate);
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties) =>
        OpsRoutes.RenderSignIn(site, problem: null, StatusCodes.Status401Unauthorized).ExecuteAsync(Context);
}
