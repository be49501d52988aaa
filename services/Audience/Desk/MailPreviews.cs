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
            ? new List<NewStory> { new(id) }
            : await digests.ListStoriesAsync(newsletter, time.Now(), default);
        if (!stories.Ok)
            return stories.Problem;
        var message = await rendering.RenderMessageAsync(
            new(
                order.ArticleId is null ? MessageKind.Digest : MessageKind.Article,
                site.Value.GetEditionLanguage(newsletter.Language),
                [newsletter.Id],
                [.. stories.Value.Select(story => story.Id)],
                Token: "test"
            ),
            default
        );
        if (!message.Ok || order.TestTo is not { } address)
            return message;
        using var limit = new CancellationTokenSource(TestLimit);
        var test = new OutgoingMail(address, "[Test] " + message.Value.Subject, message.Value.Text)
        {
            Html = message.Value.Html,
        };
        return
            await mailer.SendAsync(test, limit.Token)
                is { Outcome: not (MailOutcome.Accepted or MailOutcome.Saved) } failed
            ? new Problem($"The relay has not confirmed the test: {failed.Reason}", StatusCodes.Status409Conflict)
            : message;
    }
}
