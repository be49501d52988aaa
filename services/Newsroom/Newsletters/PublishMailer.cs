using Broadsheet.Clients.Audience;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Newsroom.Access;
using Broadsheet.Newsroom.Audit;
using Broadsheet.Newsroom.Layout;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Newsroom.Newsletters;

/// <summary>Mails an article that an editor has just published or scheduled.</summary>
internal sealed class PublishMailer(
    AudienceClient audience,
    MailRights rights,
    AuditLog audit,
    Actor actor,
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

    /// <summary>Orders the mail, and returns a sentence about the outcome. The article is out either way.</summary>
    public async Task<string> SendAsync(string newsletter, string articleId, DateTimeOffset? time, string? planId)
    {
        var name = site.Value.FindNewsletter(newsletter)?.Name ?? newsletter;
        var ordered = await audience
            .SendAsync(
                planId is not null
                    ? new(newsletter, articleId, time?.AddMinutes(1)) { PlanId = planId }
                    : new(newsletter, articleId) { Embargo = time }
            )
            .CatchOutageAsync();
        if (!ordered.Ok)
            return text["newsletters.notOrdered", text.Translate(ordered.Problem).Detail];
        await audit.RecordAsync(actor, "sending.ordered", name, $"/newsroom/articles/{articleId}");
        return ordered.Value.IsOnHold ? text["newsletters.onHold"] : text["newsletters.alsoSent", name];
    }
}
