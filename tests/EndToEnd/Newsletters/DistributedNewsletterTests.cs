using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Audience as processes of its own, on MongoDB.</summary>
[Trait("level", "all")]
public sealed partial class DistributedNewsletterTests
{
    private const int Connections = 4;

    [Fact]
    public Task Killed_processes_send_no_mail_twice_and_the_site_works_without_them() => KillWhileSendingAsync(300, 1);

    [Fact, Trait("duration", "long")]
    public Task A_hundred_thousand_readers_are_accounted_for_after_twenty_kills() => KillWhileSendingAsync(100_000, 20);

    private static async Task KillWhileSendingAsync(int readers, int kills)
    {
        ServerProcess.RequireBackingServers();
        using var relay = new ScriptedRelay();
        await using var site = new DistributedSite
        {
            NewsroomProcesses = 1,
            AudienceProcesses = 2,
            HostedServices = DistributedSite.RequiredServices,
        };
        site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        await site.InitializeAsync();
        using var letter = await TestNewsletter.CreateAsync(site);
        await letter.AddReadersAsync(readers);
        var (story, got) = (await letter.PublishAsync(), new ConcurrentQueue<string>());
        await site.WaitForPathAsync(story.Id);
        var (step, nextKill, killing) = (readers / (kills + 1), readers / (kills + 1), new TaskCompletionSource());
        // From the next kill's mail on, the relay takes mails without answering, as if its reply were on the way.
        relay.Reply = async (at, to) =>
        {
            if (at != "END")
                return null;
            got.Enqueue(to);
            if (got.Count >= nextKill)
                await killing.Task.WaitAsync(TestSite.DefaultTimeout);
            return "250 taken";
        };

        Assert.Equal(302, await letter.OrderAsync(story));
        for (var kill = 1; kill <= kills; kill++)
        {
            await Poll.UntilAsync(
                "the next mails",
                () => Task.FromResult(got.Count >= nextKill),
                TimeSpan.FromMinutes(10)
            );
            var running = site.GetRunning("audience");
            await Task.WhenAll(running.Select(process => process.KillAsync()));
            (var waiting, killing, nextKill) = (killing, new(), kill == kills ? int.MaxValue : step * (kill + 1));
            waiting.SetResult();
            if (kill == 1)
                await AssertSiteWorksAsync(site, letter);
            // The lease would take half a minute to expire.
            await SharedServers
                .OpenDatabase(site.MongoConnection, "audience")
                .GetCollection<BsonDocument>("jobLeases")
                .DeleteManyAsync(new BsonDocument());
            await site.ResumeAsync([.. running]);
        }
        var row = await Poll.ForAsync(
            "the end",
            async () => await letter.ReadRowAsync(story.Id) is var text && text.Contains("Finished") ? text : null,
            TimeSpan.FromMinutes(10)
        );

        var counts = Count()
            .Matches(row)
            .ToDictionary(match => match.Groups[1].Value, match => int.Parse(match.Groups[2].Value.Replace(",", "")));
        TestContext.Current.TestOutputHelper!.WriteLine($"{row}; the relay got {got.Count}");
        Assert.Equal(got.Count, got.Distinct().Count());
        Assert.Equal(readers, counts["sent"] + counts["unknown"]);
        Assert.InRange(got.Count, counts["sent"], readers);
        Assert.InRange(counts["unknown"], kills, kills * Connections);
        await story.SendAsync("POST /kill", new { reason = "Wrong" });
        await site.ExpectAsync("the count of the kill", async () =>
            (await story.SendAsync("GET /kill"))["sent.mails"] == $"{readers}"
        );
        Assert.Contains("New subscribers", await letter.Desk.GetPageAsync(TestNewsletter.Url + "/readers"));
    }

    private static async Task AssertSiteWorksAsync(DistributedSite site, TestNewsletter letter)
    {
        var draft = await letter.Desk.CreateDraftAsync("Without Audience");
        var report = await letter.Desk.PostJsonAsync(
            $"/newsroom/api/drafts/{draft}/publish",
            new { newsletter = letter.Id }
        );
        Assert.Contains("still waiting", (string)report["notice"]!);
        // Otherwise its mail would follow, and the caller counts those of one story.
        var order = await letter.Desk.SendJsonAsync(HttpMethod.Delete, $"/newsroom/api/drafts/{draft}/order");
        Assert.False((bool)order["isUnfinished"]!);
        Assert.Contains(
            "Subscribe",
            await site.GetTextAsync(await site.WaitForPathAsync((string)report["articleId"]!))
        );
        Assert.Contains(
            "Audience is not responding",
            await letter.Desk.GetPageAsync($"/newsroom/articles/{report["articleId"]}")
        );
        Assert.Contains("cannot be shown just now", await site.GetTextAsync("/_account"));
    }

    [GeneratedRegex(@"(\w+): ([\d,]+)")]
    private static partial Regex Count();
}
