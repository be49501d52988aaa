using System.Net;
using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Planning;

/// <summary>Plans in the calendar and in the drafts API.</summary>
public sealed class CalendarTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly string marker = "m" + Guid.NewGuid().ToString("N");

    private DateOnly Today => DateOnly.FromDateTime(site.Now.UtcDateTime);

    [Fact, Trait("level", "quick")]
    public async Task A_line_plans_a_story_that_its_assignee_signs_and_owns_and_that_no_save_forgets()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        using var first = await NewsroomClient.CreateAsync(site, "writer");
        using var second = await NewsroomClient.CreateAsync(site, "writer");
        var calendar = new TestCalendar(editor);
        var id = await calendar.AddAsync($"{marker} @{first.Name}", Today, ("brief", "<b>Ask</b>"));
        var draft = new TestDraft(site, id);
        Assert.Equal(first.Name, (await draft.SendAsync("GET"))["article.bylines.0"]);

        await draft.SendAsync("PATCH", new { assigneeId = second.Id });
        var text = new
        {
            headline = marker,
            body = "<p>Written</p>",
            bylines = new[] { second.Name },
        };
        Assert.Equal(second.Name, (await draft.SendAsync("GET"))["article.bylines.0"]);
        await second.SendJsonAsync(HttpMethod.Put, $"/newsroom/api/drafts/{id}/article", text);
        await second.SendJsonAsync(HttpMethod.Patch, $"/newsroom/api/drafts/{id}", new { state = "InReview" });

        Assert.Single(await calendar.ListAsync(Today, marker, "&person=" + second.Id));
        Assert.Empty(await calendar.ListAsync(Today, marker, "&person=" + editor.Id));
        Assert.Contains("&lt;b&gt;Ask", await editor.GetPageAsync(TestCalendar.Url + "?view=list"));
        var returned = await draft.SendAsync("PATCH", new { state = "Returned" });
        Assert.Equal(
            (second.Id, "<b>Ask</b>", TestCalendar.Format(Today)),
            (returned["assigneeId"], returned["brief"], returned["plannedDay"])
        );
    }

    [Fact]
    public async Task The_api_sets_clears_and_filters_by_the_fields_of_a_plan()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        var plan = new
        {
            article = new { headline = marker },
            plannedDay = "2071-05-17",
            deadline = "2071-05-16",
            assigneeId = writer.Id,
        };
        var draft = await TestDraft.CreateAsync(site, plan);
        await TestDraft.CreateAsync(site, new { article = new { headline = marker } });
        Assert.StartsWith("2071-05-16T23:59", (await draft.SendAsync("GET"))["deadline"]);

        string[] fitting =
        [
            "assigneeId=" + writer.Id,
            "plannedSince=2071-05-17",
            "plannedBefore=2071-05-18",
            "deadlineSince=2071-05-16",
            "deadlineBefore=2071-05-17",
        ];
        foreach (var filter in fitting)
            Assert.Equal((draft.Id, null), await ListAsync(filter));
        foreach (
            var filter in (string[])
                ["assigneeId=x", "plannedSince=2071-05-18", "plannedBefore=2071-05-17", "deadlineBefore=2071-05-16"]
        )
            Assert.Equal((null, null), await ListAsync(filter));
        Assert.Equal("plannedSince", (await ApiCall.SendAsync(site, "GET /api/drafts?plannedSince=May"))["field"]);

        foreach (
            var wrong in (object[])
                [
                    new { plannedDay = "17/05/2071", state = "Ready" },
                    new { deadline = "soon" },
                    new { brief = new string('x', 10_001) },
                ]
        )
            Assert.Equal(400, (await draft.SendAsync("PATCH", wrong)).Status);
        var cleared = await draft.SendAsync("PATCH", new { deadline = "" });
        Assert.Equal(("Draft", "2071-05-17", null), (cleared["state"], cleared["plannedDay"], cleared["deadline"]));

        async Task<(string?, string?)> ListAsync(string filter)
        {
            var list = await ApiCall.SendAsync(site, $"GET /api/drafts?text={marker}&{filter}");
            return (list["drafts.0.id"], list["drafts.1.id"]);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_wire_item_shows_once_the_desk_takes_it_and_never_moves_before_its_embargo(bool isReviewed)
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var calendar = new TestCalendar(editor);
        var story = new TestStory(site);
        var embargo = new DateTimeOffset(Today.AddDays(3), new(12, 0), TimeSpan.Zero);
        await story.SendWireAsync(new { embargoed = embargo, expires = isReviewed ? "some day" : null });
        await new TestStory(site).SendWireAsync(new { headline = story.Marker });
        await site.SettleAsync();
        Assert.Empty(await calendar.ListAsync(Today, story.Marker));

        var later = embargo.AddDays(2).AddHours(-1);
        var taken = isReviewed
            ? await story.SendAsync("POST /release", new { time = later })
            : await story.SendAsync("PATCH", new { embargo = later });
        Assert.True(taken.Status < 300, taken.Text);
        await site.SettleAsync();
        var key = Assert.Single(await calendar.ListAsync(Today, story.Marker)).Key;

        var (status, page) = await calendar.MoveAsync(key, Today.AddDays(3));
        Assert.Equal(400, status);
        Assert.Contains("embargo lasts until", page);
        Assert.Equal(302, (await calendar.MoveAsync(key, Today.AddDays(4))).Status);
        var moved = Assert.Single(await calendar.ListAsync(Today, story.Marker));
        Assert.Equal((Today.AddDays(4), "11:00"), (moved.Day, moved.Clock));
    }

    [Fact]
    public async Task The_embargo_of_a_reviewed_key_holds_although_it_names_no_source()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var key = await ApiCall.SendAsync(
            site,
            "POST /api/keys",
            new
            {
                label = marker,
                policy = "review-all",
                scopes = "read write kill".Split(),
            }
        );
        var story = new TestStory(site);
        await story.PostAsync(new { embargo = site.Now.AddDays(4) }, "Authorization: Bearer " + key["key"]);
        Assert.True((await story.SendAsync("POST /release", new { })).Status < 300);
        await site.SettleAsync();

        var (_, page) = await new TestCalendar(editor).MoveAsync("article:" + story.Id, Today.AddDays(2));

        Assert.Contains("embargo lasts until", page);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_story_keeps_its_writer_and_gets_its_deadline_back_when_it_leaves_the_schedule(bool inEditor)
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        var calendar = new TestCalendar(editor);
        var article = new { headline = marker, body = new TestStory(site).Body };
        var plan = new
        {
            article,
            plannedDay = TestCalendar.Format(Today),
            deadline = "2071-05-17",
            assigneeId = writer.Id,
        };
        var draft = await TestDraft.CreateAsync(site, plan);
        await writer.SendJsonAsync(HttpMethod.Patch, $"/newsroom/api/drafts/{draft.Id}", new { state = "InReview" });
        Assert.Equal(writer.Id, (await draft.SendAsync("PATCH", new { state = "Returned" }))["assigneeId"]);
        var id = (await draft.PublishAsync(new { time = site.Now.AddDays(10) }))["articleId"];
        Assert.Single(await calendar.ListAsync(Today.AddDays(7), marker, "&person=" + writer.Id));

        if (inEditor)
            await editor.PostJsonAsync($"/newsroom/api/drafts/{draft.Id}/unschedule");
        else
            await editor.ActAsync(id!, "unschedule");

        Assert.Single(await calendar.ListAsync(Today, marker, "&person=" + writer.Id));
        var listed = await ApiCall.SendAsync(site, "GET /api/drafts?deadlineSince=2071-05-17&text=" + marker);
        Assert.Equal((draft.Id, "Ready"), (listed["drafts.0.id"], listed["drafts.0.state"]));
    }

    [Fact]
    public async Task A_plan_follows_its_renamed_section()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        await ApiCall.SendAsync(site, "POST /api/site/sections", new { name = marker });
        await site.SettleAsync();
        await new TestCalendar(editor).AddAsync("Derby #" + marker, new(2071, 6, 1));

        var renamed = await ApiCall.SendAsync(site, "PATCH /api/site/sections/" + marker, new { name = "Games" });
        Assert.True(renamed.Status < 300, renamed.Text);
        await site.SettleAsync();

        var page = await editor.GetPageAsync(TestCalendar.Url + "?day=2071-06-01&section=games");
        Assert.Contains(">Derby<", page);
        Assert.DoesNotContain(marker, page);
    }

    [Fact]
    public async Task A_scheduled_change_moves_only_for_an_editor_who_has_confirmed_its_present_time()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        var calendar = new TestCalendar(editor);
        var story = new TestStory(site);
        await story.PostAsync();
        await site.SettleAsync();
        var time = new DateTimeOffset(Today.AddDays(2), new(9, 0), TimeSpan.Zero);
        var plan = (await story.SendAsync("POST /plans", new { time, headline = marker }))["plan"];
        var key = Assert.Single(await calendar.ListAsync(Today, marker), entry => entry.Kind == "Change").Key;
        var token = TestCalendar.FindToken((await calendar.SendMoveAsync(key, Today.AddDays(4))).Page)!;
        Assert.Equal(403, (await new TestCalendar(writer).SendMoveAsync(key, Today.AddDays(4), token)).Status);

        await story.SendAsync($"PUT /plans/{plan}?time={time.AddHours(1).UtcDateTime:O}");
        Assert.Equal(200, (await calendar.SendMoveAsync(key, Today.AddDays(4), token)).Status);
        Assert.Equal(Today.AddDays(2), Assert.Single(await calendar.ListAsync(Today, marker)).Day);

        Assert.Equal(302, (await calendar.MoveAsync(key, Today.AddDays(4))).Status);
        var moved = Assert.Single(await calendar.ListAsync(Today, marker));
        Assert.Equal((Today.AddDays(4), "10:00"), (moved.Day, moved.Clock));
        Assert.Equal(409, (await calendar.MoveAsync("article:" + story.Id, Today.AddDays(4))).Status);
    }

    [Fact]
    public async Task A_brief_reaches_no_reader_and_no_colleague_of_another_section_and_is_erased_with_its_story()
    {
        using var editor = await NewsroomClient.CreateAsync(site, "administrator");
        using var outsider = await NewsroomClient.CreateAsync(site, "editor", "sport");
        var id = await new TestCalendar(editor).AddAsync(
            "Harbour",
            Today,
            ("brief", marker),
            ("section", "Politics"),
            ("deadline", "2020-01-01T10:00")
        );
        var draft = new TestDraft(site, id);
        await draft.EditAsync("body", new TestStory(site).Body);
        await draft.SendAsync("POST /comments", new { text = $"@{outsider.Name} {marker}" });
        string[] pages =
        [
            "",
            "?view=waiting",
            "/calendar?view=list",
            "/overview",
            "/api/drafts",
            "/drafts/" + id,
            "/api/drafts/" + id,
        ];
        Assert.Contains(marker, await editor.GetPageAsync(TestCalendar.Url + "?view=list"));
        foreach (var path in pages)
        {
            await AssertCleanAsync(outsider.Http, "/newsroom" + path);
            Assert.DoesNotContain(id, path.Contains(id) ? "" : await outsider.GetPageAsync("/newsroom" + path));
        }
        Assert.Equal(403, (await new TestCalendar(outsider).MoveAsync("draft:" + id, Today.AddDays(1))).Status);
        var foreign = await outsider.SendFormAsync(
            TestCalendar.Url,
            ("line", "Mine"),
            ("plannedDay", "2071-01-01"),
            ("section", "Politics")
        );
        Assert.Equal(403, foreign.Status);
        await AssertCleanAsync(site.Reader, (await draft.SendAsync("POST /share"))["shareUrl"]!);

        var articleId = (await draft.PublishAsync())["articleId"]!;
        foreach (var path in (string[])[await site.WaitForPathAsync(articleId), "/", "/feed.xml", "/sitemap.xml"])
            await AssertCleanAsync(site.Reader, path);
        // Events and webhooks carry the stored article.
        foreach (
            var path in (string[])["/api/export", "/api/articles/" + articleId, "/api/backup/articles", "/api/audit"]
        )
            await AssertCleanAsync(site.Operator, path);
        Assert.Contains(marker, await site.Operator.GetStringAsync("/api/backup/newsroom-drafts"));

        await ApiCall.SendAsync(site, $"POST /api/articles/{articleId}/kill", new { reason = "Wrong" });
        await site.SettleAsync();
        await ApiCall.SendAsync(site, $"POST /api/articles/{articleId}/erase");
        await site.SettleAsync();
        await AssertCleanAsync(site.Operator, "/api/backup/newsroom-drafts");

        async Task AssertCleanAsync(HttpClient client, string path)
        {
            using var response = await client.GetAsync(path);
            Assert.True(
                response.StatusCode is HttpStatusCode.OK or HttpStatusCode.Forbidden,
                $"{path}: {response.StatusCode}"
            );
            Assert.DoesNotContain(marker, await response.Content.ReadAsStringAsync());
        }
    }

    [Fact]
    public async Task Erasing_a_person_frees_their_stories()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        var draft = await TestDraft.CreateAsync(
            site,
            new
            {
                article = new { headline = marker },
                plannedDay = "2071-05-17",
                assigneeId = writer.Id,
            }
        );
        Assert.Contains(marker, await site.Operator.GetStringAsync($"/api/people/{writer.Id}/data"));

        await ApiCall.SendAsync(site, $"POST /api/people/{writer.Id}/disable");
        await ApiCall.SendAsync(site, $"DELETE /api/people/{writer.Id}");

        var freed = await draft.SendAsync("GET");
        Assert.Equal("2071-05-17", freed["plannedDay"]);
        Assert.DoesNotContain(writer.Id, freed.Text);
        Assert.DoesNotContain(writer.Name, freed.Text);
    }

    [Fact]
    public async Task The_overview_lists_what_is_overdue_or_unfinished_today()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var today = TestCalendar.Format(Today);
        var past = site.Now.AddHours(-1);
        var late = await CreateAsync(new { deadline = past });
        var unfinished = await CreateAsync(new { plannedDay = today });
        var handedIn = await CreateAsync(new { deadline = past, state = "InReview" });
        var ready = await CreateAsync(new { plannedDay = today, state = "Ready" });
        var scheduled = await CreateAsync(new { plannedDay = today, deadline = past });
        await scheduled.PublishAsync(new { time = site.Now.AddDays(40) });
        await scheduled.EditAsync("headline", "Edited afterwards");

        var page = await editor.GetPageAsync("/newsroom/overview");

        Assert.Equal(
            [late, unfinished],
            new[] { late, unfinished, handedIn, ready, scheduled }.Where(draft => page.Contains(draft.Id))
        );

        async Task<TestDraft> CreateAsync(object change)
        {
            var draft = await TestDraft.CreateAsync(
                site,
                new { article = new { headline = marker, body = new TestStory(site).Body } }
            );
            Assert.Equal(200, (await draft.SendAsync("PATCH", change)).Status);
            return draft;
        }
    }
}
