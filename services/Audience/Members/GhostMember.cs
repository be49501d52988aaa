namespace Broadsheet.Audience.Members;

/// <summary>A row of Ghost's list of members.</summary>
/// <param name="Line">Its line in the file.</param>
/// <param name="Email">The address in lower case.</param>
/// <param name="WantsMail">Whether it gets any newsletter.</param>
/// <param name="CustomerId">Id of its customer at Stripe; null if it has none.</param>
/// <param name="GivenTiers">Ids of the tiers for which it does not pay at Stripe.</param>
/// <param name="IsGift">Whether somebody else has paid for those, so that they end.</param>
/// <param name="Joined">Time of its sign-up; null if the file does not say.</param>
internal sealed record GhostMember(
    long Line,
    string Email,
    bool WantsMail,
    string? CustomerId,
    IReadOnlyList<string> GivenTiers,
    bool IsGift,
    DateTimeOffset? Joined
);
