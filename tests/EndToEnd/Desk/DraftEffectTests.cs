using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>The newsroom says what a draft does to schedules, fronts and sections, and does nothing unasked.</summary>
public sealed class DraftEffectTests(OneProcessSite site)
{
    private readonly TestStory story = new(site);
    private string path = "";

    [Theory]
    [InlineData("Binned", false, true)]
    [InlineData("Binned", true, true)]
    [InlineData("Returned", false, true)]
    [InlineData("Binned", false, false)]
    public async Task A_person_who_sets_a_scheduled_draft_back_must_choose_whether_it_comes_out(
        string state,
        bool isLive,
        bool stopsSchedule
    )
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var time = site.Now.AddHours(1);
        var id = await ScheduleAsync(isLive, time);

        using var unasked = await editor.SendAsync(HttpMethod.Patch, "/newsroom" + path, new { state });
        Assert.Equal(HttpStatusCode.Conflict, unasked.StatusCode);
        await editor.SendJsonAsync(HttpMethod.Patch, "/newsroom" + path, new { state, stopsSchedule });
        await site.AdvancePastAsync(time);

        Assert.Equal(
            !stopsSchedule,
            await site.GetArticlePageAsync(id) is { } page && page.Contains("Scheduled words")
        );
        Assert.Equal(isLive || !stopsSchedule, await site.GetArticlePageAsync(id) is not null);
    }

    [Fact]
    public async Task A_writer_cannot_stop_a_schedule_and_a_program_need_not_choose()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        await ScheduleAsync(isLive: false, site.Now.AddDays(300));
        using var refused = await writer.SendAsync(HttpMethod.Post, $"/newsroom{path}/unschedule");
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);

        Assert.Equal(200, (await SendAsync(site, "PATCH " + path, new { state = "Binned" })).Status);
        Assert.NotNull((await writer.GetJsonAsync($"/newsroom{path}/schedule"))["time"]);
    }

    [Fact]
    public async Task Unpublishing_from_the_editor_also_cancels_the_scheduled_change()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var id = await ScheduleAsync(isLive: true, site.Now.AddDays(300));
        await editor.PostJsonAsync($"/newsroom{path}/unpublish");
        var article = await SendAsync(site, $"GET /api/articles/{id}");
        Assert.Equal(
            ("withdrawn", "[]"),
            (article["state"], (await SendAsync(site, $"GET /api/articles/{id}/plans")).Text)
        );
    }

    [Fact]
    public async Task A_correction_names_the_front_that_has_a_headline_of_its_own()
    {
        await story.PostAsync();
        await site.SettleAsync();
        var slots = new[] { new { articleId = story.Id, headline = "Bins move to Thursdays" } };
        await SendAsync(site, "PUT /api/site/fronts/home/draft", new { slots }, "If-Match: 1");
        await SendAsync(site, "POST /api/site/fronts/home/launches", new { }, "If-Match: 2");
        await site.SettleAsync();
        path = "/api/drafts/" + (await SendAsync(site, "POST /api/drafts", new { articleId = story.Id }))["id"];
        await EditAsync("headline", "Bins move to Fridays");

        Assert.Matches(
            "Home page has its own headline .*Bins move to Thursdays",
            (await SendAsync(site, $"GET {path}/check"))["checklist"]
        );
    }

    [Theory]
    [InlineData("Sprot", "Sprot")]
    [InlineData("Sport / Darts", "Sport / Darts")]
    [InlineData("sport", null)]
    [InlineData("Sport / Rowing", null)]
    [InlineData("News", null)]
    public async Task The_check_names_a_section_that_publishing_would_create(string section, string? created)
    {
        await story.PostAsync(new { section = "Sport / Rowing" });
        await site.SettleAsync();
        await CreateAsync(
            new
            {
                headline = "Race",
                body = "Won.",
                section,
            }
        );
        Assert.Equal(created, (await SendAsync(site, $"GET {path}/check"))["newSection"]);
    }

    [Fact]
    public async Task The_check_names_a_picture_whose_rights_have_ended()
    {
        var picture = await TestPicture.UploadAsync(site);
        await CreateAsync(new { headline = "Quay", pictures = new[] { new { mediaId = picture.Id, alt = "A quay" } } });
        await picture.SendAsync("PATCH", new { rightsEnd = site.Now.AddMinutes(1) });
        Assert.DoesNotContain("rights", (await SendAsync(site, $"GET {path}/check"))["checklist"]);
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Contains("rights", (await SendAsync(site, $"GET {path}/check"))["checklist"]);
    }

    [Fact]
    public async Task A_copy_of_a_published_draft_becomes_an_article_of_its_own()
    {
        await CreateAsync(
            new
            {
                headline = "Results " + story.Marker,
                body = story.Body,
                slug = "results",
                topics = "Darts".Split(),
            }
        );
        var first = (await SendAsync(site, $"POST {path}/publish"))["articleId"];
        var copy = await SendAsync(site, $"POST {path}/copy");
        Assert.Equal(
            (201, "Darts", null, null),
            (copy.Status, copy["article.topics.0"], copy["article.slug"], copy["articleId"])
        );
        Assert.NotEqual(first, (await SendAsync(site, $"POST /api/drafts/{copy["id"]}/publish"))["articleId"]);
    }

    [Fact]
    public async Task An_untouched_new_article_is_listed_only_among_its_owners()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var url = await editor.SubmitAsync("/newsroom/drafts");
        Assert.DoesNotContain(url, await editor.GetPageAsync("/newsroom"));
        Assert.Contains(url, await editor.GetPageAsync("/newsroom?view=mine"));
        await editor.SendJsonAsync(
            HttpMethod.Put,
            url.Replace("/drafts", "/api/drafts") + "/article",
            new { headline = "A" }
        );
        Assert.Contains(url, await editor.GetPageAsync("/newsroom"));
    }

    // The draft ends with one more edit than is scheduled.
    private async Task<string> ScheduleAsync(bool isLive, DateTimeOffset time)
    {
        await CreateAsync(story.Create());
        if (isLive)
            await SendAsync(site, $"POST {path}/publish");
        await EditAsync("standfirst", "Scheduled words");
        var id = (await SendAsync(site, $"POST {path}/publish", new { time }))["articleId"]!;
        await EditAsync("dateline", "Oster");
        return id;
    }

    private async Task CreateAsync(object article) =>
        path = "/api/drafts/" + (await SendAsync(site, "POST /api/drafts", new { article }))["id"];

    private async Task EditAsync(string field, string value)
    {
        var article = JsonNode.Parse((await SendAsync(site, "GET " + path))["article"]!)!;
        article[field] = value;
        await SendAsync(site, $"PUT {path}/article", article);
    }
}
