using Broadsheet.Contracts;
using Broadsheet.Hosting.Disk;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.People.Account;
using Broadsheet.Newsroom.People.SignIn;
using Microsoft.AspNetCore.Identity;

namespace Broadsheet.Newsroom.People.Passkeys;

/// <summary>Adds a passkey and signs in with one. Each takes two requests: options, then the credential.</summary>
internal sealed class PasskeyCeremonies(
    IPasskeyHandler<Person> handler,
    UserManager<Person> users,
    PasswordConfirmation confirmation,
    PersonFields fields,
    StepTickets tickets,
    SignInThrottle throttle,
    SignInOutcomes outcomes,
    AuditLog audit,
    HttpContext context,
    UiText text
)
{
    private const int MaxPasskeys = 20;
    private const int MaxCredentialLength = 16 * 1024;
    private const string SignInPurpose = "passkey sign-in";

    private Person Person => context.Features.Get<Person>()!;

    private string AddPurpose => $"new passkey {Person.Id} {Person.SecurityStamp}";

    public static void Map(IEndpointRouteBuilder pages)
    {
        var open = pages.MapGroup("/api/sign-in/passkey").AllowAnonymous();
        open.MapPost("/options", (PasskeyCeremonies passkeys) => passkeys.BeginSignInAsync()).AllowDiskReserve();
        open.MapPost("", (PasskeyStep step, PasskeyCeremonies passkeys) => passkeys.SignInAsync(step))
            .AllowDiskReserve();
        var own = pages.MapGroup("/api/account/passkeys").Require(Permissions.Read);
        own.MapPost("/options", (PasskeyStep step, PasskeyCeremonies passkeys) => passkeys.BeginAddingAsync(step))
            .AllowDiskReserve();
        own.MapPost("", (PasskeyStep step, PasskeyCeremonies passkeys) => passkeys.AddAsync(step)).AllowDiskReserve();
    }

    private async Task<IResult> BeginSignInAsync()
    {
        // Without a person the options are the same for everybody, so they tell nothing about accounts.
        var made = await handler.MakeRequestOptionsAsync(null, context);
        return Results.Ok(
            new PasskeyChallenge(made.RequestOptionsJson, tickets.Create(SignInPurpose, made.AssertionState!))
        );
    }

    private async Task<IResult> SignInAsync(PasskeyStep step)
    {
        if (ReadState(SignInPurpose, step) is not { } state)
            return new Problem(text["signIn.expired"]).ToResult();
        var result = await handler.PerformAssertionAsync(
            new()
            {
                HttpContext = context,
                CredentialJson = step.Credential!,
                AssertionState = state,
            }
        );
        // The update stores the signature counter.
        if (
            result is { Succeeded: true, User.IsDisabled: false }
            && await throttle.TrySpendAsync(state)
            && (await users.AddOrUpdatePasskeyAsync(result.User, result.Passkey)).Succeeded
        )
        {
            await outcomes.AcceptAsync(result.User, "passkey");
            return Results.NoContent();
        }
        // Nobody can guess a passkey, so a good one never waits. The limit keeps bad ones from flooding the audit log.
        if (await throttle.BeginAsync(AttemptLimit.ForAddress(context.Connection.RemoteIpAddress)) is { } wait)
        {
            SignInOutcomes.Count("passkey", "throttled");
            return wait.ToResult();
        }
        await outcomes.RejectAsync(result.User, "passkey");
        return new Problem(text["passkey.rejected"]).ToResult();
    }

    private async Task<IResult> BeginAddingAsync(PasskeyStep step)
    {
        if ((CheckNew(step) ?? await confirmation.CheckAsync(step.Password ?? "")) is { } problem)
            return problem.ToResult();
        var entity = new PasskeyUserEntity
        {
            Id = Person.Id,
            Name = Person.Email,
            DisplayName = Person.Name,
        };
        var made = await handler.MakeCreationOptionsAsync(entity, context);
        return Results.Ok(
            new PasskeyChallenge(made.CreationOptionsJson, tickets.Create(AddPurpose, made.AttestationState!))
        );
    }

    private async Task<IResult> AddAsync(PasskeyStep step)
    {
        if (CheckNew(step) is { } problem)
            return problem.ToResult();
        if (ReadState(AddPurpose, step) is not { } state || !await throttle.TrySpendAsync(state))
            return new Problem(text["signIn.expired"]).ToResult();
        var result = await handler.PerformAttestationAsync(
            new()
            {
                HttpContext = context,
                CredentialJson = step.Credential!,
                AttestationState = state,
            }
        );
        if (!result.Succeeded)
            return new Problem(text["passkey.failed"]).ToResult();
        result.Passkey.Name = step.Name!.Trim();
        if (!(await users.AddOrUpdatePasskeyAsync(Person, result.Passkey)).Succeeded)
            return new Problem(text["account.conflict"], StatusCodes.Status409Conflict).ToResult();
        await audit.RecordAsync(Person.ToActor(), "account.passkeyAdded", result.Passkey.Name);
        return Results.NoContent();
    }

    private Problem? CheckNew(PasskeyStep step) =>
        Person.Passkeys.Count >= MaxPasskeys
            ? new(text["passkey.tooMany", MaxPasskeys])
            : fields.CheckName(step.Name?.Trim() ?? "");

    private string? ReadState(string purpose, PasskeyStep step) =>
        step.Credential is { Length: > 0 and <= MaxCredentialLength } ? tickets.Read(purpose, step.Ticket) : null;

    /// <summary>The options for the browser as JSON, and the ticket that comes back with the credential.</summary>
    internal sealed record PasskeyChallenge(string Options, string Ticket);

    /// <summary>The fields of any of the requests.</summary>
    internal sealed record PasskeyStep(string? Name, string? Password, string? Ticket, string? Credential);
}
