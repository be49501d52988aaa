using Broadsheet.Contracts;
using Broadsheet.Hosting.Messaging;
using Broadsheet.Site.Fronts;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Copies;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Storage.Articles;

/// <summary>
/// Internal endpoints with which Ingestion's API reads and changes articles for the desk. Each change names its maker
/// in the query parameter <c>by</c> or in the body, and the version that it expects in <c>version</c> or in the body.
/// </summary>
internal static class DeskRoutes
{
    public static void MapDesk(this IEndpointRouteBuilder routes)
    {
        var article = routes.MapGroup("/articles/{id:length(16)}").HideErased();
        article.MapGet("/state", GetStateAsync);
        article.MapPost("/edits", EditAsync);
        article.MapPost("/preview", ChangePreview.PreviewEditAsync);
        article.MapPost("/orders", OrderAsync);
        article.MapGet("/plans", ListPlansAsync);
        article.MapGet("/plans/{plan}", ChangePreview.PreviewPlanAsync);
        article.MapPut(
            "/plans/{plan}",
            (string id, string plan, DateTimeOffset time, int? version, HttpContext context) =>
                ExecuteAsync(id, new ArticleCommand.MovePlan(plan, time.TruncateToMilliseconds()), version, context)
        );
        article.MapDelete("/plans/{plan}", (string id, string plan, int? version, HttpContext context) =>
            ExecuteAsync(id, new ArticleCommand.CancelPlan(plan), version, context)
        );
        article.MapGet("/proposals", ListProposalsAsync);
        article.MapGet("/proposals/{proposal}", ChangePreview.PreviewProposalAsync);
        article.MapPost(
            "/proposals/{proposal}",
            (string id, string proposal, string? by, DateTimeOffset? time, int? version, HttpContext context) =>
                ExecuteAsync(
                    id,
                    new ArticleCommand.TakeProposal(proposal, by, time?.TruncateToMilliseconds()),
                    version,
                    context
                )
        );
        article.MapDelete("/proposals/{proposal}", (string id, string proposal, int? version, HttpContext context) =>
            ExecuteAsync(id, new ArticleCommand.IgnoreProposal(proposal), version, context)
        );
        article.MapGet("/versions", ArticleHistory.ListVersionsAsync);
        article.MapGet("/versions/{version:int}", ArticleHistory.GetVersionAsync);
        article.MapGet("/diff", ArticleHistory.CompareAsync);
        routes.MapPost("/articles/{id:length(16)}/withdrawal", WithdrawalRepeat.AnnounceAsync);
        routes.MapPost("/articles/copies", StoreCopyAsync);
        routes.MapGet("/articles/list", ArticleListing.ListAsync);
        routes.MapPost("/articles/previews", PreviewAsync);
        routes.MapPost(ArticleTimeline.Path, ArticleTimelines.ListAsync);
    }

    /// <summary>The article for the desk.</summary>
    public static ArticleState ToState(StoredArticle stored, DateTimeOffset now) =>
        new()
        {
            Article = stored.IsRecalled ? stored.Unmask().Article : stored.Article,
            Stored = stored.StoredAt,
            By = stored.ChangedBy,
            Note = stored.ChangeNote,
            State = GetStateName(stored, now),
            WasPublic = stored.WasPublic,
            HasAssumedDate = stored.HasAssumedDate,
            TextVersion = stored.TextVersion,
            ChangeIds = stored.ChangeIds,
            IsKeptByDesk = stored.IsKeptByDesk,
            IsWithdrawnBySource = stored.StatusBeforeOrder is not null,
            Proposals = CopyProposals.Count(stored),
            Plans = stored.Plans.Count,
            StoppedPlans = stored.Plans.Count(plan => plan.Problem is not null),
        };

    /// <summary>The name of the article's state.</summary>
    public static string GetStateName(StoredArticle stored, DateTimeOffset now) =>
        stored.Article.Kill is not null ? ArticleStates.Killed
        : stored.IsUnderEmbargo || stored.IsHeld(now) ? ArticleStates.Embargoed
        : stored.Article.Status == ArticleStatus.Withdrawn ? ArticleStates.Withdrawn
        : ArticleStates.Published;

