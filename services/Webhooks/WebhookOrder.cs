using Broadsheet.Contracts;
using Broadsheet.Hosting;
using static Broadsheet.Webhooks.MessageSubject;

namespace Broadsheet.Webhooks;

/// <summary>
/// Keeps the messages of one article to one webhook in order. A message waits for earlier ones. It is never sent after
/// a later one, nor once a withdrawal is queued.
/// </summary>
internal sealed class WebhookOrder(SubscriberStore store, TimeProvider time)
{
    private const int MaxReplayed = 10_000;

    private static readonly TimeSpan SendingLimit = 2 * DeliverySender.TimeLimit;

    private enum Turn
    {
        Now,
        Later,
        Never,
    }

    /// <summary>Marks a message as being sent if it is its turn. Otherwise postpones or cancels it.</summary>
    public async Task<bool> TryBeginAsync(Delivery message, CancellationToken cancellation)
    {
        if (Find(message) is null)
            return true;
        var turn = await FindTurnAsync(message, cancellation);
        if (turn == Turn.Now)
        {
            // Marks first and looks again: of two processes with related messages, at least one sees the other.
            await store.Deliveries.ChangeAsync(
                message.Id,
                stored => stored with { SendingUntil = time.Now() + SendingLimit },
                cancellation
            );
            turn = await FindTurnAsync(message, cancellation);
        }
        if (turn == Turn.Now)
            return true;
        var pause = TimeSpan.FromSeconds(Math.Clamp((time.Now() - message.Created).TotalSeconds / 10, 0.5, 60));
        await store.Deliveries.ChangeAsync(
            message.Id,
            stored =>
                (turn == Turn.Never ? Supersede(stored) : stored with { Due = time.Now() + pause }) with
                {
                    SendingUntil = message.SendingUntil,
                },
            cancellation
        );
        return false;
    }

    /// <summary>Cancels the waiting messages that a queued withdrawal supersedes.</summary>
    public async Task CancelEarlierAsync(Delivery withdrawal, CancellationToken cancellation)
    {
        var subject = Find(withdrawal)!;
        var related = await ListAsync(withdrawal, subject.Prefix, cancellation);
        if (subject.PostId is null)
            related = [.. related, .. await ListAsync(withdrawal, subject.PostsPrefix, cancellation)];
        foreach (var message in related.Where(message => message.Due is not null))
            if (await FindTurnAsync(message, cancellation) == Turn.Never)
                await store.Deliveries.ChangeAsync(message.Id, Supersede, cancellation);
    }

    /// <summary>Queues a webhook's messages again, except superseded ones. Returns their number.</summary>
    public async Task<int> ReplayAsync(string webhook, ReplayRequest replay, CancellationToken cancellation)
    {
        var (now, count) = (time.Now(), 0);
        var since = replay.Since ?? now - DeliveryRetries.LongestForWebhook;
        var messages = (await store.ListDeliveriesAsync(webhook, MaxReplayed, cancellation)).Where(message =>
            message.Created >= since && (replay.All || message.Accepted is null)
        );
        // Earlier versions first: a later one that went out meanwhile would supersede them.
        foreach (var version in messages.GroupBy(GetVersion).OrderBy(group => group.Key))
            await Parallel.ForEachAsync(
                version,
                new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = cancellation },
                async (message, stopping) =>
                {
                    if (await FindTurnAsync(message, stopping) == Turn.Never)
                        return;
                    await store.Deliveries.ChangeAsync(
                        message.Id,
                        stored => stored with { Created = now, Due = now, Attempts = 0, Accepted = null },
                        stopping
                    );
                    Interlocked.Increment(ref count);
                }
            );
        return count;
    }

    private async Task<Turn> FindTurnAsync(Delivery message, CancellationToken cancellation)
    {
        if (Find(message) is not { } subject)
            return Turn.Now;
        var versions = await ListAsync(message, subject.Prefix, cancellation);
        if (
            message.IsSuperseded
            || versions.Any(other => GetVersion(other) > subject.Version && Supersedes(other, message))
        )
            return Turn.Never;
        var mustWait = versions.Any(other =>
            IsSending(other) || (GetVersion(other) < subject.Version && IsAwaited(other) && !Supersedes(message, other))
        );
        if (subject.PostId is not null)
        {
            var article = await ListAsync(message, subject.ArticlePrefix, cancellation);
            if (WebhookMessage.IsWithdrawal(article.MaxBy(GetVersion)?.Type))
                return Turn.Never;
            mustWait |= article.Any(IsAwaited);
        }
        else if (WebhookMessage.IsWithdrawal(message.Type))
            mustWait |= (await ListAsync(message, subject.PostsPrefix, cancellation)).Any(IsSending);
        return mustWait ? Turn.Later : Turn.Now;
    }

    // Any attempt counts, also one that a crash left unrecorded: the webhook may have got it.
    private bool Supersedes(Delivery later, Delivery earlier) =>
        later.Log.Count > 0
        || later.SendingUntil <= time.Now()
        || (
            WebhookMessage.IsWithdrawal(later.Type)
            && (later.Body is not null || !WebhookMessage.IsWithdrawal(earlier.Type))
        );

    private bool IsSending(Delivery message) => StoredTimes.IsLeased(message.SendingUntil, SendingLimit, time.Now());

    // A webhook that rejects one message must not lose three days of later ones. Nor does a correction wait for a
    // message that was queued while the clock was ahead.
    private bool IsAwaited(Delivery message) =>
        message.Due is not null
        && !StoredTimes.IsAhead(message.Created, time.Now())
        && message is not { Attempts: > 0, Log: [.., { Status: >= 400 and < 500 and not (408 or 429) }] };

    private static Delivery Supersede(Delivery message) => message with { Due = null, IsSuperseded = true };

    private async Task<List<Delivery>> ListAsync(Delivery message, string prefix, CancellationToken cancellation) =>
        [
            .. (await store.ListDeliveriesByPrefixAsync($"{message.SubscriberId}/{prefix}", cancellation)).Where(
                other => other.Id != message.Id
            ),
        ];
}
