using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Comments;

/// <summary>Reads and changes the threads of articles.</summary>
internal sealed class ThreadStore(
    DocumentCollection<Comment> comments,
    DocumentCollection<CommentThread> threads,
    ThreadEvictor evictor,
    SiteRecords records,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    public CommentSettings Settings => CommentSettings.Record.Read(records);

    public static DocumentQuery<Comment> SelectPublished(IReadOnlyList<string> articleIds) =>
        new(SelectArticle(articleIds), Comment.ByState.Is(CommentState.Published)) { OrderBy = Comment.ByPlace };

    // With a single id, the index also gives the order.
    public static DocumentCondition<Comment> SelectArticle(IReadOnlyList<string> ids) =>
        ids is [var id] ? Comment.ByArticleId.Is(id) : Comment.ByArticleId.In(ids);

    /// <summary>Whether readers get the article, and the settings give it comments.</summary>
    public bool IsOffered(CommentedArticle article) => article.IsPublic && Settings.Covers(article.Section, site.Value);

    public async Task<CommentThread> FindAsync(string articleId) =>
        await threads.FindAsync(articleId, default) ?? new(articleId);

    public async Task<ThreadDetails> DescribeAsync(CommentedArticle article)
    {
        var thread = await FindAsync(article.Id);
        var count = await comments.CountAsync(SelectPublished(article.ListIds()), default);
        var mode = thread.GetMode(article, count, Settings, time.Now());
        return new(article.Id, article.Headline, mode, count, Settings.Covers(article.Section, site.Value));
    }

    /// <summary>A published comment of an article's thread; null if there is no such comment.</summary>
    public async Task<Comment?> FindPublishedAsync(CommentedArticle article, string? id) =>
        id is not null
        && await comments.FindAsync(id, default) is { State: CommentState.Published } found
        && article.ListIds().Contains(found.ArticleId)
            ? found
            : null;

    /// <summary>Changes a thread, and has its pages evicted unless the function returns its argument.</summary>
    public async Task<CommentThread> ChangeAsync(string articleId, Func<CommentThread, CommentThread> change)
    {
        var now = time.Now();
        var stored = await threads.UpsertAsync(
            articleId,
            known =>
            {
                var before = known ?? new(articleId);
                var next = change(before);
                var changed = RecordKeys.Advance(before.Changed, now);
                return ReferenceEquals(next, before) ? known : next with { Changed = changed, EvictAt = now };
            },
            default
        );
        evictor.Wake();
        return stored ?? new(articleId);
    }
}
