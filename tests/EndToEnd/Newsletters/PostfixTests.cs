using System.Net.Sockets;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>A newsletter through a real Postfix, with STARTTLS, a password and a rate limit.</summary>
[Trait("level", "all"), Trait("duration", "long")]
public sealed class PostfixTests : IAsyncLifetime
{
    private const int Readers = 60;

    // Postfix drops its rights, and may then be unable to enter the repository.
    private readonly string folder = Directory.CreateTempSubdirectory("postfix").FullName;
    private readonly int port = LoopbackPorts.Reserve();
    private ServerProcess? postfix;

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public async ValueTask DisposeAsync()
    {
        if (postfix is not null)
            await postfix.StopAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task No_reader_is_lost_to_a_wrong_recipient_table_a_rate_limit_or_a_bounce()
    {
        var names = Enumerable.Range(0, Readers).Select(number => $"reader{number}").ToList();
        await StartAsync([]);
        await using var site = new AllInOneProcess
        {
            Settings =
            {
                ["ConnectionStrings__Smtp"] = $"smtp://desk:secret@127.0.0.1:{port}",
                ["Mail__From"] = "news@readers.example",
                ["SSL_CERT_FILE"] = Path.Combine(folder, "ca.pem"),
            },
        };
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.ImportAsync(
            string.Join('\n', names.Append("forwarded").Select(name => name + "@readers.example"))
        );
        var story = await letter.PublishAsync();
        await letter.OrderAsync(story);
        await Poll.UntilAsync("the relay's words", async () =>
            (await letter.ReadRowAsync(story.Id)).Contains("User unknown in virtual mailbox table")
        );
        Assert.DoesNotContain("Bounce", await ExportAsync());

        await StartAsync(names);
        await Poll.UntilAsync("a wait for the rate limit", async () =>
            (await letter.ReadRowAsync(story.Id)).Contains("too much mail")
        );
        await FinishAsync();
        await Poll.UntilAsync("all deliveries", () =>
            Task.FromResult(names.Append("news").All(name => ListMails(name).Length > 0))
        );
        var bounce = await File.ReadAllBytesAsync(Assert.Single(ListMails("news")));
        Assert.Equal("true", (await ApiCall.SendAsync(site, "POST /_account/reports", bounce))["isSuppressed"]);
        Assert.Contains($"sent: {Readers} · refused: 1", await letter.ReadRowAsync(story.Id));

        await StartAsync([.. names, "target"]);
        await letter.ActAsync(story, "UndoSuppressions");
        await letter.ActAsync(story, "RetryRefused");
        await Poll.UntilAsync("the last mail", () => Task.FromResult(ListMails("target").Length > 0));
        Assert.All(names.Append("target"), name =>
            Assert.Contains("with ESMTPSA", File.ReadAllText(Assert.Single(ListMails(name))))
        );
        Assert.DoesNotContain(",false,", await ExportAsync());

        Task<string> ExportAsync() => letter.Desk.GetPageAsync(TestNewsletter.Url + "/readers/csv");

        // By itself, the sending would wait a minute each time.
        Task FinishAsync() => Poll.UntilAsync("the end of the sending", async () =>
            {
                var row = await letter.ReadRowAsync(story.Id);
                if (row.Contains("Try now"))
                    await letter.ActAsync(story, "Resume");
                return row.Contains("Finished");
            });
    }

    private string[] ListMails(string name) =>
        Directory.Exists($"{folder}/mail/{name}/new") ? Directory.GetFiles($"{folder}/mail/{name}/new") : [];

    private async Task StartAsync(List<string> mailboxes)
    {
        var programs = Environment.GetEnvironmentVariable("BROADSHEET_TEST_POSTFIX");
        Assert.SkipUnless(programs is not null && Environment.IsPrivilegedProcess, "Postfix needs Debian and root.");
        if (postfix is not null)
            await postfix.StopAsync();
        await File.WriteAllLinesAsync(
            $"{folder}/mailboxes",
            mailboxes.Append("news").Select(name => $"{name}@readers.example {name}/")
        );
        // Postfix accepts mail for an alias, and bounces it if the target is missing.
        await File.WriteAllTextAsync(
            $"{folder}/aliases",
            mailboxes is [] ? "" : "forwarded@readers.example target@readers.example\n"
        );
        postfix = new(
            "postfix",
            Path.Combine(TestEnvironment.Root, "tests/postfix/run"),
            [programs!, folder, $"{port}"],
            new Dictionary<string, string>(),
            TestEnvironment.CreateFolder("postfix"),
            IsListeningAsync
        );
        await postfix.StartAsync();
    }

    private async Task<bool> IsListeningAsync()
    {
        using var client = new TcpClient();
        await client.ConnectAsync("127.0.0.1", port);
        return true;
    }
}
