using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Mail;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>One reader's or device's message of a sending. It is on disk before the message leaves.</summary>
/// <param name="Id">See <see cref="CreateId"/>.</param>
/// <param name="SendingId">Id of the sending.</param>
/// <param name="State">Its state.</param>
/// <param name="Time">Time of its last change; while it waits, of its next attempt.</param>
/// <param name="Stories">The stories that it has, as <see cref="Sending.StoryLetters"/>.</param>
internal sealed record Recipient(string Id, string SendingId, RecipientState State, DateTimeOffset Time, string Stories)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<Recipient, bool?> ByIsSaved = new(recipient => recipient.IsSaved);
    public static readonly DocumentField<Recipient, string> BySendingId = new(recipient => recipient.SendingId);
    public static readonly DocumentField<Recipient, RecipientState> ByState = new(recipient => recipient.State);
    public static readonly DocumentField<Recipient, string> ByStories = new(recipient => recipient.Stories);
    public static readonly DocumentField<Recipient, DateTimeOffset> ByTime = new(recipient => recipient.Time);

    public static readonly DocumentSchema<Recipient> Schema = new("recipients", [BySendingId, ByState, ByTime])
    {
        Holds = HeldData.None,
        Merge = (known, _) => known,
    };

    /// <summary>Time after the end of a sending for which a correction finds its recipients.</summary>
    public static readonly TimeSpan Lifetime = TimeSpan.FromDays(30);

    /// <summary>The states in which the reader has the message, or may have it.</summary>
    public static readonly RecipientState[] Reached =
    [
        RecipientState.Accepted,
        RecipientState.Claimed,
        RecipientState.Unknown,
    ];

    // With these pauses, the last attempt is about five hours after the first.
    private const int MaxDeferrals = 7;
    private static readonly TimeSpan FirstPause = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(3);

    public int Deferrals { get; init; }

    /// <summary>Time at which the relay last rejected it.</summary>
    public DateTimeOffset? Rejected { get; init; }

    /// <summary>
    /// True if it was only written to a file. Its state is then <see cref="RecipientState.Refused"/>, because release
    /// 0.4 could not read a further one.
    /// </summary>
    public bool? IsSaved { get; init; }

    public static DocumentQuery<Recipient> SelectSaved(string sendingId) =>
        Select(sendingId, RecipientState.Refused, ByIsSaved.Is(true));

    public static string CreateId(string sendingId, string readerId) => $"{sendingId}.{readerId}";

    public static DocumentQuery<Recipient> Select(string sendingId, params DocumentCondition<Recipient>[] conditions) =>
        new([BySendingId.Is(sendingId), .. conditions]);

    public static DocumentQuery<Recipient> Select(
        string sendingId,
        RecipientState state,
        params DocumentCondition<Recipient>[] conditions
    ) => Select(sendingId, [ByState.Is(state), .. conditions]);

    public string GetReaderId() => Id[(SendingId.Length + 1)..];

    /// <summary>The record after an attempt. Only a message that has certainly not left waits for another.</summary>
    public Recipient Record(MailOutcome outcome, DateTimeOffset now) =>
        outcome switch
        {
            MailOutcome.Accepted => this with { State = RecipientState.Accepted, Time = now },
            MailOutcome.Saved => this with { State = RecipientState.Refused, Time = now, IsSaved = true },
            MailOutcome.Unknown => this with { State = RecipientState.Unknown, Time = now },
            MailOutcome.Unreachable => this with { State = RecipientState.Waiting, Time = now },
            MailOutcome.Rejected => this with { State = RecipientState.Waiting, Time = now, Rejected = now },
            MailOutcome.Deferred when Deferrals + 1 < MaxDeferrals => this with
            {
                State = RecipientState.Waiting,
                Time = now + Backoff.GetPause(Deferrals + 1, FirstPause, LongestPause),
                Deferrals = Deferrals + 1,
            },
            _ => this with { State = RecipientState.Refused, Time = now },
        };
}
