using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Media;
using MassTransit;

namespace Broadsheet.Storage.LivePosts;

/// <summary>Stores new and changed posts of live blogs and announces each revision.</summary>
internal sealed class LivePostEditor(
    IArticleStore articles,
    ILivePostStore posts,
    IBus bus,
    TimeProvider time,
    BusConnectionMonitor? connection = null
)
{
    private const int BatchSize = 200;

    // Well below the time for which Ingestion waits for the response.
    private static readonly TimeSpan AnnounceTimeout = TimeSpan.FromSeconds(4);

    /// <summary>
    /// Makes an edit. If another writer is first, the edit is decided again on the newer revision. The post that was
    /// pinned before makes room for a newly pinned one.
    /// </summary>
    public async Task<Result<LivePost>> ChangeAsync(
        string articleId,
        string postId,
        LivePostEdit edit,
        CancellationToken cancellation
    )
    {
        if (await articles.FindAsync(articleId, cancellation) is not { Article: var article } stored)
            return new Problem($"There is no article {articleId}.", StatusCodes.Status404NotFound);
        while (true)
        {
            var current = await posts.FindAsync(postId, cancellation);
            // The id of a post contains its article, so another article's post is an unknown one here.
            if (current is not null && current.Post.ArticleId != article.Id)
                return new Problem($"Article {article.Id} has no post {postId}.", StatusCodes.Status404NotFound);
            if (current is null && await posts.CountAsync(article.Id, cancellation) >= LivePostRules.MaxPosts)
                return new Problem(
                    $"The live blog has {LivePostRules.MaxPosts:N0} posts. End it and begin a new one.",
                    StatusCodes.Status409Conflict
                ).WithCode("live.full");
            if (current is null && edit.MayCreate && stored.IsUnderEmbargo && article.Embargo <= time.Now())
                return ExecuteOrder.Deferred;
            var decision = LivePostRules.Apply(article, postId, current, edit, time.Now());
            if (!decision.Ok)
                return decision.Problem;
            var next = decision.Value;
            if (ReferenceEquals(next, current))
                return next.Post;
            next = next with { Documents = LinkedDocument.FromIds(LinkedDocument.ListIds(next.Post.Body)) };
            next = NewerFields.Keep(current, next);
            if (!await posts.SaveAsync(next, current?.Post.Revision ?? 0, cancellation))
                continue;
            await TryAnnounceAsync(next, current, cancellation);
            if (next.Post.IsPinned && current is not { Post.IsPinned: true })
                foreach (var other in await posts.FindPinnedAsync(article.Id, cancellation))
                    if (other.Id != postId)
#pragma warning disable BS0001 // A post that was withdrawn meanwhile has lost its pin.
                        await ChangeAsync(
                            article.Id,
                            other.Id,
                            new LivePostEdit { IsPinned = false, By = edit.By },
                            cancellation
                        );
#pragma warning restore BS0001
            return next.Post;
        }
    }

    /// <summary>Announces posts that a crash or a broker outage left unannounced.</summary>
    public async Task AnnounceOverdueAsync(TimeSpan announceWithin, CancellationToken cancellation)
    {
        foreach (var post in await posts.FindUnannouncedAsync(time.Now() - announceWithin, BatchSize, cancellation))
            await AnnounceAsync(post, cancellation);
    }

    // The post is stored, so its sender must not wait for a broker that is down. The sweep repeats the announcement.
    private async Task TryAnnounceAsync(StoredLivePost next, StoredLivePost? before, CancellationToken cancellation)
    {
        if (connection?.IsConnected == false)
            return;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(AnnounceTimeout);
        try
        {
            if (before is not null)
                await PurgePicturesAsync(before.ListMediaIds().Except(next.ListMediaIds()), timeout.Token);
            await AnnounceAsync(next, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // The bus reports its own outage.
        }
    }

    // The post may have been the last use of a withdrawn article's picture.
    private Task PurgePicturesAsync(IEnumerable<string> ids, CancellationToken cancellation) =>
        PicturePurge.PurgeAsync(articles.MediumUses, bus, ids, time.Now(), cancellation);

    private async Task AnnounceAsync(StoredLivePost stored, CancellationToken cancellation)
    {
        await PurgePicturesAsync(stored.ListMediaIds(), cancellation);
        await bus.PublishCancellableAsync(
            new LivePostChanged { Post = stored.ToPublic(), StoredAt = stored.StoredAt },
            cancellation
        );
        await posts.MarkAnnouncedAsync(stored.Id, stored.Post.Revision, cancellation);
    }
}
