using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Newsletters;

/// <summary>Browsers get notifications of breaking news and of the sections that they follow.</summary>
public sealed class PushTests(MailSite site) : MailTestBase(site), IClassFixture<MailSite>
{
    private static readonly (string, string) Breaking = ("breaking", "true");

    [Fact, Trait("level", "quick")]
    public async Task A_device_gets_what_it_follows_once_and_a_correction_replaces_it()
    {
        await using var breaking = await SubscribeAsync(Breaking);
        await using var sport = await SubscribeAsync(("section", "sport"));

        await Letter.PublishAsync();
        await Letter.PublishAsync(new { urgency = 1, embargo = Site.Now.AddDays(300) });
        var match = await Letter.PublishAsync(new { section = "Sport / Rowing", standfirst = "By a length." });
        Assert.Empty(breaking.Requests);
        await match.SendAsync("PATCH", new { urgency = 1 });
        await Site.SettleAsync();
        Assert.All([breaking, sport], device =>
            Assert.Equal("By a length.", (string?)Assert.Single(device.Notifications)["body"])
        );

        await using var late = await SubscribeAsync(Breaking);
        await match.SendAsync("POST /notes", new { text = "By two." });
        await Site.SettleAsync();
        await Letter.Desk.SubmitAsync($"/newsroom/articles/{match.Id}/send-correction");
        await Site.SettleAsync();

        Assert.Empty(late.Requests);
        Assert.Equal("Correction: First " + match.Marker, (string?)sport.Notifications[1]["title"]);
        Assert.All(sport.Notifications, shown => Assert.Equal(match.Id, (string?)shown["tag"]));
        Assert.All(sport.Requests, sent =>
            Assert.Equal((match.Id, "14400"), (sent.Headers["Topic"], sent.Headers["TTL"]))
        );
    }

    [Fact, Trait("level", "all")]
    public async Task An_independent_library_decrypts_a_notification()
    {
        await using var device = await SubscribeAsync(Breaking);
        await Letter.PublishAsync(new { urgency = 1, headline = "پل بسته شد" });
        var (headers, body) = Assert.Single(device.Requests);

        var payload = await NodeScript.RunAsync([
            "decrypt-push.js",
            .. new[] { body, device.PrivateKey, device.Secret }.Select(Convert.ToBase64String),
        ]);

        Assert.StartsWith("""{"web_push":8030,"notification":{"title":"پل بسته شد",""", payload);
        Assert.StartsWith("vapid t=", headers["Authorization"]);
    }

    [Fact]
    public async Task A_notification_carries_the_working_mirrors()
    {
        await Site.ExpectAsync("the mirror", async () =>
            (await Site.GetTextAsync("/_mirrors.json")).Contains(Site.Mirror.Authority)
        );
        await using var device = await SubscribeAsync(Breaking);

        await Letter.PublishAsync(new { urgency = 1 });

        var origins = device.LastMirrors!["origins"]!.AsArray().GetValues<string>();
        Assert.Equal([Site.Mirror, Site.Address], origins.Select(origin => new Uri(origin)));
        Assert.InRange((DateTimeOffset)device.LastMirrors["time"]!, Site.Now.AddHours(-1), Site.Now);
    }

    [Fact]
    public async Task The_daily_limit_keeps_room_for_breaking_news()
    {
        await Site.AdvancePastAsync(new(Site.Now.AddDays(1).Date, TimeSpan.Zero));
        await using var device = await SubscribeAsync(Breaking, ("section", "ferries"));

        for (var number = 0; number < 4; number++)
            await Letter.PublishAsync(new { section = "Ferries" });
        Assert.Equal(3, device.Requests.Count);
        for (var number = 0; number < 4; number++)
            await Letter.PublishAsync(new { urgency = 1 });
        Assert.Equal(6, device.Requests.Count);

        await Site.AdvanceAsync(TimeSpan.FromDays(1));
        await Letter.PublishAsync(new { urgency = 1 });
        Assert.Equal(7, device.Requests.Count);
    }

