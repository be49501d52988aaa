namespace Broadsheet.Contracts;

/// <summary>
/// A consumer has given up on a message after its last attempt. Ingestion stores it for operators, who can have it sent
/// again once the cause is gone.
/// </summary>
[SentBy]
public sealed record MessageFailed
{
    /// <summary>Name of the consumer's queue.</summary>
    public required string Consumer { get; init; }

    /// <summary>Name of the event's type in this assembly; null if the message is not an event of the site.</summary>
    public string? Event { get; init; }

    /// <summary>The event as JSON; for other messages, their text.</summary>
    public required string Body { get; init; }

    /// <summary>Full name of the exception's type.</summary>
    public required string Exception { get; init; }

    /// <summary>The exception's message.</summary>
    public required string Reason { get; init; }

    /// <summary>The exception with its stack trace.</summary>
    public string? Details { get; init; }

    /// <summary>
    /// Whether the cause was an outage, such as a database that did not answer. Such a message is sent again without an
    /// operator.
    /// </summary>
    public bool Outage { get; init; }

    /// <summary>Time of the last failed attempt.</summary>
    public required DateTimeOffset FailedAt { get; init; }
}
