using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Every way to change an article does what its response says.</summary>
public abstract class ArticleWriteTests(TestSite site)
{
    private readonly TestStory story = new(site);

    [Theory]
    [InlineData("PATCH")]
    [InlineData("PUT")]
    public async Task A_photograph_is_replaced_although_its_caption_stays(string verb)
    {
        var (wrong, right) = (await UploadAsync(331), await UploadAsync(332));
        await story.PostAsync(new { pictures = new[] { new { mediaId = wrong, alt = "The mayor" } } });
        var change = new { pictures = new[] { new { mediaId = right, alt = "The mayor" } } };
        var changed = await story.SendAsync(verb, verb == "PUT" ? story.Create(change) : change);
        Assert.Equal(right, changed["article.pictures.0.mediaId"]);
        await story.WaitForPageAsync(right);
    }

    [Fact]
    public async Task An_unknown_picture_is_rejected_and_a_missing_alt_is_named()
    {
        var unknown = new { pictures = new[] { new { mediaId = new string('e', 32) } } };
        Assert.Contains(
            "alt",
            (await story.PostAsync(new { pictures = new[] { new { mediaId = await UploadAsync(333) } } }))["notice"]
        );
        Assert.Equal(400, (await story.PostAsync(unknown)).Status);
        Assert.Equal(400, (await story.SendAsync("PATCH", unknown)).Status);
    }

    [Fact]
    public async Task An_article_that_is_read_and_sent_back_stays_as_it_is()
    {
        await story.PostAsync(new { pictures = new[] { new { mediaId = await UploadAsync(334), alt = "A quay" } } });
        await story.SendAsync("POST /notes", new { text = "A name was wrong." });
        var read = await story.ReadAsync();
        Assert.Equal(read["version"], (await story.SendAsync("PUT", read["article"]))["article.version"]);
        await story.PostAsync(JsonNode.Parse(read["article"]!));
        Assert.Equal(read["article"], (await story.ReadAsync())["article"]);
    }

