using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Reads the pages of threads for the public. Rendering has checked the article.</summary>
internal sealed class ThreadReader(DocumentCollection<Comment> comments, ThreadStore threads)
{
    public async Task<ThreadPage> ReadAsync(ThreadQuery query, CancellationToken cancellation)
    {
        var thread = await threads.DescribeAsync(query.Article);
        var skipped = (query.Page - 1L) * CommentLimits.PageSize;
        if (thread.Mode == ThreadMode.Hidden)
            return new(thread.Mode, 0, [], []);
        if (skipped >= thread.Count)
            return new(thread.Mode, (int)thread.Count, [], []);

        var published = ThreadStore.SelectPublished(query.Article.ListIds());
        var upToPage = published with { Limit = (int)skipped + CommentLimits.PageSize };
        var read = await comments.ListAsync(upToPage, cancellation);
        // Every comment that one on this page answers comes before it, unless it has been removed.
        var shown = read.ToDictionary(comment => comment.Id);
        var groups = read.Skip((int)skipped).GroupBy(comment => comment.ParentId ?? comment.Id);
        var featured = query.Page == 1 ? await ListFeaturedAsync(query.Article.Id) : [];
        return new(
            thread.Mode,
            (int)thread.Count,
            [.. groups.Select(group => Nest(group, shown))],
            [.. featured.Select(comment => comment.Show())]
        );
    }

    /// <summary>The featured comments that are still published.</summary>
    public async Task<List<Comment>> ListFeaturedAsync(string articleId)
    {
        var thread = await threads.FindAsync(articleId);
        if (thread.FeaturedIds is [])
            return [];
        var found = await comments.ListAsync(new(Comment.ById.In(thread.FeaturedIds)), default);
        return [.. found.Where(comment => comment.State == CommentState.Published).OrderBy(comment => comment.Created)];
    }

    /// <summary>The path of the page that has a published comment, with its anchor.</summary>
    public async Task<string> FindUrlAsync(Comment comment)
    {
        var earlier = ThreadStore.SelectPublished([comment.ArticleId]).And(Comment.ByPlace.LessThan(comment.Place));
        var page = (int)await comments.CountAsync(earlier, default) / CommentLimits.PageSize + 1;
        return $"{CommentPaths.GetThread(comment.ArticleId, page)}#{CommentPaths.GetAnchor(comment.Id)}";
    }

    // Replies at the top of a page get their parent again.
    private static ShownComment Nest(IGrouping<string, Comment> group, Dictionary<string, Comment> shown)
    {
        var parent = shown.GetValueOrDefault(group.Key)?.Show() ?? new(group.Key, "", null);
        var replies = group
            .Where(comment => comment.ParentId is not null)
            .Select(reply =>
                reply.Show() with
                {
                    ReplyTo = reply.ReplyToId == group.Key ? null : shown.GetValueOrDefault(reply.ReplyToId!)?.Name,
                }
            );
        return parent with { Replies = [.. replies] };
    }
}
