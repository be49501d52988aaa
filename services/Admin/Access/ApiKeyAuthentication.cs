using Broadsheet.Api;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Broadsheet.Admin.Access;

/// <summary>Authenticates by API key. The endpoint finds the key as the feature <see cref="ApiKeyRecord"/>.</summary>
internal sealed class ApiKeyAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ApiKeyVerifier keys,
    IConfiguration configuration,
    IOptions<SiteOptions> site,
    SiteRecords records,
    OutageSignal? outage = null
) : KeyAuthentication(options)
{
    public const string Policy = ApiGroups.KeyPolicy;

    private Problem? refusal;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var person = OnBehalfOf.Read(Request);
        var newsroom = person is null ? null : FindNewsroomKey(Request, configuration);
        if ((newsroom ?? await keys.FindAsync(Request.Headers.Authorization, Context.RequestAborted)) is not { } key)
        {
            // A site that has never reached its database has no key yet, so asking for one would mislead.
            if (outage?.GetReason() is { } reason)
                refusal = new(reason, StatusCodes.Status503ServiceUnavailable);
            return AuthenticateResult.NoResult();
        }
        var taxonomy = site.Value.GetTaxonomy();
        key = key with { Sections = ReusedSection.FollowLimit(key.Sections, key.MadeAt, site.Value, records) };
        person = person is null ? null : person with { Sections = taxonomy.FollowRenames(person.Sections) };
        var caller = OnBehalfOf.FindProblem(Request)
            ?? (person is null ? Result.Success(key) : Delegation.Apply(key, person, isVerified: newsroom is not null));
        refusal = caller.Problem;
        Context.Features.Set(caller.Value);
        if (newsroom is not null)
            Context.Features.Set(person);
        return caller.Ok ? Grant(caller.Value.Scopes) : AuthenticateResult.NoResult();
    }

    // Newsroom calls this service directly. Its key counts for nothing through the gateway, which sets this header, so
    // that a leaked service token opens nothing from outside.
    public static ApiKeyRecord? FindNewsroomKey(HttpRequest request, IConfiguration configuration) =>
        !request.Headers.ContainsKey("X-Forwarded-Host")
        && ServiceToken.DeriveNewsroomKey(configuration) is { } key
        && ApiKeyRecord.ComputeHash(request.Headers.Authorization.ToString())
            == ApiKeyRecord.ComputeHash($"Bearer {key}")
            ? new() { Hash = ApiKeyRecord.ComputeHash(key), MadeAt = DateTimeOffset.UnixEpoch }
            : null;

    protected override Task HandleChallengeAsync(AuthenticationProperties properties) =>
        refusal is null ? base.HandleChallengeAsync(properties) : RejectAsync(refusal.Detail, refusal.Status);
}
