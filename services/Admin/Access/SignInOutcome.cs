namespace Broadsheet.Admin.Access;

/// <summary>Outcome of an attempt to sign in.</summary>
internal enum SignInOutcome
{
    Done,
    WrongKey,
    TooManyAttempts,
}
