using Broadsheet.Contracts;
using Broadsheet.Hosting.Modules;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>
/// Deletes the comments and error reports of erased articles, and keeps restores from bringing them back.
/// </summary>
internal sealed class CommentEraser(
    DocumentCollection<Comment> comments,
    DocumentCollection<CommentReport> reports,
    DocumentCollection<ReaderMessage> messages,
    DocumentCollection<CommentThread> threadRecords,
    ThreadStore threads,
    TimeProvider time,
    [FromKeyedServices(AudienceService.Name)] SqliteDatabase? sqlite = null
) : ModuleEraser
{
    public override async Task<IEnumerable<string>> FindKeptAsync(
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    )
    {
        var kept = new List<string>();
        foreach (var id in articleIds)
            if (await comments.CountAsync(new(Comment.ByArticleId.Is(id)), cancellation) > 0)
                kept.Add(id);
        return kept;
    }

    public override async Task<IEnumerable<string>> EraseAsync(DraftErasure erasure, CancellationToken cancellation)
    {
        // An item with comments does not expire, and a marker for each of the others would stay for ever.
        if (erasure.IsExpiry)
            return [];
        foreach (var id in erasure.ArticleIds)
            await threads.ChangeAsync(id, thread => thread with { Erased = time.Now(), FeaturedIds = [] });
        await RemoveAsync(erasure.ArticleIds, cancellation);
        sqlite?.EmptyLog();
        return [];
    }

    /// <summary>Writes a record of a backup, unless its article has been erased since.</summary>
    public async Task RestoreAsync<T>(DocumentCollection<T> records, T restored, Func<T?, T, T> merge)
        where T : class, IReaderRecord
    {
        if (restored.ArticleId is null || !((await threads.FindAsync(restored.ArticleId)).Erased >= restored.Created))
            await records.UpsertAsync(restored.Id, known => merge(known, restored), default);
    }

    /// <summary>Writes a thread of a backup, and repeats an erasure that the site did not know.</summary>
    public async Task RestoreAsync(CommentThread restored, CancellationToken cancellation)
    {
        if (restored.Erased is not null && (await threads.FindAsync(restored.Id)).Erased is null)
            await RemoveAsync([restored.Id], cancellation);
        await threadRecords.UpsertAsync(restored.Id, known => CommentThread.Restore(known, restored), cancellation);
    }

    private async Task RemoveAsync(IReadOnlyList<string> articleIds, CancellationToken cancellation)
    {
        await comments.RemoveAsync(Comment.ByArticleId.In(articleIds), cancellation);
        await reports.RemoveAsync(CommentReport.ByArticleId.In(articleIds), cancellation);
        await messages.RemoveAsync(ReaderMessage.ByArticleId.In(articleIds), cancellation);
    }
}
