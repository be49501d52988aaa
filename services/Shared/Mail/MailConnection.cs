using System.Net.Sockets;
using System.Text;
using Broadsheet.Hosting.Senders;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

namespace Broadsheet.Mail;

/// <summary>Sends one message after another. It never repeats one, and reconnects after a failure.</summary>
public sealed class MailConnection : IAsyncDisposable
{
    private readonly Mailer mailer;
    private readonly SmtpRelay? relay;
    private readonly MailFolder folder;
    private readonly bool isBulk;
    private RelayClient? client;

    internal MailConnection(Mailer mailer, SmtpRelay? relay, MailFolder folder, bool isBulk)
    {
        this.mailer = mailer;
        this.relay = relay;
        this.folder = folder;
        this.isBulk = isBulk;
    }

    /// <summary>False once an administrator has changed the relay. This connection keeps the former one.</summary>
    public bool IsCurrent => ReferenceEquals(relay?.Origin, mailer.Relays.Saved);

    /// <summary>Sends a message. Failures and a cancellation are results, which say whether it may have left.</summary>
    public async Task<MailResult> SendAsync(OutgoingMail mail, CancellationToken cancellation)
    {
        if (mailer.IsOnHold && !mail.IsForStaff)
            return new(MailOutcome.Unreachable, SendingHold.Reason);

        using var message = mailer.Compose(mail, isBulk, relay?.Header);
        if (message is null)
            return new(MailOutcome.BadAddress, "This is no e-mail address.") { MayConcernRecipient = true };
        var isReused = client is { IsConnected: true };
        var result = await AttemptAsync(DeliverAsync, mail.To);
        // Relays end a connection after some messages or some time. Nothing has left, so a new one can try at once.
        if (
            isReused
            && result is { Outcome: MailOutcome.Unreachable or MailOutcome.Rejected, MayConcernRecipient: false }
        )
        {
            Close();
            result = await AttemptAsync(DeliverAsync, mail.To);
        }
        // Some say so only at the recipient.
        if (result.Outcome == MailOutcome.Deferred)
            await DisposeAsync();
        mailer.Report(result, mail.To, isBulk);
        return result;

        async Task<MailResult> DeliverAsync()
        {
            if (relay is not null)
                return await TransferAsync(message, relay, cancellation);
            if (mailer.Relays.IsUnknown || !IsCurrent)
                return new(MailOutcome.Unreachable, "The settings of the relay were not read yet.");
            await folder.WriteAsync(message);
            return new(MailOutcome.Saved);
        }
    }

    internal Task<MailResult> ProbeAsync(CancellationToken cancellation) =>
        AttemptAsync(async () =>
        {
            if (relay is not null)
                client = await ConnectAsync(relay, cancellation);
            return new(MailOutcome.Accepted);
        });

    private async Task<MailResult> AttemptAsync(Func<Task<MailResult>> attempt, string recipient = "")
    {
        client?.IsTransferring = false;
        try
        {
            return await attempt();
        }
        catch (SmtpCommandException reply)
        {
            return SmtpReply.Interpret(reply.ErrorCode, (int)reply.StatusCode, reply.Message, recipient);
        }
        catch (SmtpUtf8AddressException refusal)
        {
            // MailKit checks an international address itself, before it tells the relay anything.
            return new(MailOutcome.Refused, $"The address is not valid for international mail ({refusal.Error}).")
            {
                MayConcernRecipient = true,
            };
        }
        catch (Exception failure) when (Classify(failure) is { } outcome)
        {
            Close();
            return new(outcome, SmtpReply.HideAddresses(Describe(failure)));
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(2));
        // MailKit ignores the errors of QUIT.
        if (client is { IsConnected: true })
            await client.DisconnectAsync(quit: true, limit.Token);
        Close();
    }

    private static string Describe(Exception failure) =>
        failure switch
        {
            OperationCanceledException or TimeoutException => "The relay did not respond in time.",
            // A relay's words may repeat the password that it has rejected.
            AuthenticationException { InnerException: SmtpCommandException reply } =>
                $"{(int)reply.StatusCode}: The relay did not accept the user name and password.",
            AuthenticationException => "The relay did not accept the user name and password.",
            _ => failure.Message,
        };

    private MailOutcome? Classify(Exception failure) =>
        failure switch
        {
            // A relay that cannot check the password right now answers with 454.
            AuthenticationException { InnerException: SmtpCommandException reply } when (int)reply.StatusCode < 500 =>
                MailOutcome.Unreachable,
            AuthenticationException or ServiceNotAuthenticatedException or NotSupportedException =>
                MailOutcome.Rejected,
            IOException
            or UnauthorizedAccessException
            or SocketException
            or ProtocolException
            or SslHandshakeException
            or TimeoutException
            or OperationCanceledException => client?.IsTransferring == true
                ? MailOutcome.Unknown
                : MailOutcome.Unreachable,
            _ => null,
        };

    private async Task<MailResult> TransferAsync(MimeMessage message, SmtpRelay to, CancellationToken cancellation)
    {
        if (client is not { IsConnected: true })
        {
            Close();
            client = await ConnectAsync(to, cancellation);
        }
        if (
            !Ascii.IsValid(message.To.Mailboxes.Single().LocalPart)
            && !client.Capabilities.Contains(SmtpCapability.UTF8)
        )
            return new(MailOutcome.Refused, "The relay takes only addresses in ASCII.") { MayConcernRecipient = true };
        await client.TransferAsync(message, cancellation);
        return new(MailOutcome.Accepted);
    }

    private async Task<RelayClient> ConnectAsync(SmtpRelay to, CancellationToken cancellation)
    {
        var opened = new RelayClient(mailer);
        try
        {
            await opened.OpenAsync(to, cancellation);
            return opened;
        }
        catch
        {
            opened.Dispose();
            throw;
        }
    }

    private void Close()
    {
        client?.Dispose();
        client = null;
    }
}
