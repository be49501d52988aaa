using System.Net;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>Actions on several rows of the desk.</summary>
[Collection("desk")]
public sealed class BulkActionTests(DeskSite desk)
{
    private static readonly (string, string) Confirm = ("confirm", "yes");

    private readonly string section = "s" + Guid.NewGuid().ToString("N");

    [Fact]
    public async Task Drafts_go_to_the_bin_and_back_and_are_deleted_only_after_a_confirmation()
    {
        var (first, second) = (await CreateDraftAsync("First"), await CreateDraftAsync("Second"));
        var rows = await SelectAsync("drafts");

        Assert.Contains("Deleted: 0 of 2", (await desk.Editor.SendBulkAsync("delete", rows, Confirm)).Page);
        Assert.Contains("Moved to the bin: 2 of 2", (await desk.Editor.SendBulkAsync("bin", rows)).Page);
        Assert.Contains("Restored: 1 of 1", (await desk.Editor.SendBulkAsync("restore", rows[..1])).Page);
        Assert.Contains("cannot be undone", (await desk.Editor.SendBulkAsync("delete", rows)).Page);
        Assert.Equal([first], await ListAsync("bin"));

        var (_, report) = await desk.Editor.SendBulkAsync("delete", rows, Confirm);
        Assert.Contains("Deleted: 1 of 2", report);
        Assert.Contains("This draft is not in the bin.", report);
        Assert.Empty(await ListAsync("bin"));
        Assert.Equal([second], await ListAsync("drafts"));
    }

    [Fact, Trait("level", "quick")]
    public async Task Publishing_skips_what_fails_the_checklist_or_has_changed_and_says_why()
    {
        var (good, edited) = (await CreateDraftAsync("Good"), await CreateDraftAsync("Edited"));
        var empty = await CreateDraftAsync("");
        var scheduled = await desk.PostAsync(new { section, embargo = "2099-01-01T06:00:00Z" });
        var live = await desk.PostAsync(new { section });
        var rows = await SelectAsync("all");
        var unseen = new
        {
            section,
            headline = "Unseen",
            body = "<p>Unseen words.</p>",
        };
        await desk.Writer.SendJsonAsync(HttpMethod.Put, $"/newsroom/api/drafts/{edited}/article", unseen);

        var (_, report) = await desk.Editor.SendBulkAsync("publish", rows, Confirm);

        Assert.Contains("Published: 2 of 5", report);
        Assert.Contains("Nothing was done: the article is published.", report);
        Assert.Equal([edited, empty], await ListAsync("drafts"));
        var article = (string)(await desk.Editor.GetJsonAsync($"/newsroom/api/drafts/{good}"))["articleId"]!;
        Assert.Equal([article, scheduled.Id, live.Id], (await ListAsync("published")).OrderBy(id => id != article));
        await scheduled.WaitForPageAsync(scheduled.Marker);
    }

    [Fact]
    public async Task Unpublishing_skips_an_article_that_changed_since_the_list_was_shown()
    {
        var (same, changed) = (await desk.PostAsync(new { section }), await desk.PostAsync(new { section }));
        var rows = await SelectAsync("published");
        await changed.SendAsync("PATCH", new { headline = "Newer" });

        var (_, report) = await desk.Editor.SendBulkAsync("unpublish", rows, Confirm);

        Assert.Contains("Unpublished: 1 of 2", report);
        Assert.Contains("has changed since you saw it", report);
        Assert.Equal([same.Id], await ListAsync("unpublished"));
        Assert.Equal([changed.Id], await ListAsync("published"));
    }