    [Fact]
    public async Task The_newsroom_counts_a_device_over_its_limit_until_the_story_reaches_it_as_breaking_news()
    {
        await Site.AdvancePastAsync(new(Site.Now.AddDays(1).Date, TimeSpan.Zero));
        await using var device = await SubscribeAsync(Breaking, ("section", "locks"));
        for (var number = 0; number < 3; number++)
            await Letter.PublishAsync(new { section = "Locks" });

        var story = await Letter.PublishAsync(new { section = "Locks" });
        var row = await ReadRowAsync(story);
        Assert.Contains("left out by the daily limit: 1", row);
        Assert.DoesNotContain("refused", row);

        await story.SendAsync("PATCH", new { urgency = 1 });
        await Site.SettleAsync();
        Assert.Equal(story.Id, device.ArticleIds[^1]);
        Assert.DoesNotContain("daily limit", await ReadRowAsync(story));
    }

    [Fact]
    public async Task A_deferred_alert_never_follows_a_newer_one_but_a_deferred_story_does()
    {
        await using var device = await SubscribeAsync(Breaking, ("section", "piers"));
        device.Status = 429;
        var story = await Letter.PublishAsync(new { section = "Piers" });
        var older = await Letter.PublishAsync(new { urgency = 1 });
        device.Status = 201;
        device.Requests.Clear();

        var newer = await Letter.PublishAsync(new { urgency = 1 });
        await Site.RestartAsync();
        await Site.AdvanceAsync(TimeSpan.FromMinutes(6));

        Assert.Equal([newer.Id, story.Id], device.ArticleIds);
        Assert.Contains("overtaken by newer news: 1", await ReadRowAsync(older));
    }

    [Theory]
    [InlineData(429)]
    [InlineData(406)]
    public async Task Alerts_that_were_all_deferred_arrive_in_order(int status)
    {
        await using var device = await SubscribeAsync(Breaking);
        device.Status = status;
        var older = await Letter.PublishAsync(new { urgency = 1 });
        var newer = await Letter.PublishAsync(new { urgency = 1 });
        device.Status = 201;
        device.Requests.Clear();

        await Site.AdvanceAsync(TimeSpan.FromMinutes(6));

        Assert.Equal([older.Id, newer.Id], device.ArticleIds);
    }

    [Fact]
    public async Task An_alert_does_not_wait_for_a_device_that_still_lacks_the_unmarked_story()
    {
        await using var busy = await SubscribeAsync(("section", "docks"));
        await using var device = await SubscribeAsync(Breaking);
        busy.Status = 429;
        var story = await Letter.PublishAsync(new { section = "Docks" });

        await story.SendAsync("PATCH", new { urgency = 1 });
        await Site.SettleAsync();

        Assert.Equal([story.Id], device.ArticleIds);
    }

    [Fact]
    public async Task An_old_story_is_news_when_it_is_marked_but_not_when_it_comes_with_the_mark()
    {
        await using var own = new MailSite { Settings = { ["Site__Notifications"] = "true" } };
        await own.InitializeAsync();
        await using var device = await TestDevice.StartAsync();
        using var visitor = new NewsroomClient(own.Address);
        await visitor.SendFormAsync("/_account/push", [.. device.ListFields(), Breaking]);
        var published = own.Now.AddDays(-8);
        foreach (var age in new[] { TimeSpan.FromMinutes(31), TimeSpan.FromDays(1), TimeSpan.FromDays(8) })
            await new TestStory(own).PostAsync(new { urgency = 1, firstPublished = own.Now - age });
        var story = new TestStory(own);
        await story.PostAsync(new { firstPublished = published });
        await own.SettleAsync();

        await story.SendAsync("PATCH", new { urgency = 1 });
        await own.SettleAsync();

        Assert.Equal([story.Id], device.ArticleIds);
    }

