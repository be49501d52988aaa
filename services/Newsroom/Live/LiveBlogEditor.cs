using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Articles;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Text;
using Broadsheet.Text.Html;

namespace Broadsheet.Newsroom.Live;

/// <summary>Reads and changes live blogs through the article API, and records each change in the audit log.</summary>
internal sealed class LiveBlogEditor(
    IngestionClient api,
    IngestionClientFactory clients,
    AuditLog audit,
    Actor actor,
    UiText text,
    TimeProvider time
)
{
    // The API's limits. It would cut the texts of a picture silently, and explains the others only in English.
    internal const int MaxBody = 20_000;
    private const int MaxHeadline = 500;
    private const int MaxAlt = 2_000;
    private const int MaxCredit = 300;

    private const int MaxSubject = 100;

    // The routes admit a writer only to the blogs that are open to them.
    private LivePostsClient Poster =>
        clients.Create(actor with { Permissions = actor.Permissions | Permissions.Publish }).Posts;

    public async Task<Result<ArticleListPage>> ListAsync(string? after) =>
        (
            await api.Articles.ListAsync(new(100, After: after) { Kind = nameof(ArticleKind.Live) })
        ).Then<ArticleListPage>(page =>
            actor.May(Permissions.Publish)
                ? page
                : page with
                {
                    Articles = [.. page.Articles.Where(blog => actor.LiveBlogs.Contains(blog.Id))],
                }
        );

    /// <summary>Whether an actor may edit a post: editors any, writers those under their own name.</summary>
    public static bool MayEdit(Actor actor, LivePost post) =>
        actor.May(Permissions.Publish) || post.Bylines.Any(byline => byline.Name == actor.Name);

    public async Task<Result<LiveBlog>> FindAsync(string id) =>
        (await api.Articles.FindAsync(id)).Then<LiveBlog>(details =>
            details switch
            {
                { Version: > 0, State: { } state } when details.ReadArticle() is { Kind: ArticleKind.Live } article =>
                    new LiveBlog(
                        id,
                        article.Headline,
                        LiveBlog.GetState(state, article.LiveEnded is not null),
                        details.Path
                    ),
                _ => new Problem(text["live.notLive"], StatusCodes.Status404NotFound),
            }
        );

    public Task<Result<PostListPage>> ListPostsAsync(string id, string? after) => api.Posts.ListAsync(id, 50, after);

    public Task<Result<LivePost>> FindPostAsync(string id, string post) => api.Posts.FindAsync(id, post);

    public async Task<Result<LivePost>> AddAsync(string id, PostForm form)
    {
        if (string.IsNullOrWhiteSpace(form.Guid))
            return new Problem(text["live.needsGuid"]);
        if (Check(form) is { } problem)
            return problem;
        var post = form.ToContent() with { Guid = form.Guid, Bylines = [actor.Name] };
        return await RecordAsync("posted", await Poster.AddAsync(id, post));
    }

    /// <summary>Changes a post and keeps its byline. Status 412: it has a newer revision.</summary>
    public async Task<Result<LivePost>> EditAsync(string id, string post, PostForm form)
    {
        if ((CheckRevision(form.Revision) ?? Check(form)) is { } problem)
            return problem;
        if (
            !actor.May(Permissions.Publish)
            && !(await FindPostAsync(id, post) is { Value: { } stored } && MayEdit(actor, stored))
        )
            return new Problem(text["error.needsPublish"], StatusCodes.Status403Forbidden);
        return await RecordAsync("edited", await Poster.ChangeAsync(id, post, form.ToContent(), form.Revision));
    }

    public async Task<Result<LivePost>> PinAsync(string id, string post, bool isPinned) =>
        await RecordAsync(isPinned ? "pinned" : "unpinned", await api.Posts.PinAsync(id, post, isPinned));

    /// <summary>Withdraws a post for good. Status 412: it has a newer revision.</summary>
    public async Task<Result<LivePost>> WithdrawAsync(string id, string post, int revision) =>
        CheckRevision(revision) ?? await RecordAsync("withdrawn", await api.Posts.WithdrawAsync(id, post, revision));

    /// <summary>Ends or reopens the coverage. A blog that has ended already keeps the time of its end.</summary>
    public async Task<Result<LiveBlog>> SetEndedAsync(string id, bool hasEnded)
    {
        var found = await FindAsync(id);
        if (found.Value is not { } blog || blog.State == (hasEnded ? "ended" : "live"))
            return found;
        var sent = await api.Articles.SetLiveEndedAsync(id, hasEnded ? time.Now() : null);
        if (!sent.Ok)
            return sent.Problem;
        await audit.RecordAsync(
            actor,
            hasEnded ? "live.ended" : "live.reopened",
            blog.Headline,
            $"/newsroom/live/{id}"
        );
        return await FindAsync(id);
    }

    private Problem? Check(PostForm form) =>
        form.Body?.Length > MaxBody ? TooLarge(text["live.tooLong", MaxBody])
        : form.Headline?.Length > MaxHeadline ? TooLarge(text["live.titleTooLong", MaxHeadline])
        : form.Pictures is not { } pictures ? null
        : pictures.Any(picture => picture?.Alt is null) ? new(text["live.needsAlt"])
        : pictures.Any(picture => picture!.Alt!.Length > MaxAlt || picture.Credit?.Length > MaxCredit)
            ? TooLarge(text["live.altTooLong", ("altLimit", MaxAlt), ("creditLimit", MaxCredit)])
        : null;

    private Problem? CheckRevision(int revision) => revision > 0 ? null : new(text["live.needsRevision"]);

    private async Task<Result<LivePost>> RecordAsync(string act, Result<LivePost> result)
    {
        if (result.Value is { } post)
        {
            var subject = PlainText.ToLine(post.Headline ?? HtmlCleaner.ExtractText(post.Body), MaxSubject);
            await audit.RecordAsync(actor, $"live.{act}", subject, $"/newsroom/live/{post.ArticleId}");
        }
        return result;
    }

    private static Problem TooLarge(string message) => new(message, StatusCodes.Status413PayloadTooLarge);
}
