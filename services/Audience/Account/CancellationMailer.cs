using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Rendering;
using Broadsheet.Hosting;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Legal;
using Broadsheet.Site.Newsletters;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Confirms a cancellation. The mail is not queued: the reader learns at once whether it has left.</summary>
internal sealed partial class CancellationMailer(
    RenderingServiceClient rendering,
    Mailer mailer,
    MailAllowance allowance,
    IOptions<SiteOptions> site,
    TimeProvider time,
    ILogger<CancellationMailer> logger
)
{
    // Stripe may have taken 20 of the 30 s for which the gateway waits.
    private static readonly TimeSpan SendLimit = TimeSpan.FromSeconds(8);

    public async Task<bool> TrySendAsync(string email, string language, Cancellation cancellation)
    {
        if (!mailer.ReachesReaders)
            return false;
        var order = new MessageOrder(MessageKind.Cancellation, language, [], [], "") { Cancellation = cancellation };
        var message = await rendering.RenderMessageAsync(order, default).CatchOutageAsync();
        if (!message.Ok)
        {
            Log.NotSent(logger, message.Problem.Detail);
            return false;
        }

        var mail = new OutgoingMail(email, message.Value.Subject, message.Value.Text)
        {
            Html = message.Value.Html,
            IsEssential = true,
            Identity = site.Value.GetMailIdentity(language),
        };
        using var limit = new CancellationTokenSource(SendLimit, time);
        var result = await mailer.SendAsync(mail, limit.Token);
        await allowance.CountAsync(result);
        if (!result.MayHaveLeft())
            Log.NotSent(logger, result.Outcome.ToString());
        return result.MayHaveLeft();
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "A cancellation was not confirmed by mail: {Reason}")]
        public static partial void NotSent(ILogger logger, string reason);
    }
}
