using System.Net;
using System.Text;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>A section limit follows its section, and reaches nothing else.</summary>
public sealed class SectionLimitTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    private readonly TestStory story = new(site);

    [Fact]
    public async Task A_recording_is_deleted_or_converted_again_only_by_a_caller_who_reaches_all_its_articles()
    {
        var recording = await UploadRecordingAsync(site);
        await story.PostAsync(new { section = "Politics", audio = new[] { new { address = recording["url"] } } });
        await story.ReadAsync();
        var deletion = "DELETE /api/recordings/" + recording["id"];
        var sport = await CreateKeyForAsync("Sport");
        Assert.Equal(
            403,
            (await SendAsync(site, $"POST /api/recordings/{recording["id"]}/reconversion", null, sport)).Status
        );
        Assert.Equal(
            403,
            (await SendAsync(site, $"GET /api/recordings/{recording["id"]}/subtitles/1", null, sport)).Status
        );
        Assert.Equal(403, (await SendAsync(site, deletion, null, sport)).Status);
        Assert.Equal(204, (await SendAsync(site, deletion, null, await CreateKeyForAsync("Politics"))).Status);
    }

    [Fact]
    public async Task A_limit_stays_with_its_section_when_another_takes_the_former_name()
    {
        var inquiry = new TestStory(site);
        await story.PostAsync(new { section = "Marshes" });
        await inquiry.PostAsync(new { section = "Inquiries" });
        var key = await CreateKeyForAsync("Marshes");
        using var editor = await NewsroomClient.CreateAsync(site, "editor", "marshes");
        var article = new { headline = "Reeds", section = "Marshes" };
        var draft = "GET /api/drafts/" + (await SendAsync(site, "POST /api/drafts", new { article }, key))["id"];
        await RenameAsync("marshes", "Wetlands");
        await RenameAsync("inquiries", "Marshes");

        Assert.Equal(403, (await inquiry.SendAsync("GET", null, key)).Status);
        Assert.Equal(200, (await story.SendAsync("GET", null, key)).Status);
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await editor.Http.GetAsync("/newsroom/articles/" + inquiry.Id)).StatusCode
        );
        Assert.Contains(story.Marker, await editor.GetPageAsync("/newsroom/articles/" + story.Id));
        var later = await CreateKeyForAsync("Marshes");
        Assert.Equal(200, (await inquiry.SendAsync("GET", null, later)).Status);
        Assert.Equal(403, (await SendAsync(site, draft, null, later)).Status);
        Assert.Equal("Wetlands", (await SendAsync(site, draft, null, key))["article.section"]);
    }

    [Fact]
    public async Task The_limit_of_a_merged_section_does_not_reach_the_next_one_with_its_name()
    {
        await new TestStory(site).PostAsync(new { section = "Dunes" });
        await new TestStory(site).PostAsync(new { section = "Coast" });
        await story.PostAsync(new { section = "Trials" });
        var key = await CreateKeyForAsync("Dunes");
        await site.SettleAsync();
        var merged = await SendAsync(site, "POST /api/site/sections/dunes/merge", new { into = "coast" });
        Assert.True(merged.Status == 200, merged.Text);
        await site.AdvanceAsync(TimeSpan.FromSeconds(1));

        await RenameAsync("trials", "Dunes");

        Assert.Equal(403, (await story.SendAsync("GET", null, key)).Status);
        Assert.Equal(200, (await story.SendAsync("GET", null, await CreateKeyForAsync("Dunes"))).Status);
    }

    [Fact]
    public async Task A_limit_reaches_the_name_of_its_section_in_another_edition_but_cannot_choose_it()
    {
        await SendAsync(
            site,
            "PATCH /api/site/settings",
            new { editions = new[] { new { language = "fr", name = "Le Courrier" } } }
        );
        await new TestStory(site).PostAsync(new { section = "Rowing" });
        await story.PostAsync(
            new
            {
                section = "Aviron",
                language = "fr",
                embargo = site.Now.AddDays(1),
            }
        );
        await site.SettleAsync();
        var (key, names) = (await CreateKeyForAsync("Rowing"), new { names = new { fr = "Aviron" } });
        Assert.Equal(403, (await SendAsync(site, "PATCH /api/site/sections/rowing", names, key)).Status);
        Assert.Equal(403, (await story.SendAsync("GET", null, key)).Status);

        Assert.Equal(200, (await SendAsync(site, "PATCH /api/site/sections/rowing", names)).Status);
        Assert.Equal(200, (await story.SendAsync("GET", null, key)).Status);
        Assert.Equal(200, (await SendAsync(site, "PATCH /api/site/sections/rowing", names, key)).Status);
    }

    [Fact]
    public async Task The_draft_of_an_article_follows_it_into_another_section()
    {
        using var sport = await NewsroomClient.CreateAsync(site, "editor", "sport");
        using var politics = await NewsroomClient.CreateAsync(site, "editor", "politics");
        await story.PostAsync(new { section = "Sport", embargo = site.Now.AddDays(1) });
        await story.ReadAsync();
        var draft =
            "/newsroom/api/drafts/"
            + (await sport.PostJsonAsync("/newsroom/api/drafts", new { articleId = story.Id }))["id"];
        await sport.SendJsonAsync(
            HttpMethod.Put,
            draft + "/article",
            new { headline = story.Marker, section = "Sport" }
        );
        await story.SendAsync("PATCH", new { section = "Politics" });

        Assert.DoesNotContain(story.Marker, await sport.GetPageAsync("/newsroom/api/drafts"));
        Assert.Equal(HttpStatusCode.Forbidden, (await sport.Http.GetAsync(draft)).StatusCode);
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await sport.SendAsync(HttpMethod.Post, draft + "/share", new { })).StatusCode
        );
        Assert.Contains(story.Marker, await politics.GetPageAsync(draft));
    }

    [Fact]
    public async Task An_editor_of_the_new_name_reaches_the_open_drafts_of_a_renamed_section()
    {
        await story.PostAsync(new { section = "Harbour" });
        var draft = await SendAsync(
            site,
            "POST /api/drafts",
            new { article = new { headline = "Dredging", section = "Harbour" } }
        );
        await RenameAsync("harbour", "Port");
        using var editor = await NewsroomClient.CreateAsync(site, "editor", "port");
        Assert.Contains("Dredging", await editor.GetPageAsync("/newsroom/api/drafts/" + draft["id"]));
    }

    [Fact]
    public async Task A_page_of_one_section_takes_only_former_URLs_that_no_other_page_has()
    {
        var key = await CreateKeyForAsync("Sport");
        await story.PostAsync(new { section = "Politics", formerUrls = "/2023/vote".Split() });
        foreach (var url in new[] { "/2023/vote", await site.WaitForPathAsync(story.Id), "/politics" })
            Assert.Equal(
                403,
                (
                    await SendAsync(
                        site,
                        "POST /api/site/pages",
                        new
                        {
                            path = "sport/tips",
                            title = "Tips",
                            formerUrls = new[] { url },
                        },
                        key
                    )
                ).Status
            );

        var free = new
        {
            path = "sport/tips",
            title = "Tips",
            formerUrls = "/2023/tips /?p=12".Split(),
        };
        Assert.Equal(201, (await SendAsync(site, "POST /api/site/pages", free, key)).Status);
        await site.SettleAsync();
        Assert.Equal(200, (await SendAsync(site, "PATCH /api/site/pages/sport.tips", free, key)).Status);
    }

    [Fact]
    public async Task An_article_takes_no_URL_of_an_article_in_another_section()
    {
        var (key, own, next) = (await CreateKeyForAsync("Sport"), new TestStory(site), new TestStory(site));
        await story.PostAsync(new { section = "Politics", formerUrls = "/2022/vote".Split() });
        await own.PostAsync(new { section = "Sport", formerUrls = "/2022/race".Split() });
        await next.PostAsync(new { section = "Sport" });
        var path = await site.WaitForPathAsync(story.Id);
        await story.SendAsync("POST /kill");
        await site.SettleAsync();
        foreach (var url in new[] { "/2022/vote", path })
        {
            var article = new
            {
                headline = "Taken",
                body = "<p>Over.</p>",
                section = "Sport",
                formerUrls = new[] { url },
            };
            Assert.Equal(403, (await SendAsync(site, "POST /api/articles", article, key)).Status);
            Assert.Equal(403, (await next.SendAsync("PATCH", new { article.formerUrls }, key)).Status);
            Assert.Equal(410, await GetStatusAsync(site, url));
        }
        Assert.Equal(
            200,
            (await next.SendAsync("PATCH", new { formerUrls = "/2022/race /free /sport".Split() }, key)).Status
        );
    }

    [Fact]
    public async Task The_library_shows_and_finds_the_words_of_an_article_only_within_its_section()
    {
        var id = (await SendAsync(site, "POST /api/media", TestPicture.CreateFile("")))["id"];
        await story.PostAsync(
            new
            {
                section = "Politics",
                embargo = site.Now.AddDays(1),
                pictures = new[] { new { mediaId = id, caption = "Resigns " + story.Marker } },
            }
        );
        await site.SettleAsync();
        var (sport, politics) = (await CreateKeyForAsync("Sport"), await CreateKeyForAsync("Politics"));

        Assert.Equal(id, (await SendAsync(site, "GET /api/media?q=" + story.Marker, null, politics))["items.0.id"]);
        Assert.Null((await SendAsync(site, "GET /api/media?q=" + story.Marker, null, sport))["items.0.id"]);
        foreach (var method in new[] { "GET", "PATCH", "GET" })
        {
            var reply = await SendAsync(site, $"{method} /api/media/{id}", method == "GET" ? null : new { }, sport);
            Assert.Equal((200, false), (reply.Status, reply.Text.Contains(story.Marker)));
        }
    }

    [Fact]
    public async Task A_picture_and_its_words_follow_their_article_through_a_move_and_a_rename()
    {
        await using var server = await LocalWebServer.StartAsync(async context =>
            await context.Response.Body.WriteAsync(TestPicture.CreateFile(story.Marker))
        );
        var picture = new { address = $"http://127.0.0.1:{server.Port}/court.jpg", caption = story.Marker };
        await story.PostAsync(new { section = "Arts", pictures = new[] { picture } });
        var file = "/api/media/" + (await story.ReadAsync())["article.pictures.0.mediaId"];
        var arts = await CreateKeyForAsync("Arts");
        Assert.Equal(story.Marker, (await SendAsync(site, "GET " + file, null, arts))["caption"]);

        await story.SendAsync("PATCH", new { section = "Law" });
        Assert.Equal(404, (await SendAsync(site, "GET " + file, null, arts)).Status);
        Assert.Null((await SendAsync(site, "GET /api/media?q=" + story.Marker, null, arts))["items.0.id"]);

        await RenameAsync("law", "Justice");
        await site.SettleAsync();
        var justice = await CreateKeyForAsync("Justice");
        var found = await SendAsync(site, "GET /api/media?q=" + story.Marker, null, justice);
        Assert.Equal(story.Marker, found["items.0.caption"]);
        Assert.Equal(
            story.Marker,
            (await SendAsync(site, "PATCH " + file, new { credit = "Ann" }, justice))["caption"]
        );
    }

    [Theory]
    [InlineData("Canals", "Waterways", "PATCH", """{"status": "Withdrawn"}""", "PATCH", """{"status": "Published"}""")]
    [InlineData("Mills", "Industry", "POST /kill", null, "POST /revive", null)]
    public async Task An_article_that_is_off_the_site_goes_with_its_renamed_section(
        string former,
        string name,
        string removal,
        string? removalBody,
        string revival,
        string? revivalBody
    )
    {
        await new TestStory(site).PostAsync(new { section = former });
        await story.PostAsync(new { section = former });
        var path = await site.WaitForPathAsync(story.Id);
        await story.SendAsync(removal, removalBody);
        await story.WaitForPageAsync(null);
        var version = (await story.ReadAsync())["article.version"];

        await RenameAsync(former.ToLowerInvariant(), name);
        var key = await CreateKeyForAsync(name);
        await site.ExpectAsync("the article in the list of the new name", async () =>
            (await SendAsync(site, "GET /api/articles", null, key)).Text.Contains(story.Marker)
        );
        Assert.Equal(version, (await story.SendAsync("GET", null, key))["article.version"]);
        Assert.Equal(410, await GetStatusAsync(site, path));

        await story.SendAsync(revival, revivalBody);
        await story.WaitForPageAsync(story.Marker);
        Assert.StartsWith($"/{name.ToLowerInvariant()}/", (await story.ReadAsync())["path"]);
    }

    [Fact]
    public async Task An_export_replaces_an_item_in_review_only_within_the_limit()
    {
        var export = new TestExport("https://old.example");
        var id = (await SendExportAsync("Held"))["id"];
        await SendExportAsync("Stolen", await CreateKeyForAsync("Politics"));
        Assert.Contains("Held " + export.Run, (await SendAsync(site, "GET /api/articles/" + id)).Text);

        await SendExportAsync("Corrected", await CreateKeyForAsync("Sport " + export.Run));
        Assert.Contains("Corrected " + export.Run, (await SendAsync(site, "GET /api/articles/" + id)).Text);

        Task<TestStory.Reply> SendExportAsync(string title, params string[] key) =>
            SendAsync(
                site,
                "POST /api/documents",
                Encoding.UTF8.GetBytes(export.WordPress(export.Post(1, title, status: "private"))),
                key
            );
    }

    private Task<string> CreateKeyForAsync(string section) =>
        CreateKeyAsync(site, new { sections = new[] { section } });

    private async Task RenameAsync(string id, string name)
    {
        await site.SettleAsync();
        var renamed = await SendAsync(site, "PATCH /api/site/sections/" + id, new { name });
        Assert.True(renamed.Status == 200, renamed.Text);
        await site.AdvanceAsync(TimeSpan.FromSeconds(1));
    }
}
