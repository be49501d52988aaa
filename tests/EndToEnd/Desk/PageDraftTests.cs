using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>Static pages are written in drafts, as articles are.</summary>
public sealed class PageDraftTests(OneProcessSite site)
{
    private readonly string path = "p" + Guid.NewGuid().ToString("N");

    [Fact, Trait("level", "quick")]
    public async Task A_page_is_saved_previewed_published_and_renamed_from_its_draft()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var url = await editor.SubmitAsync("/newsroom/pages/new");
        var draft = new TestDraft(site, url.Split('/')[^1]);
        await draft.SendAsync(
            "PUT /article",
            new
            {
                headline = "Team",
                body = "<p>We are four.</p>",
                slug = path,
            }
        );

        Assert.Contains(url, await editor.GetPageAsync("/newsroom/pages"));
        Assert.Matches(
            "<h1>Team</h1>\\s*<div class=\"body\">\\s*<p>We are",
            await editor.GetPageAsync(url + "/preview")
        );
        Assert.Equal(404, await GetStatusAsync(site, "/" + path));
        Assert.Equal("/" + path, (await draft.PublishAsync())["url"]);
        await draft.EditAsync("body", "<p>We are five.</p>");
        await draft.EditAsync("slug", path + "/team");
        Assert.Contains("four", await site.Reader.GetStringAsync("/" + path));

        await draft.PublishAsync(new { isInFooter = false });

        Assert.Equal(301, await GetStatusAsync(site, "/" + path));
        Assert.Contains("five", await site.Reader.GetStringAsync($"/{path}/team"));
        Assert.Equal("true", (await SendAsync(site, $"GET /api/site/pages/{path}.team"))["isHidden"]);
        Assert.Equal(draft.Id, (await TestDraft.CreateAsync(site, new { pageId = path + ".team" })).Id);
        await editor.PostJsonAsync($"/newsroom/api/drafts/{draft.Id}/unpublish");
        Assert.Equal(404, await GetStatusAsync(site, $"/{path}/team"));
    }

    [Fact]
    public async Task The_fields_for_search_engines_are_shown_in_the_draft_and_can_be_cleared()
    {
        await OpenAsync();
        await PatchAsync(new { metaTitle = "Who we are", noIndex = true });
        var draft = await OpenAsync(isNew: false);
        Assert.Contains("Who we are", (await draft.SendAsync("GET"))["article"]);

        await draft.SendAsync(
            "PUT /article",
            new
            {
                headline = "Team",
                body = "<p>Four.</p>",
                slug = path,
                metaDescription = "The four of us",
            }
        );
        await draft.PublishAsync();

        var page = await site.Reader.GetStringAsync("/" + path);
        Assert.Contains("content=\"The four of us\"", page);
        Assert.DoesNotMatch("Who we are|noindex", page);
    }

    [Fact]
    public async Task Another_change_of_the_page_is_taken_in_kept_or_asked_about()
    {
        var draft = await OpenAsync();
        await PatchAsync(new { title = "Second" });
        await OpenAsync(isNew: false);
        Assert.Equal("Second", (await draft.SendAsync("GET"))["headline"]);

        await draft.EditAsync("body", "<p>Mine.</p>");
        await PatchAsync(new { title = "Third" });
        await draft.PublishAsync();
        Assert.Matches("(?s)Third.*Mine", await site.Reader.GetStringAsync("/" + path));

        await draft.EditAsync("headline", "Fourth");
        await PatchAsync(new { title = "Theirs" });
        Assert.Equal(409, (await draft.SendAsync("POST /publish")).Status);
        await draft.PublishAsync(new { overwrites = true });
        Assert.Contains("Fourth", await site.Reader.GetStringAsync("/" + path));
    }

    [Fact]
    public async Task A_page_is_neither_scheduled_nor_reached_from_another_section()
    {
        var draft = await OpenAsync();
        await draft.EditAsync("body", "<p>Later.</p>");
        var limited = await CreateKeyAsync(site, new { sections = "news".Split() });

        Assert.Equal(400, (await draft.SendAsync("POST /publish", new { time = site.Now.AddDays(1) })).Status);
        Assert.Equal(403, (await draft.SendAsync("GET", null, limited)).Status);
        Assert.Equal(403, (await SendAsync(site, "POST /api/drafts", new { pageId = path }, limited)).Status);
    }

    [Fact]
    public async Task Deleting_a_page_ends_its_draft_and_its_share_link()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var draft = await OpenAsync();
        var link = (await draft.SendAsync("POST /share", new { }))["shareUrl"]!;
        Assert.Equal(200, await GetStatusAsync(site, link));

        await editor.SubmitAsync($"/newsroom/pages/{path}/delete", ("version", "1"));

        Assert.Equal((404, 404), (await GetStatusAsync(site, link), (await draft.SendAsync("GET")).Status));
    }

    private async Task<TestDraft> OpenAsync(bool isNew = true)
    {
        if (isNew)
            await SendAsync(
                site,
                "POST /api/site/pages",
                new
                {
                    path,
                    title = "First",
                    body = "<p>Words.</p>",
                }
            );
        return await TestDraft.CreateAsync(site, new { pageId = path });
    }

    private Task<TestStory.Reply> PatchAsync(object change) => SendAsync(site, $"PATCH /api/site/pages/{path}", change);
}
