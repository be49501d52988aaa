using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The desk edits a wire's item in review, and reads and schedules the wire's proposals.</summary>
public abstract class EditedReleaseTests(TestSite site)
{
    private const string Note = "Keep it back until Friday";
    private const string Later = "2099-05-17T06:00:00Z";
    private readonly TestStory story = new(site);

    [Theory, Trait("level", "quick")]
    [InlineData(null, "published")]
    [InlineData(Later, "embargoed")]
    public async Task The_edited_text_is_the_first_version_and_the_wires_next_is_a_proposal(string? time, string state)
    {
        await story.SendWireAsync(new { ednote = Note });
        var tag = (await story.SendAsync("GET"))["review.tag"];
        foreach (var wrong in (object[])[new { headline = "" }, new { headlien = "x" }, new { time = Later }, "text"])
            Assert.Equal(400, (await story.SendAsync("POST /release", new { changes = wrong })).Status);
        var changes = new { headline = "Edited " + story.Marker };
        Assert.Equal(400, (await story.SendAsync("POST /reject", new { changes })).Status);
        Assert.Equal(412, (await story.SendAsync("POST /release", new { changes, tag = "other" })).Status);

        await story.SendAsync(
            "POST /release",
            new
            {
                changes,
                tag,
                time,
                note = "Shorter",
            },
            "On-Behalf-Of: Mara"
        );
        var read = await story.ReadAsync();
        Assert.Equal(
            (state, "1", changes.headline, "Shorter", "true"),
            (read["state"], read["version"], read["article.headline"], read["note"], read["isKeptByDesk"])
        );
        Assert.EndsWith("Mara", read["by"]);

        await story.SendWireAsync(new { body_html = story.Body + "<p>More.</p>" });
        read = await story.ReadAsync();
        Assert.Equal((state, "1", "1"), (read["state"], read["version"], read["proposals"]));
        var proposals = await story.SendAsync("GET /proposals");
        Assert.Equal(("body", null), (proposals["0.changes.0"], proposals["0.changes.1"]));
        await story.SendWireAsync(new { pubstatus = "canceled" });
        Assert.Equal("withdrawn", (await story.ReadAsync())["state"]);
    }

    [Theory]
    [InlineData(false, null)]
    [InlineData(true, null)]
    [InlineData(false, Later)]
    public async Task An_edited_update_makes_one_version_and_keeps_the_desks_other_fields(bool isKept, string? time)
    {
        await story.SendWireAsync();
        await story.WaitForPageAsync("Wire ");
        if (isKept)
            await story.SendAsync("PATCH", new { topics = "harbour" });
        await story.SendWireAsync(
            new
            {
                headline = "Second " + story.Marker,
                body_html = story.Body + "<p>More.</p>",
                ednote = Note,
            }
        );
        var before = await story.ReadAsync();
        Assert.Equal(
            ("Wire", "Second"),
            (before["review.difference.text.0.text"], before["review.difference.text.1.text"])
        );

        var released = await story.SendAsync("POST /release", new { changes = new { headline = "Edited" }, time });
        var after = await story.ReadAsync();
        Assert.Equal(
            (
                "true",
                "0",
                isKept ? "3"
                : time is null ? "2"
                : "1"
            ),
            (after["isKeptByDesk"], after["proposals"], after["version"])
        );
        var shown = time is null ? after : await story.SendAsync("GET /plans/" + released["plan"]);
        Assert.Equal(("Edited", isKept ? "harbour" : null), (shown["article.headline"], shown["article.topics.0"]));
        Assert.EndsWith("<p>More.</p>", shown["article.body"]);
        Assert.DoesNotContain("Second", (await story.SendAsync("GET /versions")).Text);
    }

    [Fact]
    public async Task An_edited_update_ends_the_hold_on_an_article_but_not_its_embargo()
    {
        await story.SendWireAsync(new { embargoed = Later });
        await story.ReadAsync();
        await story.SendWireAsync(new { headline = "Second " + story.Marker, ednote = Note });
        Assert.StartsWith("2200", (await story.ReadAsync())["article.embargo"]);
        await story.SendAsync("POST /release", new { changes = new { headline = "Edited " + story.Marker } });
        var released = await story.ReadAsync();
        Assert.Equal(("Edited " + story.Marker, "embargoed"), (released["article.headline"], released["state"]));
        Assert.StartsWith("2099", released["article.embargo"]);
        Assert.DoesNotContain("Second", (await story.SendAsync("GET /versions")).Text);
    }

    [Fact]
    public async Task A_proposal_is_read_with_its_difference_and_taken_at_a_time()
    {
        Assert.Equal(202, (await story.SendWireAsync()).Status);
        Assert.Equal(200, (await story.SendAsync("PATCH", new { topics = "harbour" })).Status);
        Assert.Equal(202, (await story.SendWireAsync(new { headline = "Second " + story.Marker })).Status);
        var path = "/proposals/" + (await story.SendAsync("GET /proposals"))["0.id"];
        var proposal = await story.SendAsync("GET " + path);
        Assert.Equal(
            ("Second " + story.Marker, "harbour", "Second"),
            (proposal["article.headline"], proposal["article.topics.0"], proposal["difference.text.1.text"])
        );
        Assert.Equal(
            story.Id,
            (await story.SendAsync($"GET /api/articles?has=proposals&text={story.Marker}"))["articles.0.id"]
        );

        foreach (var wrong in (string[])["", "soon", "2020-01-01T00:00:00Z"])
            Assert.Equal(400, (await story.SendAsync($"POST {path}/take?time={wrong}")).Status);
        Assert.Equal(204, (await story.SendAsync($"POST {path}/take?time={Later}")).Status);
        var read = await story.ReadAsync();
        Assert.Equal(("Wire " + story.Marker, "0", "1"), (read["article.headline"], read["proposals"], read["plans"]));
        Assert.Equal(404, (await story.SendAsync("GET " + path)).Status);

        var plan = "/plans/" + (await story.SendAsync("GET /plans"))["0.id"];
        Assert.Equal("Second " + story.Marker, (await story.SendAsync("GET " + plan))["article.headline"]);
        var time = site.Now.AddMinutes(3);
        Assert.Equal(204, (await story.SendAsync($"PUT {plan}?time={time.UtcDateTime:O}")).Status);
        await site.AdvancePastAsync(time);
        await story.WaitForPageAsync("Second " + story.Marker);
    }
}
