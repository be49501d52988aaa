using Broadsheet.Contracts;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>A message that a consumer has given up, with its cause and the article that it is about.</summary>
internal sealed record FailedMessage : ExtensibleRecord
{
    /// <summary>
    /// Id of the event and its consumer. If the event fails there again, the message has the same id.
    /// </summary>
    public required string Id { get; init; }

    /// <summary>
    /// Id of the consumer and the place in the code that failed. Messages with the same cause have the same one.
    /// </summary>
    public required string GroupId { get; init; }

    public required string Consumer { get; init; }

    /// <summary>
    /// Name of the event's type; null if the message is not an event of the site and cannot be sent again.
    /// </summary>
    public string? Event { get; init; }

    /// <summary>
    /// The acceptance that the message delivers; the outbox does not send it while it is listed here.
    /// </summary>
    public Guid? ReceiptId { get; init; }

    public string? ArticleId { get; init; }

    public string? Headline { get; init; }

    public required string Exception { get; init; }

    public required string Reason { get; init; }

    /// <summary>Whether an outage was the cause. Such a message is sent again without an operator.</summary>
    public bool Outage { get; init; }

    public required DateTimeOffset FirstFailed { get; init; }

    public required DateTimeOffset LastFailed { get; init; }

    /// <summary>Number of failures since it was listed.</summary>
    public int Times { get; init; } = 1;

    /// <summary>The event and the stack trace. Null in lists, because it may be large.</summary>
    public FailedMessageContent? Content { get; init; }
}
