using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Api;

/// <summary>
/// Accepts the <see cref="ForwardedCaller"/> of a request that has passed the check of the service token.
/// </summary>
internal sealed class ForwardedKeyAuthentication(IOptionsMonitor<AuthenticationSchemeOptions> options)
    : KeyAuthentication(options)
{
    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (ForwardedCaller.Read(Request) is not { } caller)
            return Task.FromResult(AuthenticateResult.NoResult());

        Context.Features.Set(caller.Key);
        Context.Features.Set(caller.Person);
        return Task.FromResult(Grant(caller.Key.Scopes));
    }
}
