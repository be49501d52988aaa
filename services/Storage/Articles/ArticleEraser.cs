using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.LivePosts;
using Broadsheet.Storage.Media;
using Broadsheet.Stores.Backup;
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
    ArticleEditor editor,
    WriteJournal journal,
    IBus bus,
    TimeProvider time
)
{
    // The next backup reads these parts whole, so that it keeps no earlier record of the article.
    private static readonly string[] ErasedParts = ["articles", BackupPartNames.Erased, "live-posts", BackupPartNames.Pictures];

    /// <summary>Erases an article. An unknown id gets a tombstone too, as a restore needs it.</summary>
    /// <param name="id">Id of the article itself, not of a copy.</param>
    /// <param name="version">The expected version; null for any.</param>
    /// <param name="keptMedia">Media that stay, besides those that other articles use or have used.</param>
    /// <param name="cancellation">Interrupts the erasure.</param>
    public async Task<Result<StoredArticle>> EraseAsync(
        string id,
        int? version,
        IReadOnlyList<string> keptMedia,
        CancellationToken cancellation
    )
    {
        var current = await store.FindAsync(id, cancellation);
        if (current is not null && current.Id != id)
            return new Problem($"{id} is a copy of article {current.Id}.", StatusCodes.Status409Conflict);
        var command = new ArticleCommand.Erase(id, await ListMediaAsync(id, cancellation))
        {
            ExpectedVersion = version,
        };
        var executed = await editor.ExecuteAsync(id, command, cancellation);
        if (!executed.Ok)
            return executed.Problem;
        var tombstone = executed.Value.After;
        while (tombstone.MediaToErase is { } mediumIds)
        {
            await posts.DeleteAllAsync(id, cancellation);
            await store.DeleteHistoryAsync(id, cancellation);
            await DeleteUnusedAsync([.. mediumIds.Except(keptMedia)], cancellation);
            foreach (var part in ErasedParts)
                await journal.NoteRemovalAsync(part, cancellation);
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
                    (await posts.ListAsync(id, null, LivePostRules.MaxPosts, cancellation))
                        .SelectMany(stored => stored.Post.Pictures)
                        .Select(picture => picture.MediaId)
                        .OfType<string>()
                ),
        ];

    private async Task DeleteUnusedAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        if (ids.Count == 0)
            return;
        // The index of uses knows no schedules and proposals.
        var (pending, tags) = (new HashSet<string>(), new List<string>());
        foreach (var subset in new[] { ArticleSubset.WithPlans, ArticleSubset.WithProposals })
        await foreach (var stored in store.ReadSubsetAsync(subset, time.Now(), cancellation))
            pending.UnionWith(ListMedia(stored).Intersect(ids));
        foreach (var id in ids.Except(pending))
            if (!await store.MediumUses.IsUsedAsync(id, cancellation))
            {
                await media.DeleteAsync(id, cancellation);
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
    }

    private static IEnumerable<string> ListMedia(StoredArticle stored) =>
        stored
            .Plans.Select(plan => plan.To)
            .Concat(stored.Others.Select(other => other.Article))
            .Append(stored.Article)
            .SelectMany(article => article.Pictures.Concat(article.Videos.Select(video => video.Still)))
            .Select(picture => picture?.MediaId)
            .OfType<string>()
            .Concat(stored.MediaToErase ?? []);
}
