using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Upgrades;

/// <summary>
/// The last release and this build side by side on one broker and database. Two processes of each program are replaced
/// one at a time while readers read and senders write. Kubernetes and Compose keep no order, so no order may matter.
/// </summary>
[Collection("whole machine")]
[Trait("duration", "long")]
public sealed partial class RollingUpgradeTests(ITestOutputHelper output) : WebServerTestBase("127.0.0.1")
{
    private const double PagesPerSecond = 8;
    private const double ArticlesPerSecond = 0.5;

    private static readonly string[] ReadersSide = ["gateway", "rendering", "search"];
    private static readonly string[] WritersSide = ["storage", "ingestion"];

    // Each entry replaces one process.
    private static readonly string[] ReadersFirst =
    [
        .. ReadersSide,
        .. ReadersSide,
        .. WritersSide,
        .. WritersSide,
        "audience",
        "audience",
        "newsroom",
    ];

    private readonly ConcurrentQueue<string> webhookMessages = new();

    [Fact]
    public Task An_upgrade_of_the_readers_side_first_fails_no_page_and_loses_nothing() => UpgradeAsync(ReadersFirst);

    [Fact]
    public Task An_upgrade_of_the_writers_side_first_fails_no_page_and_loses_nothing() =>
        UpgradeAsync([.. Enumerable.Reverse(ReadersFirst)]);

    [Fact]
    public Task An_upgrade_and_a_rollback_in_random_order_fail_no_page_and_lose_nothing()
    {
        var seed = Environment.GetEnvironmentVariable("BROADSHEET_TEST_SEED") ?? "1";
        var random = new Random(int.Parse(seed, CultureInfo.InvariantCulture));
        string[] upgrade = [.. ReadersFirst],
            rollback = [.. ReadersFirst];
        random.Shuffle(upgrade);
        random.Shuffle(rollback);
        return UpgradeAsync(upgrade, rollback);
    }

    private async Task UpgradeAsync(string[] upgrade, string[]? rollback = null)
    {
        var release = Environment.GetEnvironmentVariable("BROADSHEET_TEST_RELEASE");
        Assert.SkipWhen(string.IsNullOrEmpty(release), "No BROADSHEET_TEST_RELEASE: see tests/release/setup --help.");
        using var relay = new ScriptedRelay();
        await using var site = new SiteWithOwnServers
        {
            IsBalanced = true,
            NewsroomProcesses = 1,
            AudienceProcesses = 2,
            Settings = { ["ConnectionStrings__Smtp"] = relay.Connection },
            Release = Path.GetFullPath(release),
        };
        await site.InitializeAsync();
        using var audience = await UpgradeAudience.CreateAsync(site, relay);
        await Task.WhenAll(ReadersSide.Concat(WritersSide).Select(program => site.ScaleAsync(program, 2)));
        using (var added = await site.Operator.PostAsJsonAsync("/api/webhooks", new { address = GetAddress("/hook") }))
            Assert.Equal(HttpStatusCode.Created, added.StatusCode);
        using var desk = new UpgradeDesk(site);
        await desk.WriteAsync();
        await desk.CheckAsync();
        string[] paths =
        [
            .. (await SteadyLoad.CreatePagesAsync(site)).Take(4),
            .. UpgradeDesk.Lists,
            desk.FirstPicture,
            // Cached and open pages go on naming the script of the release.
            ScriptPath().Match(await site.GetTextAsync("/")).Groups[1].Value,
            "/search?q=article+{0}",
            "/api/search?q=article+{0}",
        ];
        await using var load = SteadyLoad.Start(site, paths, PagesPerSecond, ArticlesPerSecond);

        site.Release = null;
        await ReplaceAsync(upgrade);
        using (var signIn = await site.Reader.GetAsync("/newsroom/sign-in"))
            Assert.Equal(HttpStatusCode.OK, signIn.StatusCode);
        await AssertNoQueueIsLeftAsync();
        if (rollback is not null)
        {
            site.Release = Path.GetFullPath(release);
            await ReplaceAsync(rollback);
            await AssertNoQueueIsLeftAsync();
        }

        await load.FinishAsync();
        Assert.True(load.PageFailures.Count == 0, string.Join('\n', load.PageFailures));
        Assert.True(load.ArticleFailures.Count == 0, string.Join('\n', load.ArticleFailures));
        await load.AssertNothingLostOrDoubledAsync();
        await desk.CheckAllAsync();
        await audience.CheckAsync();
        foreach (var id in load.ArticleIds.Concat(desk.PublicIds))
            await Poll.UntilAsync($"{id} at the webhook", () =>
                Task.FromResult(webhookMessages.Any(message => message.Contains(id, StringComparison.Ordinal)))
            );
        Assert.DoesNotContain(webhookMessages, message =>
            message.Contains(UpgradeDesk.Secret, StringComparison.Ordinal)
        );
        Assert.Equal("[]", await site.Operator.GetStringAsync("/api/failed"));

        // The queue of a read model's other shape has no consumer either, but the broker deletes it after an hour.
        async Task AssertNoQueueIsLeftAsync()
        {
            var unused = await BrokerQueues.ListUnusedAsync(site);
            output.WriteLine($"Queues without a consumer: {string.Join(", ", unused)}");
            Assert.DoesNotContain(unused, queue => !queue.Expires);
        }

        async Task ReplaceAsync(string[] order)
        {
            foreach (var program in order)
            {
                var started = Stopwatch.GetTimestamp();
                var old = site.GetRunning(program).First();
                await site.StartInstanceAsync(program);
                await AssertPagesAreStyledAsync(site);
                await Task.WhenAll(old.StopAsync(), desk.WriteAsync(), audience.SendIssueAsync());
                await desk.CheckAsync();
                await audience.CheckAsync();
                output.WriteLine($"{program} in {Stopwatch.GetElapsedTime(started).TotalSeconds:0} s; {load.Summary}");
            }
        }
    }

    // Requests go to old and new processes in turn, and the query makes each page a new one.
    private static async Task AssertPagesAreStyledAsync(SiteWithOwnServers site)
    {
        for (var attempt = 0; attempt < 4; attempt++)
        {
            var html = await site.GetTextAsync($"/search?q={Guid.NewGuid():N}");
            var url = StylesheetPath().Match(html).Groups[1].Value;
            for (var reader = 0; reader < 4; reader++)
                Assert.Contains(".masthead", url is "" ? html : await site.GetTextAsync(url));
        }
    }

    [GeneratedRegex("<link rel=\"stylesheet\" href=\"([^\"]*)\"")]
    private static partial Regex StylesheetPath();

    /// <inheritdoc />
    protected override async Task RespondAsync(HttpContext context)
    {
        using var body = new StreamReader(context.Request.Body);
        webhookMessages.Enqueue(await body.ReadToEndAsync());
    }

    [GeneratedRegex("<script src=\"(/assets/site[^\"]*)\"")]
    private static partial Regex ScriptPath();
}
