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

    /// <summary>Name of the queue whose consumer gave up on the message.</summary>
    public required string Consumer { get; init; }

    /// <summary>
    /// Name of the event's type; absent if the message is not an event of the site and cannot be sent again.
    /// </summary>
    public string? Event { get; init; }

    /// <summary>
    /// Identifies the accepted copy of an article that the message delivers. The site does not resend that copy while
    /// the message is listed.
    /// </summary>
    public Guid? ReceiptId { get; init; }

    /// <summary>Id of the article that the event is about; absent if it names none.</summary>
    public string? ArticleId { get; init; }

    /// <summary>The article's headline in the event; absent if the event contains no article.</summary>
    public string? Headline { get; init; }

    /// <summary>Full name of the .NET exception type, such as <c>System.TimeoutException</c>.</summary>
    public required string Exception { get; init; }

    /// <summary>The error message of the latest failure.</summary>
    public required string Reason { get; init; }

    /// <summary>Whether an outage was the cause. Such a message is sent again without an operator.</summary>
    public bool Outage { get; init; }

    /// <summary>Time of the failure that put it on this list.</summary>
    public required DateTimeOffset FirstFailed { get; init; }

    /// <summary>
    /// Time of its latest failure, which is later than <see cref="FirstFailed"/> if a retry has failed.
    /// </summary>
    public required DateTimeOffset LastFailed { get; init; }

    /// <summary>Number of failures since it was listed.</summary>
    public int Times { get; init; } = 1;

    /// <summary>The event and the stack trace. Absent in lists, because it may be large.</summary>
    public FailedMessageContent? Content { get; init; }
}
