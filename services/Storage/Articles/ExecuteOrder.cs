using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.Copies;
using MassTransit;

namespace Broadsheet.Storage.Articles;

/// <summary>Executes operators' orders on stored articles and publishes a receipt for each.</summary>
[CatchUp(By = "Outbox")]
internal sealed class ExecuteOrder(
    IArticleStore store,
    ArticleEditor editor,
    DuplicateResolver duplicates,
    ReleaseGuard guard,
    IBus bus,
    BusConnectionMonitor connection,
    TimeProvider time
) : IConsumer<ArticleOrdered>, IConsumer<EventBatch<ArticleOrdered>>
{
    /// <summary>The refusal of a write that must wait. Ingestion sends it again.</summary>
    public static readonly Problem Deferred = new(
        "Other changes of this article may be on their way to the store. Try again in a moment.",
        StatusCodes.Status503ServiceUnavailable
    );

    // An order may overtake the event that brings its article.
    private static readonly TimeSpan LookupInterval = TimeSpan.FromMilliseconds(50);

    public Task Consume(ConsumeContext<ArticleOrdered> context) =>
        ExecuteAsync(context.Message, context.CancellationToken);

    public async Task Consume(ConsumeContext<EventBatch<ArticleOrdered>> context)
    {
        foreach (var order in context.Message.Events)
            await ExecuteAsync(order, context.CancellationToken);
    }

    private async Task ExecuteAsync(ArticleOrdered order, CancellationToken cancellation)
    {
        // Without a receipt, Ingestion sends the order again.
        if (await ExecuteAndAnnounceAsync(order, cancellation) is { } receipt)
            await connection.WaitUnlessStalledAsync(bus.PublishCancellableAsync(receipt, cancellation));
    }

    /// <summary>Executes an order. Returns its receipt, or null if the article is not here yet.</summary>
    public async Task<ArticleStored?> ExecuteAndAnnounceAsync(ArticleOrdered order, CancellationToken cancellation)
    {
        if (await store.WaitForAsync(order.ArticleId, LookupInterval, cancellation) is not { } current)
            return null;
        return (await ExecuteAsync(current, new ArticleCommand.Order(order), cancellation)).Value;
    }

    /// <summary>Executes an order on an article that is here, and returns its receipt.</summary>
    public async Task<Result<ArticleStored>> ExecuteAsync(
        StoredArticle current,
        ArticleCommand.Order command,
        CancellationToken cancellation
    )
    {
        var order = command.Ordered;
        var prepared = order.Revive
            ? await guard.TryPrepareRevivalAsync(command, order, current, cancellation)
            : command;
        if (prepared is null)
            return Deferred;
        // Copies of a killed article must find it for ever, so its keys are claimed before it is gone.
        if (order.Kill is not null)
            await duplicates.KeepKeysAsync(current, cancellation);
        var executed = await editor.ExecuteAsync(current.Id, prepared, cancellation);
        if (!executed.Ok)
            return executed.Problem;
        if (order.Kill is not null && executed.Value.Before.Revision != current.Revision)
            await duplicates.KeepKeysAsync(executed.Value.After, cancellation);
        // Also if nothing has changed: a repeated order finishes what a crash has left. The sender may go away.
        var after = executed.Value.After;
        if (order.Pin is null && !await TryChangeTranslationsAsync(after.Id, after, order, [after.Id]))
            return Deferred;
        if (order.Pin?.Place is not null)
            await MoveDisplacedPinsAsync(cancellation);
        return after.ToReceipt() with
        {
            ReceiptId = order.ReceiptId,
            ReceivedAs = current.Id == order.ArticleId ? null : order.ArticleId,
        };
    }

    // False if a revival must wait. Articles may name each other as their originals, so each is visited once.
    private async Task<bool> TryChangeTranslationsAsync(
        string originalId,
        StoredArticle source,
        ArticleOrdered order,
        HashSet<string> visited
    )
    {
        var listed = await editor.ListTranslationsAsync(originalId, CancellationToken.None);
        var translations = listed.Where(translation => visited.Add(translation.Id)).ToList();
        var followed = await Task.WhenAll(translations.Select(one => TryFollowAsync(one, source, order)));
        var isDone = !followed.Contains(null);
        foreach (var translation in followed.OfType<StoredArticle>())
        {
            // A translation that stays killed keeps its own translations killed.
            var next = translation.Article.Kill is null ? source : translation;
            isDone &= await TryChangeTranslationsAsync(translation.Id, next, order, visited);
        }
        return isDone;
    }

    private async Task<StoredArticle?> TryFollowAsync(
        StoredArticle translation,
        StoredArticle source,
        ArticleOrdered order
    )
    {
        ArticleCommand? command = new ArticleCommand.FollowKill(source);
        if (source.Article.Kill is null && translation.KilledWithOriginal is not null)
            command = await guard.TryPrepareRevivalAsync(command, order, translation, CancellationToken.None);
        if (command is null)
            return null;
        var followed = (await editor.ExecuteAsync(translation.Id, command, CancellationToken.None)).Value?.After;
        if (followed?.KilledWithOriginal is not null)
            await duplicates.KeepKeysAsync(followed, CancellationToken.None);
        return followed ?? translation;
    }

    private async Task MoveDisplacedPinsAsync(CancellationToken cancellation)
    {
        while (
            ArticleOrders.FindDisplaced(await store.FindPinnedAsync(cancellation), time.Now())
                is { Count: > 0 } displaced
        )
            foreach (var stored in displaced)
                await editor.ExecuteOrSkipAsync(
                    stored.Id,
                    new ArticleCommand.DisplacePin(stored.Article.Pin!.Value),
                    cancellation
                );
    }
}
