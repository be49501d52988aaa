using System.Diagnostics;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using MimeKit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Mail;

/// <summary>A Mailpit of one test: a real SMTP server that keeps what it gets.</summary>
public sealed class MailpitServer : IAsyncDisposable
{
    private readonly int smtpPort = LoopbackPorts.Reserve();
    private readonly HttpClient api = new(new SocketsHttpHandler { UseProxy = false })
    {
        BaseAddress = new($"http://127.0.0.1:{LoopbackPorts.Reserve()}"),
        Timeout = TestSite.DefaultTimeout,
    };
    private Process? process;

    /// <summary>The value of <c>ConnectionStrings__Smtp</c>.</summary>
    public string Connection => $"smtp://desk:p%40ss@127.0.0.1:{smtpPort}?tls=off";

    /// <summary>Starts a server, or skips the test if Mailpit is not installed.</summary>
    public static async Task<MailpitServer> StartAsync()
    {
        var program = $"{Environment.GetEnvironmentVariable("BROADSHEET_TEST_BACKING")}/bin/mailpit";
        Assert.SkipUnless(File.Exists(program), "No Mailpit: install micromamba and use tests/run --all.");
        var server = new MailpitServer();
        var start = new ProcessStartInfo(program)
        {
            Environment =
            {
                ["MP_SMTP_BIND_ADDR"] = $"127.0.0.1:{server.smtpPort}",
                ["MP_UI_BIND_ADDR"] = server.api.BaseAddress!.Authority,
                ["MP_DATABASE"] = Path.Combine(TestEnvironment.CreateFolder("mailpit"), "mail.db"),
                ["MP_SMTP_AUTH"] = "desk:p@ss",
            },
            ArgumentList =
            {
                "--quiet",
                "--disable-version-check",
                "--smtp-disable-rdns",
                "--smtp-auth-allow-insecure",
            },
        };
        server.process = Process.Start(start);
        await Poll.UntilAsync("Mailpit", async () => (await server.api.GetAsync("/readyz")).IsSuccessStatusCode);
        return server;
    }

    /// <summary>The messages as they arrived, oldest first.</summary>
    public async Task<List<byte[]>> ListRawAsync()
    {
        var listed = JsonNode.Parse(await api.GetStringAsync("/api/v1/messages?limit=500"))!["messages"]!.AsArray();
        var messages = new List<byte[]>();
        foreach (var message in listed.Reverse())
            messages.Add(await api.GetByteArrayAsync($"/api/v1/message/{message!["ID"]}/raw"));
        return messages;
    }

    /// <summary>Waits for a message to an address whose subject has some words, and returns the newest.</summary>
    public Task<MimeMessage> WaitForAsync(string address, string subject) =>
        Poll.ForAsync($"a mail to {address} about {subject}", async () =>
            (await ListRawAsync())
                .Select(raw => MimeMessage.Load(new MemoryStream(raw)))
                .LastOrDefault(message =>
                    message.To.Mailboxes.Single().Address == address && message.Subject!.Contains(subject)
                )
        );

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        api.Dispose();
        process!.Kill();
        await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
        process.Dispose();
    }
}
