using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A doubtful item waits for a person, whole and unseen, and a guess changes nothing on the site.</summary>
public abstract class ReviewQueueTests(TestSite site)
{
    private const string Note = "Keep it back until Friday";
    private readonly TestStory story = new(site);

    [Fact, Trait("level", "quick")]
    public async Task A_doubtful_item_is_stored_whole_and_unseen_until_it_is_released()
    {
        var sent = await story.SendWireAsync(new { ednote = Note });
        Assert.Equal((202, "review"), (sent.Status, sent["state"]));
        Assert.Contains(Note, sent["articles.0.review.reasons.0"]);
        var waiting = await story.SendAsync("GET");
        Assert.Equal(
            ("review", story.Body, Note),
            (waiting["state"], waiting["article.body"], waiting["review.editorNotes.0"])
        );
        Assert.Equal(story.Id, (await ListAsync("review"))["articles.0.id"]);

        // An article that was sent later has arrived everywhere.
        var later = new TestStory(site);
        await later.PostAsync();
        await site.ExpectAsync("the later article in search", async () =>
            (int)(await site.SearchAsync("q=" + later.Marker))["total"]! == 1
        );
        Assert.Null(await site.GetArticlePageAsync(story.Id));
        Assert.Equal(0, (int)(await site.SearchAsync($"q={story.Marker}&correct=no"))["total"]!);
        Assert.DoesNotContain(story.Marker, (await story.SendAsync("GET /api/export")).Text);

        Assert.Contains("/reject", (await story.SendAsync("DELETE"))["detail"]);
        Assert.Equal(400, (await story.SendAsync("POST /release", new { tiem = "2099-01-01T00:00:00Z" })).Status);
        Assert.Equal(412, (await story.SendAsync("POST /release", new { tag = "other" })).Status);
        Assert.Equal(202, (await story.SendAsync("POST /release", new { tag = waiting["review.tag"] })).Status);
        await story.WaitForPageAsync(story.Marker);
        Assert.Contains(Note, (await story.ReadAsync())["changes.0"]);
        Assert.Null((await ListAsync("review"))["articles.0"]);
        Assert.Equal(409, (await story.SendAsync("POST /reject")).Status);
    }

