using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>A slot's own headline follows the article that it rewords.</summary>
public sealed class SlotHeadlineTests(OneProcessSite site) : IClassFixture<OneProcessSite>, IAsyncLifetime
{
    private const string Own = "It is Harker";

    private readonly TestFront front = new(site);
    private readonly TestStory story = new(site);

    public async ValueTask InitializeAsync()
    {
        await story.PostAsync(new { section = front.Section });
        await story.ReadAsync();
        await front.SendAsync("GET");
        await front.LaunchAsync(new { articleId = story.Id, headline = Own });
        await site.SettleAsync();
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task It_gives_way_to_a_new_headline_until_it_is_confirmed_and_a_launch_is_no_confirmation()
    {
        Assert.Null((await story.SendAsync("PATCH", new { body = "<p>More votes.</p>" }))["notice"]);
        await story.SendAsync("POST /notes", new { kind = "Correction", text = "A name was wrong." });
        Assert.Contains(Own, await ReadPageAsync());

        var corrected = await story.SendAsync("PATCH", new { headline = "Quist wins" });

        Assert.Contains($"The front at /{front.Section} has its own headline", corrected["notice"]);
        Assert.DoesNotContain(Own, await ReadPageAsync());
        await front.LaunchAsync(new { }, new { articleId = story.Id, headline = Own });
        Assert.Equal("true", front.State["places.0.isHeadlineOutdated"]);
        Assert.DoesNotContain(Own, await ReadPageAsync());

        Assert.Equal(409, (await front.TryAsync("PUT /headline", new { articleId = story.Id, replaces = "?" })).Status);
        await front.SendAsync("PUT /headline", new { articleId = story.Id, replaces = Own });
        await front.LaunchAsync(new { articleId = story.Id, headline = Own });
        Assert.Contains(Own, await ReadPageAsync());
    }

    [Fact]
    public async Task It_gives_way_to_a_retraction_and_is_marked_if_it_is_confirmed()
    {
        var retracted = await story.SendAsync("POST /notes", new { kind = "Retraction", text = "It was wrong." });

        Assert.Contains("gives way", retracted["notice"]);
        Assert.Contains("Retraction: First " + story.Marker, await ReadPageAsync());
        using var editor = await NewsroomClient.CreateAsync(site, "editor");
        var url = "/newsroom/fronts/" + front.Id;
        Assert.Contains("Confirm headline", await editor.GetPageAsync(url));
        (string, string)[] fields = [("action", "confirm"), ("article", story.Id), ("headline", Own)];
        await editor.SubmitAsync(url, [.. fields, ("version", front.State["version"]!)]);
        Assert.Contains("Retraction: " + Own, await ReadPageAsync());
    }

    [Fact]
    public async Task A_sender_who_posts_a_new_headline_is_told_of_the_titles_that_it_leaves_behind()
    {
        await story.PostAsync(new { section = front.Section, metaTitle = "Harker" });

        var reply = await story.PostAsync(
            new
            {
                section = front.Section,
                metaTitle = "Harker",
                headline = "Quist",
            }
        );

        Assert.Contains("gives way", reply["notice"]);
        Assert.Contains("metaTitle", reply["notice"]);
    }

    [Fact]
    public async Task Publishing_rewords_it_without_launching_the_front_s_draft_but_never_ahead_of_a_scheduled_change()
    {
        await front.SetDraftAsync(new { }, new { articleId = story.Id, headline = Own });
        var draft = await OpenDraftAsync("Quist wins");
        var frontHeadlines = new[]
        {
            new
            {
                front = front.Id,
                replaces = Own,
                headline = "It is Quist",
            },
        };

        var early = await ApiCall.SendAsync(
            site,
            $"POST {draft}/publish",
            new { frontHeadlines, time = site.Now.AddHours(1) }
        );
        Assert.Equal(400, early.Status);
        var published = await ApiCall.SendAsync(site, $"POST {draft}/publish", new { frontHeadlines });

        Assert.Equal(("published", null), (published["outcome"], published["notice"]));
        Assert.Contains("It is Quist", await ReadPageAsync());
        var state = await front.SendAsync("GET");
        Assert.Equal(("It is Quist", "It is Quist"), (state["live.slots.0.headline"], state["draft.1.headline"]));
    }

    [Fact]
    public async Task Publishing_without_a_choice_says_that_the_front_has_changed()
    {
        var published = await ApiCall.SendAsync(site, $"POST {await OpenDraftAsync("Quist wins")}/publish", new { });

        Assert.StartsWith($"With this change, /{front.Section} shows the article’s headline", published["notice"]);
    }

    private async Task<string> OpenDraftAsync(string headline)
    {
        var opened = await ApiCall.SendAsync(site, "POST /api/drafts", new { articleId = story.Id });
        var url = "/api/drafts/" + opened["id"];
        var article = JsonNode.Parse(opened["article"]!)!;
        article["headline"] = headline;
        Assert.Equal(200, (await ApiCall.SendAsync(site, $"PUT {url}/article", article)).Status);
        return url;
    }

    private async Task<string> ReadPageAsync()
    {
        await site.SettleAsync();
        return await front.GetPageAsync();
    }
}
