using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>The limits of a key hold in the features that were added after articles.</summary>
public sealed class CallerRightsTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestStory story = new(site);

    [Fact]
    public async Task The_limits_of_a_person_hold_for_drafts_and_people()
    {
        await story.PostAsync(new { section = "Politics", embargo = site.Now.AddDays(1) });
        string[] ann = ["On-Behalf-Of: Ann", "On-Behalf-Sections: sport"];
        var invitation = new { email = "ann@example.org", role = "administrator" };
        Assert.Equal(403, (await SendAsync(site, "POST /api/people/invitations", invitation, ann)).Status);
        Assert.Equal(403, (await SendAsync(site, "POST /api/drafts", new { articleId = story.Id }, ann)).Status);

        var article = new
        {
            headline = "Race won",
            body = "<p>Easily.</p>",
            section = "Sport",
        };
        var draft = await SendAsync(site, "POST /api/drafts", new { article }, ann);
        var published = await SendAsync(site, $"POST /api/drafts/{draft["id"]}/publish", new { }, ann);
        Assert.EndsWith("for Ann", (await SendAsync(site, $"GET /api/articles/{published["articleId"]}"))["by"]);
    }

    [Fact]
    public async Task A_reviewed_key_neither_publishes_a_page_nor_keeps_a_draft_approved()
    {
        var key = await CreateKeyAsync(site, new { policy = "review-all" });
        Assert.Equal(403, (await SendAsync(site, "POST /api/site/pages", new { title = "Offer" }, key)).Status);

        var draft =
            "/api/drafts/"
            + (await SendAsync(site, "POST /api/drafts", new { article = new { headline = "A" } }))["id"];
        Assert.Equal(403, (await SendAsync(site, "PATCH " + draft, new { state = "Ready" }, key)).Status);
        await SendAsync(site, "PATCH " + draft, new { state = "Ready" });
        var rewritten = await SendAsync(
            site,
            $"PUT {draft}/article",
            new { headline = "B", body = "<p>New.</p>" },
            key
        );
        Assert.Equal("InReview", rewritten["state"]);
        Assert.Equal("review", (await SendAsync(site, $"POST {draft}/publish", new { }, key))["outcome"]);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_key_without_read_gets_no_unpublished_words_in_the_response_to_a_change()
    {
        var key = await CreateKeyAsync(site, new { scopes = "write".Split() });
        await SendAsync(
            site,
            "POST /api/site/pages",
            new
            {
                path = "plans",
                title = story.Marker,
                isDraft = true,
            }
        );
        var picture = await TestPicture.UploadAsync(site, story.Marker);
        await story.PostAsync(new { embargo = site.Now.AddDays(1) });
        await story.ReadAsync();
        await SendAsync(
            site,
            "PUT /api/site/fronts/home/draft",
            new { slots = new[] { new { articleId = story.Id, headline = story.Marker } } },
            "If-Match: 1"
        );

        TestStory.Reply[] replies =
        [
            await SendAsync(site, "PATCH /api/site/pages/plans", new { }, key),
            await picture.SendAsync("PATCH", new { }, key),
            await SendAsync(
                site,
                "POST /api/site/fronts/home/launches",
                new { at = site.Now.AddDays(2) },
                key,
                "If-Match: 2"
            ),
        ];
        Assert.All(replies, reply => Assert.Equal((200, false), (reply.Status, reply.Text.Contains(story.Marker))));
    }

    [Fact]
    public async Task A_writer_cannot_bin_the_edits_of_an_editor_by_restoring_a_version()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        await story.PostAsync();
        await story.ReadAsync();
        var draft = "/api/drafts/" + (await SendAsync(site, "POST /api/drafts", new { articleId = story.Id }))["id"];
        await SendAsync(site, $"PUT {draft}/article", new { headline = "Corrected", body = story.Body });

        using var restore = await writer.PostFormAsync($"/newsroom/articles/{story.Id}/edit", ("version", "1"));
        Assert.Equal(
            (403, "Corrected"),
            ((int)restore.StatusCode, (await SendAsync(site, "GET " + draft))["headline"])
        );
    }

    [Fact, Trait("level", "quick")]
    public async Task Only_responses_that_are_meant_for_everybody_may_be_cached()
    {
        string[] paths =
        [
            "/api/sources",
            "/api/sources.opml",
            "/api/site/pages",
            "/api/keys",
            "/api/status/settings",
            "/api/me",
            "/api/drafts",
            "/api/search?q=a",
            "/ops",
            "/newsroom/sign-in",
            "/health/ready",
            "/nothing-here",
        ];
        foreach (var path in paths)
        {
            using var response = await site.Operator.GetAsync(path);
            Assert.True(response.Headers.CacheControl is { Private: true, NoStore: true }, path);
        }
        await story.PostAsync();
        using var page = await site.Reader.GetAsync(await site.WaitForPathAsync(story.Id));
        Assert.True(page.Headers.CacheControl is { Public: true, NoStore: false });
    }
}
