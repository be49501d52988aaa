using Broadsheet.Contracts;

namespace Broadsheet.Webhooks;

/// <summary>One attempt to deliver a message.</summary>
/// <param name="Time">Start of the attempt.</param>
/// <param name="Status">HTTP status of the answer; null if there was none.</param>
/// <param name="Error">Reason of a failure.</param>
internal sealed record DeliveryAttempt(DateTimeOffset Time, int? Status, string? Error) : ExtensibleRecord
{
    /// <summary>Time until the answer, or until the attempt was given up.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>The pause that the subscriber asked for with <c>Retry-After</c>.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Whether the subscriber accepted the message.</summary>
    public bool IsAccepted => Status is >= 200 and < 300;

    /// <summary>Whether the subscriber says that it is gone for good.</summary>
    public bool IsGone => Status == StatusCodes.Status410Gone;
}
