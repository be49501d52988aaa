using Broadsheet.Clients.Comments;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Comments;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Comments;

/// <summary>Carries out editors' decisions about comments and threads. None changes a reader's words.</summary>
internal sealed class Moderator(
    DocumentCollection<Comment> comments,
    CommentStore store,
    ThreadStore threads,
    ThreadReader reader,
    CommentDeleter deleter,
    DeskReach reach,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    private const int MaxIds = 100;

    public async Task<Result<List<CommentOutcome>>> DecideAsync(CommentOrder order, string? sections)
    {
        if (order.Ids is not { Count: > 0 and <= MaxIds } || order.Ids.Any(string.IsNullOrEmpty))
            return new Problem($"ids: give the ids of 1 to {MaxIds} comments.");
        if (order.Action is not { } action || !Enum.IsDefined(action))
            return new Problem($"action: give one of {string.Join(", ", Enum.GetNames<CommentAction>())}.");
        if (action == CommentAction.Reject && BanDesk.CheckReason(order.Reason) is { } unexplained)
            return unexplained;
        var found = await comments.ListAsync(new(Comment.ById.In(order.Ids)), default);
        var articles = await reach.FindAllAsync(found.Select(comment => comment.ArticleId));

        var outcomes = new List<CommentOutcome>();
        foreach (var id in order.Ids.Distinct())
        {
            var comment = found.FirstOrDefault(one => one.Id == id && one.HasWords());
            var article = articles.GetValueOrDefault(comment?.ArticleId ?? "");
            var problem = comment is null ? CommentLister.Missing : CheckSection(sections, article);
            problem ??= await ApplyAsync(comment!, article?.Id ?? comment!.ArticleId, order);
            outcomes.Add(new(id, problem?.Status ?? StatusCodes.Status200OK, problem?.Detail));
        }
        return outcomes;
    }

    public async Task<Result<ThreadDetails>> ChangeThreadAsync(string id, ThreadChange change, string? sections)
    {
        if (change.Mode is not { } mode || !Enum.IsDefined(mode))
            return new Problem($"mode: give one of {string.Join(", ", Enum.GetNames<ThreadMode>())}.");
        var article = await reach.FindAsync(id, sections);
        if (!article.Ok)
            return article.Problem;
        var opened = mode is ThreadMode.Open or ThreadMode.PreModerated ? time.Now() : (DateTimeOffset?)null;
        await threads.ChangeAsync(article.Value.Id, thread => thread with { Mode = mode, Opened = opened });
        return await threads.DescribeAsync(article.Value);
    }

    /// <summary>Publishes a comment with the staff badge, also in a closed thread.</summary>
    public async Task<Result<Comment>> WriteAsync(StaffComment input, string? sections)
    {
        var name = CommentText.CleanLine(input.Name) is [_, ..] given ? given : site.Value.Name;
        if (input.PersonId is null && CommentText.IsLonger(input.Name ?? "", CommentLimits.NameLength))
            return new Problem($"name: give at most {CommentLimits.NameLength} characters.")
                .WithCode("tooLong", ("count", CommentLimits.NameLength))
                .At("name");
        var text = CommentText.Clean(input.Text);
        if (FormRefusal.CheckText(text, CommentLimits.CommentLength) is not null)
            return new Problem($"text: give 1 to {CommentLimits.CommentLength:N0} characters.")
                .WithCode("length", ("count", CommentLimits.CommentLength))
                .At("text");
        var found = await reach.FindAsync(input.ArticleId ?? "", sections);
        if (found.Value is not { } article)
            return found.Problem!;
        if (!threads.IsOffered(article))
            return Conflict("The article is off the site, or the settings give its section no comments.")
                .WithCode("comment.notOffered");
        var answered = await threads.FindPublishedAsync(article, input.ReplyTo);
        if (input.ReplyTo is not null && answered is null)
            return Conflict("Only a published comment of this article can be answered. Approve it first.")
                .WithCode("comment.notPublished");

        var (id, _) = await RecordKeys.FindAsync(comments, input.PersonId ?? name, article.Id, input.ReplyTo, text);
        var written = new Comment
        {
            Id = id,
            ArticleId = article.Id,
            Name = name,
            Text = text,
            IsStaff = true,
            StaffId = input.PersonId,
            Version = article.Version,
            Created = time.Now(),
        };
        var stored = await store.AddAsync(written.Begin(answered, hold: null, time.Now()));
        return stored.State == CommentState.Rejected
            ? Conflict("You have written this before, and it was rejected. Approve that comment instead.")
                .WithCode("comment.rejected")
            : stored;
    }

    private static Problem Conflict(string detail) => new(detail, StatusCodes.Status409Conflict);

    private Problem? CheckSection(string? sections, CommentedArticle? article) =>
        reach.Includes(sections, article) ? null : SectionLimit.DescribeRefusal(sections!);

    private async Task<Problem?> ApplyAsync(Comment comment, string articleId, CommentOrder order)
    {
        if (order.Action == CommentAction.Feature)
            return await FeatureAsync(comment, articleId);
        if (order.Action == CommentAction.Delete)
            await deleter.DeleteAsync(comment.Id);
        else if (order.Action != CommentAction.Unfeature && await ReviewAsync(comment.Id, order) is { } problem)
            return problem;
        if (order.Action != CommentAction.Approve)
            await ForgetFeaturedAsync(articleId, [comment.Id]);
        return null;
    }

    private async Task<Problem?> ReviewAsync(string id, CommentOrder order)
    {
        var wanted = order.Action == CommentAction.Approve ? CommentState.Published : CommentState.Rejected;
        Problem? problem = CommentLister.Missing;
        await store.ChangeAsync(id, (known, now) =>
        {
            problem = known.HasWords() ? null : CommentLister.Missing;
            var isEdited = order.SeenEdits?.TryGetValue(id, out var edits) == true && edits < known.EarlierTexts?.Count;
            if (isEdited && wanted == CommentState.Published)
                problem = new(
                    "Its author has edited this comment. Read it again.",
                    StatusCodes.Status412PreconditionFailed
                );
            // Only readers make a comment wait again, and that is no colleague's decision.
            var hasChanged = order.Seen?.TryGetValue(id, out var seen) == true && seen != known.State;
            var isDecided =
                hasChanged && known is { State: not CommentState.Held } && !(isEdited && known.Reviews == 0);
            if (isDecided && known.State != wanted)
                problem ??= new(
                    "Somebody else has decided about this comment. Read it again.",
                    StatusCodes.Status412PreconditionFailed
                );
            if (isDecided || problem is not null)
                return known;
            return wanted == CommentState.Published ? known.Approve(now) : known.Reject(order.Reason!.Value, now);
        });
        return problem;
    }

    private async Task<Problem?> FeatureAsync(Comment comment, string articleId)
    {
        if (comment.State != CommentState.Published)
            return Conflict("Only a published comment can be featured. Approve it first.")
                .WithCode("comment.notPublished");
        // Those that have left the site give up their places.
        var before = (await threads.FindAsync(articleId)).FeaturedIds;
        var shown = (await reader.ListFeaturedAsync(articleId)).Select(one => one.Id);
        await ForgetFeaturedAsync(articleId, [.. before.Except(shown)]);
        var stored = await threads.ChangeAsync(articleId, thread =>
            thread.FeaturedIds.Count < CommentLimits.Featured
                ? thread with
                {
                    FeaturedIds = [.. thread.FeaturedIds.Union([comment.Id])],
                }
                : thread
        );
        return stored.FeaturedIds.Contains(comment.Id)
            ? null
            : Conflict($"An article has at most {CommentLimits.Featured} featured comments. Unfeature one first.");
    }

    private Task<CommentThread> ForgetFeaturedAsync(string articleId, string[] ids) =>
        threads.ChangeAsync(articleId, thread =>
            thread.FeaturedIds.Intersect(ids).Any()
                ? thread with
                {
                    FeaturedIds = [.. thread.FeaturedIds.Except(ids)],
                }
                : thread
        );
}
