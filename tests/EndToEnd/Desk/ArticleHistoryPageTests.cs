using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>The page of a stored article: history, schedule, notes, unpublishing and kills.</summary>
[Collection("desk")]
public sealed class ArticleHistoryPageTests(DeskSite desk)
{
    private const int Redirect = (int)HttpStatusCode.Found;

    private static readonly (string, string)[] KillForm =
    [
        ("kind", "Legal"),
        ("reason", "Letter of 3 May"),
        ("note", "Removed by order."),
        ("confirm", "on"),
    ];

    private NewsroomClient Editor => desk.Editor;

    [Fact]
    public async Task Any_two_versions_are_compared_and_an_old_one_is_restored_as_a_draft()
    {
        var story = await desk.PostAsync(new { headline = "Bridge closed" });
        for (var version = 2; version <= 32; version++)
            await story.SendAsync("PATCH", new { headline = $"Bridge edit{version}", note = $"Reason {version}." });
        var url = $"/newsroom/articles/{story.Id}";

        var page = await Editor.GetPageAsync(url);
        Assert.Contains("Reason 32.", page);
        Assert.Contains($"href=\"{url}/diff?to=32\"", page);
        Assert.Contains($"href=\"{url}?upTo=2#history\"", page);
        Assert.DoesNotContain("Reason 2.", page);
        Assert.Contains("Reason 2.", await Editor.GetPageAsync(url + "?upTo=2"));
        Assert.Matches("edit31\\s*</del>", await Editor.GetPageAsync(url + "/diff?to=32"));
        Assert.Matches("(?s)closed\\s*</del>.*edit7\\s*</ins>", await Editor.GetPageAsync(url + "/diff?from=1&to=7"));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(Editor, url + "/diff?to=33"));

