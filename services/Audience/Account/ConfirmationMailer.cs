using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Audience;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Mail;
using Broadsheet.Site;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Options;

namespace Broadsheet.Audience.Account;

/// <summary>Sends the links that confirm sign-ups. It has its own connection, so no newsletter delays them.</summary>
internal sealed class ConfirmationMailer(
    DocumentCollection<Confirmation> confirmations,
    DocumentCollection<Reader> readers,
    DocumentCollection<Marker> markers,
    RenderingServiceClient rendering,
    Mailer mailer,
    MailAllowance allowance,
    IOptions<SiteOptions> site,
    TimeProvider time
) : Job(new("confirmations", TimeSpan.FromSeconds(30)) { IsPolling = true })
{
    /// <summary>Id of the marker that says why the last mail did not leave.</summary>
    public const string FailureId = "confirmation failure";

    private static readonly TimeSpan RetryPause = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(30);

    public override async Task RunAsync(CancellationToken stopping)
    {
        var now = time.Now();
        DocumentQuery<Confirmation> due = new(Confirmation.ByDue.AtMost(now), Confirmation.ByExpires.GreaterThan(now))
        {
            OrderBy = Confirmation.ByDue,
        };
        await using var connection = mailer.CreateConnection();
        foreach (var confirmation in await confirmations.ListAsync(due, stopping))
            await SendAsync(confirmation, connection, stopping);
    }

    private async Task SendAsync(Confirmation waiting, MailConnection connection, CancellationToken stopping)
    {
        var order = new MessageOrder(
            MessageKind.Confirmation,
            waiting.Language,
            waiting.Newsletters,
            [],
            waiting.Token
        );
        var message = await rendering.RenderMessageAsync(order, stopping).RequireAsync();
        // A confirmation is how a reader shows that a bounced address works again.
        var isSuppressed = (await readers.FindAsync(waiting.Id, stopping))?.Suppression > Suppression.Bounce;
        Confirmation? claimed = null;
        await confirmations.ChangeAsync(
            waiting.Id,
            known =>
            {
                claimed = known.Due == waiting.Due ? known with { Due = known.Expires } : null;
                return claimed ?? known;
            },
            stopping
        );
        if (claimed is null || isSuppressed)
            return;
        var result = await connection.SendAsync(
            new(waiting.Email, message.Subject, message.Text)
            {
                Html = message.Html,
                IsEssential = true,
                Identity = site.Value.GetMailIdentity(
                    waiting.Language,
                    waiting.Newsletters is [var only] ? only : null
                ),
            },
            stopping
        );
        await allowance.CountAsync(result);
        if (result.MayHaveLeft())
        {
            await markers.RemoveAsync(FailureId, CancellationToken.None);
            return;
        }
        // The marker is gone if another confirmation has left since the last attempt, so the relay works.
        if (
            result.Outcome == MailOutcome.BadAddress
            && waiting.Failures > 0
            && await markers.FindAsync(FailureId, default) is null
        )
            return;
        var due = time.Now() + Backoff.GetPause(waiting.Failures + 1, RetryPause, LongestPause);
        await confirmations.ChangeAsync(
            waiting.Id,
            known => known with { Due = due, Failures = waiting.Failures + 1 },
            default
        );
        await markers.SetAsync(new(FailureId, result.Reason ?? "", time.Now()), CancellationToken.None);
    }
}
