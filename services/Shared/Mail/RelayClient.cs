using System.Net;
using System.Net.Sockets;
using MailKit.Net.Smtp;
using MimeKit;

namespace Broadsheet.Mail;

/// <summary>An SMTP client that knows how far it has come.</summary>
internal sealed class RelayClient : SmtpClient
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(60);

    private readonly RelayChoice relays;

    public RelayClient(Mailer mailer)
    {
        relays = mailer.Relays;
        Timeout = (int)ReplyTimeout.TotalMilliseconds;
        LocalDomain = mailer.Domain;
        CheckCertificateRevocation = mailer.ChecksRevocation;
    }

    public RelayStage Stage { get; private set; }

    /// <summary>Whether the relay may have got the current message. Until then, a failure is harmless.</summary>
    public bool IsTransferring { get; set; }

    /// <summary>Connects and signs in.</summary>
    public async Task OpenAsync(SmtpRelay to, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(ConnectTimeout);
        // With MailKit's own socket, Nagle's algorithm holds each message for 40 ms.
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            if (to.Origin is null)
                await socket.ConnectAsync(to.Host, to.Port, limit.Token);
            else
                await socket.ConnectAsync(await ResolveEnteredAsync(to, limit.Token), to.Port, limit.Token);
            Stage = RelayStage.Greeting;
            await ConnectAsync(socket, to.Host, to.Port, to.Security, limit.Token);
            Stage = RelayStage.SigningIn;
            if (to.Credential is { } credential)
                await AuthenticateAsync(credential, limit.Token);
            Stage = RelayStage.Open;
        }
        catch (Exception failure)
        {
            socket.Dispose();
            // A busy relay says so in its greeting, which is about no message.
            if (failure is SmtpCommandException reply && (int)reply.StatusCode < 500)
                throw new IOException(reply.Message, reply);
            throw;
        }
    }

    /// <summary>Names a sender and a recipient, and sends no message. Returns the first refusal, or null.</summary>
    public async Task<MailResult?> TryEnvelopeAsync(string sender, string recipient, CancellationToken cancellation)
    {
        var step = SmtpErrorCode.SenderNotAccepted;
        var reply = await SendCommandAsync($"MAIL FROM:<{sender}>", cancellation);
        if ((int)reply.StatusCode < 400)
        {
            step = SmtpErrorCode.RecipientNotAccepted;
            reply = await SendCommandAsync($"RCPT TO:<{recipient}>", cancellation);
        }
        var code = (int)reply.StatusCode;
        return code < 400 ? null : SmtpReply.Interpret(step, code, reply.ResponseText, recipient);
    }

    public Task TransferAsync(MimeMessage message, CancellationToken cancellation) =>
        SendAsync(new Transfer(this, message), cancellation);

    // Both faults count as an outage, so that mail waits until they are repaired.
    private async Task<IPAddress[]> ResolveEnteredAsync(SmtpRelay to, CancellationToken cancellation)
    {
        if (to.Origin!.Secrets is null)
            throw new IOException("Its password was not restored. Enter it again at /newsroom/mail.");
        var addresses = await relays.ResolveAsync(to.Host, cancellation);
        if (addresses is [])
            throw new IOException("It is in a private network that Ingestion__Fetch__AllowedNetworks does not list.");
        return addresses;
    }

    private sealed class Transfer(RelayClient client, MimeMessage message) : SmtpSendRequest(message)
    {
        public override void OnRecipientAccepted(MailboxAddress recipient, SmtpResponse response) =>
            client.IsTransferring = true;
    }
}
