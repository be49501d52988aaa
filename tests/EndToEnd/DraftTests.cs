using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Drafts by API: saving, review, previews, and what publishing does to the stored article.</summary>
public abstract class DraftTests(TestSite site)
{
    private readonly TestStory story = new(site);
    private string url = "";

    [Fact]
    public async Task A_picture_that_only_a_draft_has_cannot_be_deleted()
    {
        var picture = await TestPicture.UploadAsync(site);
        await CreateAsync(new { pictures = new[] { new { mediaId = picture.Id } } });

        Assert.Equal(409, (await picture.SendAsync("DELETE")).Status);
        Assert.Equal(200, await picture.GetStatusAsync());
    }

    [Fact, Trait("level", "quick")]
    public async Task A_draft_is_unseen_until_it_is_published_and_publishing_twice_makes_one_version()
    {
        await CreateAsync(
            new
            {
                headline = "Ferry " + story.Marker,
                body = story.Body,
                slug = "ferry-news",
            }
        );
        await SendAsync("POST /comments", new { text = "NOT-FOR-READERS" }, 200);
        var link = (await SendAsync("POST /share", null, 200))["shareUrl"]!;
        Assert.Null((await story.SendAsync($"GET /api/articles?text={story.Marker}"))["articles.0.id"]);

        var published = await SendAsync("POST /publish", null, 200);
        Assert.Equal("published", published["outcome"]);
        var path = await site.WaitForPathAsync(published["articleId"]!);
        Assert.Contains("/ferry-news-", path);
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(link));
        Assert.DoesNotContain("NOT-FOR-READERS", await site.GetTextAsync(path));
        Assert.Equal("unchanged", (await SendAsync("POST /publish", null, 200))["outcome"]);
        Assert.Equal(1, (int)(await site.GetReceiptsAsync(published["articleId"]!))["version"]!);
    }

    [Theory]
    [InlineData("""{"body":"<p>Text</p>"}""", "headline")]
    [InlineData("""{"headline":"H"}""", "body")]
    [InlineData("""{"headline":"H","pictures":[{"address":"http://127.0.0.1:1/a.jpg"}]}""", "lead")]
    [InlineData("""{"headline":"H","body":"<img src='/a' alt=''><img src='/b'>"}""", "picture:1")]
    public async Task The_checklist_stops_a_draft_and_names_the_place(string article, string target)
    {
        await CreateAsync(JsonNode.Parse(article)!);
        Assert.Equal(target, (await SendAsync("POST /publish", null, 422))["checklist.0.target"]);
    }

    [Theory]
    [InlineData("""{"tim":"2099-01-01T09:00"}""", 400)]
    [InlineData("""{"time":"2020-01-01T09:00"}""", 400)]
    [InlineData("""{"time":""}""", 400)]
    [InlineData("""{"version":7}""", 412)]
    [InlineData("[", 400)]
    public async Task A_wrong_order_publishes_nothing(string order, int status)
    {
        await CreateAsync(story.Create());
        await SendAsync("POST /publish", order, status);
        Assert.Null((await SendAsync("GET", null, 200))["articleId"]);
    }

    [Fact]
    public async Task A_scheduled_article_keeps_its_time_through_edits_until_it_is_lifted()
    {
        await CreateAsync(story.Create());
        Assert.Equal(
            "scheduled",
            (await SendAsync("POST /publish", new { time = "2099-01-01T09:00" }, 200))["outcome"]
        );
        await EditAsync("headline", "Second");
        var edited = await SendAsync("POST /publish", null, 200);
        Assert.Equal("scheduled", edited["outcome"]);
        Assert.StartsWith("2099-01-01T09:00", edited["time"]);
        var lifted = await SendAsync("POST /publish", new { liftsEmbargo = true }, 200);
        Assert.Equal("published", lifted["outcome"]);
        Assert.Contains("Second", await site.GetTextAsync(await site.WaitForPathAsync(lifted["articleId"]!)));
    }

    [Fact]
    public async Task Edits_of_a_live_article_wait_and_keep_what_others_changed_meanwhile()
    {
        await story.PostAsync();
        await OpenAsync();
        await EditAsync("headline", "Corrected");
        await story.SendAsync("PATCH", new { standfirst = "Theirs" });
        Assert.StartsWith("First", (await story.ReadAsync())["article.headline"]);
        Assert.Contains("\"added\"", (await SendAsync("GET /check", null, 200)).Text);

        await SendAsync("POST /publish", new { note = new { kind = "Correction", text = "We were wrong." } }, 200);
        var stored = await story.ReadAsync();
        Assert.Equal(
            ("Corrected", "Theirs", "We were wrong."),
            (stored["article.headline"], stored["article.standfirst"], stored["article.notes.0.text"])
        );
        Assert.Equal("Theirs", (await SendAsync("GET", null, 200))["article.standfirst"]);
        await EditAsync("standfirst", "Mine");
        await story.SendAsync("PATCH", new { standfirst = "Theirs again" });
        await SendAsync("POST /publish", null, 409);
        await SendAsync("POST /publish", new { overwrites = true }, 200);
        Assert.Equal("Mine", (await story.ReadAsync())["article.standfirst"]);
    }

    [Theory]
    [InlineData("<p>One, fixed</p><p>Two</p><p>Three</p>", "<p>One, fixed</p>\n<p>Two</p>\n<p>Three, mine</p>")]
    [InlineData("<p>Two</p><p>Three</p>", "<p>Two</p>\n<p>Three, mine</p>")]
    [InlineData("<p>One</p><p>Two</p><p>Three, fixed</p>", null)]
    [InlineData("<p>One</p><p>Two</p>", null)]
    public async Task Edits_of_other_paragraphs_are_merged_and_those_of_the_same_one_are_not(
        string theirs,
        string? merged
    )
    {
        await story.PostAsync(new { body = "<p>One</p><p>Two</p><p>Three</p>" });
        await EditAsync("body", (await OpenAsync())["article.body"]!.Replace("Three", "Three, mine"));
        var before = (await story.SendAsync("PATCH", new { body = theirs }))["article.body"];
        await SendAsync("POST /publish", null, merged is null ? 409 : 200);
        Assert.Equal(merged ?? before, (await story.ReadAsync())["article.body"]);
        if (merged is not null)
            Assert.Equal(merged, (await SendAsync("GET", null, 200))["article.body"]);
    }

    [Fact]
    public async Task An_unpublished_article_returns_only_if_that_is_confirmed()
    {
        await story.PostAsync();
        await OpenAsync();
        await EditAsync("headline", "Edited");
        await story.SendAsync("PATCH", new { status = "Withdrawn" });
        Assert.Contains("taken off the site", (await SendAsync("POST /publish", null, 409))["detail"]);
        Assert.Equal("published", (await SendAsync("POST /publish", new { overwrites = true }, 200))["outcome"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Edits_of_a_wire_item_outlive_its_newer_copy_and_its_release(bool isReleased)
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        var tag = (await story.SendWireAsync(new { ednote = "Hold until Friday" }))["articles.0.review.tag"];
        await OpenAsync();
        await EditAsync("headline", "Our headline");
        var decision = new
        {
            action = "publish",
            state = "review",
            tag,
        };
        using var unedited = await editor.SendAsync(
            HttpMethod.Post,
            $"/newsroom/api/inbox/{story.Id}/review",
            decision
        );
        Assert.Equal(HttpStatusCode.Conflict, unedited.StatusCode);
        if (isReleased)
            await story.SendAsync("POST /release", new { });
        else
        {
            var newer = await story.SendWireAsync(new { ednote = "Hold until Friday", body_html = "<p>Unread</p>" });
            await editor.SubmitAsync(
                $"/newsroom/articles/{story.Id}/edit",
                ("review", newer["articles.0.review.tag"]!)
            );
            Assert.Contains("newer copy", (await SendAsync("POST /publish", null, 409))["detail"]);
        }
        await SendAsync("POST /publish", new { overwrites = !isReleased, confirmsHolds = true }, 200);
        var stored = await story.ReadAsync();
        Assert.Equal(("Our headline", story.Body), (stored["article.headline"], stored["article.body"]));
    }

    [Fact]
    public async Task An_article_without_pending_edits_opens_with_its_newest_version()
    {
        await story.PostAsync();
        await OpenAsync();
        await story.SendAsync("PATCH", new { headline = "Newer" });
        var opened = await OpenAsync();
        Assert.Equal(("Newer", "Published"), (opened["article.headline"], opened["state"]));
    }

    [Fact]
    public async Task A_scheduled_change_is_replaced_by_the_next_and_is_pending_again_if_it_is_cancelled()
    {
        await story.PostAsync();
        await OpenAsync();
        foreach (var headline in new[] { "Tomorrow", "Later" })
        {
            await EditAsync("headline", headline);
            // The second keeps the time without naming it.
            await SendAsync("POST /publish", new { time = headline == "Later" ? null : "2099-01-01T09:00" }, 200);
        }
        var plans = await story.SendAsync("GET /plans");
        Assert.Equal(("Later", null), (plans["0.headline"], plans["1"]));
        await story.SendAsync($"DELETE /plans/{plans["0.id"]}");
        var opened = await OpenAsync();
        Assert.Equal(("Later", "Draft"), (opened["article.headline"], opened["state"]));
    }

    [Fact]
    public async Task A_wire_item_is_edited_before_readers_get_any_version()
    {
        await story.SendWireAsync(new { ednote = "Hold until Friday" });
        Assert.Equal("Draft", (await OpenAsync())["state"]);
        await EditAsync("headline", "Our headline");
        Assert.Equal("published", (await SendAsync("POST /publish", new { confirmsHolds = true }, 200))["outcome"]);
        Assert.Equal("Our headline", (await story.SendAsync("GET /versions"))["0.headline"]);
    }

    [Fact]
    public async Task Restoring_a_version_moves_pending_edits_to_the_bin()
    {
        using var editor = await NewsroomClient.CreateAsync(site);
        await story.PostAsync(new { bylines = new[] { "Mara Velde" } });
        await story.SendAsync("PATCH", new { headline = "Second", bylines = new[] { "Other" } });
        await OpenAsync();
        await EditAsync("headline", "Pending " + story.Marker);
        await editor.SubmitAsync($"/newsroom/articles/{story.Id}/edit", ("version", "1"));
        await editor.PostJsonAsync($"/newsroom{url}/publish");
        var stored = await story.ReadAsync();
        Assert.Equal(
            ("First " + story.Marker, "Mara Velde", editor.Name),
            (stored["article.headline"], stored["article.bylines.0"], stored["by"])
        );
        var bin = await story.SendAsync($"GET /api/drafts?view=bin&text={story.Marker}");
        Assert.StartsWith("Pending", bin["drafts.0.headline"]);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_draft_goes_back_and_forth_between_writer_and_editors()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        using var editor = await NewsroomClient.CreateAsync(site);
        var path =
            "/newsroom/api/drafts/"
            + (await writer.PostJsonAsync("/newsroom/api/drafts", new { article = story.Create() }))["id"];
        Assert.Equal((false, true), await MoveAsync(writer, "InReview"));
        Assert.Equal((true, false), await MoveAsync(editor, "Returned"));
        Assert.Equal((false, true), await MoveAsync(writer, "InReview"));
        await MoveAsync(editor, "Ready");
        var edited = await writer.SendJsonAsync(
            HttpMethod.Put,
            path + "/article",
            story.Create(new { standfirst = "New" })
        );
        Assert.Equal("InReview", (string?)edited["state"]);

        async Task<(bool Writer, bool Editor)> MoveAsync(NewsroomClient person, string state)
        {
            await person.SendJsonAsync(HttpMethod.Patch, path, new { state });
            var list = $"/newsroom/api/drafts?view=waiting&text={story.Marker}";
            return (
                (await writer.GetJsonAsync(list))["drafts"]!.AsArray().Count == 1,
                (await editor.GetJsonAsync(list))["drafts"]!.AsArray().Count == 1
            );
        }
    }

    [Fact]
    public async Task One_of_several_saves_on_a_version_wins_and_the_others_are_told_its_steps()
    {
        using var writer = await NewsroomClient.CreateAsync(site, "writer");
        await CreateAsync(new { });
        var responses = await Task.WhenAll(Enumerable.Range(0, 8).Select(number => SyncAsync(0, $"[{number}]")));
        Assert.Single(responses, response => response.Status == HttpStatusCode.OK);
        Assert.Single(responses.Select(response => response.Steps).Distinct());
        await SyncAsync(1, "second");
        await SyncAsync(2, "third");
        Assert.Equal($"{responses[0].Steps} second third", (await SyncAsync(0, "late")).Steps);
        Assert.Equal(HttpStatusCode.Gone, (await SyncAsync(9, "ahead")).Status);

        async Task<(HttpStatusCode Status, string Steps)> SyncAsync(int version, string steps)
        {
            var save = new
            {
                steps,
                document = "{}",
                article = new { headline = steps },
            };
            using var response = await writer.SendAsync(
                HttpMethod.Post,
                $"/newsroom{url}/sync",
                new
                {
                    version,
                    tab = "a",
                    save,
                }
            );
            var saves = (await response.Content.ReadFromJsonAsync<JsonNode>())!["saves"]?.AsArray() ?? [];
            return (response.StatusCode, string.Join(' ', saves.Select(one => one!["steps"])));
        }
    }

    [Fact, Trait("level", "quick")]
    public async Task A_share_link_shows_the_real_page_uncached_until_it_expires_or_is_removed()
    {
        await CreateAsync(story.Create());
        var link = (await SendAsync("POST /share", null, 200))["shareUrl"]!;
        using var page = await site.Reader.GetAsync(link);
        Assert.Contains(story.Marker, await page.Content.ReadAsStringAsync());
        Assert.True(page.Headers.CacheControl!.NoStore);
        Assert.Contains("noindex", page.Headers.GetValues("X-Robots-Tag").Single());
        await EditAsync("headline", "Edited since");
        Assert.Contains("Edited since", await site.GetTextAsync(link));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(new Uri(site.Mirror, link).ToString()));
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(link[..^1] + "x"));

        await SendAsync("DELETE /share", null, 200);
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(link));
        link = (await SendAsync("POST /share", new { hours = 0.0002 }, 200))["shareUrl"]!;
        site.SkipTime(TimeSpan.FromSeconds(1));
        await site.ExpectAsync("the link's end", async () => await GetStatusAsync(link) == HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_kill_ends_the_share_link_and_stops_the_draft()
    {
        await story.PostAsync();
        await OpenAsync();
        var link = (await SendAsync("POST /share", null, 200))["shareUrl"]!;
        await EditAsync("headline", "Back again");
        await story.SendAsync("POST /kill", new { reason = "Test" });
        Assert.Equal(HttpStatusCode.NotFound, await GetStatusAsync(link));
        await SendAsync("POST /publish", null, 422);
    }

    [Fact]
    public async Task Oversize_input_gets_a_clear_error_and_the_draft_survives()
    {
        await CreateAsync(story.Create());
        var rejected = await SendAsync("PUT /article", new { body = new string('a', 9_000_000) }, 413);
        Assert.Contains("8 MB", rejected["detail"]);
        await SendAsync("POST /comments", new { text = new string('a', 10_001) }, 400);
        await SendAsync("PUT /article", """{"headline":"\ud800"}""", 400);
        await SendAsync("PUT /article", null, 400);
        await SendAsync("PUT /article", new { article = story.Create() }, 400);
        Assert.Equal(story.Body, (await SendAsync("GET", null, 200))["article.body"]);

        await EditAsync("body", new string('a', 1_000_001));
        Assert.Contains("1,000,000", (await SendAsync("POST /publish", null, 422))["detail"]);
        Assert.Equal(1_000_001, (await SendAsync("GET", null, 200))["article.body"]!.Length);
    }

    [Fact]
    public async Task Lists_page_through_every_draft_once_and_only_a_binned_draft_can_be_deleted()
    {
        await Task.WhenAll(Enumerable.Range(0, 7).Select(_ => CreateAsync(story.Create())));
        await SendAsync("DELETE", null, 409);
        await SendAsync("PATCH", new { state = "Binned" }, 200);
        await SendAsync("DELETE", null, 204);
        await SendAsync("GET", null, 404);
        var ids = new List<string>();
        for (var after = ""; after is not null; )
        {
            var page = await story.SendAsync($"GET /api/drafts?text={story.Marker}&limit=2&after={after}");
            ids.AddRange(new[] { page["drafts.0.id"], page["drafts.1.id"] }.OfType<string>());
            after = page["next"];
        }
        Assert.Equal((6, 6), (ids.Count, ids.Distinct().Count()));
    }

    private async Task CreateAsync(object article) =>
        url = "/api/drafts/" + (await story.SendAsync("POST /api/drafts", new { article }))["id"];

    private async Task<TestStory.Reply> OpenAsync()
    {
        var draft = await story.SendAsync("POST /api/drafts", new { articleId = story.Id });
        url = "/api/drafts/" + draft["id"];
        return draft;
    }

    private async Task EditAsync(string field, string value)
    {
        var article = JsonNode.Parse((await SendAsync("GET", null, 200))["article"]!)!;
        article[field] = value;
        await SendAsync("PUT /article", article, 200);
    }

    private async Task<TestStory.Reply> SendAsync(string line, object? body, int status)
    {
        var reply = await story.SendAsync($"{line.Split(' ')[0]} {url}{line.Split(' ').ElementAtOrDefault(1)}", body);
        Assert.True(reply.Status == status, $"{line}: {reply.Status} {reply.Text}");
        return reply;
    }

    private async Task<HttpStatusCode> GetStatusAsync(string link)
    {
        using var response = await site.Reader.GetAsync(link);
        return response.StatusCode;
    }
}
