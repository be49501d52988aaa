namespace Broadsheet.Admin.FailedMessages;

/// <summary>Failed messages with the same consumer and the same cause.</summary>
internal sealed record FailedGroup
{
    private const int MaxMessages = 100;

    /// <summary>A hash of the consumer and the cause. Each of its messages has it as <c>groupId</c>.</summary>
    public required string Id { get; init; }

    /// <summary>Name of the queue whose consumer gave up on the messages.</summary>
    public required string Consumer { get; init; }

    /// <summary>
    /// Name of the event's type; absent if the messages are not events of the site and cannot be sent again.
    /// </summary>
    public string? Event { get; init; }

    /// <summary>Full name of the .NET exception type, such as <c>System.TimeoutException</c>.</summary>
    public required string Exception { get; init; }

    /// <summary>The message of the latest exception.</summary>
    public required string Reason { get; init; }

    /// <summary>Whether an outage was the cause. Such messages are sent again without an operator.</summary>
    public bool Outage { get; init; }

    /// <summary>Number of messages in the group, including those that <see cref="Messages"/> leaves out.</summary>
    public required int Count { get; init; }

    /// <summary>Time of the earliest failure among its messages.</summary>
    public required DateTimeOffset FirstFailed { get; init; }

    /// <summary>Time of the latest failure among its messages.</summary>
    public required DateTimeOffset LastFailed { get; init; }

    /// <summary>The latest messages of the group, at most <see cref="MaxMessages"/>.</summary>
    public required IReadOnlyList<FailedMessage> Messages { get; init; }

    /// <summary>Groups messages, the largest group first.</summary>
    public static IReadOnlyList<FailedGroup> Create(IEnumerable<FailedMessage> messages) =>
        [
            .. messages
                .GroupBy(message => message.GroupId)
                .Select(group =>
                {
                    var latest = group.MaxBy(message => message.LastFailed)!;
                    return new FailedGroup
                    {
                        Id = group.Key,
                        Consumer = latest.Consumer,
                        Event = latest.Event,
                        Exception = latest.Exception,
                        Reason = latest.Reason,
                        Outage = latest.Outage,
                        Count = group.Count(),
                        FirstFailed = group.Min(message => message.FirstFailed),
                        LastFailed = latest.LastFailed,
                        Messages = [.. group.OrderByDescending(message => message.LastFailed).Take(MaxMessages)],
                    };
                })
                .OrderByDescending(group => group.Count)
                .ThenBy(group => group.Id, StringComparer.Ordinal),
        ];
}