    [Fact]
    public async Task A_release_at_a_time_holds_against_the_sources_next_version()
    {
        await story.SendWireAsync(new { embargoed = "after the speech" });
        Assert.Equal(400, (await story.SendAsync("POST /release", new { time = "2020-01-01T00:00:00Z" })).Status);
        await story.SendAsync("POST /release", new { time = site.Now.AddDays(1) });
        Assert.Equal("embargoed", (await story.ReadAsync())["state"]);
        await story.SendWireAsync(new { headline = "Second " + story.Marker });
        var state = await story.ReadAsync();
        Assert.Equal(("embargoed", "Second " + story.Marker), (state["state"], state["article.headline"]));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_doubtful_update_leaves_the_live_version_alone(bool isScheduled)
    {
        await story.SendWireAsync();
        await story.WaitForPageAsync("Wire ");
        await story.SendWireAsync(new { headline = "Second " + story.Marker, ednote = Note });
        var state = await story.ReadAsync();
        Assert.Equal(
            ("published", "1", "Second " + story.Marker),
            (state["state"], state["version"], state["review.article.headline"])
        );

        await story.SendAsync("POST /release", isScheduled ? new { time = site.Now.AddDays(1) } : null);
        state = await story.ReadAsync();
        Assert.Equal(("published", isScheduled ? "1" : "0"), (state["state"], state["plans"]));
        await story.WaitForPageAsync((isScheduled ? "Wire " : "Second ") + story.Marker);
    }

    [Theory]
    [InlineData("POST /release", "Second ")]
    [InlineData("POST /reject", "Wire ")]
    public async Task An_article_under_embargo_stays_so_while_its_update_waits(string decision, string headline)
    {
        var end = site.Now.AddDays(1);
        await story.SendWireAsync(new { embargoed = end });
        var before = (await story.ReadAsync())["article.embargo"];
        foreach (var ednote in new[] { "Embargo extended until further notice", Note })
            await story.SendWireAsync(new { headline = "Second " + story.Marker, ednote });
        var held = await story.ReadAsync();
        Assert.Equal(("embargoed", "Wire " + story.Marker), (held["state"], held["article.headline"]));
        Assert.StartsWith("2200", held["article.embargo"]);
        Assert.Contains("stays under embargo", held["review.reasons"]);

        await story.SendAsync(decision);
        var decided = await story.ReadAsync();
        Assert.Equal(headline + story.Marker, decided["article.headline"]);
        Assert.Equal(("embargoed", before), (decided["state"], decided["article.embargo"]));
    }

    [Fact]
    public async Task A_later_embargo_field_acts_at_once_even_if_everything_is_reviewed()
    {
        var key = await CreateKeyAsync(new { policy = "review-all" });
        await story.PostAsync(new { embargo = "2090-01-01T00:00:00Z" }, key);
        await story.SendAsync("POST /release");
        Assert.Equal("embargoed", (await story.ReadAsync())["state"]);
        await story.PostAsync(new { embargo = "2091-01-01T00:00:00Z", headline = "Second" }, key);
        var state = await story.ReadAsync();
        Assert.Equal(("First " + story.Marker, "2091"), (state["article.headline"], state["article.embargo"]![..4]));
    }

    [Fact]
    public async Task A_suspected_kill_names_its_candidates_and_withdraws_nothing()
    {
        await story.SendWireAsync();
        await site.ExpectAsync("the story in search", async () => (await story.ReadAsync())["indexed"] is not null);
        foreach (var uri in new[] { story.Marker, story.Marker + "-other" })
        {
            var kill = await story.SendWireAsync(
                new
                {
                    uri,
                    headline = "MANDATORY KILL: Wire " + story.Marker,
                    body_html = "<p>It is wrong.</p>",
                }
            );
            Assert.Equal(("review", story.Id), (kill["state"], kill["articles.0.review.candidates.0.id"]));
        }
        Assert.Equal(204, (await story.SendAsync("POST /reject")).Status);
        var state = await story.ReadAsync();
        Assert.Equal(("published", "1", "rejected"), (state["state"], state["version"], state["review.state"]));
    }

    [Fact]
    public async Task A_rejected_item_does_not_return_when_it_is_sent_again()
    {
        var fields = new { ednote = Note, versioncreated = "2026-05-03T12:00:00Z" };
        await story.SendWireAsync(fields);
        await story.SendAsync("POST /reject", new { reason = "Not ours" });
        var again = await story.SendWireAsync(fields);
        Assert.Equal("rejected", again["state"]);
        Assert.Contains("Not ours", again["notice"]);
        Assert.Equal(story.Id, (await ListAsync("rejected"))["articles.0.id"]);
    }

    [Theory]
    [InlineData("canceled", "withdrawn")]
    [InlineData("usable", "published")]
    public async Task A_kill_or_a_version_that_states_its_time_takes_its_item_out_of_the_queue(
        string pubstatus,
        string state
    )
    {
        await story.SendWireAsync(new { ednote = Note });
        await story.SendWireAsync(new { pubstatus, embargoed = site.Now.AddMinutes(-1) });
        Assert.Equal(state, (await story.ReadAsync())["state"]);
        Assert.Null((await ListAsync("review"))["articles.0"]);
        Assert.Equal(409, (await story.SendAsync("POST /release")).Status);
    }

    [Fact]
    public async Task A_key_whose_articles_are_all_reviewed_has_no_way_round_the_queue()
    {
        var key = await CreateKeyAsync(new { policy = "review-all" });
        Assert.Equal("review", (await story.PostAsync(null, key))["state"]);
        var line = await story.SendAsync(
            "POST /api/articles",
            story.Create().ToJsonString(),
            key,
            "application/x-ndjson"
        );
        Assert.Equal("review", line["state"]);
        Assert.Equal(403, (await story.SendAsync("POST /release", null, key)).Status);
        await story.SendAsync("POST /release");
        await story.WaitForPageAsync(story.Marker);
        foreach (var request in new[] { "PUT", "PATCH", "POST /notes", "POST /plans", "POST /posts", "POST /revive" })
            Assert.Equal(403, (await story.SendAsync(request, story.Create(), key)).Status);
        Assert.Equal(202, (await story.SendAsync("DELETE", null, key)).Status);
    }

    [Fact]
    public async Task A_key_with_a_section_limit_reaches_only_its_own_items()
    {
        await story.PostAsync(new { section = "Sport" }, await CreateKeyAsync(new { policy = "review-all" }));
        var other = await CreateKeyAsync(new { sections = new[] { "Culture" } });
        Assert.Null((await ListAsync("review", other))["articles.0"]);
        foreach (var request in new[] { "GET", "POST /release", "POST /reject" })
            Assert.Equal(403, (await story.SendAsync(request, null, other)).Status);
        Assert.Equal(403, (await story.PostAsync(new { section = "Culture" }, other)).Status);
        var own = await CreateKeyAsync(new { sections = new[] { "Sport" } });
        Assert.Equal(202, (await story.SendAsync("POST /release", null, own)).Status);
    }

    [Fact]
    public async Task The_queue_is_paged_without_gaps_among_items_of_one_moment()
    {
        var items = Enumerable
            .Range(0, 5)
            .Select(number => new
            {
                uri = story.Marker + number,
                headline = story.Marker,
                body_text = "It is open.",
                ednote = Note,
            });
        var sent = JsonNode.Parse(
            (await story.SendAsync("POST /api/documents", new { items }, await site.GetAgencyHeaderAsync())).Text
        )!["articles"]!.AsArray();
        var listed = new List<string?>();
        for (var (after, pages) = ("", 0); after is not null && pages < 5; pages++)
        {
            var page = await ListAsync("review&limit=2" + after);
            listed.AddRange(new[] { page["articles.0.id"], page["articles.1.id"] }.OfType<string>());
            after = page["next"] is { } next ? "&after=" + next : null;
        }
        Assert.Equal(sent.Select(one => (string?)one!["id"]).Order(), listed.Order());
        Assert.Equal(400, (await ListAsync("review&after=x")).Status);
    }

    [Fact]
    public async Task A_cut_is_listed_in_the_response_and_the_receipts_of_its_copy_only()
    {
        var fields = new { standfirst = new string('a', 2_500) };
        Assert.Contains("standfirst: cut", (await story.PostAsync(fields))["changes.0"]);
        Assert.Contains("standfirst: cut", (await story.ReadAsync())["changes.0"]);
        Assert.Contains("standfirst: cut", (await story.SendAsync("PATCH", fields))["notice"]);
        await story.PostAsync();
        Assert.Null((await story.ReadAsync())["changes"]);
    }

    private Task<TestStory.Reply> ListAsync(string state, string? key = null) =>
        story.SendAsync($"GET /api/articles?text={story.Marker}&state={state}", null, key);

    private Task<string> CreateKeyAsync(object settings) => Guarantees.ApiCall.CreateKeyAsync(site, settings);
}
