using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>A live article is corrected without releasing anything else, and its notes can be edited.</summary>
public sealed class CorrectionTests(OneProcessSite site)
{
    private readonly TestStory story = new(site);

    [Theory, Trait("level", "quick")]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_fix_goes_out_alone_and_stays_when_the_other_edits_follow(bool isScheduled)
    {
        var (draft, time) = (await PublishAsync(), site.Now.AddHours(1));
        await draft.EditAsync("body", Body("Thrusday") + "\n<p>Later words.</p>");
        if (isScheduled)
            await draft.PublishAsync(new { time });

        var report = await FixAsync("body", Body("Thursday"));

        Assert.Equal(("published", null), (report["outcome"], report["notice"]));
        var page = await site.GetArticlePageAsync(story.Id);
        Assert.Contains("Thursday", page);
        Assert.DoesNotContain("Later words", page);
        await (isScheduled ? site.AdvancePastAsync(time) : draft.PublishAsync());
        Assert.Matches("(?s)Thursday.*Later words", await site.GetArticlePageAsync(story.Id));
    }

    [Fact]
    public async Task A_fix_of_a_paragraph_that_is_scheduled_to_change_stops_that_change_and_says_so()
    {
        var draft = await PublishAsync();
        await draft.EditAsync("body", Body("Thrusday and Sunday"));
        await draft.PublishAsync(new { time = site.Now.AddDays(300) });

        var fix = await BeginFixAsync("body", Body("Thursday"));

        Assert.Contains("stops that schedule", (await fix.SendAsync("GET /check")).Text);
        Assert.Contains("stopped", (await fix.PublishAsync())["notice"]);
        using var editor = await NewsroomClient.CreateAsync(site);
        Assert.NotNull((await editor.GetJsonAsync($"/newsroom/api/drafts/{draft.Id}/schedule"))["stoppedTime"]);
        Assert.Equal("1", (await story.ReadAsync())["stoppedPlans"]);
    }

    [Fact]
    public async Task Bringing_a_scheduled_change_forward_reports_no_stopped_schedule()
    {
        var draft = await PublishAsync();
        await draft.EditAsync("body", Body("Friday"));
        await draft.PublishAsync(new { time = site.Now.AddDays(300) });
        await draft.EditAsync("body", Body("Sunday"));

        var report = await draft.PublishAsync(new { liftsEmbargo = true });

        Assert.Equal(("published", null), (report["outcome"], report["notice"]));
    }

    [Fact]
    public async Task The_shared_draft_is_still_the_one_that_an_article_opens()
    {
        var draft = await PublishAsync();
        await FixAsync("headline", "Fixed");

        Assert.Equal(draft.Id, (await TestDraft.CreateAsync(site, new { articleId = story.Id })).Id);
        Assert.Equal("Fixed", (await draft.SendAsync("GET"))["headline"]);
    }

    [Fact]
    public async Task An_edited_note_keeps_its_time_and_the_changes_that_it_showed()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        await story.PostAsync(new { body = Body("Monday") });
        var notes = new[]
        {
            new
            {
                kind = "Correction",
                text = "It is Tusday.",
                showChanges = true,
            },
        };
        await story.SendAsync("PATCH", new { body = Body("Tuesday"), notes });
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        await story.SendAsync("PATCH", new { headline = "Another headline" });
        var time = (await story.ReadAsync())["article.notes.0.time"];

        await editor.SubmitAsync(
            $"/newsroom/articles/{story.Id}/edit-note",
            ("seen", "3-published"),
            ("index", "0"),
            ("kind", "Correction"),
            ("text", "It is Tuesday.")
        );

        await story.WaitForPageAsync("It is Tuesday.");
        Assert.Matches("<del>.*Monday", await site.GetArticlePageAsync(story.Id));
        Assert.Equal(time, (await story.ReadAsync())["article.notes.0.time"]);
        await editor.SubmitAsync($"/newsroom/articles/{story.Id}/remove-note", ("seen", "4-published"), ("index", "0"));
        Assert.Null((await story.ReadAsync())["article.notes.0"]);
    }

    [Fact]
    public async Task Restoring_a_version_leaves_the_article_in_its_story()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        await story.PostAsync();
        await story.SendAsync("PATCH", new { headline = "Second", story = "harbour" });

        var url = await editor.SubmitAsync($"/newsroom/articles/{story.Id}/edit", ("version", "1"));

        Assert.DoesNotContain("harbour", await editor.GetPageAsync(url + "/check"));
    }

    private string Body(string day) => $"{story.Body}\n<p>Bins go on {day}.</p>";

    private async Task<TestDraft> PublishAsync()
    {
        await story.PostAsync(new { body = Body("Thrusday") });
        return await TestDraft.CreateAsync(site, new { articleId = story.Id });
    }

    private async Task<TestStory.Reply> FixAsync(string field, string value) =>
        await (await BeginFixAsync(field, value)).PublishAsync();

    private async Task<TestDraft> BeginFixAsync(string field, string value)
    {
        var fix = await TestDraft.CreateAsync(site, new { articleId = story.Id, isQuickFix = true });
        await fix.EditAsync(field, value);
        return fix;
    }
}
