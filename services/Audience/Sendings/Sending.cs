using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>One message to many readers. Its id follows from what it sends, so nothing is ordered twice.</summary>
internal sealed record Sending : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<Sending, SendingObstacle?> ByObstacle = new(sending => sending.Obstacle);
    public static readonly DocumentField<Sending, DateTimeOffset> ByDue = new(sending => sending.Due);
    public static readonly DocumentField<Sending, bool> ByIsBegun = new(sending => sending.IsBegun);
    public static readonly DocumentField<Sending, bool> ByIsPurged = new(sending => sending.IsPurged);
    public static readonly DocumentField<Sending, bool> ByIsPush = new(sending => sending.IsPush);
    public static readonly DocumentField<Sending, string> ByLanguage = new(sending => sending.Language);
    public static readonly DocumentField<Sending, string?> ByNewsletter = new(sending => sending.Newsletter);
    public static readonly DocumentField<Sending, DateTimeOffset> ByNotBefore = new(sending => sending.NotBefore);
    public static readonly DocumentField<Sending, SendingState> ByState = new(sending => sending.State);

    public static readonly ListIndex<Sending> ByStory = new("story", sending => sending.ListArticleIds());

    public static readonly DocumentSchema<Sending> Schema = new(
        "sendings",
        [ByState, ByNotBefore],
        [ByIsPush, ByDue, Sending.ById],
        [ByIsPurged]
    )
    {
        Lists = [ByStory],
        Retry = new(
            time => new(ByState.Is(SendingState.Active), ByNotBefore.GreaterThan(time)),
            (sending, now) => sending.MakeDue(now)
        ),
        Holds = HeldData.None,
        Merge = (known, _) => known,
    };

    private const string StoryLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    public required string Id { get; init; }

    public required MessageKind Kind { get; init; }

    public bool IsPush { get; init; }

    /// <summary>Whether its story is breaking news.</summary>
    public bool IsBreaking { get; init; }

    public string? Newsletter { get; init; }

    /// <summary>Language of its edition.</summary>
    public required string Language { get; init; }

    /// <summary>Ids of its stories with spaces between them, as release 0.4 stores them.</summary>
    public required string Articles { get; init; }

    /// <summary>The section of each story, where recipients choose by section.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

    /// <summary>Its time. That of a notification of breaking news is the time of the marking.</summary>
    public DateTimeOffset Due { get; init; }

    /// <summary>For a correction, the time of the first sending that had its story.</summary>
    public DateTimeOffset? FirstSent { get; init; }

    /// <summary>Time of its next step. It is before <see cref="Due"/> while an embargo may end early.</summary>
    public DateTimeOffset NotBefore { get; init; }

    /// <summary>Time of its last progress, or of the last order of a person.</summary>
    public DateTimeOffset Moved { get; init; }

    public SendingState State { get; init; }

    public SendingObstacle? Obstacle { get; init; }

    public string? Reason { get; init; }

    public SendingNotice? Notice { get; init; }

    /// <summary>See <see cref="RefusalJudge.PassingReplies"/>.</summary>
    public IReadOnlyList<string> RelayReplies { get; init; } = [];

    public bool HasMassBounce { get; init; }

    public IReadOnlyList<BlockedDomain> BlockedDomains { get; init; } = [];

    /// <summary>Whether it was ordered to go out at once, so that it has no schedule to wait for.</summary>
    public bool IsImmediate { get; init; }

    /// <summary>Id of the scheduled change for which it waits.</summary>
    public string? PlanId { get; init; }

    /// <summary>The <see cref="ArticleTimeline.StoppedVersion"/> at the order; null until Storage has told.</summary>
    public int? StoppedVersion { get; init; }

    /// <summary>See <see cref="MessageOrder.MinVersion"/>.</summary>
    public int MinVersion { get; init; }

    /// <summary>See <see cref="MessageOrder.NoteTime"/>.</summary>
    public DateTimeOffset? NoteTime { get; init; }

    /// <summary>For a digest, the end of the period that it covers.</summary>
    public DateTimeOffset? Until { get; init; }

    public bool IsBegun { get; init; }

    /// <summary>
    /// The id up to which all readers have been looked at. It only saves time: the records of the
    /// recipients decide who gets a message.
    /// </summary>
    public string Cursor { get; init; } = "";

    /// <summary>Whether all readers have been looked at, so that only retries are left.</summary>
    public bool IsListed { get; init; }

    public long Total { get; init; }

    /// <summary>The final counts; null until they are known.</summary>
    public RecipientCounts? Counts { get; init; }

    /// <summary>Whether the records of its recipients are deleted.</summary>
    public bool IsPurged { get; init; }

    public static DocumentQuery<Sending> SelectDue(bool isPush, DateTimeOffset until) =>
        new(ByState.Is(SendingState.Active), ByNotBefore.AtMost(until), ByIsPush.Is(isPush)) { OrderBy = ByNotBefore };

    public string[] ListArticleIds() => Articles.Split(' ');

    /// <summary>The letters of those of some articles that are its stories.</summary>
    public string ToLetters(IEnumerable<string> articleIds) =>
        string.Concat(
            ListArticleIds()
                .Index()
                .Where(story => articleIds.Contains(story.Item))
                .Select(story => GetLetter(story.Index))
        );

    /// <summary>For a correction, the fingerprint of its <see cref="CorrectionKey"/>.</summary>
    public string? GetFingerprint() => Kind == MessageKind.Correction ? Id[^CorrectionKey.FingerprintLength..] : null;

    public bool IsOpen() => State is SendingState.Active or SendingState.Paused;

    /// <summary>The sending, to go on at a time.</summary>
    public Sending Activate(DateTimeOffset time) =>
        this with
        {
            State = SendingState.Active,
            Due = IsBegun ? Due : time,
            NotBefore = time,
            Moved = time,
            Obstacle = null,
            Reason = null,
            Notice = null,
            Counts = null,
        };

    /// <summary>The sending, waiting for a person. A notification is not worth that wait, and is cancelled.</summary>
    public Sending Halt(SendingObstacle? obstacle, string? reason = null) =>
        this with
        {
            State = IsPush ? SendingState.Cancelled : SendingState.Paused,
            Obstacle = obstacle,
            Reason = reason,
            Notice = null,
        };

    public PastIssue ToIssue() =>
        new(Id, Newsletter, Due, Kind == MessageKind.Digest, [.. ListArticleIds().Take(MessageOrder.MaxStories)]);

    // A schedule and a daily quota are good reasons for a long wait.
    private Sending MakeDue(DateTimeOffset now)
    {
        var isScheduled = !IsBegun && !IsImmediate;
        var awaitsQuota = Notice == SendingNotice.Throttled && NotBefore <= now.AddDays(1);
        return isScheduled || awaitsQuota ? this : Activate(now);
    }

    // The block of Chinese characters has a letter for every further story.
    private static char GetLetter(int index) =>
        index < StoryLetters.Length ? StoryLetters[index] : (char)('\u4E00' + index);
}
