using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;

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
    RenderingServiceClient rendering,
    TimeProvider time
)
{
    // A relay that takes nothing for so many readers in a row has a fault of its own.
    private const int MaxFailuresInRow = 10;

    // A kill or a pause stops the messages within this time.
    private static readonly TimeSpan MaxAge = TimeSpan.FromMilliseconds(250);

    // A message that is on its way may finish when the process stops, since otherwise its outcome is unknown.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, (long Started, Task<RenderedMessage?> Message)> rendered = [];
    private readonly Lock gate = new();
    private int failuresInRow;
    private volatile bool isStopped;

    /// <summary>Whether some readers were left out, because of an <see cref="Obstacle"/> or a person's order.</summary>
    public bool IsStopped => isStopped;

    public bool HasProgress { get; private set; }

    public SendingObstacle? Obstacle { get; private set; }

    public string? Reason { get; private set; }

    public async Task SendAsync(List<string> readerIds, CancellationToken stopping)
    {
        if (!sending.IsListed)
        {
            // After a restart, the start of the batch is done already.
            var done = await store.FindRecipientsAsync(
                readerIds.Select(id => Recipient.CreateId(sending.Id, id)),
                stopping
            );
            readerIds = [.. readerIds.Except(done.Select(row => row.GetReaderId()))];
        }
        using var limit = new CancellationTokenSource();
        await using var ending = stopping.Register(() => limit.CancelAfter(Grace));
        await Parallel.ForEachAsync(
            readerIds.TakeWhile(_ => !isStopped),
            new ParallelOptions { MaxDegreeOfParallelism = channel.Concurrency, CancellationToken = stopping },
            async (id, _) => await SendOneAsync(id, stopping, limit.Token)
        );
    }

    /// <summary>The message with some of the stories as they are now; null if there is none to send.</summary>
    public Task<RenderedMessage?> RenderAsync(IReadOnlyList<string> articleIds, IReadOnlyList<string> levels)
    {
        var key = $"{string.Join(' ', articleIds)}/{string.Join(' ', levels)}";
        lock (gate)
        {
            if (!rendered.TryGetValue(key, out var known) || time.GetElapsedTime(known.Started) > MaxAge)
                rendered[key] = known = (time.GetTimestamp(), Task.Run(() => RenderNowAsync(articleIds, levels)));
            return known.Message;
        }
    }

    private async Task SendOneAsync(string readerId, CancellationToken stopping, CancellationToken limit)
    {
        var id = Recipient.CreateId(sending.Id, readerId);
        var addressee = await channel.FindAsync(sending, readerId, stopping);
        var message = addressee is null ? null : await RenderAsync(addressee.ArticleIds, addressee.Levels);
        if (isStopped || stopping.IsCancellationRequested)
            return;
        if (message is null)
        {
            // A waiting reader has left since, or has no story left.
            if (sending.IsListed)
                await recipients.ChangeAsync(
                    id,
                    row => IsDue(row) ? row.Record(MailOutcome.Refused, time.Now()) : row,
                    default
                );
            return;
        }
        if (await ClaimAsync(id, sending.ToLetters(message.ArticleIds)) is not { } claim)
            return;
        var result = await addressee!.SendAsync(message, limit);
        if (result.Outcome == MailOutcome.Rejected && await HaveOthersPassedAsync(claim))
            result = result with { Outcome = MailOutcome.Refused };
        await recipients.SetAsync(claim.Record(result.Outcome, time.Now()), CancellationToken.None);
        Judge(result);
    }

    private bool IsDue(Recipient row) => row.State == RecipientState.Waiting && row.Time <= time.Now();

    private async Task<Recipient?> ClaimAsync(string id, string stories)
    {
        Recipient? claim = null;
        await recipients.UpsertAsync(
            id,
            known =>
            {
                var fresh = new Recipient(id, sending.Id, RecipientState.Claimed, time.Now(), stories);
                claim =
                    known is null || IsDue(known)
                        ? fresh with
                        {
                            Deferrals = known?.Deferrals ?? 0,
                            Rejected = known?.Rejected,
                        }
                        : null;
                return claim ?? known;
            },
            CancellationToken.None
        );
        return claim;
    }

    // A relay that rejects one address twice, and takes others in between, objects to that address and not to the site.
    private async Task<bool> HaveOthersPassedAsync(Recipient claim) =>
        claim.Rejected is { } before
        && await recipients.CountAsync(
            Recipient.Select(sending.Id, RecipientState.Accepted, Recipient.ByTime.GreaterThan(before)),
            CancellationToken.None
        ) > 0;

    // Devices have many push services, so the failure of some says nothing about the next.
    private void Judge(MailResult result)
    {
        var isFailure = result.Outcome is MailOutcome.Deferred or MailOutcome.Unknown or MailOutcome.Refused;
        HasProgress |= result.Outcome is MailOutcome.Accepted or MailOutcome.Saved;
        if (result.Outcome == MailOutcome.Accepted)
            Interlocked.Exchange(ref failuresInRow, 0);
        if (result.Outcome == MailOutcome.Rejected)
            Stop(SendingObstacle.RelayRejects, result.Reason);
        else if (result.Outcome == MailOutcome.Unreachable)
            Stop(SendingObstacle.RelayDown, result.Reason);
        else if (isFailure && !channel.IsPush && Interlocked.Increment(ref failuresInRow) >= MaxFailuresInRow)
            Stop(
                result.Outcome == MailOutcome.Deferred ? SendingObstacle.RelayDown : SendingObstacle.RelayRejects,
                result.Reason
            );
    }

    private async Task<RenderedMessage?> RenderNowAsync(IReadOnlyList<string> articleIds, IReadOnlyList<string> levels)
    {
        if (await store.FindAsync(sending.Id, CancellationToken.None) is not { State: SendingState.Active })
        {
            Stop(null);
            return null;
        }
        string[] newsletters = sending.Newsletter is { } id ? [id] : [];
        var order = new MessageOrder(sending.Kind, sending.Language, newsletters, articleIds, channel.TokenPlaceholder)
        {
            FirstSent = sending.FirstSent,
            Levels = levels,
        };
        var message = await rendering.RenderMessageAsync(order, CancellationToken.None);
        if (message.Problem is { Status: not StatusCodes.Status404NotFound })
            Stop(SendingObstacle.RenderingDown);
        // A reader who follows only some sections may have lost all stories, while the others have not.
        else if (!message.Ok && (sending.Kind != MessageKind.Digest || articleIds.Count == sending.Sections.Count))
            Stop(SendingObstacle.NoStories);
        return message.Value;
    }

    private void Stop(SendingObstacle? obstacle, string? reason = null)
    {
        lock (gate)
            if (!isStopped)
                (Obstacle, Reason, isStopped) = (obstacle, reason, true);
    }
}
