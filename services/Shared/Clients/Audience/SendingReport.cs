using Broadsheet.Site.Newsletters;

namespace Broadsheet.Clients.Audience;

/// <summary>One newsletter mail or push notification to many readers, and its progress.</summary>
public sealed record SendingReport
{
    /// <summary>Names the sending in <c>/api/sendings/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The content that it sends, such as one article or a digest.</summary>
    public required MessageKind Kind { get; init; }

    /// <summary>Whether it sends notifications, not mail.</summary>
    public bool IsPush { get; init; }

    /// <summary>Id of its newsletter; absent for a correction or a notification.</summary>
    public string? Newsletter { get; init; }

    /// <summary>Ids of the articles that it contains.</summary>
    public required IReadOnlyList<string> ArticleIds { get; init; }

    /// <summary>Time at which it is to begin, which may have passed.</summary>
    public required DateTimeOffset Due { get; init; }

    /// <summary>Whether it is under way, waits for a person, or has ended.</summary>
    public required SendingState State { get; init; }

    /// <summary>The reason why it does not go on; absent if there is none. See also <see cref="Notice"/>.</summary>
    public SendingObstacle? Obstacle { get; init; }

    /// <summary>The relay's own words about the obstacle.</summary>
    public string? Reason { get; init; }

    /// <summary>The most recipients that it can have; 0 until it begins.</summary>
    public long Total { get; init; }

    /// <summary>Numbers of its recipients so far, by outcome.</summary>
    public required RecipientCounts Counts { get; init; }

    /// <summary>A further reason for its state, besides <see cref="Obstacle"/>; absent if there is none.</summary>
    public SendingNotice? Notice { get; init; }

    /// <summary>Whether it cannot leave, because the site is a copy or its move has not been confirmed.</summary>
    public bool IsOnHold { get; init; }

    /// <summary>The time of its next attempt, while it waits for the relay or a limit.</summary>
    public DateTimeOffset? NextAttempt { get; init; }

    /// <summary>Whether nearly all its mails bounced, so that no reader is blamed.</summary>
    public bool HasMassBounce { get; init; }

    /// <summary>The domains that refuse most of its mails.</summary>
    public IReadOnlyList<DomainBlock> Blocks { get; init; } = [];
}
