using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Files move, and only those of public posts keep their old URLs. The web server is the old site.</summary>
public sealed class ImportedFileTests(OneProcessSite site)
    : WebServerTestBase(site.TestHostName),
        IClassFixture<OneProcessSite>
{
    private bool isFaulty;

    private TestExport Export
    {
        get => field ??= new(GetAddress(""));
        set;
    }

    [Fact, Trait("level", "quick")]
    public async Task Documents_move_with_their_links_and_that_of_a_private_post_loses_its_old_URL()
    {
        var open = Export.GetUploadPath("audit.pdf");
        var closed = Export.GetUploadPath("closed.pdf");

        await site.ImportAsync(
            Export.WordPress(
                Export.Post(1, "Audit", $"<a href='{open}#page=3'>Audit</a>"),
                Export.Post(2, "Closed", $"<a href='{closed}'>Papers</a>", "private"),
                Export.Attachment(3, "closed.pdf")
            )
        );

        var path = await site.WaitForTargetAsync(open);
        Assert.StartsWith("%PDF", await site.GetTextAsync(path));
        Assert.Contains(
            $"href=\"{path}#page=3\"",
            await site.GetTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1)))
        );
        Assert.Equal("404", await site.AskAsync(closed));
    }

    [Theory]
    [InlineData("kill")]
    [InlineData("erase")]
    [InlineData("unpublish")]
    [InlineData("restrict")]
    public async Task A_second_fetch_leaves_out_the_files_of_a_post_that_was_closed_here(string act)
    {
        await site.CallAsync(200, "PATCH /api/site/settings", new { accounts = true });
        var (closed, open) = (Export.GetUploadPath("closed.pdf"), Export.GetUploadPath("open.pdf"));
        isFaulty = true;
        var id = await site.ImportAsync(
            Export.WordPress(
                Export.Post(1, "Closed", $"<a href='{closed}'>Papers</a>"),
                Export.Post(2, "Open", $"<a href='{open}'>Audit</a>")
            )
        );
        var article = "/api/articles/" + (await site.WaitForTargetAsync(Export.GetPermalink(1)))[^16..];
        if (act is "kill" or "erase")
            await site.CallAsync(202, $"POST {article}/kill", new { reason = "Wrong" });
        else
            await site.CallAsync(
                200,
                "PATCH " + article,
                act == "restrict" ? """{"restrictedTo":"members"}""" : """{"status":"Withdrawn"}"""
            );
        await site.SettleAsync();
        if (act == "erase")
            await site.CallAsync(200, $"POST {article}/erase");

        isFaulty = false;
        await site.CallAsync(200, $"POST /api/imports/{id}/retry");

        Assert.Equal(1, (await site.WaitForImportAsync(id)).Counts.MediaStored);
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(open));
        Assert.Equal("404", await site.AskAsync(closed));
    }

    [Fact]
    public async Task A_held_post_that_was_released_before_its_picture_came_gets_it_and_keeps_its_readers()
    {
        await site.CallAsync(200, "PATCH /api/site/settings", new { accounts = true });
        using var editor = await NewsroomClient.CreateAsync(site);
        isFaulty = true;
        var post = Export.Post(1, "Dossier", $"Closed words. <img src='{Export.GetUploadPath("3.webp")}'>");
        var id = await site.UploadExportAsync(Export.WordPress(post), "?paidPosts=true");
        await site.WaitForImportAsync(id);
        await editor.SendFormAsync(
            "/newsroom/held-posts",
            ("words", Export.Run),
            ("readers", "members"),
            ("all", "true")
        );
        var path = await site.WaitForTargetAsync(Export.GetPermalink(1));
        var before = await site.CallAsync(200, "GET /api/articles/" + path[^16..]);

        isFaulty = false;
        await site.CallAsync(200, $"POST /api/imports/{id}/retry");
        await site.WaitForImportAsync(id);
        await site.SettleAsync();

        var after = await site.CallAsync(200, "GET /api/articles/" + path[^16..]);
        Assert.Contains("/media/", after["article.body"]);
        Assert.Equal(
            ("published", "members", before["article.updated"]),
            (after["state"], after["article.restrictedTo.0"], after["article.updated"])
        );
        Assert.DoesNotContain("Closed words", await site.GetTextAsync(path));
    }

    [Fact]
    public async Task A_post_that_was_edited_before_its_picture_came_is_named()
    {
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        isFaulty = true;
        var id = await site.ImportAsync(
            Export.WordPress(Export.Post(1, "Regatta", $"Text. <img src='{Export.GetUploadPath("2.webp")}'>"))
        );
        var path = await site.WaitForTargetAsync(Export.GetPermalink(1));
        await site.CallAsync(200, "PATCH /api/articles/" + path[^16..], new { headline = "Our regatta" });

        isFaulty = false;
        await site.CallAsync(200, $"POST /api/imports/{id}/retry");
        await site.WaitForImportAsync(id);

        Assert.Contains("Add them from the media library", await site.ReadReportAsync(id));
        Assert.Contains("Some posts lack media", await owner.GetPageAsync("/newsroom/imports/" + id));
    }

    [Fact]
    public async Task An_import_that_misses_a_picture_warns_and_fetches_it_again()
    {
        using var owner = await NewsroomClient.CreateAsync(site, "administrator");
        var picture = Export.GetUploadPath("1.webp");
        isFaulty = true;
        var id = await site.ImportAsync(
            Export.WordPress(
                Export.Post(1, "Regatta", $"Text. <img src='{picture}'>"),
                Export.Post(2, "Plan", status: "draft"),
                Export.Post(3, "Scrap", status: "trash")
            )
        );
        var page = "/newsroom/imports/" + id;
        Assert.Contains("media files are missing: 1", await owner.GetPageAsync(page));
        Assert.DoesNotContain("asked again", await site.ReadReportAsync(id));
        var job = await site.CallAsync(200, "GET /api/imports/" + id);
        Assert.Equal(("1", "1"), (job["counts.drafts"], job["counts.binned"]));

        isFaulty = false;
        await owner.SubmitAsync(page + "/retry");

        Assert.Equal(1, (await site.WaitForImportAsync(id)).Counts.MediaStored);
        await site.ExpectTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1)), "<img");
        Assert.DoesNotMatch("are missing|lack media", await owner.GetPageAsync(page));
        await site.CallAsync(409, $"POST /api/imports/{id}/retry");
    }

    [Fact]
    public async Task The_old_URL_of_a_document_waits_for_its_post_and_a_file_that_cannot_move_is_reported()
    {
        var late = Export.GetUploadPath("late.pdf");
        var table = Export.GetUploadPath("votes.zip");
        await site.ImportAsync(
            Export.WordPress(
                Export.Attachment(31, "late.pdf").Replace("</item>", "<wp:post_parent>77777</wp:post_parent></item>"),
                Export.Attachment(32, "free.pdf")
            )
        );
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(Export.GetUploadPath("free.pdf")));
        Assert.Equal("404", await site.AskAsync(late));

        var id = await site.ImportAsync(
            Export.WordPress(Export.Post(1, "Late", $"<a href='{late}'>Audit</a> <a href='{table}'>Votes</a>"))
        );

        Assert.StartsWith("/media/", await site.WaitForTargetAsync(late));
        Assert.Contains("votes.zip", await site.ReadReportAsync(id));
    }

    [Fact]
    public async Task A_picture_whose_post_is_in_a_later_file_gets_its_old_URL_only_if_that_post_is_public()
    {
        Export = new(Export.Origin) { FirstId = 5_500 };
        string[] states = ["publish", "private", "draft", "future"];
        var pictures = states.Select((_, index) => Export.GetUploadPath($"{index}.webp")).ToArray();
        var files = states.Select((_, index) => Export.Attachment(20 + index, $"{index}.webp"));
        await site.ImportAsync(
            Export.WordPress(
                files.Select(file => file.Replace("</item>", "<wp:post_parent>77777</wp:post_parent></item>"))
            )
        );
        await site.ExpectAsync("404", pictures);

        await site.ImportAsync(Export.WordPress(states.Select(CreatePost)));

        Assert.StartsWith("/media/", await site.WaitForTargetAsync(pictures[0]));
        await site.ExpectAsync("404", pictures[1..]);

        string CreatePost(string state, int index)
        {
            var time = state == "future" ? site.Now.AddYears(5) : site.Now.AddYears(-1);
            return Export.Post(index + 1, state, $"Text. <img src='{pictures[index]}'>", state, time: time.UtcDateTime);
        }
    }

    [Fact]
    public async Task Posts_get_the_pictures_of_an_earlier_file()
    {
        await site.ImportAsync(Export.WordPress(Export.Attachment(21, "0.webp"), Export.Attachment(22, "1.webp")));

        var id = await site.ImportAsync(
            Export.WordPress(
                Export.Post(1, "Regatta", "[gallery ids=\"22\"]", more: TestExport.Meta("_thumbnail_id", 21))
            )
        );

        Assert.DoesNotContain("lacks", await site.ReadReportAsync(id));
        Assert.Equal(
            2,
            (await site.GetTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1))))
                .AsSpan()
                .Count("alt=\"A portrait\"")
        );
    }

    [Fact]
    public async Task A_name_is_declared_harmless_without_another_upload_and_no_article_is_empty()
    {
        var picture = Export.GetUploadPath("2.webp");
        var id = await site.UploadExportAsync(
            Export.WordPress(
                Export.Post(1, "Open", $"[frame]Fine words <img src='{picture}'>[/frame]"),
                Export.Post(2, "Closed", "[frame]Fine[/frame] [club]Secret[/club]"),
                Export.Post(3, "Empty", "[poll id=\"4\"]")
            ),
            "?dryRun=true"
        );
        await site.WaitForImportAsync(id, "ready");
        var job = await site.CallAsync(200, $"GET /api/imports/{id}");
        Assert.Equal(
            ("frame", "2", "Fine words"),
            (job["doubts.0.name"], job["doubts.0.posts"], job["doubts.0.sample"])
        );

        await site.CallAsync(400, $"POST /api/imports/{id}/harmless?names=restrict");
        await site.CallAsync(200, $"POST /api/imports/{id}/harmless?names=frame");

        var counts = (await site.WaitForImportAsync(id, "ready")).Counts;
        Assert.Equal((1, 2), (counts.Published, counts.Review));
        Assert.DoesNotContain("“Open", await site.ReadReportAsync(id));
        await site.CallAsync(200, $"POST /api/imports/{id}/start");
        await site.WaitForImportAsync(id);
        Assert.Equal(["Open"], (await site.ListArticlesAsync(Export, "published")).Keys);
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(picture));
    }

    [Fact]
    public async Task The_files_of_a_scheduled_post_get_their_old_URLs_when_it_appears()
    {
        Export = new(Export.Origin) { FirstId = 7_500 };
        var paper = Export.GetUploadPath("budget.pdf");
        var picture = Export.GetUploadPath("4.webp");
        var time = site.Now.AddMinutes(10);
        var body = $"<a href='{paper}'>The budget</a><img src='{picture}'>";
        await site.ImportAsync(Export.WordPress(Export.Post(1, "Budget", body, "future", time: time.UtcDateTime)));
        await site.ImportAsync(Export.WordPress(Export.Attachment(2, "budget.pdf"), Export.Attachment(3, "4.webp")));
        await site.ExpectAsync("404", paper, picture);

        await site.AdvancePastAsync(time);

        Assert.StartsWith("/media/", await site.WaitForTargetAsync(paper));
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(picture));
    }

    [Theory]
    [InlineData("PATCH /api/articles/ID", """{"embargo":"2099-05-17T00:00:00Z"}""", """{"embargo":null}""")]
    [InlineData("PATCH /api/articles/ID", """{"body":"<p>No papers.</p>"}""", null)]
    [InlineData("POST /api/articles/ID/kill", """{"reason":"Wrong"}""", null)]
    public async Task The_file_of_a_scheduled_post_that_an_editor_holds_back_stays_hidden_also_in_a_second_import(
        string request,
        string change,
        string? release
    )
    {
        Export = new(Export.Origin) { FirstId = 7_600 };
        var paper = Export.GetUploadPath("budget.pdf");
        var time = site.Now.AddMinutes(10);
        var file = Export.WordPress(
            Export.Post(1, "Budget", $"<a href='{paper}'>The budget</a>", "future", time: time.UtcDateTime)
        );
        await site.ImportAsync(file);
        request = request.Replace("ID", (await site.ListArticlesAsync(Export, "embargoed"))["Budget"]);
        Assert.InRange((await ApiCall.SendAsync(site, request, JsonNode.Parse(change))).Status, 200, 202);

        await site.AdvancePastAsync(time);
        await site.ExpectAsync("404", paper);
        await site.ImportAsync(file);
        await site.ExpectAsync("404", paper);

        if (release is null)
            return;
        await ApiCall.SendAsync(site, request, JsonNode.Parse(release));
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(paper));
    }

    [Fact]
    public async Task CSV_and_text_files_move_but_not_those_that_describe_the_old_site()
    {
        var table = Export.GetUploadPath("votes.csv");
        var notes = Export.GetUploadPath("notes.txt");
        var body = $"<a href='{table}'>Votes</a> <a href='{notes}'>Notes</a> <a href='/ads.txt'>Sellers</a>";

        await site.ImportAsync(Export.WordPress(Export.Post(1, "Votes", body), Export.Attachment(2, "votes.csv")));

        var page = await site.GetTextAsync(await site.WaitForTargetAsync(Export.GetPermalink(1)));
        foreach (var old in new[] { table, notes })
        {
            var path = await site.WaitForTargetAsync(old);
            Assert.Equal("path\n" + old, await site.GetTextAsync(path));
            Assert.Contains($"href=\"{path}\"", page);
        }
        Assert.Contains($"href=\"{Export.Origin}/ads.txt\"", page);
        Assert.Equal("404", await site.AskAsync("/ads.txt"));
    }

    [Fact]
    public async Task A_post_that_has_only_a_missing_picture_waits_in_review()
    {
        var gone = $"<img src='{Export.GetUploadPath("gone.png")}'>";

        var id = await site.ImportAsync(
            Export.WordPress(
                Export.Post(1, "Empty", gone),
                Export.Post(2, "Words", gone + "Words."),
                Export.Post(3, "Picture", $"{gone}<img src='{Export.GetUploadPath("3.webp")}'>")
            )
        );

        var counts = (await site.WaitForImportAsync(id)).Counts;
        Assert.Equal((2, 1), (counts.Published, counts.Review));
        Assert.Contains("review: “Empty", await site.ReadReportAsync(id));
        Assert.Equal(["Picture", "Words"], (await site.ListArticlesAsync(Export, "published")).Keys.Order());
    }

    [Theory]
    [InlineData("private", true, 8_000)]
    [InlineData("private", false, 8_100)]
    [InlineData("draft", true, 8_200)]
    [InlineData("future", true, 8_300)]
    public async Task An_unattached_picture_of_a_closed_post_in_another_file_has_no_old_URL_until_it_is_public(
        string state,
        bool hasMediaFirst,
        int firstId
    )
    {
        Export = new(Export.Origin) { FirstId = firstId };
        string[] urls = [Export.GetUploadPath("1.webp"), $"/?p={firstId + 11}"];
        var body = $"Text. <img src='{Export.GetUploadPath("1-300x200.webp")}'>";
        var time = site.Now.AddMinutes(10);
        var media = Export.WordPress(Export.Attachment(11, "1.webp"), Export.Attachment(12, "2.webp"));
        var posts = Export.WordPress(Export.Post(1, "Closed", body, state, time: time.UtcDateTime));
        await site.ImportAsync(hasMediaFirst ? media : posts);

        foreach (var file in new[] { hasMediaFirst ? posts : media, media })
        {
            Assert.DoesNotContain("leads nowhere", await site.ReadReportAsync(await site.ImportAsync(file)));
            await site.ExpectAsync("404", urls);
            Assert.StartsWith("/media/", await site.WaitForTargetAsync(Export.GetUploadPath("2.webp")));
        }

        if (state == "future")
            await site.AdvancePastAsync(time);
        else
            await site.ImportAsync(Export.WordPress(Export.Post(2, "Open", body)));
        await site.ImportAsync(posts);
        foreach (var url in urls)
            Assert.StartsWith("/media/", await site.WaitForTargetAsync(url));
    }

    [Fact]
    public async Task A_picture_that_an_earlier_file_names_by_its_id_gets_its_old_URL_only_for_a_public_post()
    {
        await site.ImportAsync(
            Export.WordPress(
                Export.Post(
                    1,
                    "Closed",
                    "[gallery ids=\"22,23\"]",
                    "private",
                    more: TestExport.Meta("_thumbnail_id", 21)
                ),
                Export.Post(2, "Open", more: TestExport.Meta("_thumbnail_id", 23))
            )
        );

        await site.ImportAsync(
            Export.WordPress(Enumerable.Range(1, 3).Select(number => Export.Attachment(20 + number, $"{number}.webp")))
        );

        await site.ExpectAsync("404", Export.GetUploadPath("1.webp"), Export.GetUploadPath("2.webp"));
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(Export.GetUploadPath("3.webp")));
    }

    [Fact]
    public async Task A_second_import_brings_the_missing_pictures_of_pages_unless_they_are_edited_or_private_now()
    {
        Export = new(Export.Origin) { FirstId = 8_400 };
        await site.ImportAsync(Export.WordPress(CreatePage(1), CreatePage(2), CreatePage(3)));
        await site.CallAsync(200, $"PATCH /api/site/pages/{Export.Run}-2", new { body = "Our words." });
        await site.ImportAsync(Export.WordPress(Export.Attachment(21, "0.webp")));

        var import = await site.ImportAsync(Export.WordPress(CreatePage(1), CreatePage(2), CreatePage(3, "private")));

        Assert.Contains("add any missing ones from the media library", await site.ReadReportAsync(import));
        await site.ExpectTextAsync($"/{Export.Run}-1", "alt=\"A portrait\"");
        await site.ExpectTextAsync($"/{Export.Run}-2", "Our words.");
        await site.ExpectTextAsync($"/{Export.Run}-3", "It is publish.");

        string CreatePage(int id, string state = "publish") =>
            Export.Post(id, "Team", $"It is {state}.", state, "page", more: TestExport.Meta("_thumbnail_id", 8_421));
    }

    [Fact]
    public async Task A_second_import_brings_the_missing_pictures_of_drafts_unless_they_are_edited()
    {
        var featured = TestExport.Meta("_thumbnail_id", 21);
        var file = Export.WordPress(
            Export.Post(1, "One", status: "draft", more: featured),
            Export.Post(2, "Two", status: "draft", more: featured)
        );
        await site.ImportAsync(file);
        var list = await site.CallAsync(200, "GET /api/drafts?text=" + Export.Run);
        var untouched = "/api/drafts/" + list["drafts.0.id"];
        var edited = "/api/drafts/" + list["drafts.1.id"];
        await site.CallAsync(200, $"PUT {edited}/article", new { headline = "Our words" });
        await site.ImportAsync(Export.WordPress(Export.Attachment(21, "0.webp")));

        var import = await site.ImportAsync(file);

        Assert.Contains("add any missing ones from the media library", await site.ReadReportAsync(import));
        Assert.Contains("A portrait", (await site.CallAsync(200, "GET " + untouched)).Text);
        Assert.Contains("Our words", (await site.CallAsync(200, "GET " + edited)).Text);
    }

    protected override async Task RespondAsync(HttpContext context)
    {
        var path = context.Request.Path.Value!;
        if (isFaulty || path.EndsWith("gone.png", StringComparison.Ordinal))
        {
            context.Response.StatusCode = isFaulty ? 500 : 404;
            return;
        }
        if (Path.GetExtension(path) is ".csv" or ".txt")
        {
            await context.Response.WriteAsync("path\n" + path);
            return;
        }
        await context.Response.Body.WriteAsync(
            path.EndsWith(".pdf", StringComparison.Ordinal)
                ? Encoding.ASCII.GetBytes("%PDF-1.4\n" + path)
                : TestExport.GetPicture(path[^6] - '0')
        );
    }
}
