using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Desk;

/// <summary>Shows editors the mail that readers would get now, and sends it to one of them as a test.</summary>
internal sealed class MailPreviews(
    DigestPlanner digests,
    RenderingServiceClient rendering,
    Mailer mailer,
    MailAllowance allowance,
    IOptions<SiteOptions> site,
    TimeProvider time
)
{
    // The newsroom waits 25 s for the outcome.
    private static readonly TimeSpan TestLimit = TimeSpan.FromSeconds(15);

    public async Task<Result<RenderedMessage>> CreateAsync(SendingOrder order)
    {
        if (site.Value.FindNewsletter(order.Newsletter) is not { } newsletter)
            return SendingDesk.UnknownNewsletter;
        var stories = order.ArticleId is { } id
            ? [new(id)]
            : await digests.ListStoriesAsync(newsletter, time.Now(), default);

        var message = await rendering.RenderMessageAsync(
            new(
                order.ArticleId is null ? MessageKind.Digest : MessageKind.Article,
                site.Value.GetEditionLanguage(newsletter.Language),
                [newsletter.Id],
                [.. stories.Select(story => story.Id)],
                Token: "test"
            )
            {
                Draft = order.Draft,
                Levels = order.IsForMember ? AccessLevels.ForTiers(site.Value.Tiers.Select(tier => tier.Id)) : [],
            },
            default
        );
        if (!message.Ok || order.TestTo is not { } address)
            return message;
        using var limit = new CancellationTokenSource(TestLimit);
        var test = new OutgoingMail(address, "[Test] " + message.Value.Subject, message.Value.Text)
        {
            IsForStaff = true,
            Html = message.Value.Html,
            Identity = site.Value.GetMailIdentity(site.Value.GetEditionLanguage(newsletter.Language), newsletter.Id),
        };
        await using var connection = mailer.CreateConnection(isBulk: true);
        var result = await connection.SendAsync(test, limit.Token);
        await allowance.CountAsync(result);
        return result.Outcome is not (MailOutcome.Accepted or MailOutcome.Saved)
            ? new Problem($"The relay has not confirmed the test: {result.Reason}", StatusCodes.Status409Conflict)
            : message;
    }
}
