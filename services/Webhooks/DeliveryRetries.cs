using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;

namespace Broadsheet.Webhooks;

/// <summary>Decides whether and when a delivery is repeated.</summary>
internal static class DeliveryRetries
{
    /// <summary>Age at which a feed's delivery is given up, and with it the subscription.</summary>
    public static readonly TimeSpan LongestForFeed = TimeSpan.FromDays(1);

    /// <summary>Age at which a webhook's message is given up.</summary>
    public static readonly TimeSpan LongestForWebhook = TimeSpan.FromDays(3);

    private const int MaxLog = 20;
    private static readonly TimeSpan SlowAnswer = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    /// <summary>
    /// The delivery after an attempt. A failed one is due again after a pause that doubles each time, up to an hour.
    /// </summary>
    /// <param name="current">The delivery as it is stored now.</param>
    /// <param name="sent">The delivery as it was when the attempt began.</param>
    /// <param name="attempt">The attempt.</param>
    /// <param name="now">Present time.</param>
    public static Delivery Record(Delivery current, Delivery sent, DeliveryAttempt attempt, DateTimeOffset now)
    {
        var logged = current with
        {
            Log = [.. current.Log.TakeLast(MaxLog - 1), attempt],
            SendingUntil = null,
            IsSlow = !attempt.IsAccepted || attempt.Duration > SlowAnswer,
        };
        if (attempt.IsAccepted)
        {
            // Changes that came during the attempt need another one.
            var changes = Math.Max(0, current.Changes - sent.Changes);
            return logged with
            {
                Accepted = now,
                Attempts = 0,
                Changes = changes,
                Created = changes > 0 ? now : current.Created,
                Due = changes > 0 ? now : null,
            };
        }
        var next =
            now
            + TimeSpan.FromTicks(
                Math.Clamp(attempt.RetryAfter?.Ticks ?? 0, GetPause(current.Attempts).Ticks, TimeSpan.TicksPerDay)
            );
        // A hold, a long stop or a clock that is ahead makes a delivery old without having tried it.
        var tried = (current.Attempts + 1) * (next - now);
        var isExhausted = next - current.Created > GetLongest(current) && tried > GetLongest(current);
        return logged with { Attempts = current.Attempts + 1, Due = attempt.IsGone || isExhausted ? null : next };
    }

    /// <summary>The delivery as due now, unless it only waits as long as the subscriber has asked.</summary>
    public static Delivery MakeDue(Delivery delivery, DateTimeOffset now) =>
        delivery.Log is [.., { RetryAfter: not null } last] && !StoredTimes.IsAhead(last.Time, now)
            ? delivery
            : delivery with
            {
                Due = now,
                SendingUntil = null,
            };

    /// <summary>Whether a delivery failed for good.</summary>
    public static bool IsGivenUp(Delivery delivery) => delivery is { Due: null, Attempts: > 0 };

    private static TimeSpan GetLongest(Delivery delivery) =>
        delivery.MessageId is null ? LongestForFeed : LongestForWebhook;

    private static TimeSpan GetPause(int attempts) =>
        Backoff.AddJitter(Backoff.GetPause(attempts + 1, FirstPause, LongestPause));
}
