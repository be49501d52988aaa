using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using static Broadsheet.Newsroom.Drafts.Publishing.PublishStep;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Hands each step to its owner. A refusal is a problem, and no answer is an exception.</summary>
internal sealed class StepRunner(
    ArticleSender articles,
    PagePublisher pages,
    DraftMarker drafts,
    PublishFronts fronts,
    PublishMailer mailer,
    IngestionClient api,
    AuditLog audit,
    UiText text
)
{
    public async Task<Result<OrderProgress>> RunAsync(PublishStep step, StepContext context) =>
        step switch
        {
            PreparePosts when !context.MaySend => context.Progress,
            Promotion when context.IsCancelled => context.Progress,
            PreparePosts posts => await PreparePostsAsync(posts, context),
            SavePage page => await pages.SaveAsync(page, context),
            ArticleStep article => await articles.SendAsync(article, context),
            MarkDraft draft => await drafts.MarkAsync(draft, context),
            MarkPageDraft draft => await pages.MarkDraftAsync(draft, context),
            RecordAudit => await RecordAsync(context),
            DropProposal proposal => await DropProposalAsync(proposal, context),
            ConfirmFronts confirmed => await fronts.ConfirmAsync(confirmed.Headlines, context),
            ChoosePosts posts => await ChoosePostsAsync(posts, context),
            OrderMail mail => await mailer.SendAsync(mail.Newsletter, context),
            _ => throw new ArgumentOutOfRangeException(nameof(step)),
        };

    private async Task<Result<OrderProgress>> PreparePostsAsync(PreparePosts posts, StepContext context) =>
        await api.Social.ChooseAsync(context.ArticleId, posts.Choices) is { } refusal ? refusal : context.Progress;

    private async Task<Result<OrderProgress>> ChoosePostsAsync(ChoosePosts posts, StepContext context) =>
        await api.Social.ChooseAsync(context.ArticleId, posts.Choices) is { } refusal
            ? new Problem(text["social.error.unsaved", refusal.Detail])
            : context.Progress;

    private async Task<Result<OrderProgress>> DropProposalAsync(DropProposal proposal, StepContext context)
    {
        var dropped = await api.Articles.IgnoreProposalAsync(context.ArticleId, proposal.Id);
        return dropped.Problem is null or { Status: StatusCodes.Status404NotFound }
            ? context.Progress
            : new Problem(text["publish.proposalKept"]);
    }

    private async Task<OrderProgress> RecordAsync(StepContext context)
    {
        var (order, progress, _) = context;
        if (progress.Page is not null)
            await audit.RecordAsync(order, 0, "page.published", progress.Headline, $"/newsroom/drafts/{order.DraftId}");
        else if (progress.Outcome != PublishOutcomes.Unchanged)
            await audit.RecordAsync(
                order,
                0,
                progress.Outcome == PublishOutcomes.Scheduled ? "draft.scheduled" : "draft.Published",
                progress.Headline,
                $"/newsroom/articles/{progress.ArticleId}"
            );
        return progress;
    }
}
