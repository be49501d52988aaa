using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings;
using MassTransit;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Erases an article for good. One atomic write replaces it with its tombstone (<see cref="Erasure"/>), which the other
/// services follow. Then its history, posts and pictures are deleted. Repeating an interrupted erasure finishes it.
/// </summary>
internal sealed class ArticleEraser(
    IArticleStore store,
    ILivePostStore posts,
    IMediaStore media,
    RecordingStore recordings,
    PictureReservations reservations,
    ArticleEditor editor,
    WriteJournal journal,
    IBus bus,
    TimeProvider time
)
{
    // The next backup reads these parts whole, so that it keeps no earlier record of the article.
    private static readonly string[] ErasedParts =
    [
        "articles",
        BackupPartNames.Erased,
        "live-posts",
        BackupPartNames.Pictures,
    ];

    /// <summary>
    /// Erases an article. Status 409: the id is a copy's, or the order needs a kill and there is none.
    /// </summary>
    public async Task<Result<StoredArticle>> EraseAsync(
        string id,
        ErasureOrder order,
        CancellationToken cancellation
    ) =>
        await EraseAsync(
            new(id, [.. (await ListMediaAsync(id, cancellation)).Union(order.OtherMedia ?? [])])
            {
                ExpectedVersion = order.Version,
                KeepsKill = order.KeepsKill,
                By = order.By,
            },
            order.KeptMedia,
            cancellation
        );

    /// <summary>Erases an article that a backup lists as erased. An unknown id gets a tombstone too.</summary>
    /// <param name="id">Id of the article.</param>
    /// <param name="killed">Its tombstone, if it was killed. Its media then stay, because articles that are not
    /// restored yet may use them. The tool repeats the erasure at its end.</param>
    /// <param name="cancellation">Interrupts the erasure.</param>
    public async Task RestoreAsync(string id, StoredArticle? killed, CancellationToken cancellation)
    {
        var used = await ListMediaAsync(id, cancellation);
#pragma warning disable BS0001 // A restored erasure holds for any version and state.
        await EraseAsync(
            new(id, used)
            {
                KeepsKill = killed is not null,
                By = killed?.ChangedBy,
                Restored = killed,
            },
            killed is null ? [] : [.. used, .. killed.ErasedMedia ?? []],
            cancellation
        );
#pragma warning restore BS0001
    }

    /// <summary>Deletes an old item of a source. Status 409: it has a reason to stay.</summary>
    public async Task<Result<StoredArticle>> ExpireAsync(string id, ExpiryOrder order, CancellationToken cancellation)
    {
        var command = new ArticleCommand.Erase(id, await ListMediaAsync(id, cancellation)) { Cutoffs = order.Cutoffs };
        // Also before the write, because a crash may come between the two.
        await journal.NoteRemovalAsync(BackupPartNames.Erased, cancellation);
        return await EraseAsync(command, order.KeptMedia, cancellation);
    }

    /// <summary>
    /// Writes the tombstone of an item that a backup lists as expired. Pictures that the restore has brought are left
    /// to a later run of the expiry, because articles that are not restored yet may use them.
    /// </summary>
    public async Task RestoreExpiredAsync(string id, ExpiredItem item, CancellationToken cancellation)
    {
        var current = await store.FindAsync(id, cancellation);
        if (current is not null && current.Id != id)
            return;
        var left = new List<string>();
        foreach (var mediumId in item.Media.Union(await ListMediaAsync(id, cancellation)))
            if (await media.FindAsync(mediumId, cancellation) is not null)
                left.Add(mediumId);

        if (current?.Article.IsExpired() != true)
            await editor.ExecuteOrSkipAsync(
                id,
                new ArticleCommand.Erase(id, left) { RestoredExpiry = item },
                cancellation
            );
        else if (left.Count > 0)
            await store.SaveAsync(
                current with
                {
                    MediaToErase = left,
                    StoredAt = time.Now(),
                    Revision = current.Revision + 1,
                },
                current,
                cancellation
            );
        await journal.NoteRemovalAsync(BackupPartNames.Erased, cancellation);
    }

    private async Task<Result<StoredArticle>> EraseAsync(
        ArticleCommand.Erase command,
        IReadOnlyList<string> keptMedia,
        CancellationToken cancellation
    )
    {
        var id = command.Id;
        if (await store.FindAsync(id, cancellation) is { } current && current.Id != id)
            return new Problem($"{id} is a copy of article {current.Id}.", StatusCodes.Status409Conflict);
        var executed = await editor.ExecuteAsync(id, command, cancellation);
        if (!executed.Ok)
            return executed.Problem;
        var tombstone = executed.Value.After;
        tombstone = tombstone with { MediaToErase = tombstone.MediaToErase ?? tombstone.ErasedMedia };
        while (tombstone.MediaToErase is { } mediumIds)
        {
            await posts.DeleteAllAsync(id, cancellation);
            await store.DeleteHistoryAsync(id, keepsClaims: !tombstone.Article.IsForgotten(), cancellation);
            var keepsKills = !tombstone.Article.IsForgotten();
            var unused = await ListUnusedAsync([.. mediumIds.Except(keptMedia)], keepsKills, cancellation);
            var deleted = await DeleteAsync(unused, sparesReserved: tombstone.Article.IsExpired(), cancellation);
            // An expired item may stay in backups until their next full run, or every night would need one.
            foreach (var part in tombstone.Article.IsExpired() ? [BackupPartNames.Erased] : ErasedParts)
                await journal.NoteRemovalAsync(part, cancellation);
            // A later run of the expiry finds the reserved pictures used, or deletes them.
            if (deleted < unused.Count)
                break;
            // Read again, because the announcement may have changed the revision.
            tombstone = (await store.FindAsync(id, cancellation))!;
            var finished = tombstone with { MediaToErase = null, Revision = tombstone.Revision + 1 };
            if (await store.SaveAsync(finished, tombstone, cancellation))
                tombstone = finished;
        }
        return tombstone;
    }

    /// <summary>Media of all versions, schedules, copies and posts of an article.</summary>
    public async Task<IReadOnlyList<string>> ListMediaAsync(string id, CancellationToken cancellation) =>
        [
            .. (await store.FindVersionsAsync(id, cancellation))
                .SelectMany(ListMedia)
                .Union(
                    (await posts.ListAsync(id, null, LivePostRules.MaxPosts, cancellation)).SelectMany(stored =>
                        stored.ListMediaIds()
                    )
                ),
        ];

    /// <summary>Deletes a file unless an article has or had it. Returns whether it did.</summary>
    public async Task<bool> DeleteUnusedAsync(string id, CancellationToken cancellation)
    {
        var unused = await ListUnusedAsync([id], keepsKills: true, cancellation);
        var isDeleted = await DeleteAsync(unused, sparesReserved: false, cancellation) > 0;
        if (isDeleted)
            await journal.NoteRemovalAsync(BackupPartNames.Pictures, cancellation);
        return isDeleted;
    }

    private async Task<List<string>> ListUnusedAsync(
        IReadOnlyList<string> ids,
        bool keepsKills,
        CancellationToken cancellation
    )
    {
        if (ids.Count == 0)
            return [];
        // The index of uses knows no schedules and proposals.
        var pending = new HashSet<string>();
        foreach (var subset in new[] { ArticleSubset.WithPlans, ArticleSubset.WithProposals })
        await foreach (var stored in store.ReadSubsetAsync(subset, time.Now(), cancellation))
            pending.UnionWith(ListMedia(stored).Intersect(ids));
        var unused = new List<string>();
        foreach (var id in ids.Except(pending))
            if (
                !await store.MediumUses.IsUsedAsync(id, cancellation)
                && !(keepsKills && await media.FindKilledAsync(id, cancellation) is not null)
            )
                unused.Add(id);
        return unused;
    }

    private async Task<int> DeleteAsync(List<string> ids, bool sparesReserved, CancellationToken cancellation)
    {
        var tags = new List<string>();
        foreach (var id in ids)
        {
            if (sparesReserved && !await reservations.TryBeginDeletionAsync(id, cancellation))
                continue;
            // In this order, because no poster is added once its recording is gone.
            await recordings.DeleteAsync(id, cancellation);
            await media.DeleteAsync(id, cancellation);
            await reservations.RemoveAsync(id, cancellation);
            tags.Add(PictureKill.GetPageTag(id));
        }
        if (tags.Count > 0)
            await bus.PublishCancellableAsync(
                new PagesChanged
                {
                    Tags = tags,
                    Gone = tags,
                    ChangedAt = time.Now(),
                },
                cancellation
            );
        return tags.Count;
    }

    private static IEnumerable<string> ListMedia(StoredArticle stored) =>
        stored
            .Plans.Select(plan => plan.To)
            .Concat(stored.Others.Select(other => other.Article))
            .Append(stored.Article)
            .SelectMany(ArticlePictures.ListMediaIds)
            .Concat(stored.MediaToErase ?? [])
            .Concat(stored.ErasedMedia ?? []);
}
