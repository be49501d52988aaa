using System.Text.RegularExpressions;
using Broadsheet.Stores.Documents;
using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Links, and copies of words and pictures, end with their origin.</summary>
public sealed class EndingCopyTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestStory story = new(site);

    [Fact]
    public async Task A_share_link_ends_when_its_scheduled_article_comes_out()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var (draft, link) = await ShareAsync(editor);
        var time = site.Now.AddHours(1);
        await editor.PostJsonAsync(draft + "/publish", new { time });
        Assert.Equal(200, await GetStatusAsync(site, link));

        await site.AdvancePastAsync(time);
        await editor.SendJsonAsync(HttpMethod.Put, draft + "/article", new { headline = "Unpublished correction" });
        Assert.Equal(404, await GetStatusAsync(site, link));
        Assert.Equal(
            200,
            await GetStatusAsync(site, (string)(await editor.PostJsonAsync(draft + "/share"))["shareUrl"]!)
        );
    }

    [Fact]
    public async Task A_share_link_stays_closed_after_a_kill_and_a_revival()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var (draft, link) = await ShareAsync(editor);
        var id = (await editor.PostJsonAsync(draft + "/publish", new { time = site.Now.AddDays(2) }))["articleId"];
        await SendAsync(site, $"POST /api/articles/{id}/kill");
        await SendAsync(site, $"POST /api/articles/{id}/revive");
        Assert.Equal(404, await GetStatusAsync(site, link));
    }

    [Fact]
    public async Task A_share_link_ends_for_good_when_its_maker_is_disabled()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        var (_, link) = await ShareAsync(writer);
        Assert.Equal(200, await GetStatusAsync(site, link));
        foreach (var change in new[] { "disable", "enable" })
        {
            await SendAsync(site, $"POST /api/people/{writer.Id}/{change}");
            Assert.Equal(404, await GetStatusAsync(site, link));
        }

        // A new account at the address has the same id.
        await SendAsync(site, $"POST /api/people/{writer.Id}/disable");
        await SendAsync(site, $"DELETE /api/people/{writer.Id}");
        using var successor = new NewsroomClient(site.Address);
        var token = (await NewsroomClient.InviteAsync(site, writer.Email, "writer")).Split('=')[^1];
        await successor.SubmitAsync(
            "/newsroom/join",
            ("token", token),
            ("name", "Successor"),
            ("password", NewsroomClient.Password)
        );
        Assert.Equal(404, await GetStatusAsync(site, link));
    }

    [Fact]
    public async Task The_links_of_an_administrator_end_when_they_are_disabled()
    {
        using var leaving = await NewsroomClient.CreateAsync(site, "administrator");
        using var staying = await NewsroomClient.CreateAsync(site, "administrator");
        var pages = await Task.WhenAll(
            leaving.PostFormAsync($"/newsroom/people/{staying.Id}/recovery-link"),
            leaving.PostFormAsync("/newsroom/people", ("email", "friend@example.org"), ("role", "administrator"))
        );
        var links = new List<string>();
        foreach (var page in pages)
            links.Add(Regex.Match(await page.Content.ReadAsStringAsync(), @"/newsroom/join\?token=[\w-]+").Value);
        foreach (var link in links)
            Assert.Contains("password", await site.Reader.GetStringAsync(link));

        await SendAsync(site, $"POST /api/people/{leaving.Id}/disable");
        foreach (var link in links)
            Assert.Equal(410, await GetStatusAsync(site, link));
    }

    [Fact]
    public async Task The_links_of_a_key_end_when_it_is_removed()
    {
        var created = await SendAsync(
            site,
            "POST /api/keys",
            new { label = "Leaving", scopes = "read write kill operate".Split() }
        );
        var key = "Authorization: Bearer " + created["key"];
        var draft = await SendAsync(site, "POST /api/drafts", new { article = new { headline = "Ferry" } }, key);
        var share = (await SendAsync(site, $"POST /api/drafts/{draft["id"]}/share", new { }, key))["shareUrl"]!;
        var invitation = new { email = "guest@example.org", role = "administrator" };
        var join = (await SendAsync(site, "POST /api/people/invitations", invitation, key))["url"]!;
        Assert.Equal((200, 200), (await GetStatusAsync(site, share), await GetStatusAsync(site, join)));

        await SendAsync(site, "DELETE /api/keys/" + created["id"]);

        Assert.Equal((404, 410), (await GetStatusAsync(site, share), await GetStatusAsync(site, join)));
    }

    [Fact]
    public async Task A_recovery_link_ends_when_the_person_changes_the_password()
    {
        using var person = await NewsroomClient.CreateAsync(site);
        var link = (await SendAsync(site, "POST /api/people/recovery-link", new { person.Email }))["url"]!;
        Assert.Equal(200, await GetStatusAsync(site, link));
        await person.SubmitAsync(
            "/newsroom/account/password",
            ("current", NewsroomClient.Password),
            ("password", "another long password")
        );
        Assert.Equal(410, await GetStatusAsync(site, link));
    }

    [Fact]
    public async Task An_erasure_reaches_the_audit_log_of_a_deleted_draft_and_is_audited_itself()
    {
        await story.PostAsync();
        await story.ReadAsync();
        var draft = "/api/drafts/" + (await SendAsync(site, "POST /api/drafts", new { articleId = story.Id }))["id"];
        await SendAsync(site, $"PUT {draft}/article", new { headline = "Second " + story.Marker });
        await SendAsync(site, "PATCH " + draft, new { state = "Binned" });
        Assert.Equal(204, (await SendAsync(site, "DELETE " + draft)).Status);
        var holders = Collections.FindWord(site.Data, story.Marker);
        Assert.Contains("audit", holders);
        Assert.All(holders, name => Assert.True(Collections.All[name]?.HasFlag(HeldData.Article), name));
        await story.SendAsync("POST /kill", new { reason = "Libel" });
        await site.SettleAsync();
        Assert.Equal(200, (await story.SendAsync("POST /erase")).Status);
        await SendAsync(site, "PATCH /api/site/settings", new { name = "The Courier" });
        await site.SettleAsync();

        Assert.Empty(Collections.FindWord(site.Data, story.Marker));
        var log = await SendAsync(site, "GET /api/audit");
        Assert.Equal(
            ["settings.changed", "article.erased", "article.killed"],
            Enumerable.Range(0, 3).Select(index => log[$"entries.{index}.action"])
        );
    }

    [Fact]
    public async Task An_erasure_deletes_a_mere_duplicate_and_an_edited_one_does_not_bring_its_files_back()
    {
        var (picture, original) = (await TestPicture.UploadAsync(site), new TestStory(site));
        await original.PostAsync(new { pictures = new[] { new { mediaId = picture.Id } } });
        var draft = await TestDraft.CreateAsync(site, new { articleId = original.Id });
        var untouched = new TestDraft(site, (await draft.SendAsync("POST /copy"))["id"]!);
        var edited = new TestDraft(site, (await draft.SendAsync("POST /copy"))["id"]!);
        await edited.EditAsync("headline", "Next week");

        await original.SendAsync("POST /kill", new { reason = "Libel" });
        await original.SendAsync("POST /erase");

        Assert.Equal((404, 404), (await picture.GetStatusAsync(), (await untouched.SendAsync("GET")).Status));
        Assert.Contains("has been killed", (await edited.SendAsync("GET /check")).Text);
    }

    [Fact]
    public async Task An_erasure_deletes_the_picture_of_its_slot_unless_another_slot_has_it()
    {
        var (own, shared) = (await TestPicture.UploadAsync(site), await TestPicture.UploadAsync(site));
        var other = new TestStory(site);
        await story.PostAsync(new { section = "Courts" });
        await other.PostAsync(new { section = "Courts" });
        await site.SettleAsync();
        await SaveAsync("home", CreateSlot(story, own));
        await SaveAsync("section.courts", CreateSlot(story, shared), CreateSlot(other, shared));

        await story.SendAsync("POST /kill");
        await site.SettleAsync();
        Assert.Equal(200, (await story.SendAsync("POST /erase")).Status);

        Assert.Equal((404, 200), (await own.GetStatusAsync(), await shared.GetStatusAsync()));
        Assert.Empty(await own.SearchAsync("q=" + own.Word));

        static object CreateSlot(TestStory article, TestPicture picture) =>
            new { articleId = article.Id, picture = new { mediaId = picture.Id } };

        async Task SaveAsync(string front, params object[] slots)
        {
            var saved = await SendAsync(site, $"PUT /api/site/fronts/{front}/draft", new { slots }, "If-Match: 1");
            Assert.True(saved.Status == 200, saved.Text);
        }
    }

    [Theory]
    [InlineData("DELETE", null)]
    [InlineData("PATCH", """{"isDraft":true}""")]
    public async Task A_picture_of_an_unpublished_article_stays_as_long_as_its_public_page(string method, string? body)
    {
        var picture = await TestPicture.UploadAsync(site);
        await picture.PublishAsync();
        var page = await SendAsync(
            site,
            "POST /api/site/pages",
            new { title = "Fleet " + method, pictures = new[] { new { mediaId = picture.Id } } }
        );
        await picture.Story.SendAsync("PATCH", new { status = "Withdrawn" });
        Assert.Equal(200, await GetStatusAsync(site, $"/media/{picture.Id}/320.jpg"));

        await story.SendAsync($"{method} /api/site/pages/{page["id"]}", body);
        Assert.Equal(410, await GetStatusAsync(site, $"/media/{picture.Id}/320.jpg"));
    }

    [Fact]
    public async Task The_former_URL_of_an_unpublished_page_redirects_only_when_it_is_published_again()
    {
        await SendAsync(site, "POST /api/site/pages", new { title = "Merger" });
        await SendAsync(site, "PATCH /api/site/pages/merger", new { isDraft = true });
        await SendAsync(site, "PATCH /api/site/pages/merger", new { path = "takeover" });
        Assert.Equal(404, await GetStatusAsync(site, "/merger"));
        await SendAsync(site, "PATCH /api/site/pages/takeover", new { isDraft = false });
        Assert.Equal(301, await GetStatusAsync(site, "/merger"));
    }

    private static async Task<(string Draft, string Link)> ShareAsync(NewsroomClient person)
    {
        var article = new { headline = "Ferry " + person.Name, body = $"<p>{person.Email} reports.</p>" };
        var draft =
            "/newsroom/api/drafts/" + (await person.PostJsonAsync("/newsroom/api/drafts", new { article }))["id"];
        return (draft, (string)(await person.PostJsonAsync(draft + "/share"))["shareUrl"]!);
    }
}
