using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Audience.Comments;

/// <summary>
/// Tells the caches of changed threads, and never names an article's own tag. A change is stored with its pending
/// eviction, which is struck off only after the event has left.
/// </summary>
internal sealed class ThreadEvictor(
    DocumentCollection<Comment> comments,
    DocumentCollection<CommentThread> threads,
    SiteRecords records,
    IBus bus,
    TimeProvider time
)
    : Job(
        new("comment-evictions", TimeSpan.FromSeconds(5))
        {
            IsPolling = true,
            IsRoutine = true,
            RunsAtStop = true,
            Timeout = TimeSpan.FromSeconds(30),
        }
    )
{
    private const int BatchSize = 500;

    private long writesWhenIdle = -1;

    public override async Task RunAsync(CancellationToken stopping)
    {
        // With comments off, only the start and this process's own writes can leave work.
        var writes = comments.Writes + threads.Writes;
        if (writes == writesWhenIdle && !CommentSettings.Record.Read(records).Enabled)
            return;
        writesWhenIdle = -1;
        var dueComments = await comments.ListAsync(SelectDue(Comment.ByEvictAt), stopping);
        var dueThreads = await threads.ListAsync(SelectDue(CommentThread.ByEvictAt), stopping);
        if (dueComments.Count + dueThreads.Count == 0)
        {
            writesWhenIdle = writes;
            return;
        }

        var changed = dueComments.Select(comment => comment.ArticleId).Union(dueThreads.Select(thread => thread.Id));
        var gone = dueComments
            .Where(comment => comment.IsGone)
            .Select(comment => comment.ArticleId)
            .Union(dueThreads.Where(HidesComments).Select(thread => thread.Id));
        var eviction = new PagesChanged
        {
            Tags = [.. changed.Select(CommentPaths.GetTag)],
            Gone = [.. gone.Select(CommentPaths.GetTag)],
            ChangedAt = time.Now(),
        };
        await bus.PublishCancellableAsync(eviction, stopping);

        foreach (var some in dueComments.Chunk(64))
            await Task.WhenAll(some.Select(due => comments.ChangeAsync(due.Id, known => Strike(known, due), stopping)));
        foreach (var some in dueThreads.Chunk(64))
            await Task.WhenAll(some.Select(due => threads.ChangeAsync(due.Id, known => Strike(known, due), stopping)));
        if (Math.Max(dueComments.Count, dueThreads.Count) == BatchSize)
            NextPause = TimeSpan.Zero;
    }

    // The newest first, so that a removal does not wait behind a restore.
    private static DocumentQuery<T> SelectDue<T>(DocumentField<T, DateTimeOffset?> field)
        where T : class, IDocument =>
        new(field.AtLeast(DateTimeOffset.UnixEpoch))
        {
            OrderBy = field,
            IsDescending = true,
            Limit = BatchSize,
        };

    private static bool HidesComments(CommentThread thread) =>
        thread.Mode == ThreadMode.Hidden || thread.Erased is not null;

    private static Comment Strike(Comment known, Comment evicted) =>
        known.Changed == evicted.Changed && known.State == evicted.State
            ? known with
            {
                EvictAt = null,
                IsGone = false,
            }
            : known;

    private static CommentThread Strike(CommentThread known, CommentThread evicted) =>
        known.Changed == evicted.Changed ? known with { EvictAt = null } : known;
}
