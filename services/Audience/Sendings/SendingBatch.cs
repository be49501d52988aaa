using System.Collections.Concurrent;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Sendings;

/// <summary>
/// Sends a sending's message to some readers. For each it checks the subscription and the stories, claims the reader
/// on disk, sends, and records the outcome. SMTP cannot promise exactly once, so a claim is never repeated unasked.
/// </summary>
internal sealed class SendingBatch(
    Sending sending,
    IChannel channel,
    SendingStore store,
    DocumentCollection<Recipient> recipients,
    BounceRecorder bounces,
    RenderingServiceClient rendering,
    TimelineClient timelines,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxRelayReplies = 10;

    // A kill or a pause stops the messages within this time.
    private static readonly TimeSpan MaxAge = TimeSpan.FromMilliseconds(250);

    // A message that is on its way may finish when the process stops, since otherwise its outcome is unknown.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, (long Started, Task<RenderedMessage?> Message)> rendered = [];
    private readonly Lock gate = new();
    private readonly RefusalJudge judge = new(sending.RelayReplies);
    private MailResult? connectionFault;
    private int unknownInRow;
    private bool hasSeveralDomains;
    private volatile bool isStopped;

    /// <summary>Whether some readers were left out, because of an <see cref="Obstacle"/> or a person's order.</summary>
    public bool IsStopped => isStopped;

    public bool HasProgress => judge.HasProgress;

    public IReadOnlyList<string> RelayReplies => [.. judge.PassingReplies.TakeLast(MaxRelayReplies)];

    public SendingNotice? Notice { get; private set; }

    /// <summary>The time at which a limit has room again.</summary>
    public DateTimeOffset? Wait { get; private set; }

    public SendingObstacle? Obstacle { get; private set; }

    public string? Reason { get; private set; }

    public async Task SendAsync(List<SendingCandidate> candidates, bool isRetry, CancellationToken stopping)
    {
        var due = await new RecipientSelector(sending, store, channel.IsSaving).SelectAsync(
            candidates,
            isRetry,
            stopping
        );
        foreach (var served in isRetry ? candidates.ExceptBy(due.Select(one => one.Id), one => one.Id) : [])
            await DropAsync(served);
        using var limit = new CancellationTokenSource();
        await using var ending = stopping.Register(() => limit.CancelAfter(Grace));
        hasSeveralDomains = due.DistinctBy(candidate => candidate.Domain).Count() > 1;
        var queue = new ConcurrentQueue<SendingCandidate>(due);
        await Task.WhenAll(
            Enumerable.Range(0, channel.Concurrency).Select(_ => Task.Run(WorkAsync, CancellationToken.None))
        );
        await Task.WhenAll(judge.Conclude().Select(judged => SettleAsync(judged.Refusal, judged.Verdict)));
        stopping.ThrowIfCancellationRequested();
        if (connectionFault is not null && (!queue.IsEmpty || !HasProgress))
            StopForRelay(connectionFault);
        // A low limit ends each batch before a run of refusals is long enough to stop it.
        if (Notice == SendingNotice.Throttled && !HasProgress && judge.LastRefusal is { } refusal)
        {
            Notice = null;
            Obstacle = GetObstacle(refusal);
            Reason = refusal.Reason;
        }

        // A worker whose connection fails leaves the rest to the others, since relays limit the number of connections.
        async Task WorkAsync()
        {
            while (!isStopped && !stopping.IsCancellationRequested && queue.TryDequeue(out var next))
                if (!await SendOneAsync(next, isRetry, stopping, limit.Token))
                    return;
        }
    }

    /// <summary>The message with some of the stories as they are now; null if there is none to send.</summary>
    public Task<RenderedMessage?> RenderAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<string> levels,
        string? newsletter,
        DateTimeOffset? notesSince = null
    )
    {
        var key = $"{string.Join(' ', articleIds)}/{string.Join(' ', levels)}/{newsletter}/{notesSince?.UtcTicks}";
        lock (gate)
        {
            if (!rendered.TryGetValue(key, out var known) || time.GetElapsedTime(known.Started) > MaxAge)
                rendered[key] = known = (
                    time.GetTimestamp(),
                    Task.Run(() => RenderNowAsync(articleIds, levels, newsletter, notesSince))
                );
            return known.Message;
        }
    }

    // False if the connection has failed.
    private async Task<bool> SendOneAsync(
        SendingCandidate candidate,
        bool isRetry,
        CancellationToken stopping,
        CancellationToken limit
    )
    {
        var addressee = await channel.FindAsync(sending, candidate, stopping);
        if (addressee?.SkipReason is { } reason)
        {
            await SkipAsync(candidate, reason);
            return true;
        }
        var message = addressee is null
            ? null
            : await RenderAsync(addressee.ArticleIds, addressee.Levels, candidate.Newsletter, candidate.NotesSince);
        if (isStopped || stopping.IsCancellationRequested)
            return true;
        if (message is null)
        {
            if (sending.IsListed)
                await EndWaitAsync(candidate);
            return true;
        }
        if (await channel.TakeAllowanceAsync() is { } wait)
        {
            Wait = wait;
            Stop(null, notice: SendingNotice.Throttled);
            return true;
        }
        var id = Recipient.CreateId(sending.Id, candidate.Id);
        if (await ClaimAsync(id, sending.ToLetters(message.ArticleIds), isRetry) is not { } claim)
            return true;
        var position = judge.Position;
        var result = await addressee!.SendAsync(message, limit);
        var row = claim.Record(result, time.Now());
        // A fault of the relay says nothing about the reader's domain.
        if (candidate.Domain is { } domain && (result.Outcome == MailOutcome.Accepted || result.MayConcernRecipient))
            row = row with { DomainKey = Recipient.GetDomainKey(sending.Id, domain) };
        // Devices have many push services, so the failure of some says nothing about the next.
        if (channel.IsPush && !result.MayHaveLeft())
            row =
                result.Outcome == MailOutcome.Deferred
                    ? row.Defer(time.Now())
                    : row with
                    {
                        State = RecipientState.Refused,
                    };
        var isConnected =
            channel.IsPush || Observe(claim, result, position, hasSeveralDomains ? candidate.Domain : null);
        await recipients.SetAsync(row, CancellationToken.None);
        return isConnected;
    }

    private async Task SkipAsync(SendingCandidate candidate, SkipReason reason)
    {
        var id = Recipient.CreateId(sending.Id, candidate.Id);
        var skipped = new Recipient(id, sending.Id, RecipientState.Refused, time.Now(), "") { SkipReason = reason };
        await recipients.UpsertAsync(
            id,
            known => known is null or { State: RecipientState.Waiting } ? skipped : known,
            CancellationToken.None
        );
    }

    // A suppression can be undone, so that reader stays listed for a retry.
    private async Task EndWaitAsync(SendingCandidate candidate)
    {
        if (!await channel.IsSuppressedAsync(sending, candidate.Id))
        {
            await DropAsync(candidate);
            return;
        }
        await recipients.ChangeAsync(
            Recipient.CreateId(sending.Id, candidate.Id),
            row => row.State == RecipientState.Waiting ? row with { State = RecipientState.Refused } : row,
            default
        );
    }

    // A waiting reader has left since, has no story left, or has got the message another way.
    private Task DropAsync(SendingCandidate candidate) =>
        recipients.RemoveAsync(
            new DocumentQuery<Recipient>(
                Recipient.ById.Is(Recipient.CreateId(sending.Id, candidate.Id)),
                Recipient.ByState.Is(RecipientState.Waiting)
            ),
            default
        );

    private bool IsDue(Recipient row) => row.State == RecipientState.Waiting && StoredTimes.IsDue(row.Time, time.Now());

    private async Task<Recipient?> ClaimAsync(string id, string stories, bool isRetry)
    {
        var fresh = new Recipient(id, sending.Id, RecipientState.Claimed, time.Now(), stories);
        if (!isRetry && await recipients.TryAddAsync(fresh, CancellationToken.None))
            return fresh;
        Recipient? claim = null;
        await recipients.UpsertAsync(
            id,
            known =>
            {
                claim =
                    known is null || IsDue(known)
                        ? (known ?? fresh) with
                        {
                            State = fresh.State,
                            Time = fresh.Time,
                            Stories = stories,
                        }
                        : null;
                return claim ?? known;
            },
            CancellationToken.None
        );
        return claim;
    }

    private bool Observe(Recipient claim, MailResult result, int position, string? domain)
    {
        lock (gate)
        {
            if (result.Outcome == MailOutcome.Unknown)
                unknownInRow++;
            else if (result.MayHaveLeft())
            {
                unknownInRow = 0;
                judge.Accept(claim, position);
            }
            else if (result.MayConcernRecipient)
                judge.Refuse(claim, result, domain);
            else
            {
                connectionFault = result;
                return false;
            }
            if (unknownInRow >= RefusalJudge.MaxRun)
                Stop(SendingObstacle.RelayRejects, result.Reason, SendingNotice.Unconfirmed);
            if (judge.RelayFault is { } fault)
                StopForRelay(fault);
            return true;
        }
    }

    private async Task SettleAsync(RefusalJudge.Refusal refusal, RefusalVerdict verdict)
    {
        var result = refusal.Result;
        var stored = await recipients.ChangeAsync(
            refusal.RecipientId,
            row =>
                verdict switch
                {
                    _ when row.State != RecipientState.Waiting => row,
                    RefusalVerdict.Final => row with { State = RecipientState.Refused },
                    RefusalVerdict.SingledOut when result.Outcome == MailOutcome.Deferred => row.Defer(time.Now()) with
                    {
                        IsSingledOut = true,
                    },
                    RefusalVerdict.SingledOut => row with { IsSingledOut = true },
                    RefusalVerdict.Undecided => row.Defer(time.Now()),
                    _ => row,
                },
            default
        );
        if (verdict == RefusalVerdict.Final && stored is not null)
            await bounces.RecordAsync(
                stored.GetReaderId(),
                sending.Id,
                new(result.Reason ?? "", result.Outcome == MailOutcome.BadAddress)
            );
    }

    private static SendingObstacle GetObstacle(MailResult fault) =>
        fault.Outcome is MailOutcome.Deferred or MailOutcome.Unreachable
            ? SendingObstacle.RelayDown
            : SendingObstacle.RelayRejects;

    private void StopForRelay(MailResult fault) => Stop(GetObstacle(fault), fault.Reason);

    private async Task<RenderedMessage?> RenderNowAsync(
        IReadOnlyList<string> articleIds,
        IReadOnlyList<string> levels,
        string? newsletter,
        DateTimeOffset? notesSince
    )
    {
        if (await store.FindAsync(sending.Id, CancellationToken.None) is not { State: SendingState.Active })
        {
            Stop(null);
            return null;
        }
        if (sending.Newsletter is not null && site.Value.FindNewsletter(sending.Newsletter) is null)
        {
            Stop(null, notice: SendingNotice.NewsletterDeleted);
            return null;
        }
        // A kill that is accepted while Storage is down reaches Rendering only later, and mail cannot be recalled.
        if (await timelines.ListAsync(articleIds.Take(1), CancellationToken.None).OrNullIfUnavailableAsync() is null)
        {
            Stop(SendingObstacle.RenderingDown);
            return null;
        }
        string[] newsletters = newsletter is null ? [] : [newsletter];
        var order = new MessageOrder(sending.Kind, sending.Language, newsletters, articleIds, channel.TokenPlaceholder)
        {
            FirstSent = sending.FirstSent,
            NotesSince = notesSince,
            Levels = levels,
            MinVersion = sending.MinVersion,
            Fingerprint = sending.GetFingerprint(),
            // Until it has begun, another wording is one from before the order.
            NoteTime = sending.IsBegun ? sending.NoteTime : null,
        };
        var message = await rendering.RenderMessageAsync(order, CancellationToken.None).CatchOutageAsync();
        if (message.Problem is { Status: not StatusCodes.Status404NotFound })
            Stop(SendingObstacle.RenderingDown);
        // A reader who follows only some sections may have lost all stories, while the others have not.
        else if (!message.Ok && (sending.Kind != MessageKind.Digest || articleIds.Count == sending.Sections.Count))
            Stop(SendingObstacle.NoStories);
        return message.Value;
    }

    private void Stop(SendingObstacle? obstacle, string? reason = null, SendingNotice? notice = null)
    {
        lock (gate)
        {
            if (isStopped)
                return;
            Obstacle = obstacle;
            Reason = reason;
            Notice = notice;
            isStopped = true;
        }
    }
}