    [Fact]
    public async Task An_own_article_that_is_posted_back_is_no_proposal()
    {
        await story.PostAsync();
        await story.SendAsync("PATCH", new { standfirst = "By the desk." });
        var article = JsonNode.Parse((await story.ReadAsync())["article"]!)!;
        article["headline"] = "Second";
        await story.PostAsync(article);
        Assert.Equal("Second", (await story.ReadAsync())["article.headline"]);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_read_sees_the_write_before_it()
    {
        var since = Uri.EscapeDataString($"{site.Now.AddSeconds(-1):O}");
        for (var round = 0; round < 12; round++)
        {
            await story.PostAsync(new { headline = $"Round {round} {story.Marker}" });
            var read = new[] { "GET", "GET /versions", $"GET /api/articles?text={story.Marker}&since={since}" }[
                round % 3
            ];
            Assert.Contains($"Round {round} ", (await story.SendAsync(read)).Text);
        }
    }

    [Fact]
    public async Task A_pin_does_not_outdate_a_writer()
    {
        await story.PostAsync();
        await story.ReadAsync();
        await story.SendAsync("PUT /pin", new { place = 20 });
        await story.ReadAsync();
        await story.SendAsync("DELETE /pin");
        Assert.Equal(200, (await story.SendAsync("PATCH", new { headline = "Second" }, "If-Match: \"1\"")).Status);
    }

    [Fact]
    public async Task Preconditions_hold_for_delete_and_create_and_name_the_version()
    {
        Assert.Equal(202, (await story.PostAsync(header: "If-None-Match: *")).Status);
        await story.SendAsync("PATCH", new { headline = "Second" });
        var late = await story.SendAsync("DELETE", header: "If-Match: \"1\"");
        Assert.Equal((412, "2", (await story.ReadAsync())["by"]), (late.Status, late["version"], late["by"]));
        Assert.Equal(412, (await story.PostAsync(header: "If-None-Match: *")).Status);
        Assert.Equal(202, (await story.SendAsync("DELETE", header: "If-Match: \"2\"")).Status);
        Assert.Equal("killed", (await story.ReadAsync())["state"]);
    }

    [Theory]
    [InlineData("PATCH", """{"headline":"\ud800"}""")]
    [InlineData("PATCH", """{"status":7}""")]
    [InlineData("POST /notes", """{"kind":9,"text":"Wrong."}""")]
    [InlineData("POST /plans", """{"time":"05/06/2097","headline":"Later"}""")]
    public async Task A_value_that_would_have_to_be_guessed_is_rejected(string line, string body)
    {
        await story.PostAsync();
        Assert.Equal(400, (await story.SendAsync(line, body)).Status);
    }

    [Fact]
    public async Task An_overlong_reason_is_rejected() =>
        Assert.Equal(400, (await story.PostAsync(new { note = new string('x', 500_000) })).Status);

    [Fact]
    public async Task A_killed_text_is_rejected_by_line_and_under_a_new_guid_but_its_correction_is_not()
    {
        await story.PostAsync();
        await story.ReadAsync();
        await story.SendAsync("DELETE");
        await story.ReadAsync();
        Assert.Equal(
            "409",
            (await story.SendAsync("POST /api/articles", story.Create(), type: "application/x-ndjson"))["status"]
        );
        Assert.Equal(409, (await story.PostAsync(new { guid = story.Marker + "-again" })).Status);
        var longer = story.Body + "<p>Two words.</p>";
        Assert.Equal(
            409,
            (
                await story.PostAsync(
                    new
                    {
                        guid = story.Marker + "-copy",
                        body = longer,
                        source = new { name = "Another" },
                    }
                )
            ).Status
        );
        var corrected = new TestStory(site);
        await corrected.PostAsync(new { body = longer });
        await corrected.WaitForPageAsync("Two words.");
    }

    [Fact]
    public async Task Versions_come_in_pages()
    {
        await story.PostAsync();
        for (var version = 2; version <= 25; version++)
            await story.SendAsync("PATCH", new { headline = $"Number {version}" });
        var page = await story.SendAsync("GET /versions?after=2&limit=21");
        Assert.Equal(("3", "23", null), (page["0.version"], page["20.version"], page["21"]));
        Assert.Contains("after=23&limit=21>; rel=\"next\"", page.Headers);
        var all = await story.SendAsync("GET /versions");
        Assert.Equal("25", all["24.version"]);
        Assert.DoesNotContain("rel=", all.Headers);
        Assert.Equal("Number 7", (await story.SendAsync("GET /versions/7"))["article.headline"]);
    }

    [Fact]
    public async Task The_diff_names_a_changed_link_and_gives_up_on_a_rewritten_book()
    {
        await story.PostAsync(new { body = "<p>See <a href=\"https://one.example/\">this</a>.</p>" });
        await story.SendAsync("PATCH", new { body = "<p>See <a href=\"https://two.example/\">this</a>.</p>" });
        Assert.Equal("https://two.example/", (await story.SendAsync("GET /diff?from=1&to=2"))["members.0.to.0"]);
        foreach (var letter in "ab")
            await story.SendAsync(
                "PATCH",
                new { body = string.Join(' ', Enumerable.Range(0, 30_000).Select(number => $"{letter}{number}")) }
            );
        Assert.Equal("true", (await story.SendAsync("GET /diff?from=3&to=4"))["isCoarse"]);
    }

    [Fact]
    public async Task Readers_see_what_changed_only_where_the_desk_allows_it()
    {
        await story.PostAsync(new { body = "<p>A libel.</p><p>It cost four million.</p>" });
        await story.SendAsync(
            "PATCH",
            new
            {
                body = "<p>A fact.</p><p>It cost four million.</p>",
                notes = new[] { new { text = "A claim was removed." } },
            }
        );
        await story.SendAsync("PATCH", new { body = "<p>A fact.</p><p>It cost five million.</p>" });
        var noted = await story.SendAsync("POST /notes", new { text = "The sum was wrong.", showChanges = true });
        Assert.Equal("<p>It cost <del>four</del><ins>five</ins> million.</p>", noted["article.notes.1.changes"]);
        await story.WaitForPageAsync("four");
        Assert.DoesNotContain("libel", await site.GetArticlePageAsync(story.Id));
    }

    [Fact]
    public async Task Null_removes_the_headline_of_a_post()
    {
        await story.PostAsync(new { kind = "Live" });
        var line =
            "PATCH /posts/"
            + (await story.SendAsync("POST /posts", new { headline = "Trams", body = "They run." }))["id"];
        Assert.Equal("Trams", (await story.SendAsync(line, new { isPinned = true }))["headline"]);
        var changed = await story.SendAsync(line, """{"headline":null}""");
        Assert.Equal((200, null), (changed.Status, changed["headline"]));
    }

    [Fact]
    public async Task A_proposal_is_taken_only_as_it_was_read_and_leaves_the_fields_of_the_desk()
    {
        await story.SendWireAsync();
        await story.SendAsync("PATCH", new { topics = "local", section = "Harbour" });
        await story.SendWireAsync(new { headline = "Read" });
        await story.ReadAsync();
        var read = (await story.SendAsync("GET /proposals"))["0.id"];
        await story.SendWireAsync(new { headline = "Unread" });
        await story.ReadAsync();
        Assert.Equal(412, (await story.SendAsync($"POST /proposals/{read}/take")).Status);
        var take = $"POST /proposals/{(await story.SendAsync("GET /proposals"))["0.id"]}/take";
        Assert.Equal(412, (await story.SendAsync(take, header: "If-Match: \"1\"")).Status);
        Assert.Equal(204, (await story.SendAsync(take)).Status);
        var taken = await story.ReadAsync();
        Assert.Equal(
            ("Unread", "local", "Harbour"),
            (taken["article.headline"], taken["article.topics.0"], taken["article.section.0"])
        );
    }

    [Theory]
    [InlineData("PATCH")]
    [InlineData("PUT")]
    [InlineData("POST /api/articles")]
    public async Task An_agency_withdraws_and_releases_a_story_that_the_desk_has_edited(string line)
    {
        await story.SendWireAsync();
        await story.ReadAsync();
        var change = new { headline = "By the desk" };
        await story.SendAsync(line, line == "PATCH" ? change : story.Create(change));
        await story.WaitForPageAsync("By the desk");
        await story.SendWireAsync(new { pubstatus = "canceled" });
        Assert.Equal("withdrawn", (await story.ReadAsync())["state"]);
        await story.WaitForPageAsync(null);
        Assert.Equal(409, (await story.SendAsync("PUT", story.Create())).Status);
        await story.SendWireAsync(new { pubstatus = "usable", body_html = "<p>Corrected words.</p>" });
        await story.WaitForPageAsync("By the desk");
        Assert.Equal("<p>Corrected words.</p>", (await story.ReadAsync())["article.body"]);
    }

    [Fact]
    public async Task A_revival_does_not_undo_an_agencys_kill()
    {
        await story.SendWireAsync();
        await story.SendAsync("DELETE");
        await story.ReadAsync();
        await story.SendWireAsync(new { pubstatus = "canceled" });
        await story.ReadAsync();
        var revived = await story.SendAsync("POST /revive");
        Assert.Equal("withdrawn", (await story.ReadAsync())["state"]);
        Assert.Contains("stays off", revived["notice"]);
    }

    private async Task<string> UploadAsync(int width)
    {
        using var content = new ByteArrayContent(SamplePictures.Jpeg(width, 200));
        content.Headers.ContentType = new("image/jpeg");
        using var response = await site.Operator.PostAsync("/api/media", content);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!["id"]!.ToString();
    }
}