    private static async Task<IResult> GetStateAsync(
        string id,
        ArticleEditor editor,
        TimeProvider time,
        CancellationToken cancellation
    ) =>
        await editor.FindAsync(id, cancellation) is { } stored
            ? TypedResults.Ok(ToState(stored, time.Now()))
            : ArticleHistory.NotFound(id);

    private static async Task<IResult> EditAsync(
        string id,
        ArticleEdit edit,
        ArticleEditor editor,
        StoryLinker stories,
        SiteRecords records,
        IArticleStore store,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var earlier =
            edit.Article.Notes.Any(note => note is { ShowChanges: true, Version: 0 })
            && await editor.FindAsync(id, cancellation) is { EarlierTextVersion: { } version }
                ? await ArticleHistory.FindVersionAsync(id, version, store, cancellation)
                : null;
        var edited = await editor.ExecuteAsync(
            id,
            new ArticleCommand.Edit(edit, earlier?.Article)
            {
                ExpectedVersion = edit.Version,
                Sections = edit.Sections,
            },
            cancellation
        );
        if (!edited.Ok)
            return ToResult(edited.Problem);
        var (before, after) = edited.Value;
        var replacement = ChangeEffects.DescribeMissedReplacement(before, edit);
        before = ArticleSchedule.RemovePlan(before, edit.Replaces);
        var report = ChangeEffects.Describe(before, after, edit.Article, edit.IsWhole, time.Now(), edit.MergesPlans);
        var copies = DescribeCopies(records, before.Article, report.Plan is null ? after.Article : edit.Article, time);
        var restrictions = RestrictionRules.Describe(before.Article, after.Article, edit.Article);
        var release = await ReleaseNotices.ListAsync(before, after, store, editor, time.Now(), cancellation);
        if (after.Article is { TranslationOf: not null, Story: null })
        {
            var linked = await stories.LinkAsync(after, cancellation);
            await editor.TryAnnounceAsync(linked, after, cancellation);
            after = linked;
        }
        return TypedResults.Ok(
            ToState(after, time.Now()) with
            {
                Cleared = report.Cleared,
                Plan = report.Plan,
                Notices = ChangeNotice.Append(
                    [.. report.Notices ?? [], .. copies, .. release],
                    [replacement, .. restrictions]
                ),
            }
        );
    }

    private static async Task<IResult> OrderAsync(
        string id,
        int version,
        ArticleOrdered order,
        IArticleStore store,
        ExecuteOrder orders,
        CancellationToken cancellation
    )
    {
        if (await store.FindAsync(id, cancellation) is not { } current)
            return ArticleHistory.NotFound(id);
        var executed = await orders.ExecuteAsync(
            current,
            new(order) { ExpectedVersion = version > 0 ? version : null },
            cancellation
        );
        return executed.Ok ? TypedResults.Ok(executed.Value) : ToResult(executed.Problem);
    }

    // The way of a takedown that the bus has not delivered in time.
    private static async Task<IResult> StoreCopyAsync(
        ArticleReceived copy,
        [FromServices] StoreArticle receiver,
        CancellationToken cancellation
    ) =>
        await receiver.StoreDirectlyAsync(copy, cancellation) is { } receipt
            ? TypedResults.Ok(receipt)
            : ToResult(ExecuteOrder.Deferred);

