using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>A later version that says nothing of an embargo or a hold lifts neither.</summary>
public abstract class OmittedEmbargoTests(TestSite site)
{
    protected static readonly DateTimeOffset End = new(2071, 5, 17, 9, 0, 0, TimeSpan.Zero);

    protected TestStory Story { get; } = new(site);

    [Theory]
    [InlineData("POST /api/articles", Traits = ["level", "quick"])]
    [InlineData("PUT")]
    public async Task A_client_s_correction_keeps_the_embargo_until_it_sends_null(string request)
    {
        await Story.PostAsync(new { embargo = End });
        await Story.ReadAsync();

        var corrected = await Story.SendAsync(request, Story.Create(new { headline = "Corrected" }));

        await AssertHeldAsync("Corrected");
        Assert.Null(corrected["cleared"]);
        Assert.Equal("0", (await Story.ReadAsync())["proposals"]);

        await Story.SendAsync(request, Story.Create(new { headline = "Corrected", embargo = (string?)null }));
        await Story.WaitForPageAsync("Corrected");
    }

    [Fact]
    public async Task The_last_of_two_lines_keeps_the_embargo_of_the_first_and_a_line_with_null_lifts_it()
    {
        var silent = Story.Create(new { headline = "Corrected" });
        var id = (
            await SendLinesAsync($"{Story.Create(new { embargo = End }).ToJsonString()}\n{silent.ToJsonString()}")
        )["id"]!;
        await site.SettleAsync();
        Assert.Null(await site.GetArticlePageAsync(id));

        silent["embargo"] = null;
        await SendLinesAsync(silent.ToJsonString());
        await site.SettleAsync();
        Assert.Contains("Corrected", await site.GetArticlePageAsync(id));

        async Task<TestStory.Reply> SendLinesAsync(string lines)
        {
            var reply = await Story.SendAsync("POST /api/articles", lines, type: "application/x-ndjson");
            return reply with { Text = reply.Text.Split('\n')[0] };
        }
    }

    [Fact]
    public async Task The_same_text_under_another_id_of_its_source_keeps_the_embargo_and_offers_the_release()
    {
        await Story.SendWireAsync(new { embargoed = End });
        await Story.ReadAsync();
        var repeat = new TestStory(site);

        await repeat.SendWireAsync(new { body_html = Story.Body });

        var read = await repeat.ReadAsync();
        Assert.Equal(("embargoed", "1"), (read["state"], read["proposals"]));
        Assert.Equal(End, DateTimeOffset.Parse(read["article.embargo"]!));
        await repeat.SendAsync("POST /proposals/embargo/take");
        await repeat.WaitForPageAsync(repeat.Marker);
    }

    [Fact]
    public async Task A_revival_brings_back_the_offer_to_release_a_story()
    {
        await Story.SendWireAsync(new { embargoed = End });
        await Story.SendWireAsync(new { headline = "Second" });
        await Story.ReadAsync();

        await Story.SendAsync("POST /kill", new { reason = "A mistake" });
        await Story.SendAsync("POST /revive");

        await AssertHeldAsync("Second");
        Assert.Equal("1", (await Story.ReadAsync())["proposals"]);
    }

    [Fact]
    public async Task An_editor_who_keeps_a_dropped_embargo_is_not_asked_again_until_the_source_names_another()
    {
        await Story.SendWireAsync(new { embargoed = End });
        await Story.SendWireAsync(new { headline = "Second" });
        await Story.ReadAsync();
        Assert.Contains(Story.Id, await site.Operator.GetStringAsync("/api/articles?has=proposals"));

        Assert.True((await Story.SendAsync("POST /proposals/embargo/ignore")).Status < 300);
        await Story.SendWireAsync(new { headline = "Third" });

        await AssertHeldAsync("Third");
        Assert.Equal("0", (await Story.ReadAsync())["proposals"]);

        await Story.SendWireAsync(new { headline = "Fourth", embargoed = End.AddDays(1) });
        await Story.ReadAsync();
        await Story.SendWireAsync(new { headline = "Fifth" });
        Assert.Equal("1", (await Story.ReadAsync())["proposals"]);
    }

    [Fact]
    public async Task The_correction_of_a_public_story_s_embargoed_update_waits_with_it()
    {
        await Story.SendWireAsync();
        await Story.WaitForPageAsync("Wire");
        await Story.SendWireAsync(new { headline = "Secret result", embargoed = End });

        await Story.SendWireAsync(new { headline = "Secret result, corrected" });
        await site.SettleAsync();

        Assert.DoesNotContain("Secret", await site.GetArticlePageAsync(Story.Id));
        Assert.Equal(204, (await Story.SendAsync("POST /proposals/embargo/take")).Status);
        await Story.WaitForPageAsync("Secret result, corrected");
    }

    [Fact]
    public async Task A_put_without_an_embargo_may_change_a_public_text_but_not_what_its_planned_text_changes()
    {
        await Story.PostAsync();
        await Story.WaitForPageAsync("First");
        await Story.PostAsync(new { headline = "Secret result", embargo = End });
        await Story.ReadAsync();

        var unclear = await Story.SendAsync("PUT", Story.Create(new { headline = "Secret result, corrected" }));
        var apart = await Story.SendAsync("PUT", Story.Create(new { dateline = "Oster" }));

        Assert.Equal((409, 200), (unclear.Status, apart.Status));
        await Story.WaitForPageAsync("Oster");
        Assert.DoesNotContain("Secret", await site.GetArticlePageAsync(Story.Id));
    }

    [Theory]
    [InlineData("waiting")]
    [InlineData("rejected")]
    [InlineData("withheld")]
    public async Task A_version_without_the_notice_stays_in_review_until_it_states_a_time(string between)
    {
        await Story.SendWireAsync(new { ednote = "Embargoed until Friday noon" });
        if (between == "rejected")
            await Story.SendAsync("POST /reject");
        if (between == "withheld")
            await Story.SendWireAsync(new { pubstatus = "withheld" });

        var corrected = await Story.SendWireAsync(new { headline = "Corrected" });
        await site.SettleAsync();

        Assert.Equal("review", corrected["state"]);
        Assert.Contains("Friday noon", corrected["notice"]);
        Assert.Null(await site.GetArticlePageAsync(Story.Id));

        await Story.SendWireAsync(new { headline = "Timed", embargoed = End });
        await AssertHeldAsync("Timed");
    }

    [Fact]
    public async Task An_item_in_review_keeps_its_embargo_through_an_update_and_its_release()
    {
        var first = new
        {
            uri = Story.Marker,
            type = "text",
            headline = "First",
            body_html = Story.Body,
            embargoed = End,
        };
        var id = (await Story.SendAsync("POST /api/documents", first))["id"]!;
        await Story.SendAsync(
            "POST /api/documents",
            new
            {
                first.uri,
                first.type,
                headline = "Second",
                first.body_html,
            }
        );

        await Story.SendAsync($"POST /api/articles/{id}/release");
        await site.SettleAsync();

        var read = await Story.SendAsync($"GET /api/articles/{id}");
        Assert.Equal(("embargoed", "Second", "1"), (read["state"], read["article.headline"], read["proposals"]));
    }

    protected async Task AssertHeldAsync(string headline)
    {
        await site.SettleAsync();
        var read = await Story.ReadAsync();
        Assert.Equal(("embargoed", headline), (read["state"], read["article.headline"]));
        Assert.Equal(End, DateTimeOffset.Parse(read["article.embargo"]!));
        Assert.Null(await site.GetArticlePageAsync(Story.Id));
    }
}
