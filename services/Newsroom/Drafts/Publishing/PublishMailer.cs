using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Newsroom.Newsletters;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Drafts.Publishing;

/// <summary>Mails an article that an editor has just published or scheduled.</summary>
internal sealed class PublishMailer(
    AudienceClient audience,
    IngestionClient api,
    MailRights rights,
    AuditLog audit,
    UiText text,
    IOptions<SiteOptions> site
)
{
    /// <summary>The reason to publish nothing, because the mail could not follow; null without a newsletter.</summary>
    public Problem? Check(string? newsletter) =>
        newsletter is null
            ? null
            : rights.FindObstacle()
                ?? (site.Value.FindNewsletter(newsletter) is null ? new(text["newsletters.unknown"]) : null);

    /// <summary>Orders the mail. Audience makes it follow whatever becomes of the article afterwards.</summary>
    public async Task<Result<OrderProgress>> SendAsync(string newsletter, StepContext context)
    {
        var progress = context.Progress;
        var order = progress.PlanId is { } planId
            ? new SendingOrder(newsletter, context.ArticleId, progress.Time?.AddMinutes(1)) { PlanId = planId }
            : new SendingOrder(newsletter, context.ArticleId) { Embargo = progress.Time };
        if (context.IsLate)
        {
            var article = (await api.Articles.FindAsync(context.ArticleId)).Value;
            if (article is not { State: ArticleStates.Published or ArticleStates.Embargoed or null })
                return new Problem(text["newsletters.notOrdered", text["order.overtaken"]]);
            order = order with { Embargo = article.ReadArticle()?.Embargo ?? order.Embargo };
        }
        var ordered = await audience.SendAsync(order);
        // An attempt whose response was lost has begun it.
        var isSent = ordered.Problem?.Code == "sending.twice";
        if (isSent && !context.IsLate)
            return text.Translate(ordered.Problem!);
        if (!ordered.Ok && !isSent)
            return new Problem(text["newsletters.notOrdered", text.Translate(ordered.Problem).Detail]);
        var name = site.Value.FindNewsletter(newsletter)?.Name ?? newsletter;
        await audit.RecordAsync(context.Order, 1, "sending.ordered", name, $"/newsroom/articles/{context.ArticleId}");
        return progress.AddNotices(
            ordered.Value is { IsOnHold: true } ? text["newsletters.onHold"] : text["newsletters.alsoSent", name]
        );
    }
}
