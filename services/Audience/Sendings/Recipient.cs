using Broadsheet.Audience.Readers;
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
/// <param name="Stories">The stories that it has, as <see cref="Sending.ToLetters"/>.</param>
internal sealed record Recipient(string Id, string SendingId, RecipientState State, DateTimeOffset Time, string Stories)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentField<Recipient, string?> ByDomainKey = new(recipient => recipient.DomainKey);
    public static readonly DocumentField<Recipient, bool?> ByIsSaved = new(recipient => recipient.IsSaved);
    public static readonly DocumentField<Recipient, SkipReason?> BySkipReason = new(recipient => recipient.SkipReason);
    public static readonly DocumentField<Recipient, string> BySendingId = new(recipient => recipient.SendingId);
    public static readonly DocumentField<Recipient, RecipientState> ByState = new(recipient => recipient.State);
    public static readonly DocumentField<Recipient, string> ByStories = new(recipient => recipient.Stories);
    public static readonly DocumentField<Recipient, DateTimeOffset> ByTime = new(recipient => recipient.Time);

    public static readonly DocumentSchema<Recipient> Schema = new("recipients", [BySendingId, ByState, ByTime])
    {
        AddedIndexes =
        [
            [ByDomainKey, ByState],
        ],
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

    private static readonly TimeSpan FirstPause = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    /// <summary>See <see cref="GetDomainKey"/>; null for a device, and before release 0.6.</summary>
    public string? DomainKey { get; init; }

    /// <summary>Whether a person has had it sent again after it was refused.</summary>
    public bool? IsResent { get; init; }

    public int Deferrals { get; init; }

    /// <summary>The words of the relay or of a bounce at its last failure, without any address.</summary>
    public string? Reply { get; init; }

    /// <summary>Whether the relay took other readers' mail when it gave that reply.</summary>
    public bool? IsSingledOut { get; init; }

    /// <summary>The hash of the last report of its bounce, which may arrive again after it was sent anew.</summary>
    public string? BounceKey { get; init; }

    /// <summary>
    /// True if it was only written to a file. Its state is then <see cref="RecipientState.Refused"/>, because release
    /// 0.4 could not read a further one.
    /// </summary>
    public bool? IsSaved { get; init; }

    /// <summary>Set if it was left out. Its state is then <see cref="RecipientState.Refused"/>.</summary>
    public SkipReason? SkipReason { get; init; }

    public static DocumentQuery<Recipient> SelectLimited(string sendingId, IEnumerable<SendingCandidate> devices) =>
        new(
            Recipient.ById.In(devices.Select(device => CreateId(sendingId, device.Id)).ToList()),
            BySkipReason.Is(Sendings.SkipReason.DailyLimit)
        );

    public static DocumentQuery<Recipient> SelectSaved(string sendingId) =>
        Select(sendingId, RecipientState.Refused, ByIsSaved.Is(true));

    /// <summary>Stands for a domain within a sending. It is a hash, because a domain can name a person.</summary>
    public static string GetDomainKey(string sendingId, string domain) => Secrets.Hash($"{sendingId} {domain}")[..16];

    /// <summary>Selects a sending's mails that a domain has refused, for good or so far.</summary>
    public static DocumentQuery<Recipient> SelectRefused(string sendingId, string domain) =>
        new(
            ByDomainKey.Is(GetDomainKey(sendingId, domain)),
            ByState.In([RecipientState.Refused, RecipientState.Waiting])
        );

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
    public Recipient Record(MailResult result, DateTimeOffset now) =>
        this with
        {
            State = result.Outcome switch
            {
                MailOutcome.Accepted => RecipientState.Accepted,
                MailOutcome.Saved => RecipientState.Refused,
                MailOutcome.Unknown => RecipientState.Unknown,
                _ => RecipientState.Waiting,
            },
            Time = now,
            Reply = result.Reason,
            IsSaved = result.Outcome == MailOutcome.Saved ? true : null,
            IsSingledOut = null,
        };

    public Recipient Defer(DateTimeOffset now) =>
        this with
        {
            Time = now + Backoff.GetPause(Deferrals + 1, FirstPause, LongestPause),
            Deferrals = Deferrals + 1,
        };
}
