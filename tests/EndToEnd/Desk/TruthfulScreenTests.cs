using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Planning;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>The newsroom's pages say what has happened, and what will.</summary>
public sealed class TruthfulScreenTests(OneProcessSite site) : IClassFixture<OneProcessSite>, IAsyncLifetime
{
    private readonly TestStory story = new(site);
    private NewsroomClient owner = null!;

    public async ValueTask InitializeAsync() => owner = await NewsroomClient.CreateAsync(site, "administrator");

    public ValueTask DisposeAsync()
    {
        owner.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_failing_webhook_is_marked_in_its_list_and_in_the_status_until_it_recovers()
    {
        var status = 500;
        await using var receiver = await LocalWebServer.StartAsync(context =>
        {
            context.Response.StatusCode = status;
            return Task.CompletedTask;
        });
        var webhook = await SendAsync(
            site,
            "POST /api/webhooks",
            new { address = $"http://127.0.0.1:{receiver.Port}/" }
        );
        await story.PostAsync();
        await site.SettleAsync();
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));

        Assert.Equal("true", (await SendAsync(site, "GET /api/webhooks"))["0.isFailing"]);
        Assert.Contains("Failing", await ReadAsync("/newsroom/webhooks"));
        Assert.Contains("not accepted by", await ReadAsync("/newsroom/overview"));

