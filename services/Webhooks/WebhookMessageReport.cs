namespace Broadsheet.Webhooks;

/// <summary>A webhook's message in its log.</summary>
internal sealed record WebhookMessageReport
{
    /// <summary>Value of <c>webhook-id</c>, the same in every attempt.</summary>
    public required string Id { get; init; }

    /// <summary>The event that it reports, such as <c>article.published</c>.</summary>
    public required string Type { get; init; }

    /// <summary>Time at which it was queued. Messages are kept for seven days.</summary>
    public required DateTimeOffset Created { get; init; }

    /// <summary>Time at which the subscriber responded with a 2xx status; absent until then.</summary>
    public DateTimeOffset? Accepted { get; init; }

    /// <summary>Time of the next attempt; absent if there will be none.</summary>
    public DateTimeOffset? NextAttempt { get; init; }

    /// <summary>Whether a later version or a withdrawal has cancelled it.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>The last 20 attempts, oldest first.</summary>
    public required IReadOnlyList<DeliveryAttempt> Attempts { get; init; }

    public static WebhookMessageReport Create(Delivery delivery) =>
        new()
        {
            Id = delivery.MessageId!,
            Type = delivery.Type!,
            Created = delivery.Created,
            Accepted = delivery.Accepted,
            NextAttempt = delivery.Due,
            IsSuperseded = delivery is { IsSuperseded: true, Accepted: null },
            Attempts = delivery.Log,
        };
}
