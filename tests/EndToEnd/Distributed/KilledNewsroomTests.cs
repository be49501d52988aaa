using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Outages;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Social;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// One Newsroom process gets SIGKILL with a publication stopped after each of its calls, and the others finish them.
/// </summary>
[Trait("level", "all")]
public sealed class KilledNewsroomTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const int Stories = 16;

    private static readonly string[] Readers = ["one@example.org", "two@example.org"];

    private readonly ScriptedRelay relay = new();
    private readonly DistributedSite site = new()
    {
        NewsroomProcesses = 2,
        AudienceProcesses = 1,
        HostedServices = [.. DistributedSite.RequiredServices, "audience"],
    };

    public ValueTask InitializeAsync()
    {
        site.Settings["ConnectionStrings__Smtp"] = relay.Connection;
        return site.InitializeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await site.DisposeAsync();
        relay.Dispose();
    }

    [Fact]
    public async Task Each_publication_gets_one_version_one_mail_for_each_reader_one_post_and_its_front_headline()
    {
        await AddReadersAsync();
        await using var mastodon = await TestAccount.StartAsync(site, "Mastodon", "Chosen");
        using var editor = await NewsroomClient.CreateAsync(site);
        var stories = await CreateStoriesAsync(editor);
        var doomed = new TestStory(site);
        await doomed.PostAsync();
        await doomed.ReadAsync();
        using var trap = new CallTrap();
        await using var ingestion = await StartProxyAsync(trap, "ingestion");
        await using var audience = await StartProxyAsync(trap, "audience");
        var victim = site.AddInstance(
            "newsroom",
            ("Services__ingestion", $"http://127.0.0.1:{ingestion.Port}"),
            ("Services__audience", $"http://127.0.0.1:{audience.Port}")
        );
        await victim.StartAsync();
        using var tab = new NewsroomClient(await site.StartGatewayAsync(victim), editor.Cookies);
        var trail = await AuditTrail.StartAsync(site);

        var ordered = await StopAfterEachCallAsync(stories, tab, trap, mastodon.Id!);
        var kill = trap.CatchAsync(call => call.EndsWith("/kill"));
        _ = tab.PostFormAsync(
            $"/newsroom/articles/{doomed.Id}/kill",
            ("seen", "1-published"),
            ("kind", "Legal"),
            ("reason", "Wrong"),
            ("confirm", "on")
        );
        await kill.WaitAsync(TestSite.DefaultTimeout);
        await victim.KillAsync();

        await Poll.UntilAsync("the entry of the kill", async () =>
            (await trail.ListAsync()).Any(entry => entry.Subject == $"POST /newsroom/articles/{doomed.Id}/kill")
        );
        foreach (var (story, draft) in ordered)
        {
            await Poll.UntilAsync("the order", async () =>
                (await draft.SendAsync("GET /order"))["isUnfinished"] == "false"
            );
            await mastodon.WaitForAsync(story.Id);
            await Poll.UntilAsync("the mails", () =>
                Task.FromResult(Readers.All(reader => CountMails(reader, story) > 0))
            );
        }
        var entries = await trail.ListAsync();
        var front = (await doomed.SendAsync("GET /api/site/fronts/home"))["live"];
        foreach (var (story, draft) in ordered)
        {
            var read = await story.ReadAsync();
            Assert.Equal(("2", "New " + story.Marker), (read["version"], read["article.headline"]));
            Assert.Equal("Published", (await draft.SendAsync("GET"))["state"]);
            Assert.All(Readers, reader => Assert.Equal(1, CountMails(reader, story)));
            Assert.Single(mastodon.Network.List(story.Id));
            Assert.Contains("Front " + story.Marker, front);
            var own = entries.Where(entry => entry.Url == $"/newsroom/articles/{story.Id}");
            Assert.Equal(["draft.Published", "sending.ordered"], own.Select(entry => entry.Action).Order());
        }
        Assert.Equal(ordered.Count, entries.Count(entry => entry.Action == "front.changed"));
    }

    // Returns the stories whose order was stored. The last one is not stopped, which shows that no call was left out.
    private async Task<List<(TestStory Story, EditedDraft Draft)>> StopAfterEachCallAsync(
        List<(TestStory Story, EditedDraft Draft)> stories,
        NewsroomClient tab,
        CallTrap trap,
        string account
    )
    {
        var ordered = new List<(TestStory, EditedDraft)>();
        foreach (var (cut, (story, draft)) in stories.Index())
        {
            var calls = 0;
            var caught = trap.CatchAsync(_ => calls++ == cut);
            var order = new
            {
                newsletter = "letter",
                frontHeadlines = new[]
                {
                    new
                    {
                        front = "home",
                        replaces = "Slot",
                        headline = "Front " + story.Marker,
                    },
                },
                social = new[] { new { account, isChosen = true } },
            };
            var publishing = new EditedDraft(tab, draft.Id).PublishAsync(order);
            if (await Task.WhenAny(caught, publishing) == publishing)
            {
                Assert.True((await publishing)["outcome"] == "published", (await publishing).Text);
                Assert.True(ordered.Count >= 4, "The article, the front, the post and the mail each have a call.");
                return [.. ordered, (story, draft)];
            }
            var isStored = (await draft.SendAsync("GET /order"))["isUnfinished"] == "true";
            output.WriteLine($"{await caught}: {isStored}");
            if (isStored)
                ordered.Add((story, draft));
        }
        throw new InvalidOperationException($"Publishing has more than {Stories} calls.");
    }

    private async Task<List<(TestStory Story, EditedDraft Draft)>> CreateStoriesAsync(NewsroomClient editor)
    {
        var stories = new List<(TestStory Story, EditedDraft Draft)>();
        while (stories.Count < Stories)
        {
            var story = new TestStory(site);
            await story.PostAsync();
            await story.ReadAsync();
            var draft = await EditedDraft.CreateAsync(editor, new { articleId = story.Id });
            await draft.SetAsync("headline", "New " + story.Marker);
            stories.Add((story, draft));
        }
        var api = stories[0].Story;
        var slots = stories.Select(one => new { articleId = one.Story.Id, headline = "Slot" });
        Assert.Equal(
            200,
            (await api.SendAsync("PUT /api/site/fronts/home/draft", new { slots }, "If-Match: 1")).Status
        );
        Assert.True((await api.SendAsync("POST /api/site/fronts/home/launches", new { }, "If-Match: 2")).Status < 300);
        return stories;
    }

    private async Task AddReadersAsync()
    {
        var settings = new { newsletters = new[] { new { id = "letter", name = "Harbour Letter" } } };
        Assert.Equal(200, (await ApiCall.SendAsync(site, "PATCH /api/site/settings", settings)).Status);
        foreach (var email in Readers)
            await Poll.UntilAsync("a reader", async () =>
                (
                    await ApiCall.SendAsync(
                        site,
                        "POST /api/subscribers/subscribe",
                        new { email, newsletter = "letter" }
                    )
                ).Status < 300
            );
    }

    private Task<LocalWebServer> StartProxyAsync(CallTrap trap, string service) =>
        LocalWebServer.StartAsync(context => trap.ForwardAsync(context, site.GetInternalAddress(service)));

    private int CountMails(string reader, TestStory story) =>
        relay.ListTo(reader).Count(mail => mail.Subject?.Contains(story.Marker) == true);
}