    [Theory]
    [InlineData(410, 1)]
    [InlineData(429, 3)]
    [InlineData(400, 2)]
    public async Task A_device_that_is_gone_is_removed_and_a_busy_service_is_asked_again(int status, int requests)
    {
        await using var device = await SubscribeAsync(Breaking);
        device.Status = status;

        await Letter.PublishAsync(new { urgency = 1 });
        device.Status = 201;
        await Site.AdvanceAsync(TimeSpan.FromMinutes(6));
        await Letter.PublishAsync(new { urgency = 1 });

        Assert.Equal(requests, device.Requests.Count);
    }

    [Fact]
    public async Task An_endpoint_in_a_private_network_is_never_called()
    {
        await using var own = new MailSite
        {
            Settings = { ["Audience__AllowedNetworks__0"] = "127.0.0.2/32", ["Site__Notifications"] = "true" },
        };
        await own.InitializeAsync();
        await using var device = await TestDevice.StartAsync();
        using var desk = await NewsroomClient.CreateAsync(own);
        Assert.Equal(204, (await desk.SendFormAsync("/_account/push", [.. device.ListFields(), Breaking])).Status);
        Assert.Contains("Devices: 1", await desk.GetPageAsync(TestNewsletter.Url));

        own.SkipTime(TimeSpan.FromSeconds(1));
        await new TestStory(own).PostAsync(new { urgency = 1 });
        await own.SettleAsync();

        Assert.Empty(device.Requests);
        Assert.Contains("Devices: 0", await desk.GetPageAsync(TestNewsletter.Url));
    }

    [Theory]
    [InlineData("endpoint", "ftp://push.example/a")]
    [InlineData("p256dh", "BAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAE")]
    [InlineData("auth", "short")]
    public async Task A_subscription_that_no_browser_would_make_is_rejected(string name, string value)
    {
        await using var device = await SubscribeAsync();
        var fields = device.ListFields().Select(field => field.Name == name ? (name, value) : field);

        Assert.Equal(400, (await Visitor.SendFormAsync("/_account/push", [.. fields, Breaking])).Status);
    }

    [Fact]
    public async Task A_story_that_is_marked_as_breaking_hours_later_is_sent_then_with_the_same_token()
    {
        var story = await Letter.PublishAsync();
        await Site.AdvanceAsync(TimeSpan.FromHours(2));
        await using var device = await SubscribeAsync(Breaking);
        await story.SendAsync("PATCH", new { urgency = 1 });
        await Site.SettleAsync();
        await Letter.PublishAsync(new { urgency = 1 });

        Assert.Equal((2, story.Id), (device.Requests.Count, (string?)device.Notifications[0]["tag"]));
        Assert.Single(device.Requests.DistinctBy(request => request.Headers["Authorization"]));
    }

    [Fact]
    public async Task A_replaced_subscription_keeps_its_choices()
    {
        await using var old = await SubscribeAsync(Breaking);
        await using var fresh = await SubscribeAsync(("previous", old.ListFields()[0].Value));
        await Letter.PublishAsync(new { urgency = 1 });

        Assert.Equal((0, 1), (old.Requests.Count, fresh.Requests.Count));
    }

    [Fact]
    public async Task A_withheld_alert_survives_a_new_copy_and_is_sent_later_once_in_the_desks_words()
    {
        await using var device = await SubscribeAsync(Breaking);
        var story = await Letter.PublishAsync(new { urgency = 1, alert = new { isWithheld = true } });
        await story.PostAsync(
            new
            {
                urgency = 1,
                standfirst = "By 91 votes.",
                sponsoredBy = "Dairy",
            }
        );
        await Site.AdvanceAsync(TimeSpan.FromHours(2));
        Assert.Empty(device.Requests);
        var before = await story.ReadAsync();
        var url = "/newsroom/articles/" + story.Id;
        Assert.Contains("is withheld", await Letter.Desk.GetPageAsync(url));

        await Letter.Desk.SubmitAsync(
            url + "/alert",
            ("seen", before["version"] + "-published"),
            ("alertTitle", "It is Quist")
        );
        await Site.SettleAsync();
        Site.SkipTime(TimeSpan.FromMinutes(1));
        await story.SendAsync("PATCH", new { alert = new { at = Site.Now } });
        await Site.SettleAsync();

        var shown = Assert.Single(device.Notifications);
        Assert.Equal(
            ("Sponsored by Dairy: It is Quist", "By 91 votes."),
            ((string?)shown["title"], (string?)shown["body"])
        );
        Assert.Equal(before["article.updated"], (await story.ReadAsync())["article.updated"]);
        Assert.Contains("has gone out", await Letter.Desk.GetPageAsync(url));
    }

