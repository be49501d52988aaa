using Broadsheet.Admin.Access;
using Broadsheet.Api;
using Broadsheet.Api.Ops;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Admin.Ops;

/// <summary>
/// Authenticates by an operator's session cookie, or accepts the person whom Newsroom names. Others see the sign-in
/// page.
/// </summary>
internal sealed class OperatorAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    OperatorSessionService sessions,
    IConfiguration configuration
) : ScopeAuthentication(options)
{
    public const string Policy = ApiGroups.OperatorPolicy;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (ApiKeyAuthentication.FindNewsroomKey(Request, configuration) is not null)
            return await Context.AuthenticateAsync(ApiKeyAuthentication.Policy);
        var formToken = Context.Items[OpsRequest.FormTokenItem] = await sessions.GetFormTokenAsync(Context);
        return formToken is null ? AuthenticateResult.NoResult() : Grant(KeyScope.Operate);
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties) =>
        OpsFrame.ShowSignIn(new(Context), problem: null, StatusCodes.Status401Unauthorized).ExecuteAsync(Context);
}
