using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.Copies;
using MassTransit;

namespace Broadsheet.Storage.Articles;

/// <summary>Stores received articles, announces new versions and publishes a receipt for each article.</summary>
[CatchUp(By = "Outbox")]
internal sealed class StoreArticle(
    ArticleEditor editor,
    DuplicateResolver duplicates,
    StoryLinker storyLinker,
    ReleaseGuard guard,
    ArticleAnnouncer announcer,
    IBus bus,
    BusConnectionMonitor connection
) : IConsumer<ArticleReceived>, IConsumer<EventBatch<ArticleReceived>>
{
    public Task Consume(ConsumeContext<ArticleReceived> context) =>
        StoreAndAnnounceAsync([context.Message], context.CancellationToken);

    public Task Consume(ConsumeContext<EventBatch<ArticleReceived>> context) =>
        StoreAndAnnounceAsync(context.Message.Events, context.CancellationToken);

    // Articles are stored concurrently, so that the store can batch the writes. If one fails, the others are still
    // announced and receipted; then the whole batch is retried.
    public async Task StoreAndAnnounceAsync(IReadOnlyList<ArticleReceived> messages, CancellationToken cancellation)
    {
        var orders = messages.Select(ArticleOrders.FromEarlierRelease).OfType<ArticleOrdered>().ToList();
        foreach (var order in orders)
            await bus.PublishCancellableAsync(order, cancellation);
        var received = messages
            .Where(message => orders.TrueForAll(order => order.ReceiptId != message.ReceiptId))
            .OrderBy(message => message.Article.TranslationOf is not null)
            .ToList();
        var storeTasks = new List<Task<StoreResult?>>();
        // Originals are stored first, because their translations take their restrictions.
        foreach (var group in received.GroupBy(message => message.Article.TranslationOf is not null))
        {
            Task earlier = Task.WhenAll(storeTasks);
            await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            storeTasks.AddRange(group.Select(article => StoreAsync(article, cancellation)));
        }
        Task allStored = Task.WhenAll(storeTasks);
        await allStored.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var completed = received
            .Zip(storeTasks)
            .Where(pair => pair.Second is { IsCompletedSuccessfully: true, Result: not null })
            .Select(pair => (Received: pair.First, Stored: pair.Second.Result!))
            .ToList();
        await connection.WaitUnlessStalledAsync(AnnounceAsync(completed, cancellation));
        await allStored;
    }

    /// <summary>Stores a copy that has come over HTTP. Returns its receipt, or null if it must wait.</summary>
    public async Task<ArticleStored?> StoreDirectlyAsync(ArticleReceived received, CancellationToken cancellation)
    {
        if (await StoreAsync(received, cancellation) is not { } stored)
            return null;
        await editor.TryAnnounceAsync(stored.Article, stored.Before, cancellation);
        return CreateReceipt(received, stored);
    }

    private async Task AnnounceAsync(
        List<(ArticleReceived Received, StoreResult Stored)> completed,
        CancellationToken cancellation
    )
    {
        await Task.WhenAll(
            completed.SelectMany(result =>
                result
                    .Stored.SplitArticles.Select(split => announcer.AnnounceAsync(split, cancellation))
                    .Append(announcer.AnnounceAsync(result.Stored.Article, cancellation, result.Stored.Before))
            )
        );
        await bus.PublishEventsAsync(
            [
                .. completed.SelectMany(result =>
                    result
                        .Stored.SplitArticles.Select(split => split.ToReceipt())
                        .Append(CreateReceipt(result.Received, result.Stored))
                ),
            ],
            null,
            cancellation
        );
    }

    private static ArticleStored CreateReceipt(ArticleReceived received, StoreResult stored) =>
        stored.Article.ToReceipt() with
        {
            ReceiptId = received.ReceiptId,
            ReceivedAs = stored.Article.Id == received.Article.Id ? null : received.Article.Id,
            Conflict = stored.Conflict,
        };

    // Null if the copy must wait. It gets no receipt then, so Ingestion sends it again.
    private async Task<StoreResult?> StoreAsync(ArticleReceived received, CancellationToken cancellation)
    {
        var signature = new Lazy<TextSignature>(() => TextSignature.FromArticle(received.Article));
        while (true)
        {
            var known = await editor.FindAsync(received.Article.Id, cancellation);
            var (current, conflict, embargo) = known is null
                ? await duplicates.FindExistingAsync(received, signature, cancellation)
                : new CopyMatch(known);
            received = OmittedEmbargo.Keep(received, embargo);
            if (await PrepareAsync(received, current, cancellation) is not { } command)
                return null;
            // A copy is refused if its article has left the sections of the sender's key since it was accepted.
            var decision = await editor.DecideAsync(current, command, cancellation);
            var next = decision.Value ?? current!;
            // The process that stored this version may have stopped before it linked the story.
            if (ReferenceEquals(next, current))
                return new StoreResult(await storyLinker.LinkAsync(current, cancellation), conflict, []);
            if (current is null)
                next = next with { Bands = signature.Value.GetBands() };
            // Store the split copies before the article drops them, so that no copy is ever lost.
            var splitCopies = await StoreSplitCopiesAsync(next, cancellation);
            // Claiming and saving run concurrently. The keys belong to this article even if another writer saves first.
            var claimTask = known is null
                ? Task.CompletedTask
                : duplicates.ClaimNewKeysAsync(received, signature, cancellation);
            var saveTask = editor.SaveAsync(next, current, cancellation, command);
            await Task.WhenAll(claimTask, saveTask);
            next = await saveTask;
            if (next is null)
                continue;
            if (RestrictionRules.IsNewTranslation(current?.Article, next.Article))
                next = await editor.FollowOriginalAsync(next, received.Article.RestrictedTo is null, cancellation);
            if (!next.Has(received.Article.Id))
            {
                // The received copy no longer matches the article. Announce the article without it, then store the copy
                // separately.
                await announcer.AnnounceAsync(next, cancellation);
                continue;
            }
            // The desk sees newer words for an article that it keeps as proposals.
            if (!next.IsKeptByDesk && next.Article.Kill is null)
                conflict ??= CopyConflictDetector.FindLeadConflict(current, received, next);
            // An announced article with unchanged text is already linked. New near copies link themselves to it.
            var linked =
                current is { Announced: true }
                && current.Article.Status == next.Article.Status
                && current.Article.TranslationOf == next.Article.TranslationOf
                && current.Bands.SequenceEqual(next.Bands)
                    ? next
                    : await storyLinker.LinkAsync(next, cancellation);
            return new StoreResult(
                linked,
                conflict,
                [
                    .. await Task.WhenAll(
                        splitCopies.Select(splitArticle => storyLinker.LinkAsync(splitArticle, cancellation))
                    ),
                ],
                current
            );
        }
    }

    private async Task<ArticleCommand.Receive?> PrepareAsync(
        ArticleReceived received,
        StoredArticle? current,
        CancellationToken cancellation
    )
    {
        if (await guard.TryPrepareAsync(received, current, cancellation) is { } prepared)
            return WaitingWriteRules.AwaitsRevival(received, prepared.Waiting) ? null : prepared;
        // Ingestion does not say what else it has accepted, so only a copy that hides a text goes ahead.
        var command = new ArticleCommand.Receive(received);
        if (current is null || (await editor.DecideAsync(current, command, cancellation)).Value is not { } next)
            return null;
        var isTakedown =
            !next.IsPublic || (current.IsPublic && RestrictionRules.TakesReaders(current.Article, next.Article));
        var isPlan = current.IsPublic && next.Article.Version == current.Article.Version;
        return isTakedown || isPlan ? command : null;
    }

    // Stores copies that no longer match the article as articles of their own. A copy that already exists was stored by
    // an earlier attempt.
    private async Task<IReadOnlyList<StoredArticle>> StoreSplitCopiesAsync(
        StoredArticle original,
        CancellationToken cancellation
    )
    {
        var splitArticles = new List<StoredArticle>();
        foreach (var copy in original.Parted)
        {
            var signature = TextSignature.FromArticle(copy.Article);
            var stored = (await editor.DecideAsync(null, new ArticleCommand.SplitOff(copy), cancellation)).Value!;
            splitArticles.Add(
                await editor.SaveAsync(stored, null, cancellation)
                    ?? await editor.FindAsync(copy.Article.Id, cancellation)
                    ?? stored
            );
            await duplicates.TransferTextKeyAsync(copy, signature, original.Id, cancellation);
        }
        return splitArticles;
    }

    private sealed record StoreResult(
        StoredArticle Article,
        CopyConflict? Conflict,
        IReadOnlyList<StoredArticle> SplitArticles,
        StoredArticle? Before = null
    );
}