        Assert.Contains(
            $"action=\"{url}/edit\"><button name=\"version\" value=\"1\"",
            await Editor.GetPageAsync(url + "?upTo=2")
        );
        var draft = (await Editor.SubmitAsync(url + "/edit", ("version", "1"))).Split('/')[^1];
        Assert.Equal("Bridge edit32", (await story.ReadAsync())["article.headline"]);
        await Editor.PostJsonAsync($"/newsroom/api/drafts/{draft}/publish", new { });
        await story.WaitForPageAsync("Bridge closed");
    }

    [Fact, Trait("level", "quick")]
    public async Task An_article_is_unpublished_and_published_again_in_the_persons_name()
    {
        var story = await desk.PostAsync();
        await story.WaitForPageAsync(story.Marker);

        var (_, page) = await Editor.ActAsync(story.Id, "unpublish", ("reason", "Facts in doubt"));
        await story.WaitForPageAsync(null);
        Assert.Contains("Facts in doubt", page);
        Assert.Contains($"<bdi>{Editor.Name}</bdi>", page);
        Assert.Equal(409, (await Editor.ActAsync(story.Id, "unpublish")).Status);

        Assert.Contains("Published again.", (await Editor.ActAsync(story.Id, "republish")).Page);
        await story.WaitForPageAsync(story.Marker);
        Assert.Equal(["article.republished", "article.unpublished"], await ReadAuditAsync(story));
    }

    [Fact]
    public async Task A_scheduled_article_is_moved_in_the_publications_zone_taken_off_or_published_now()
    {
        var story = await desk.PostAsync(new { embargo = "2099-01-01T06:00:00Z" });
        var page = await Editor.GetPageAsync($"/newsroom/articles/{story.Id}");
        Assert.Contains("It will be published on 1 Jan 2099, 09:30.", page);
        Assert.Contains("value=\"2099-01-01T09:30\"", page);
        Assert.Contains("time zone, Asia/Tehran", page);

        Assert.Equal(400, (await Editor.ActAsync(story.Id, "reschedule", ("time", "2020-02-02T12:00"))).Status);
        await Editor.ActAsync(story.Id, "reschedule", ("time", "2099-02-02T12:00"));
        Assert.Equal(ParseTime("2099-02-02T08:30Z"), ParseTime((await story.ReadAsync())["article.embargo"]));

        await Editor.ActAsync(story.Id, "unschedule");
        var off = await story.ReadAsync();
        Assert.Equal(("withdrawn", null), (off["state"], off["article.embargo"]));
        Assert.Null(await desk.Site.GetArticlePageAsync(story.Id));
        await Editor.ActAsync(story.Id, "republish");
        await story.WaitForPageAsync(story.Marker);
        Assert.True(ParseTime((await story.ReadAsync())["article.firstPublished"]) <= DateTimeOffset.UtcNow);

        var early = await desk.PostAsync(new { embargo = "2099-01-01T06:00:00Z" });
        await Editor.ActAsync(early.Id, "publish-now");
        await early.WaitForPageAsync(early.Marker);
    }

    [Fact]
    public async Task A_scheduled_change_is_moved_and_cancelled()
    {
        var story = await desk.PostAsync();
        var plan = (await story.SendAsync("POST /plans", new { time = "2099-01-01T06:00:00Z", headline = "Later" }))[
            "plan"
        ]!;

        await Editor.ActAsync(story.Id, "move-plan", ("plan", plan), ("time", "2099-03-03T03:30"));
        Assert.Equal(ParseTime("2099-03-03T00:00Z"), ParseTime((await story.SendAsync("GET /plans"))["0.time"]));
        Assert.Equal(404, (await Editor.ActAsync(story.Id, "cancel-plan", ("plan", ".."))).Status);
        Assert.Equal(Redirect, (await Editor.ActAsync(story.Id, "cancel-plan", ("plan", plan))).Status);
        Assert.Equal("[]", (await story.SendAsync("GET /plans")).Text);
        Assert.Equal(404, (await Editor.ActAsync(story.Id, "cancel-plan", ("plan", plan))).Status);
        Assert.Equal("published", (await story.ReadAsync())["state"]);
        Assert.Equal(["article.planCancelled", "article.planMoved"], await ReadAuditAsync(story));
    }

    [Fact]
    public async Task A_note_reaches_readers_and_one_that_is_too_long_is_kept_in_its_form()
    {
        var story = await desk.PostAsync();
        var tooLong = new string('x', 2_001);

        var (status, page) = await Editor.ActAsync(story.Id, "note", ("kind", "Update"), ("text", tooLong));
        Assert.Equal(400, status);
        Assert.Contains("Shorten it to 2,000 characters", page);
        Assert.Contains(tooLong, page);

        await Editor.ActAsync(story.Id, "note", ("kind", "Correction"), ("text", "The bridge has two lanes."));
        await story.WaitForPageAsync("The bridge has two lanes.");
    }

    [Fact, Trait("level", "quick")]
    public async Task A_confirmed_kill_leads_to_its_receipts_and_is_undone_by_a_revival()
    {
        var story = await desk.PostAsync();
        var path = await desk.Site.WaitForPathAsync(story.Id);

        var (status, form) = await Editor.ActAsync(story.Id, "kill", KillForm[..^1]);
        Assert.Equal((400, "published"), (status, (await story.ReadAsync())["state"]));
        Assert.Contains("Letter of 3 May", form);

        Assert.Contains("<h1>Kill receipts</h1>", (await Editor.ActAsync(story.Id, "kill", KillForm)).Page);
        await desk.Site.ExpectAsync("all receipts", async () =>
            (await desk.Writer.GetPageAsync($"/newsroom/articles/{story.Id}/kill")).Contains("is gone everywhere")
        );
        using var gone = await desk.Site.Reader.GetAsync(path);
        Assert.Equal(HttpStatusCode.UnavailableForLegalReasons, gone.StatusCode);
        Assert.Contains("Removed by order.", await gone.Content.ReadAsStringAsync());
        Assert.Equal(409, (await Editor.ActAsync(story.Id, "republish")).Status);

        await Editor.ActAsync(story.Id, "revive");
        await story.WaitForPageAsync(story.Marker);
        Assert.Equal(["article.revived", "article.killed"], await ReadAuditAsync(story));
    }

    [Fact]
    public async Task A_revival_that_leaves_the_article_off_the_site_says_so()
    {
        var story = new TestStory(desk.Site);
        await story.SendWireAsync();
        await story.ReadAsync();
        await story.SendWireAsync(new { pubstatus = "canceled" });
        await story.ReadAsync();
        await Editor.ActAsync(story.Id, "kill", KillForm);

        Assert.Contains("so it stays off the site", (await Editor.ActAsync(story.Id, "revive")).Page);
    }

    [Theory]
    [InlineData("unpublish")]
    [InlineData("kill")]
    public async Task Nobody_acts_on_a_version_that_they_have_not_seen(string action)
    {
        var story = await desk.PostAsync();
        var seen = await Editor.ReadSeenAsync(story.Id);
        await story.SendAsync("PATCH", new { headline = "A colleague was faster" });

        var (status, page) = await Editor.SendFormAsync(
            $"/newsroom/articles/{story.Id}/{action}",
            [("seen", seen), .. KillForm]
        );

        Assert.Equal((412, "published"), (status, (await story.ReadAsync())["state"]));
        Assert.Contains("A colleague was faster", page);
        Assert.Contains("Letter of 3 May", page);
        Assert.Empty(await ReadAuditAsync(story));
    }

    [Fact]
    public async Task Writers_only_read_and_other_sections_stay_closed()
    {
        var story = await desk.PostAsync(new { embargo = "2099-01-01T06:00:00Z" });
        var (url, seen) = ($"/newsroom/articles/{story.Id}", await Editor.ReadSeenAsync(story.Id));

        Assert.Contains("name=\"seen\"", await Editor.GetPageAsync(url));
        Assert.DoesNotMatch("name=\"seen\"|/kill\"", await desk.Writer.GetPageAsync(url));
        foreach (var page in new[] { "", "/diff", "/kill" })
            Assert.Equal(HttpStatusCode.Forbidden, await GetStatusAsync(desk.SportEditor, url + page));
        const string Actions = "unpublish republish publish-now unschedule reschedule move-plan cancel-plan note kill";
        foreach (var action in Actions.Split(' ').Append("revive"))
        foreach (var person in new[] { desk.Writer, desk.SportEditor })
            Assert.Equal(403, (await person.SendFormAsync($"{url}/{action}", [("seen", seen), .. KillForm])).Status);
        Assert.Equal(seen, await Editor.ReadSeenAsync(story.Id));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(Editor, "/newsroom/articles/aaaaaaaaaaaaaaaa"));
    }

    [Fact]
    public async Task Markup_in_every_field_stays_text()
    {
        const string Markup = DeskForms.Markup;
        using var person = await NewsroomClient.CreateAsync(desk.Site, name: Markup);
        var story = await desk.PostAsync();
        var (url, typed) = ($"/newsroom/articles/{story.Id}", Uri.EscapeDataString(Markup));
        var section = Markup.Replace("/", "");
        await story.SendAsync(
            "PATCH",
            new
            {
                headline = Markup,
                section,
                bylines = new List<string> { Markup },
                note = Markup,
            }
        );
        await story.SendAsync(
            "POST /plans",
            new
            {
                time = "2099-01-01T06:00:00Z",
                dateline = "X",
                note = Markup,
            }
        );
        await person.CreateDraftAsync(Markup, section);
        var rows = await person.SelectRowsAsync("view=mine");

        string[] pages =
        [
            await person.GetPageAsync("/newsroom"),
            await person.GetPageAsync(
                $"/newsroom?view=published&q={typed}&section={typed}&author={typed}&language={typed}"
            ),
            (await person.SendBulkAsync("section", [.. rows, Markup], ("section", Markup))).Page,
            (await person.SendBulkAsync("assign", rows)).Page,
            (await person.SendBulkAsync("assign", rows, ("confirm", "yes"), ("assignee", person.Id))).Page,
            await person.GetPageAsync("/newsroom?view=waiting"),
            (await person.ActAsync(story.Id, "note", ("text", Markup))).Page,
            (await person.ActAsync(story.Id, "note", ("kind", "Update"), ("text", Markup))).Page,
            await person.GetPageAsync($"{url}?done={typed}"),
            await person.GetPageAsync(url + "/diff?from=1"),
            (await person.ActAsync(story.Id, "kill", ("reason", Markup), ("note", Markup))).Page,
            (
                await person.ActAsync(story.Id, "kill", KillForm[0], KillForm[3], ("reason", Markup), ("note", Markup))
            ).Page,
        ];

        Assert.All(pages, page => Assert.Contains("&lt;i id=injected&gt;", page));
        Assert.All(pages, page => Assert.DoesNotContain("<i id=injected", page));
    }

    private static DateTimeOffset ParseTime(string? time) => DateTimeOffset.Parse(time!, CultureInfo.InvariantCulture);

    private static async Task<HttpStatusCode> GetStatusAsync(NewsroomClient person, string url)
    {
        using var response = await person.Http.GetAsync(url);
        return response.StatusCode;
    }

    private static async Task<List<string>> ReadAuditAsync(TestStory story) =>
        [
            .. JsonNode.Parse((await story.SendAsync("GET /api/audit")).Text)!["entries"]!
                .AsArray()
                .Where(entry => (string?)entry!["url"] == $"/newsroom/articles/{story.Id}")
                .Select(entry => (string)entry!["action"]!),
        ];
}