    [Fact]
    public async Task Drafts_are_assigned_and_move_to_another_section_with_articles()
    {
        var draft = await CreateDraftAsync("Draft");
        var story = await desk.PostAsync(new { section });
        var rows = await SelectAsync("all");

        Assert.Equal(400, (await desk.Editor.SendBulkAsync("assign", rows, Confirm, ("assignee", "unknown"))).Status);
        var (_, assigned) = await desk.Editor.SendBulkAsync("assign", rows, Confirm, ("assignee", desk.Writer.Id));
        Assert.Contains("Assigned: 1 of 2", assigned);
        Assert.Equal([draft], await desk.Writer.ListDeskAsync($"view=waiting&section={section}"));

        Assert.Equal(400, (await desk.Editor.SendBulkAsync("section", rows, Confirm, ("section", " / "))).Status);
        await ApiCall.SendAsync(desk.Site, "POST /api/site/sections", new { name = "World" });
        await ApiCall.SendAsync(desk.Site, "POST /api/site/sections", new { name = section, parent = "world" });
        var (_, moved) = await desk.Editor.SendBulkAsync("section", rows, Confirm, ("section", $"World / {section}"));
        Assert.Contains("Section changed: 2 of 2", moved);
        Assert.Equal([draft, story.Id], await desk.Editor.ListDeskAsync($"section=World/{section}"));
        Assert.Contains(
            "Words of",
            (string?)(await desk.Editor.GetJsonAsync($"/newsroom/api/drafts/{draft}"))["article"]!["body"]
        );
    }

    [Fact]
    public async Task A_writer_is_offered_and_allowed_only_a_writers_actions()
    {
        var theirs = await CreateDraftAsync("Theirs");
        var own = await desk.Writer.CreateDraftAsync("Own", section);
        var story = await desk.PostAsync(new { section });
        var rows = await SelectAsync("all");

        var page = await desk.Writer.GetPageAsync($"/newsroom?section={section}");
        Assert.Contains("name=\"action\" value=\"bin\"", page);
        Assert.DoesNotMatch("name=\"action\" value=\"(un)?publish\"|value=\"article:", page);
        Assert.Equal(403, (await desk.Writer.SendBulkAsync("publish", rows, Confirm)).Status);
        Assert.Equal(403, (await desk.Writer.SendBulkAsync("unpublish", rows, Confirm)).Status);
        Assert.Contains(
            "Section changed: 0 of 1",
            (await desk.Writer.SendBulkAsync("section", rows[2..], Confirm, ("section", "News"))).Page
        );
        Assert.Contains("Moved to the bin: 1 of 3", (await desk.Writer.SendBulkAsync("bin", rows)).Page);
        Assert.Equal([own], await ListAsync("bin"));
        Assert.Equal([theirs, story.Id], await ListAsync("all"));
    }

    [Fact]
    public async Task Rows_of_other_sections_are_neither_changed_nor_named()
    {
        var draft = await CreateDraftAsync("Secret draft");
        var story = await desk.PostAsync(new { section, headline = "Secret article" });
        var rows = await SelectAsync("all");

        foreach (var action in new[] { "bin", "publish", "unpublish" })
        {
            var (_, report) = await desk.SportEditor.SendBulkAsync(action, rows, Confirm);
            Assert.Contains(": 0 of 2", report);
            Assert.Contains("outside your sections", report);
            Assert.DoesNotContain("Secret", report);
        }
        Assert.Equal([draft], await ListAsync("drafts"));
        Assert.Equal([story.Id], await ListAsync("published"));

        await desk.SportEditor.CreateDraftAsync(section, "Sport");
        var own = await desk.SportEditor.SelectRowsAsync($"view=drafts&q={section}");
        Assert.Equal(403, (await desk.SportEditor.SendBulkAsync("section", own, Confirm, ("section", "News"))).Status);
    }

    [Fact]
    public async Task A_form_without_rows_with_too_many_or_with_unknown_ones_changes_nothing()
    {
        Assert.Equal(400, (await desk.Editor.SendBulkAsync("bin", [])).Status);
        Assert.Equal(400, (await desk.Editor.SendBulkAsync("burn", ["draft:a:0"])).Status);
        Assert.Equal(400, (await desk.Editor.SendBulkAsync("bin", [.. Enumerable.Repeat("draft:a:0", 101)])).Status);
        var (status, report) = await desk.Editor.SendBulkAsync(
            "unpublish",
            ["draft:a:0", "article:..:1", "x"],
            Confirm
        );
        Assert.Equal((int)HttpStatusCode.OK, status);
        Assert.Contains("Unpublished: 0 of 3", report);
    }

    private Task<string> CreateDraftAsync(string headline) => desk.Editor.CreateDraftAsync(headline, section);

    private Task<List<string>> ListAsync(string view) => desk.Editor.ListDeskAsync($"view={view}&section={section}");

    private Task<string[]> SelectAsync(string view) => desk.Editor.SelectRowsAsync($"view={view}&section={section}");
}
