using Broadsheet.Contracts;

namespace Broadsheet.Storage.LivePosts;

/// <summary>Decides how an edit changes a post of a live blog.</summary>
internal static class LivePostRules
{
    /// <summary>Most posts that an article can have, withdrawn ones included.</summary>
    public const int MaxPosts = 5_000;

    /// <summary>
    /// The post after the edit; the same object if nothing differs. Status 404: there is no such post. Status 409: it
    /// is withdrawn, or the article takes no new posts. Status 412: a newer revision exists.
    /// </summary>
    public static Result<StoredLivePost> Apply(
        Article article,
        string postId,
        StoredLivePost? current,
        LivePostEdit edit,
        DateTimeOffset now
    )
    {
        if (current is null)
            return !edit.MayCreate
                    ? new Problem(
                        $"Article {article.Id} has no post {postId}. GET /api/articles/{article.Id}/posts lists them.",
                        StatusCodes.Status404NotFound
                    )
                : edit.Revision > 0 ? new Problem("There is no such post yet. Send the request without If-Match.", 412)
                : FindObstacle(article, now) is { } obstacle ? obstacle
                : Create(article.Id, postId, edit, now);
        if (edit.Revision > 0 && edit.Revision != current.Post.Revision)
            return new Problem(
                $"The post is at revision {current.Post.Revision} now, made by {current.ChangedBy}; "
                    + $"the change was made to revision {edit.Revision}. Read the post again and repeat the change.",
                StatusCodes.Status412PreconditionFailed
            );
        if (current.Post.Status == ArticleStatus.Withdrawn)
            return edit.Withdraw
                ? current
                : new Problem(
                    "The post is withdrawn and cannot come back. Add a new one with another guid.",
                    StatusCodes.Status409Conflict
                ).WithCode("live.withdrawn");
        // Every revision is announced, so new words would be told although readers cannot have them.
        if (article.Status == ArticleStatus.Withdrawn && edit is not { Headline: null, Body: null, Bylines: null })
            return FindObstacle(article, now)!;
        var next = Change(current.Post, edit);
        if (HasSameContent(next, current.Post))
            return current;
        return new StoredLivePost
        {
            Post = next with
            {
                Revision = current.NextRevision,
                Updated = now > current.Post.Updated ? now : current.Post.Updated,
            },
            StoredAt = now,
            ChangedBy = edit.By,
        };
    }

    // Why the article takes no new posts, or null.
    private static Problem? FindObstacle(Article article, DateTimeOffset now) =>
        article.Status == ArticleStatus.Withdrawn
            ? new Problem("The article is withdrawn, so the post would be shown nowhere.", 409).WithCode(
                "article.offSite"
            )
        : article.Embargo > now
            ? new Problem(
                $"The article is under embargo until {article.Embargo:u}. Add posts from then on.",
                409
            ).WithCode("article.embargo")
        : article.LiveEnded is { } ended
            ? new Problem(
                $"The live blog ended at {ended:u}. PATCH the article with \"liveEnded\": null to go on.",
                409
            ).WithCode("live.ended")
        : article.RestrictedTo is not null
            ? new Problem("The article is restricted, and posts are public. Make it free first.", 409).WithCode(
                "live.notLive"
            )
        : article.Kind != ArticleKind.Live
            ? new Problem("The article is no live blog. PATCH it with \"kind\": \"Live\" first.", 409).WithCode(
                "live.notLive"
            )
        : null;

    private static StoredLivePost Create(string articleId, string postId, LivePostEdit edit, DateTimeOffset now) =>
        new()
        {
            Post = Change(
                new LivePost
                {
                    Id = postId,
                    ArticleId = articleId,
                    Revision = 1,
                    Published = now,
                    Updated = edit.Published ?? now,
                },
                edit
            ),
            StoredAt = now,
            ChangedBy = edit.By,
        };

    private static LivePost Change(LivePost post, LivePostEdit edit) =>
        edit.Withdraw
            ? post with
            {
                Status = ArticleStatus.Withdrawn,
                IsPinned = false,
                IsKeyEvent = false,
            }
            : post with
            {
                Headline =
                    edit.Headline is null ? post.Headline
                    : edit.Headline.Length == 0 ? null
                    : edit.Headline,
                Body = edit.Body ?? post.Body,
                Bylines = edit.Bylines ?? post.Bylines,
                Pictures = edit.Pictures ?? post.Pictures,
                Published = edit.Published ?? post.Published,
                IsPinned = edit.IsPinned ?? post.IsPinned,
                IsKeyEvent = edit.IsKeyEvent ?? post.IsKeyEvent,
            };

    // Lists have no value equality, so they are compared by their entries.
    private static bool HasSameContent(LivePost a, LivePost b) =>
        a with { Bylines = b.Bylines, Pictures = b.Pictures } == b
        && a.Bylines.SequenceEqual(b.Bylines)
        && a.Pictures.SequenceEqual(b.Pictures);
}
