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
    : IDocument
{
    public static readonly DocumentSchema<Recipient> Schema = new(
        "recipients",
        [nameof(SendingId), nameof(State), nameof(Time)]
    )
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

    public static string CreateId(string sendingId, string readerId) => $"{sendingId}.{readerId}";

    public static DocumentQuery Select(string sendingId, params (string, Comparison, object?)[] conditions) =>
        new([(nameof(SendingId), Comparison.Equal, sendingId), .. conditions]);

    public static DocumentQuery Select(
        string sendingId,
        RecipientState state,
        params (string, Comparison, object?)[] conditions
    ) => Select(sendingId, [(nameof(State), Comparison.Equal, state), .. conditions]);

    public string GetReaderId() => Id[(SendingId.Length + 1)..];

    /// <summary>The record after an attempt. Only a message that has certainly not left waits for another.</summary>
    public Recipient Record(MailOutcome outcome, DateTimeOffset now) =>
        outcome switch
        {
            MailOutcome.Accepted => this with { State = RecipientState.Accepted, Time = now },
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