        status = 200;
        await site.AdvanceAsync(TimeSpan.FromHours(1));
        Assert.DoesNotContain("Failing", await ReadAsync("/newsroom/webhooks"));
        await SendAsync(site, "DELETE /api/webhooks/" + webhook["id"]);
    }

    [Fact]
    public async Task A_retraction_is_marked_on_the_article_s_page_in_the_calendar_and_in_the_agency_formats()
    {
        await story.PostAsync(new { notes = new[] { new { kind = "Retraction", text = "It was wrong." } } });
        var path = await site.WaitForPathAsync(story.Id);

        const string Badge = "<span class=\"badge bad\">Retraction";
        Assert.Contains(Badge, await ReadAsync("/newsroom/articles/" + story.Id));
        Assert.Contains(Badge, await ReadAsync(TestCalendar.Url));
        Assert.Equal(
            "true",
            $"{(await owner.GetJsonAsync("/newsroom/api/articles/" + story.Id))["article"]!["isRetracted"]}"
        );
        foreach (var format in new[] { ".ninjs.json", ".newsml.xml" })
            Assert.Contains("Retraction: First " + story.Marker, await site.GetTextAsync(path + format));
    }

    [Fact]
    public async Task A_table_block_is_named_and_picked_by_its_caption()
    {
        const string Results = "<table><caption>Results</caption><tr><td>Harker<td>1,204</table>";
        var front = new TestFront(site);
        var articleIds = new[] { await front.PostAsync(new { body = Results }) };
        await front.PublishAsync(1);
        await front.SendAsync(
            "PUT /draft",
            new
            {
                blocks = new[]
                {
                    new
                    {
                        source = "chosen",
                        articleIds,
                        table = 1,
                    },
                },
            }
        );

        var body = "<table><caption>Declarations</caption><tr><td>North<td>02:10</table>" + Results;
        await site.CallAsync(200, "PATCH /api/articles/" + articleIds[0], new { body });

        var link = (await ParseAsync($"/newsroom/fronts/{front.Id}")).QuerySelector(".fronts-blocks a")!;
        Assert.Contains("Results", link.ParentElement!.TextContent);
        var choices = (await ParseAsync(link.GetAttribute("href")!)).QuerySelectorAll("[name=table]");
        Assert.Equal(
            [("Declarations", false), ("Results", true)],
            choices.Select(box => (box.ParentElement!.TextContent.Trim(), box.HasAttribute("checked")))
        );

        async Task<IDocument> ParseAsync(string path) =>
            await new HtmlParser().ParseDocumentAsync(await owner.GetPageAsync(path));
    }

    [Fact]
    public async Task The_checklist_names_a_link_to_a_deleted_file()
    {
        var file = await SendAsync(site, "POST /api/media/documents?name=a.pdf", "%PDF-1.4 Declaration"u8.ToArray());
        var article = story.Create(new { body = $"<p><a href=\"{file["url"]}\">Declaration</a></p>" });
        var draft = await TestDraft.CreateAsync(site, new { article });
        Assert.DoesNotContain("no longer", (await draft.SendAsync("GET /check")).Text);

        await SendAsync(site, "DELETE /api/recordings/" + file["id"]);

        Assert.Contains("no longer in the media library", (await draft.SendAsync("GET /check")).Text);
    }

    [Fact]
    public async Task An_old_pinned_post_stays_on_the_editor_s_first_page()
    {
        await story.PostAsync(new { kind = "Live" });
        await story.ReadAsync();
        await story.SendAsync(
            "POST /posts",
            new
            {
                body = "<p>What we know</p>",
                isPinned = true,
                published = site.Now.AddHours(-1),
            }
        );
        for (var number = 0; number < 3; number++)
            await story.SendAsync("POST /posts", new { body = $"<p>Post {number}</p>" });

        var page = await story.SendAsync("GET /posts?limit=2");

        Assert.Equal("<p>What we know</p>", page["pinned.body"]);
        Assert.Null((await story.SendAsync("GET /posts?limit=2&after=" + page["next"]))["pinned"]);
    }

    [Theory]
    [InlineData("Budget #Nowhere", true)]
    [InlineData("Budget @Nobody", true)]
    [InlineData("Budget", false)]
    public async Task The_calendar_says_if_a_name_stays_in_the_title(string line, bool isNamed)
    {
        var day = TestCalendar.Format(DateOnly.FromDateTime(site.Now.UtcDateTime.AddDays(3)));

        var (_, page) = await owner.SendFormAsync(TestCalendar.Url, ("line", line), ("plannedDay", day));

        Assert.Equal(isNamed, page.Contains("stays in the title"));
    }

    [Fact]
    public async Task A_story_that_was_only_scheduled_is_published_without_a_warning_of_a_takedown()
    {
        var draft = await TestDraft.CreateAsync(site, new { article = story.Create() });
        var id = (await draft.PublishAsync(new { time = site.Now.AddDays(1) }))["articleId"];
        await site.SettleAsync();
        await site.CallAsync(200, $"PATCH /api/articles/{id}", new { status = "Withdrawn" });
        await site.SettleAsync();

        Assert.DoesNotContain("taken off the site", await ReadAsync($"/newsroom/drafts/{draft.Id}/check"));
        await draft.PublishAsync();
    }

    [Fact]
    public async Task The_path_of_a_page_is_not_reported_as_adjusted()
    {
        var draft = new TestDraft(site, (await owner.SubmitAsync("/newsroom/pages/new")).Split('/')[^1]);
        await draft.SendAsync(
            "PUT /article",
            new
            {
                headline = "Rules",
                body = "<p>Play fair.</p>",
                slug = "games/rules",
            }
        );

        Assert.DoesNotContain("games-rules", await ReadAsync($"/newsroom/drafts/{draft.Id}/check"));
        Assert.Equal("/games/rules", (await draft.PublishAsync())["url"]);
    }

    [Theory]
    [InlineData("standfirst", "stays there")]
    [InlineData("headline", "Or keep")]
    public async Task The_dialog_asks_about_a_front_s_own_headline_only_if_it_would_go(string field, string words)
    {
        var front = new TestFront(site);
        var articleId = (await front.PublishAsync(1))[0];
        await front.LaunchAsync(new { articleId, headline = "Eleven seats" });
        var draft = await TestDraft.CreateAsync(site, new { articleId });
        await draft.EditAsync(field, "Ten seats");
        await site.SettleAsync();

        Assert.Contains(words, await ReadAsync($"/newsroom/drafts/{draft.Id}/check"));
    }

    [Fact]
    public async Task One_approval_publishes_the_update_of_an_edited_wire_story()
    {
        await story.SendWireAsync();
        await story.ReadAsync();
        await story.SendAsync("PATCH", new { dateline = "Oster" });
        var held = await story.SendWireAsync(new { headline = "Second version", ednote = "Hold until Friday" });
        var decision = new
        {
            action = "publish",
            state = "review",
            tag = held["articles.0.review.tag"],
        };

        await owner.PostJsonAsync($"/newsroom/api/inbox/{story.Id}/review", decision);

        await story.WaitForPageAsync("Second version");
        Assert.Equal("0", (await story.ReadAsync())["proposals"]);
    }

    [Theory]
    [InlineData("/nowhere", "true")]
    [InlineData("/latest", null)]
    [InlineData("https://other.example/", null)]
    public async Task A_redirect_to_a_missing_page_is_saved_with_a_warning(string to, string? leadsNowhere)
    {
        await story.PostAsync();
        await site.SettleAsync();

        var saved = await site.CallAsync(201, "POST /api/site/redirects", new { from = "/" + story.Marker, to });

        Assert.Equal(leadsNowhere, saved["leadsNowhere"]);
    }

    [Fact]
    public async Task An_invitation_to_a_subsection_suggests_its_path()
    {
        await story.PostAsync(new { section = new[] { "News", "Roads & Bridges" } });
        await site.SettleAsync();

        var (_, page) = await owner.SendFormAsync(
            "/newsroom/people",
            ("email", story.Marker + "@example.org"),
            ("role", "Editor"),
            ("sections", "Roads & Bridges")
        );

        Assert.Contains(
            "whole path: News/Roads & Bridges",
            WebUtility.HtmlDecode(page).Replace("\u2068", "").Replace("\u2069", "")
        );
    }

    [Theory]
    [InlineData("timezone", "#field-timeZone")]
    [InlineData("status", "/newsroom/overview#health")]
    [InlineData("health", "/newsroom/overview#health")]
    public async Task The_settings_search_finds(string words, string link) =>
        Assert.Contains(link, await ReadAsync("/newsroom/api/settings/search?q=" + words));

    [Fact]
    public async Task A_time_zone_is_stored_in_its_own_spelling()
    {
        var saved = await site.CallAsync(200, "PATCH /api/site/settings", new { timeZone = "atlantic/reykjavik" });

        Assert.Equal("Atlantic/Reykjavik", saved["settings.timeZone"]);
    }

    private async Task<string> ReadAsync(string path) => WebUtility.HtmlDecode(await owner.GetPageAsync(path));
}
