namespace Broadsheet.Audience.Members;

/// <summary>A row of a list of members.</summary>
/// <param name="Line">Its line in the file.</param>
/// <param name="Email">The address in lower case.</param>
/// <param name="WantsMail">Whether it gets any newsletter.</param>
/// <param name="Customers">Ids of its customers at Stripe.</param>
/// <param name="Terms">Its tiers.</param>
/// <param name="Joined">Time of its sign-up; null if the file does not say.</param>
internal sealed record GhostMember(
    long Line,
    string Email,
    bool WantsMail,
    IReadOnlyList<string> Customers,
    ImportedRow Terms,
    DateTimeOffset? Joined
)
{
    /// <summary>Whether it has a tier, although it neither pays nor is marked as complimentary or a gift.</summary>
    public bool IsUnexplained { get; init; }
}
