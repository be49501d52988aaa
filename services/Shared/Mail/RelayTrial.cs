using System.Net.Sockets;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Outside;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;

namespace Broadsheet.Mail;

/// <summary>Tries a relay before it is saved: connects, signs in and names the sender. It sends no message.</summary>
public sealed class RelayTrial(Mailer mailer, TimeProvider time)
{
    // The form that waits for it has the gateway's 30 seconds.
    private static readonly TimeSpan TimeLimit = TimeSpan.FromSeconds(10);

    /// <summary>The cause of a failure, at the field of the form that can remove it; null if the relay works.</summary>
    public async Task<Problem?> RunAsync(SavedConnection connection, string recipient)
    {
        using var limit = new CancellationTokenSource(TimeLimit, time);
        var account = RelayAccount.Read(connection);
        var password = connection.Secrets?.GetValueOrDefault(RelayAccount.PasswordKey);
        var problem = await TryAsync(isBulk: false, "host");
        return problem is null && account.NewsletterHost != ""
            ? await TryAsync(isBulk: true, "newsletterHost")
            : problem;

        async Task<Problem?> TryAsync(bool isBulk, string hostField)
        {
            using var client = new RelayClient(mailer);
            try
            {
                await client.OpenAsync(account.ToRelay(password, isBulk) with { Origin = connection }, limit.Token);
                var refusal = await TrySenderAsync(client, account, recipient, limit.Token);
                await client.DisconnectAsync(quit: true, limit.Token);
                return refusal;
            }
            catch (Exception failure) when (IsRelayFailure(failure))
            {
                return Explain(failure, client.Stage, hostField);
            }
        }
    }

    private static async Task<Problem?> TrySenderAsync(
        RelayClient client,
        RelayAccount account,
        string recipient,
        CancellationToken limit
    )
    {
        var from = EmailAddress.Parse(account.From);
        var to = EmailAddress.Parse(recipient);
        // Other addresses need an extension that the relay may lack.
        if (from is null || to is null || !Ascii.IsValid(from + to))
            return null;
        // Other outcomes are about this recipient, or pass by themselves.
        if (await client.TryEnvelopeAsync(from, to, limit) is not { Outcome: MailOutcome.Rejected } refusal)
            return null;
        if (account.User == "")
            return new Problem("The relay takes no mail without a sign-in.")
                .WithCode("relay.anonymous", ("detail", refusal.Reason))
                .At("user");
        return new Problem("The relay takes no mail from this sender.")
            .WithCode("relay.sender", ("detail", refusal.Reason))
            .At("from");
    }

    private static bool IsRelayFailure(Exception failure) =>
        failure
            is IOException
                or SocketException
                or TimeoutException
                or OperationCanceledException
                or ProtocolException
                or CommandException
                or SslHandshakeException
                or AuthenticationException
                or NotSupportedException;

    private static Problem Explain(Exception failure, RelayStage stage, string hostField)
    {
        var reply = (failure as SmtpCommandException) ?? failure.InnerException as SmtpCommandException;
        var code = (int?)reply?.StatusCode;
        if (stage == RelayStage.Connecting)
            return new Problem("The relay cannot be reached.").WithCode("relay.unreachable").At(hostField);
        if (code < 500)
            return new Problem("The relay is busy.").WithCode("relay.busy", ("detail", code)).At(hostField);
        // A relay's words may repeat the password that it has rejected.
        if (failure is AuthenticationException)
            return new Problem("The relay rejects the password.")
                .WithCode("relay.password", ("detail", code))
                .At("password");
        if (failure is NotSupportedException && stage == RelayStage.Greeting)
            return new Problem("The relay does not offer STARTTLS.").WithCode("relay.noStartTls").At("security");
        if (failure is NotSupportedException)
            return new Problem("The relay offers no sign-in.").WithCode("relay.noSignIn").At("security");
        if (failure is SslHandshakeException)
            return new Problem("TLS failed.").WithCode("relay.tls").At("security");
        // On a port with TLS from the start, the relay waits for the client to speak first.
        if (reply is null && stage == RelayStage.Greeting)
            return new Problem("The relay does not greet.").WithCode("relay.silent").At("security");
        var detail =
            reply is null || stage == RelayStage.SigningIn ? null : SmtpReply.HideAddresses($"{code} {reply.Message}");
        return new Problem("The relay has ended the connection.")
            .WithCode("relay.closed", ("detail", detail))
            .At(hostField);
    }
}
