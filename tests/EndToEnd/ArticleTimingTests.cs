using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Embargoes and plans: nothing comes out early, and nothing that is out vanishes unasked.</summary>
public abstract class ArticleTimingTests(TestSite site)
{
    private static readonly DateTimeOffset Later = new(2099, 5, 17, 6, 0, 0, TimeSpan.Zero);

    private readonly TestStory story = new(site);

    [Theory]
    [InlineData("PUT", null)]
    [InlineData("POST /api/articles", "If-Match: \"1\"")]
    public async Task A_correction_under_embargo_is_a_plan_and_blocks_no_urgent_change(string line, string? header)
    {
        await story.PostAsync();
        var planned = await story.SendAsync(line, story.Create(new { headline = "Secret", embargo = Later }), header);
        Assert.Equal(("published", "1"), (planned["state"], planned["plans"]));
        await story.SendAsync("PATCH", new { standfirst = "Urgent words." });
        await story.WaitForPageAsync("Urgent words.");
        Assert.DoesNotContain("Secret", await site.GetArticlePageAsync(story.Id));
        Assert.Contains(
            "replaces",
            (await story.PostAsync(new { headline = "Another secret", embargo = Later }))["notice"]
        );
    }

    [Theory]
    [InlineData("PUT")]
    [InlineData("POST /api/articles")]
    public async Task A_whole_article_names_the_embargo_that_it_drops(string line)
    {
        await story.PostAsync(new { embargo = Later });
        var sent = await story.SendAsync(line, story.Create(new { embargo = (string?)null }));
        Assert.Equal("embargo", sent["cleared.0"]);
    }

    [Fact]
    public async Task Patch_moves_lifts_and_sets_an_embargo()
    {
        await story.PostAsync(new { embargo = Later.AddDays(-1) });
        Assert.Contains("/2099/05/17/", (await story.SendAsync("PATCH", new { embargo = Later }))["article.path"]);
        var read = await story.ReadAsync();
        Assert.Equal(read["version"], (await story.SendAsync("PUT", read["article"]))["article.version"]);
        Assert.DoesNotContain("/2099/", (await story.SendAsync("PATCH", """{"embargo":null}"""))["article.path"]);
        await story.WaitForPageAsync(story.Marker);
        Assert.Equal("embargoed", (await story.SendAsync("PATCH", new { embargo = Later }))["state"]);
        await story.WaitForPageAsync(null);
        var end = site.Now.AddMinutes(3);
        await story.SendAsync("PATCH", new { embargo = end });
        await site.AdvancePastAsync(end);
        await story.WaitForPageAsync(story.Marker);
    }

    [Fact]
    public async Task An_article_dated_tomorrow_waits_and_a_date_may_come_with_its_embargo()
    {
        var tomorrow = new
        {
            firstPublished = DateTimeOffset.FromUnixTimeSeconds(site.Now.AddDays(1).ToUnixTimeSeconds()),
        };
        await story.PostAsync(tomorrow);
        Assert.Equal("embargoed", (await story.ReadAsync())["state"]);
        Assert.Equal("embargoed", (await story.SendAsync("PUT", story.Create(tomorrow)))["state"]);
        Assert.Equal(202, (await story.PostAsync(new { firstPublished = Later, embargo = Later })).Status);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_export_has_no_word_of_a_killed_article_and_no_trace_if_it_was_never_public(bool wasPublic)
    {
        var since = Uri.EscapeDataString($"{site.Now.AddSeconds(-1):O}");
        await story.PostAsync(wasPublic ? new { kind = "Live" } : new { embargo = Later });
        await story.SendAsync("POST /posts", new { body = story.Marker });
        await story.SendAsync("DELETE");
        await story.ReadAsync();
        var export = (await story.SendAsync("GET /api/export?since=" + since)).Text;
        Assert.DoesNotContain(story.Marker[..9], export);
        Assert.Equal(wasPublic, export.Contains(story.Id, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_plan_stands_on_the_plans_before_it()
    {
        await story.PostAsync();
        await story.SendAsync(
            "POST /plans",
            new
            {
                time = Later,
                headline = "Second",
                urgency = 4,
            }
        );
        await story.SendAsync("POST /plans", new { time = Later.AddHours(1), headline = "Third" });
        await story.SendAsync("POST /plans", new { time = Later.AddHours(2), urgency = (int?)null });
        var plans = await story.SendAsync("GET /plans");
        Assert.Equal("urgency", plans["2.changes.0"]);
        var time = site.Now.AddMinutes(3).UtcDateTime;
        for (var index = 0; index < 3; index++)
            Assert.Equal(
                204,
                (await story.SendAsync($"PUT /plans/{plans[$"{index}.id"]}?time={time.AddSeconds(index):O}")).Status
            );
        await site.AdvancePastAsync(time.AddSeconds(2));
        var made = await story.ReadAsync();
        Assert.Equal("0", made["plans"]);
        Assert.Equal(("4", "Third", null), (made["version"], made["article.headline"], made["article.urgency"]));
    }

    [Fact]
    public async Task Planned_changes_of_several_articles_are_visible_each_at_its_moment()
    {
        TestStory[] stories = [story, new(site), new(site)];
        var times = stories.Select((_, index) => site.Now.AddMinutes(2 * (index + 1))).ToList();
        foreach (var (one, time) in stories.Zip(times))
        {
            await one.PostAsync();
            await one.SendAsync("POST /plans", new { time, body = "<p>Now the planned words.</p>" });
        }
        foreach (var (one, time) in stories.Zip(times))
        {
            await one.WaitForPageAsync(one.Body);
            await site.AdvancePastAsync(time);
            await one.WaitForPageAsync("planned words");
        }
    }

    [Fact]
    public async Task A_plan_cannot_move_into_the_past_and_its_stop_is_told()
    {
        await story.PostAsync();
        var planned = await story.SendAsync("POST /plans", new { time = Later, headline = "Planned" });
        var plan = (await story.SendAsync("GET /plans"))["0.id"]!;
        Assert.Equal(400, (await story.SendAsync($"PUT /plans/{plan}?time=2020-01-01T00:00:00Z")).Status);
        var changed = await story.SendAsync("PATCH", new { headline = "Urgent" });
        Assert.Equal((plan, "1"), (planned["plan"], changed["stoppedPlans"]));
        Assert.Contains(plan, changed["notice"]);
    }

    [Fact]
    public async Task An_article_that_a_plan_publishes_is_dated_by_the_plan()
    {
        await story.PostAsync(new { status = "Withdrawn", firstPublished = "2020-01-01T00:00:00Z" });
        await story.ReadAsync();
        var time = site.Now.AddMinutes(3);
        await story.SendAsync("POST /plans", new { time, status = "Published" });
        await site.AdvancePastAsync(time);
        Assert.DoesNotContain("/2020/", await site.WaitForPathAsync(story.Id));
    }
}
