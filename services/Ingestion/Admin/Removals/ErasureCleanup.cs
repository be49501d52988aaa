using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Ingestion.Admin.Backup;
using Broadsheet.Ingestion.Admin.FailedMessages;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Intake.Review;
using Broadsheet.Ingestion.Outbound;
using Broadsheet.Ingestion.Publication.Fronts;
using Broadsheet.Ingestion.Publication.Library;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Admin.Removals;

/// <summary>
/// Deletes the records of articles that no tombstone replaces: drafts, items in review, waiting copies, failed
/// messages, webhook messages and the headlines in reports of sources. It runs before Storage erases the articles, so
/// that an interrupted erasure still shows as unfinished.
/// </summary>
internal sealed class ErasureCleanup(
    DocumentCollection<ReviewItem> reviews,
    DocumentCollection<ChangeLog.Entry> changes,
    DocumentCollection<Subscriber> subscribers,
    DocumentCollection<Delivery> deliveries,
    IFailedMessageStore failedMessages,
    IAcceptanceStore acceptances,
    ISourceStore sources,
    FrontStore fronts,
    MediaLibrary library,
    IHttpClientFactory clients,
    IConfiguration configuration
)
{
    private const int MaxWaiting = 1_000;

    /// <summary>Finds the articles for which a draft or an item in review has unpublished edits.</summary>
    public async Task<Result<string[]>> FindEditedAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        var items = await reviews.ListAsync(SelectIds(ids), cancellation);
        var waiting = items.Where(item => item.State == ReviewItem.Waiting).Select(item => item.Id);
        return (await AskNewsroomAsync(DraftErasure.EditedPath, ids, cancellation)).Then<string[]>(drafted =>
            drafted.Union(waiting).ToArray()
        );
    }

    /// <summary>Deletes the records. Returns those of the media that other unpublished texts use.</summary>
    public async Task<Result<string[]>> DeleteRecordsAsync(
        IReadOnlyList<string> ids,
        IReadOnlyList<string> media,
        CancellationToken cancellation
    )
    {
        var inDrafts = await AskNewsroomAsync(DraftErasure.Path, new DraftErasure(ids, media), cancellation);
        if (!inDrafts.Ok)
            return inDrafts;
        await reviews.RemoveAsync(SelectIds(ids), cancellation);
        await changes.RemoveAsync(SelectIds(ids), cancellation);
        await DeleteFailedAsync(ids, cancellation);
        await DeleteDeliveriesAsync(ids, cancellation);
        await DeleteFromSourcesAsync(ids, cancellation);

        var used = inDrafts.Value.ToHashSet();
        used.UnionWith(await fronts.EraseAsync(ids, media, cancellation));
        used.UnionWith(await library.PrepareErasureAsync(ids, media, cancellation));
        var inReview = await reviews.ListAsync(
            new((nameof(ReviewItem.State), Comparison.Equal, ReviewItem.Waiting)),
            cancellation
        );
        var accepted = await acceptances.ListWaitingAsync(Guid.Empty, MaxWaiting, cancellation);
        var isErased = accepted.ToLookup(one => ids.Contains(one.Article?.Id));
        foreach (var copy in isErased[true])
            await acceptances.RemoveAsync(copy.Id, cancellation);
        foreach (
            var article in inReview
                .Select(item => item.Pending?.Article)
                .Concat(isErased[false].Select(one => one.Article))
        )
        {
            var json = JsonSerializer.Serialize(article, JsonDefaults.Options);
            used.UnionWith(media.Where(id => json.Contains(id, StringComparison.Ordinal)));
        }
        return used.ToArray();
    }

    // The message of a post names its article only in its content.
    private async Task DeleteFailedAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        foreach (var message in await failedMessages.ListAsync(cancellation))
            if (
                message.ArticleId is not null
                    ? ids.Contains(message.ArticleId)
                    : (await failedMessages.FindAsync(message.Id, cancellation))?.Content?.Body is { } body
                        && ids.Any(body.Contains)
            )
                await failedMessages.RemoveAsync(message, cancellation);
    }

    private async Task DeleteFromSourcesAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        foreach (var note in await sources.ListNotesAsync(null, cancellation))
            if (ids.Any(note.Key.Contains))
                await sources.RemoveNoteAsync(note, cancellation);
        foreach (var source in await sources.ListAsync(cancellation))
            if (
                source.State.Latest.Where(one => !ids.Contains(one.Id)).ToList() is var rest
                && rest.Count < source.State.Latest.Count
            )
                await sources.SetStateAsync(source.Id, source.State with { Latest = rest }, cancellation);
    }

    // The message about the erasure itself has no words, and stays until it is delivered.
    private async Task DeleteDeliveriesAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        foreach (var subscriber in await subscribers.ListAsync(cancellation))
        foreach (var erasure in ids.Select(id => new MessageSubject(id, null, Erasure.Version)))
        foreach (var prefix in new[] { erasure.ArticlePrefix, erasure.PostsPrefix })
            await deliveries.RemoveAsync(
                new DocumentQuery(
                    (nameof(Delivery.Id), Comparison.AtLeast, $"{subscriber.Id}/{prefix}"),
                    (nameof(Delivery.Id), Comparison.Less, $"{subscriber.Id}/{prefix}~"),
                    (nameof(Delivery.Id), Comparison.NotEqual, $"{subscriber.Id}/{erasure.MessageId}")
                ),
                cancellation
            );
    }

    private async Task<Result<string[]>> AskNewsroomAsync<T>(string path, T body, CancellationToken cancellation)
    {
        if (!configuration.HasNewsroom())
            return Array.Empty<string>();
        try
        {
            using var response = await clients
                .CreateNewsroomClient()
                .PostAsJsonAsync(path, body, JsonDefaults.Options, cancellation);
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<string[]>(cancellation))!;
        }
        catch (Exception exception)
            when (exception is HttpRequestException or OperationCanceledException
                && !cancellation.IsCancellationRequested
            )
        {
            return new Problem(
                "The service newsroom is not responding, so its drafts cannot be checked. Start it and try again.",
                StatusCodes.Status503ServiceUnavailable
            );
        }
    }

    private static DocumentQuery SelectIds(IReadOnlyList<string> ids) =>
        new((nameof(IDocument.Id), Comparison.In, ids));
}
