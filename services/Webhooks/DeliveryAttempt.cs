using Broadsheet.Contracts;

namespace Broadsheet.Webhooks;

/// <summary>One attempt to deliver a message.</summary>
/// <param name="Time">Start of the attempt.</param>
/// <param name="Status">HTTP status of the response; absent if there was none.</param>
/// <param name="Error">Reason of a failure.</param>
internal sealed record DeliveryAttempt(DateTimeOffset Time, int? Status, string? Error) : ExtensibleRecord
{
    /// <summary>Time until the response, or until the attempt was given up, like <c>00:00:00.2500000</c>.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>The pause that the subscriber asked for with <c>Retry-After</c>, like <c>00:05:00</c>.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>Whether the subscriber responded with a 2xx status.</summary>
    public bool IsAccepted => Status is >= 200 and < 300;

    /// <summary>Whether the subscriber responded with 410, which pauses the webhook.</summary>
    public bool IsGone => Status == StatusCodes.Status410Gone;
}
