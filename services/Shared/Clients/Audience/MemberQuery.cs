namespace Broadsheet.Clients.Audience;

/// <summary>Selects members. An empty field selects all.</summary>
/// <param name="Email">Any part of the address.</param>
/// <param name="Tier">Id of a tier that they hold now.</param>
/// <param name="Status">One of <see cref="Statuses"/>.</param>
/// <param name="After">The <see cref="MemberList.Next"/> of the page before.</param>
public sealed record MemberQuery(string? Email = null, string? Tier = null, string? Status = null, string? After = null)
{
    /// <summary>Pays for a tier at Stripe.</summary>
    public const string Paying = "paying";

    /// <summary>Has a tier without paying there.</summary>
    public const string Granted = "granted";

    /// <summary>Has no tier.</summary>
    public const string Free = "free";

    public static IReadOnlyList<string> Statuses { get; } = [Paying, Granted, Free];
}