    // Decides copies without storing them, so that Ingestion can tell their senders what accepting them means.
    private static async Task<ChangeReport[]> PreviewAsync(
        ArticleReceived[] copies,
        ArticleEditor editor,
        DuplicateResolver duplicates,
        SiteRecords records,
        TimeProvider time,
        CancellationToken cancellation
    )
    {
        var known = await Task.WhenAll(copies.Select(copy => editor.FindAsync(copy.Article.Id, cancellation)));
        var joined = new Queue<StoredArticle?>(
            await duplicates.FindObstaclesAsync([.. copies.Where((_, index) => known[index] is null)], cancellation)
        );
        return await Task.WhenAll(copies.Zip(known, (copy, stored) => DescribeAsync(copy, stored ?? joined.Dequeue())));

        async Task<ChangeReport> DescribeAsync(ArticleReceived copy, StoredArticle? current)
        {
            var report = Preview(copy, current);
            if (copy.Article.TranslationOf is null && current?.Article.RestrictedTo is null)
                return report;
            var next = (await editor.DecideAsync(current, new ArticleCommand.Receive(copy), cancellation)).Value;
            var changes = next is null
                ? []
                : RestrictionRules.Describe(current?.Article, next.Article, copy.Article).ToList();
            if (next is not null && TranslationHold.Describe(copy.Article, next) is { } held)
                changes.Add(held);
            if (
                next is not null
                && TranslationRetraction.Describe(current?.Article, next.Article, copy.Article) is { } retracted
            )
                changes.Add(retracted);
            if (
                copy.Article is { SponsoredBy: null, TranslationOf: { } link }
                && await editor.FindAsync(link.Id, cancellation) is { Article.SponsoredBy: not null }
            )
                changes.Add("sponsoredBy: the original is sponsored. Name the sponsor to label the translation too.");
            return report with { Changes = changes is [] ? null : changes };
        }

        ChangeReport Preview(ArticleReceived copy, StoredArticle? current) =>
            current?.Article.IsErased() == true ? new() { Refusal = ArticleDecision.DescribeErased(current) }
            : copy.Origin?.Sections is not null
            && editor.Decide(current, new ArticleCommand.Receive(copy)).Problem is { } refusal
                ? new() { Refusal = refusal }
            : current is not null ? PreviewChange(copy, current)
            : copy.Article.Status == ArticleStatus.Withdrawn
                ? new() { Notice = "No article has this guid, so nothing was taken off the site." }
            : new();

        ChangeReport PreviewChange(ArticleReceived copy, StoredArticle current)
        {
            var next = editor.Decide(current, new ArticleCommand.Receive(copy)).Value!;
            var report = ChangeEffects.DescribeCopy(current, next, copy, time.Now());
            var copies = DescribeCopies(
                records,
                current.Article,
                report.Plan is null ? next.Article : copy.Article,
                time
            );
            return report with { Notices = ChangeNotice.Append([.. report.Notices ?? [], .. copies]) };
        }
    }

    // Names the other titles of an article that its new headline leaves behind.
    private static IReadOnlyList<ChangeNotice> DescribeCopies(
        SiteRecords records,
        Article before,
        Article after,
        TimeProvider time
    )
    {
        var keepsTitle =
            after.Headline != before.Headline && after.MetaTitle is not null && after.MetaTitle == before.MetaTitle;
        return ChangeNotice.Append(
            SlotHeadlines.DescribeChange(records, before, after, time.Now()),
            keepsTitle
                ? "The title for search engines and link previews (metaTitle) has not changed. Check it too."
                : null
        ) ?? [];
    }

    private static async Task<IResult> ListPlansAsync(
        string id,
        ArticleEditor editor,
        CancellationToken cancellation
    ) =>
        await editor.FindAsync(id, cancellation) is { } stored
            ? TypedResults.Ok(stored.Plans.Select(plan => plan.ToListed()))
            : ArticleHistory.NotFound(id);

    private static async Task<IResult> ListProposalsAsync(
        string id,
        ArticleEditor editor,
        CancellationToken cancellation
    ) =>
        await editor.FindAsync(id, cancellation) is { } stored
            ? TypedResults.Ok(CopyProposals.List(stored))
            : ArticleHistory.NotFound(id);

    private static async Task<IResult> ExecuteAsync(
        string id,
        ArticleCommand command,
        int? version,
        HttpContext context
    )
    {
        var editor = context.RequestServices.GetRequiredService<ArticleEditor>();
        var executed = await editor.ExecuteAsync(
            id,
            command with
            {
                ExpectedVersion = version,
                Sections = SectionLimit.ReadHeader(context.Request),
            },
            context.RequestAborted
        );
        return executed.Ok ? TypedResults.NoContent() : ToResult(executed.Problem);
    }

    /// <summary>The problem as a response.</summary>
    public static ProblemHttpResult ToResult(Problem problem) =>
        TypedResults.Problem(problem.Detail, statusCode: problem.Status, extensions: problem.ListFields());
}
