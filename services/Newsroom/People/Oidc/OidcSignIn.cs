using System.Security.Claims;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Links;
using Broadsheet.Newsroom.People.SignIn;
using Broadsheet.Stores.Documents;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Oidc;

/// <summary>
/// Finds the person whom the provider has identified: the first time by a verified e-mail address, then by subject.
/// Only people who exist or are invited get in.
/// </summary>
internal sealed partial class OidcSignIn(
    DocumentCollection<Person> people,
    UserManager<Person> users,
    OneTimeLinks links,
    RemovedKeys removedKeys,
    PersonFields fields,
    SignInOutcomes outcomes,
    AuditLog audit,
    UiText text,
    ILogger<OidcSignIn> logger
)
{
    public async Task<IResult> CompleteAsync(ClaimsPrincipal identity, string? returnUrl)
    {
        var claim = identity.FindFirst("sub")!;
        var subject = $"{claim.Issuer} {claim.Value}";
        var known = await people.ListAsync(new(Person.ByOidcSubject.Is(subject)) { IsScan = true }, default);
        var person = known is [var linked, ..] ? linked : await LinkAsync(identity, subject);
        if (person is not { IsDisabled: false } || person.OidcSubject != subject)
        {
            LogRejection(logger, ExplainRejection(identity, person));
            await outcomes.RejectAsync(person, "oidc");
            return PageResults.Render<SignInPage>(new { Error = text["signIn.oidcUnknown"] }, 403);
        }
        await outcomes.AcceptAsync(person, "oidc");
        return Results.Redirect(ReturnUrl.Sanitize(returnUrl));
    }

    /// <summary>The page for a provider that is down, or whose response is not valid.</summary>
    public IResult Fail(Exception? reason, int status)
    {
        LogFailure(logger, reason?.GetBaseException().Message);
        SignInOutcomes.Count("oidc", "rejected");
        return PageResults.Render<SignInPage>(new { Error = text["signIn.oidcFailed"] }, status);
    }

    // Entra ID has no email_verified. Its optional claim xms_edov says that the user's organisation owns the domain.
    private static bool HasVerifiedEmail(ClaimsPrincipal identity) =>
        (identity.FindFirstValue("email_verified") ?? identity.FindFirstValue("xms_edov"))?.ToLowerInvariant()
            is "true"
                or "1";

    private static string ExplainRejection(ClaimsPrincipal identity, Person? person) =>
        person switch
        {
            { IsDisabled: true } => "the person is disabled.",
            not null => "the person with this e-mail address is linked to another account at a provider.",
            _ when identity.FindFirst("email") is null => "the provider sent no claim email.",
            _ when !HasVerifiedEmail(identity) => "the provider sent neither email_verified nor xms_edov as true.",
            _ => "no person or invitation has this e-mail address.",
        };

    private async Task<Person?> LinkAsync(ClaimsPrincipal identity, string subject)
    {
        var email = identity.FindFirstValue("email") ?? "";
        if (!HasVerifiedEmail(identity) || fields.CheckEmail(email) is not null)
            return null;
        var id = Person.DeriveId(email);
        if (
            await links.FindInvitationAsync(id) is { } link
            && !await removedKeys.ContainsAsync(link.IssuerId)
            && await links.TryRedeemAsync(link)
        )
        {
            var name = identity.FindFirstValue("name")?.Trim() ?? "";
            var fallback = string.Concat(email.Split('@')[0].Take(PersonFields.MaxName));
            var invited = link.CreatePerson(email, fields.CheckName(name) is null ? name : fallback);
            if ((await users.CreateAsync(invited)).Succeeded)
                await audit.RecordAsync(invited.ToActor(), "person.joined", email, invited.PageUrl);
        }
        return await people.EditAsync(id, person => person with { OidcSubject = person.OidcSubject ?? subject });
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A sign-in by OpenID Connect failed: {Reason}")]
    private static partial void LogFailure(ILogger logger, string? reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Rejected a sign-in by OpenID Connect: {Reason}")]
    private static partial void LogRejection(ILogger logger, string reason);
}
