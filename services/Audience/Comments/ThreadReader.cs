using Broadsheet.Contracts;
using Broadsheet.Site.Comments;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Comments;

/// <summary>Reads the pages of threads for the public. Rendering has checked the article.</summary>
internal sealed class ThreadReader(DocumentCollection<Comment> comments, ThreadStore threads)
{
    /// <summary>Reads a page. An author's own page also has the comments that wait, each in its place.</summary>
    public async Task<ThreadPage> ReadAsync(
        ThreadQuery query,
        IReadOnlyList<Comment> waiting,
        CancellationToken cancellation
    )
    {
        var thread = await threads.DescribeAsync(query.Article);
        if (thread.Mode == ThreadMode.Hidden)
            return new(thread.Mode, 0, [], []);

        var target = waiting.FirstOrDefault(comment => comment.Id == query.CommentId)
            ?? await threads.FindPublishedAsync(query.Article, query.CommentId);
        var number = target is null ? query.Page : await FindPageAsync(query.Article, target);
        var skipped = (number - 1L) * CommentLimits.PageSize;
        if (skipped >= thread.Count && waiting is [])
            return new(thread.Mode, (int)thread.Count, [], []);

        var published = ThreadStore.SelectPublished(query.Article.ListIds());
        var upToPage = published with { Limit = (int)skipped + CommentLimits.PageSize };
        var read = await comments.ListAsync(upToPage, cancellation);
        var listed = read.Skip((int)skipped).ToList();
        foreach (var comment in waiting.ExceptBy(read.Select(one => one.Id), one => one.Id))
        {
            if (await FindPageAsync(query.Article, comment) == number)
                listed.Add(comment);
        }
        // Every comment that one on this page answers comes before it, unless it has been removed.
        var shown = read.UnionBy(listed, comment => comment.Id).ToDictionary(comment => comment.Id);
        var groups = listed
            .OrderBy(comment => comment.Place, StringComparer.Ordinal)
            .GroupBy(comment => comment.ParentId ?? comment.Id);
        var missing = groups.Select(group => group.Key).Except(shown.Keys).ToList();
        var hidden = missing is [] ? [] : await comments.ListAsync(new(Comment.ById.In(missing)), cancellation);
        var held = hidden
            .Where(comment => comment.State == CommentState.Held)
            .Select(comment => comment.Id)
            .ToHashSet();
        var featured = number == 1 ? await ListFeaturedAsync(query.Article.Id) : [];
        return new(
            thread.Mode,
            (int)thread.Count,
            [.. groups.Select(group => Nest(group, shown) with { IsWaiting = held.Contains(group.Key) })],
            [.. featured.Select(comment => comment.Show())]
        )
        {
            Number = target is null ? null : number,
        };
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

    // One that waits is on the page of the published comment before it.
    private async Task<int> FindPageAsync(CommentedArticle article, Comment comment)
    {
        var upToIt = ThreadStore.SelectPublished(article.ListIds()).And(Comment.ByPlace.AtMost(comment.Place));
        var position = Math.Max((int)await comments.CountAsync(upToIt, default) - 1, 0);
        return position / CommentLimits.PageSize + 1;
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
