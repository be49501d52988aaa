// The reference of mail.mjs: a bare MailKit loop. It composes, signs and sends a sample's parts, and records nothing.
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Broadsheet.Mail;
using MailKit;
using MailKit.Net.Smtp;
using MailKit.Security;
using MimeKit;

if (args is not [var file, var port, var count, var connections, var keyText])
{
    Console.WriteLine("Bench.Mail SAMPLE.eml PORT COUNT CONNECTIONS DKIM-KEY: see tests/bench/run mail --help");
    return args is ["--help"] ? 0 : 2;
}
using var sample = await MimeMessage.LoadAsync(file);
var (text, html, key) = (sample.TextBody, sample.HtmlBody, DkimKey.Parse(keyText, "bench"));
var left = Parse(count);
await Task.WhenAll(Enumerable.Range(0, Parse(connections)).Select(_ => Task.Run(SendAsync)));
return 0;

static int Parse(string number) => int.Parse(number, CultureInfo.InvariantCulture);

async Task SendAsync()
{
    using var client = new SmtpClient();
    var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    await socket.ConnectAsync(IPAddress.Loopback, Parse(port));
    await client.ConnectAsync(socket, "127.0.0.1", Parse(port), SecureSocketOptions.None);
    while (Interlocked.Decrement(ref left) is >= 0 and var number)
    {
        using var message = new MimeMessage
        {
            From = { new MailboxAddress("Bench", "news@paper.example") },
            To = { new MailboxAddress(null, $"{number}@readers.example") },
            Subject = sample.Subject!,
            Body = new BodyBuilder { TextBody = text, HtmlBody = html }.ToMessageBody(),
        };
        message.Prepare(EncodingConstraint.SevenBit);
        key.Sign(message, "paper.example");
        await client.SendAsync(message);
    }
    await client.DisconnectAsync(quit: true);
}
