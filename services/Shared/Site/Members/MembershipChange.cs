namespace Broadsheet.Site.Members;

/// <summary>A change of an account, for webhooks. It has no address, since their messages are logged.</summary>
/// <param name="Id">The same in every repetition.</param>
/// <param name="Type">One of <see cref="Types"/>.</param>
/// <param name="Time">Time of the change.</param>
/// <param name="MemberId">Id of the member.</param>
/// <param name="Tiers">Ids of the tiers that the member has now.</param>
public sealed record MembershipChange(
    string Id,
    string Type,
    DateTimeOffset Time,
    string MemberId,
    IReadOnlyList<string> Tiers
)
{
    /// <summary>The internal endpoint of Webhooks, which takes a list.</summary>
    public const string Path = "/modules/webhooks/members";

    public const string Created = "member.created";
    public const string Joined = "member.joined";
    public const string Changed = "member.changed";
    public const string Left = "member.left";
    public const string Erased = "member.erased";

    public static IReadOnlyList<string> Types { get; } = [Created, Joined, Changed, Left, Erased];
}
