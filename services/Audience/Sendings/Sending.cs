using Broadsheet.Clients.Audience;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>One message to many readers. Its id follows from what it sends, so nothing is ordered twice.</summary>
internal sealed record Sending : IDocument
{
    public static readonly DocumentSchema<Sending> Schema = new(
        "sendings",
        [nameof(State), nameof(NotBefore)],
        [nameof(IsPush), nameof(Due)],
        [nameof(IsPurged)]
    )
    {
        Holds = HeldData.None,
        Merge = (known, _) => known,
    };

    /// <summary>One letter for each story that it can have, see <see cref="Recipient.Stories"/>.</summary>
    public const string StoryLetters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";

    public required string Id { get; init; }

    public required MessageKind Kind { get; init; }

    public bool IsPush { get; init; }

    /// <summary>Whether its story is breaking news.</summary>
    public bool IsBreaking { get; init; }

    public string? Newsletter { get; init; }

    /// <summary>Language of its edition.</summary>
    public required string Language { get; init; }

    /// <summary>Ids of its stories with spaces between them, so that both stores can search for one.</summary>
    public required string Articles { get; init; }

    /// <summary>The section of each story, where recipients choose by section.</summary>
    public IReadOnlyList<string> Sections { get; init; } = [];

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

    public string[] ListArticleIds() => Articles.Split(' ');

    /// <summary>The letters of those of some articles that are its stories.</summary>
    public string ToLetters(IEnumerable<string> articleIds) =>
        string.Concat(
            ListArticleIds()
                .Zip(StoryLetters)
                .Where(story => articleIds.Contains(story.First))
                .Select(story => story.Second)
        );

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
            Counts = null,
        };

    /// <summary>The sending, waiting for a person. A notification is not worth that wait, and is cancelled.</summary>
    public Sending Halt(SendingObstacle obstacle, string? reason = null) =>
        this with
        {
            State = IsPush ? SendingState.Cancelled : SendingState.Paused,
            Obstacle = obstacle,
            Reason = reason,
        };

    public PastIssue ToIssue() =>
        new(Id, Newsletter, Due, Kind == MessageKind.Digest, [.. ListArticleIds().Take(MessageOrder.MaxStories)]);
}
