using Broadsheet.Audience.Readers;
using Broadsheet.Audience.Sendings;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Mail;
using Broadsheet.Site.Newsletters;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Account;

/// <summary>Sends the links that confirm sign-ups. It has its own connection, so no newsletter delays them.</summary>
internal sealed class ConfirmationMailer(
    DocumentCollection<Confirmation> confirmations,
    DocumentCollection<Reader> readers,
    DocumentCollection<Marker> markers,
    RenderingServiceClient rendering,
    Mailer mailer,
    TimeProvider time
) : Job(new("confirmations", TimeSpan.FromSeconds(30)) { IsPolling = true })
{
    /// <summary>Id of the marker that says why the last mail did not leave.</summary>
    public const string FailureId = "confirmation failure";

    private static readonly TimeSpan RetryPause = TimeSpan.FromMinutes(2);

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
        var rendered = await rendering.RenderMessageAsync(order, stopping);
        var message = rendered.Value ?? throw new HttpRequestException(rendered.Problem!.Detail);
        var isSuppressed = (await readers.FindAsync(waiting.Id, stopping))?.Suppression is not null;
        var claimed = waiting with { Due = waiting.Expires };
        var stored = await confirmations.ChangeAsync(
            waiting.Id,
            now => now.Due == waiting.Due ? claimed : now,
            stopping
        );
        if (!ReferenceEquals(stored, claimed) || isSuppressed)
            return;
        var result = await connection.SendAsync(
            new(waiting.Email, message.Subject, message.Text) { Html = message.Html },
            stopping
        );
        if (result.Outcome is not (MailOutcome.Deferred or MailOutcome.Unreachable or MailOutcome.Rejected))
        {
            await markers.RemoveAsync(FailureId, CancellationToken.None);
            return;
        }
        await confirmations.ChangeAsync(waiting.Id, now => now with { Due = time.Now() + RetryPause }, default);
        await markers.SetAsync(new(FailureId, result.Reason ?? "", time.Now()), CancellationToken.None);
    }
}
