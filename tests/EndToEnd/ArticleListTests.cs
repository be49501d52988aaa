using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The desk's list: its order, filters and fields.</summary>
public abstract class ArticleListTests(TestSite site)
{
    private readonly TestStory story = new(site);

    [Fact]
    public async Task The_newest_change_comes_first_and_pages_follow_each_other()
    {
        TestStory[] stories = [story, new(site), new(site)];
        foreach (var one in stories)
        {
            await one.PostAsync(new { topics = story.Marker });
            await one.WaitForPageAsync(one.Marker);
        }
        await story.SendAsync("PATCH", new { standfirst = "Changed last" });
        var query = $"topic={story.Marker.ToUpperInvariant()}&limit=2";
        var first = await story.SendAsync($"GET /api/articles?order=newest&{query}");
        Assert.Equal((story.Id, stories[2].Id), (first["articles.0.id"], first["articles.1.id"]));
        Assert.Equal([stories[1].Id], await ListAsync($"order=newest&{query}&after={first["next"]}"));
        Assert.Equal([stories[1].Id, stories[2].Id], await ListAsync(query));
        Assert.Empty(await ListAsync($"order=newest&{query}&since=2099-01-01T00:00:00Z"));
    }

    [Fact]
    public async Task Ids_select_articles_within_the_other_filters_and_a_section_limit()
    {
        TestStory[] stories = [story, new(site), new(site)];
        foreach (var one in stories)
        {
            await one.PostAsync(new { section = one == story ? "Sport" : "Culture" });
            await one.ReadAsync();
        }
        var ids = $"ids={stories[2].Id},unknown,{story.Id}";
        Assert.Equal([story.Id, stories[2].Id], await ListAsync(ids));
        Assert.Equal([stories[2].Id], await ListAsync(ids + "&section=culture"));
        var first = await story.SendAsync($"GET /api/articles?{ids}&limit=1");
        Assert.Equal([stories[2].Id], await ListAsync($"{ids}&after={first["next"]}"));

        var key = await ApiCall.CreateKeyAsync(
            site,
            new
            {
                label = "Sport",
                sections = "sport".Split(),
                scopes = "read".Split(),
            }
        );
        var limited = await story.SendAsync("GET /api/articles?" + ids, header: key);
        Assert.Equal((story.Id, null), (limited["articles.0.id"], limited["articles.1.id"]));
        Assert.Equal(400, (await story.SendAsync("GET /api/articles?ids=" + new string(',', 200))).Status);
    }

    [Fact, Trait("level", "quick")]
    public async Task Each_filter_finds_its_article_and_no_other()
    {
        await story.PostAsync(
            new
            {
                section = "News / Harbour Town",
                bylines = "Mara Velde",
                kind = "Live",
                language = "en-GB",
            }
        );
        await story.SendAsync("POST /plans", new { time = "2099-05-17T06:00:00Z", headline = "Later" });
        await story.SendAsync("PUT /pin", new { place = 3, until = "2099-01-01T00:00:00Z" });
        var read = await site.ExpectValueAsync("the pin", async () =>
            await story.ReadAsync() is var state && state["pin"] == "3" ? state : null
        );
        Assert.StartsWith("2099-01-01", read["pinnedUntil"]);
        var own = $"text={story.Marker}&order=newest&";
        foreach (
            var filter in (string[])
                [
                    "section=News%20/%20Harbour%20Town",
                    "section=news/harbour-town",
                    "section=News",
                    "author=mara%20velde",
                    "kind=live",
                    "language=en",
                    "has=plans",
                    "has=pin",
                    "state=scheduled",
                    "by=" + Uri.EscapeDataString(read["by"]!),
                ]
        )
            Assert.True(await ListAsync(own + filter) is [var id] && id == story.Id, filter);
        foreach (
            var filter in (string[])
                [
                    "section=Harbour%20Town",
                    "author=Mara",
                    "topic=none",
                    "kind=Opinion",
                    "language=e",
                    "by=nobody",
                    "has=proposals",
                    "state=embargoed",
                    "state=killed",
                ]
        )
            Assert.True(await ListAsync(own + filter) is [], filter);
        var listed = await story.SendAsync("GET /api/articles?" + own);
        Assert.Equal(
            ("Mara Velde", "Live", "en-GB", "3"),
            (
                listed["articles.0.bylines.0"],
                listed["articles.0.kind"],
                listed["articles.0.language"],
                listed["articles.0.pin"]
            )
        );
        Assert.StartsWith("2099-05-17", listed["articles.0.nextPlan"]);
        await story.SendAsync("DELETE /pin");

        await story.SendAsync("DELETE");
        Assert.Equal([story.Id], await ListAsync(own + "state=killed"));
        Assert.Empty(await ListAsync(own + "state=withdrawn"));
        Assert.Empty(await ListAsync(own + "state=scheduled"));
    }

    [Fact]
    public async Task An_article_under_embargo_is_scheduled()
    {
        await story.PostAsync(new { embargo = "2099-05-17T06:00:00Z" });
        await story.ReadAsync();
        var listed = await story.SendAsync($"GET /api/articles?state=scheduled&text={story.Marker}");
        Assert.Equal("embargoed", listed["articles.0.state"]);
        Assert.StartsWith("2099-05-17", listed["articles.0.embargo"]);
    }

    [Fact]
    public async Task The_review_queue_can_begin_with_the_newest_item()
    {
        var later = new TestStory(site);
        foreach (var one in (TestStory[])[story, later])
            await one.SendWireAsync(new { headline = story.Marker, ednote = "Keep it back until Friday" });
        var query = $"state=review&order=newest&limit=1&text={story.Marker}";
        var first = await story.SendAsync("GET /api/articles?" + query);
        Assert.Equal((later.Id, "en"), (first["articles.0.id"], first["articles.0.language"]));
        Assert.Equal([story.Id], await ListAsync($"{query}&after={first["next"]}"));
    }

    [Theory]
    [InlineData("order=latest")]
    [InlineData("has=pins")]
    [InlineData("kind=2")]
    [InlineData("state=review&order=latest")]
    public async Task An_unknown_value_is_an_error_and_not_an_empty_list(string query) =>
        Assert.Equal(400, (await story.SendAsync("GET /api/articles?" + query)).Status);

    private async Task<List<string>> ListAsync(string query) =>
        [
            .. JsonNode.Parse((await story.SendAsync("GET /api/articles?" + query)).Text)!["articles"]!
                .AsArray()
                .Select(article => (string)article!["id"]!),
        ];
}
