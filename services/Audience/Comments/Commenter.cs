using Broadsheet.Contracts;
using Broadsheet.Hosting.People;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>A member's name for comments, and the measures of editors.</summary>
/// <param name="Id">Id of the member who got the record.</param>
internal sealed record Commenter(string Id) : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Commenter, string?> ByMemberId = new(commenter => commenter.MemberId);
    public static readonly DocumentField<Commenter, string?> ByMailbox = new(commenter => commenter.Mailbox);

    public static readonly DocumentSchema<Commenter> Schema = new("commenters", [ByMemberId], [ByMailbox])
    {
        Holds = HeldData.Person,
        People =
        [
            new(
                PersonKind.Reader,
                person => new(ByMemberId.Is(person.AccountId)),
                // No later account has the same id.
                _ => DateTimeOffset.MinValue,
                commenter => new
                {
                    commenter.Name,
                    commenter.IsWatched,
                    commenter.Ban,
                }
            )
            {
                Anonymise = (commenter, time) => commenter.Erase(time),
                Transfer = (commenter, to, time) =>
                    commenter with
                    {
                        MemberId = to.AccountId,
                        Changed = RecordKeys.Advance(commenter.Changed, time),
                    },
            },
        ],
        RetentionReason = "A running ban keeps the hash of the mailbox, or an erasure would end it.",
        Merge = (known, restored) =>
            (known.MemberId is null, restored.MemberId is null) switch
            {
                (true, false) => known,
                (false, true) => restored,
                _ => restored.Changed > known.Changed ? restored : known,
            },
    };

    /// <summary>Differs from the id after accounts were merged; null once the member is erased.</summary>
    public string? MemberId { get; init; }

    public string Name { get; init; } = "";

    /// <summary>Whether all new comments wait for an editor.</summary>
    public bool IsWatched { get; init; }

    public CommentBan? Ban { get; init; }

    /// <summary>The hash of the banned mailbox, so that a new account there is banned too.</summary>
    public string? Mailbox { get; init; }

    public DateTimeOffset Changed { get; init; } = DateTimeOffset.UnixEpoch;

    public CommentBan? FindBan(DateTimeOffset now) => Ban?.IsRunning(now) == true ? Ban : null;

    private Commenter Erase(DateTimeOffset time) =>
        new(Id)
        {
            Ban = FindBan(time),
            Mailbox = FindBan(time) is null ? null : Mailbox,
            Changed = RecordKeys.Advance(Changed, time),
        };
}
