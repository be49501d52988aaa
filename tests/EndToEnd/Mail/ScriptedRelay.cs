using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using MimeKit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>
/// An SMTP server in the test process whose replies a test chooses, for faults that no real one shows.
/// </summary>
public sealed class ScriptedRelay : IDisposable
{
    /// <summary>A reply that closes the connection instead.</summary>
    public const string HangUp = "";

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<MimeMessage> messages = [];

    public ScriptedRelay()
    {
        listener.Start();
        _ = AcceptAsync();
    }

    /// <summary>The value of <c>ConnectionStrings__Smtp</c>.</summary>
    public string Connection => $"smtp://{listener.LocalEndpoint}?tls=off";

    /// <summary>
    /// Chooses the reply to a step (<c>GREETING</c>, <c>MAIL</c>, <c>RCPT</c>, or <c>END</c> of the data) and the
    /// recipient; null for success. At <c>END</c>, a message is kept unless the reply is an error.
    /// </summary>
    public Func<string, string, Task<string?>> Reply { get; set; } = (_, _) => Task.FromResult<string?>(null);

    /// <summary>The messages after which a connection is answered with 421.</summary>
    public int MessagesPerConnection { get; set; } = int.MaxValue;

    /// <summary>Whether the relay takes addresses outside ASCII (RFC 6531).</summary>
    public bool IsInternational { get; set; }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    /// <summary>The passwords with which clients have signed in.</summary>
    public ConcurrentQueue<string> Passwords { get; } = new();

    public IReadOnlyList<MimeMessage> Messages => [.. messages];

    public IReadOnlyList<MimeMessage> ListTo(string address) =>
        [.. messages.Where(message => message.To.Mailboxes.Single().Address == address)];

    /// <summary>Gives one reply at a step, to one recipient or to all.</summary>
    public void Answer(string step, string? reply, string? recipient = null) =>
        Reply = (at, to) => Task.FromResult(at == step && (recipient ?? to) == to ? reply : null);

    /// <inheritdoc />
    public void Dispose() => listener.Dispose();

    private async Task AcceptAsync()
    {
        while (true)
        {
            var client = await listener.AcceptTcpClientAsync();
            _ = Task.Run(() => ServeAsync(client));
        }
    }

    private async Task ServeAsync(TcpClient client)
    {
        using var connection = client;
        client.NoDelay = true;
        using var reader = new StreamReader(client.GetStream());
        var recipient = "";
        var received = 0;
        var reply = await Reply("GREETING", "") ?? "220 ready";
        while (reply != HangUp)
        {
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(reply + "\r\n"));
            if (reply.StartsWith("354", StringComparison.Ordinal))
            {
                reply = await ReceiveAsync(reader, recipient);
                received++;
                continue;
            }
            if (await reader.ReadLineAsync() is not { } line)
                return;
            recipient = line.StartsWith("RCPT", StringComparison.Ordinal) ? line.Split('<', '>')[1] : recipient;
            if (line.Split(' ') is ["AUTH", "PLAIN", var credentials])
                Passwords.Enqueue(Encoding.UTF8.GetString(Convert.FromBase64String(credentials)).Split('\0')[2]);
            reply = line[..4] switch
            {
                "EHLO" when IsInternational => "250-ok\r\n250-8BITMIME\r\n250 SMTPUTF8",
                "EHLO" => "250-ok\r\n250 AUTH PLAIN",
                "AUTH" => await Reply("AUTH", "") ?? "235 welcome",
                "DATA" => "354 go on",
                "QUIT" => "221 bye",
                "MAIL" when received >= MessagesPerConnection => "421 4.7.0 too many messages on one connection",
                "MAIL" or "RCPT" => await Reply(line[..4], recipient) ?? "250 ok",
                _ => "250 ok",
            };
        }
    }

    private async Task<string> ReceiveAsync(StreamReader reader, string recipient)
    {
        var data = new StringBuilder();
        for (string? line; (line = await reader.ReadLineAsync()) != "."; )
            if (line is null)
                return HangUp;
            else
                data.Append(line.StartsWith('.') ? line[1..] : line).Append("\r\n");
        var reply = await Reply("END", recipient);
        if (reply is null or HangUp)
            messages.Enqueue(await MimeMessage.LoadAsync(new MemoryStream(Encoding.UTF8.GetBytes(data.ToString()))));
        return reply ?? "250 queued";
    }
}