    [Fact]
    public async Task An_alert_waits_for_its_time_and_its_embargo_and_drops_words_that_were_corrected()
    {
        await using var device = await SubscribeAsync(("section", "counts"));
        var alert = new { title = "It is Harker", at = Site.Now.AddHours(1) };
        var timed = await Letter.PublishAsync(new { section = "Counts", alert });
        var held = await Letter.PublishAsync(
            new
            {
                section = "Counts",
                alert,
                embargo = Site.Now.AddHours(3),
            }
        );
        Assert.Empty(device.Requests);

        await timed.SendAsync("POST /notes", new { kind = "Correction", text = "It is Quist." });
        await held.SendAsync("PATCH", new { headline = "Recount", alert = new { alert.title } });
        await Site.AdvancePastAsync(alert.at);
        Assert.Equal([timed.Id], device.ArticleIds);

        await Site.AdvancePastAsync(alert.at.AddHours(2).AddSeconds(5));
        Assert.Equal(
            ["First " + timed.Marker, alert.title],
            device.Notifications.Select(shown => (string?)shown["title"])
        );
    }

    [Fact]
    public async Task An_alert_has_no_members_text_and_does_not_stop_an_agencys_updates()
    {
        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { accounts = true });
        await using var device = await SubscribeAsync(Breaking);
        var closed = await Letter.PublishAsync(
            new
            {
                urgency = 1,
                restrictedTo = "members",
                alert = new { title = "New" },
            }
        );
        Assert.DoesNotContain(closed.Marker[..9], Assert.Single(device.Notifications).ToJsonString());

        var wire = new TestStory(Site);
        await wire.SendWireAsync();
        await wire.ReadAsync();
        await wire.SendAsync("PATCH", new { alert = new { isWithheld = true } });
        await wire.SendWireAsync(new { headline = "Newer", urgency = 1 });
        await wire.WaitForPageAsync("Newer");
        await wire.SendAsync("PATCH", new { standfirst = "By the desk." });
        await wire.SendWireAsync(new { headline = "Newest", urgency = 1 });
        await wire.ReadAsync();
        await wire.SendAsync($"POST /proposals/{(await wire.SendAsync("GET /proposals"))["0.id"]}/take");
        await wire.WaitForPageAsync("Newest");
        await Site.SettleAsync();

        Assert.Single(device.Requests);
    }

    private async Task<string> ReadRowAsync(TestStory story) =>
        (await Letter.Desk.GetPageAsync(TestNewsletter.Url + "?push"))
            .Split("<li>")
            .Single(row => row.Contains("/newsroom/articles/" + story.Id));

    private async Task<TestDevice> SubscribeAsync(params (string, string)[] choices)
    {
        await ApiCall.SendAsync(Site, "PATCH /api/site/settings", new { notifications = true });
        await Site.SettleAsync();
        var device = await TestDevice.StartAsync();
        Assert.Equal(204, (await Visitor.SendFormAsync("/_account/push", [.. device.ListFields(), .. choices])).Status);
        // Times of publication are whole seconds, and a device gets no story from before its time.
        Site.SkipTime(TimeSpan.FromSeconds(1));
        return device;
    }
}
