using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>A publication moves in by the API. The web server is its old site and a webhook.</summary>
public abstract class ArchiveImportTests(TestSite site) : WebServerTestBase(site.TestHostName)
{
    private readonly ConcurrentQueue<string> requests = [];

    [Fact, Trait("level", "quick")]
    public async Task A_dry_run_changes_nothing_and_the_import_puts_each_thing_in_its_place()
    {
        var export = new TestExport(GetAddress(""));
        var file = export.WordPress(
            export.Post(1, "Regatta", more: TestExport.Meta("_thumbnail_id", 11) + export.Comment),
            export.Post(
                2,
                "Embargo",
                $"<p>EMBARGOED until 2099. <a href='{GetAddress(export.GetPermalink(1))}'>See</a></p>"
            ),
            export.Post(
                3,
                "Private",
                $"<p>Hidden.</p><img src='{GetAddress(export.GetUploadPath("1.webp"))}'>",
                "private"
            ),
            export.Post(4, "Unfinished", status: "draft"),
            export.Post(5, "Spring", status: "future", time: new(2099, 4, 1)),
            export.Post(6, "About", type: "page"),
            export.Post(7, "Staff", type: "page", status: "private"),
            export.Post(8, "Gap", more: TestExport.Meta("_thumbnail_id", 13)),
            export.Attachment(11, "0.webp"),
            export.Attachment(12, "1.webp"),
            export.Attachment(13, "gone.webp"),
            export.Attachment(14, "minutes.zip")
        );
        var id = await site.UploadExportAsync(file, "?dryRun=true");

        var counts = (await site.WaitForImportAsync(id, "ready")).Counts;
        // Without Newsroom, a draft waits in review.
        var hasNewsroom = site is not HostedDistributedSite;
        Assert.Equal((3, 1, 2), (counts.Published, counts.Scheduled, counts.Pages));
        Assert.Equal(hasNewsroom ? (1, 1) : (0, 2), (counts.Drafts, counts.Review));
        Assert.Matches("lost: .*minutes.zip", await site.ReadReportAsync(id));
        Assert.Contains("review: “Private", await site.ReadReportAsync(id));
        Assert.Empty(await site.ListArticlesAsync(export, "published"));
        Assert.Empty(await site.ListArticlesAsync(export, "review"));
        Assert.Empty(requests);

        (await site.Operator.PostAsync($"/api/imports/{id}/start", null)).EnsureSuccessStatusCode();
        counts = (await site.WaitForImportAsync(id)).Counts;
        Assert.Equal((8, 2), (counts.Added, counts.MediaStored));
        Assert.Matches("missing: “Gap .*gone.webp", await site.ReadReportAsync(id));
        var articles = await site.ListArticlesAsync(export, "published");
        Assert.Equal(["Embargo", "Gap", "Regatta"], articles.Keys.Order());
        Assert.Equal(["Spring"], (await site.ListArticlesAsync(export, "embargoed")).Keys);
        string[] held = hasNewsroom ? ["Private"] : ["Private", "Unfinished"];
        Assert.Equal(held, (await site.ListArticlesAsync(export, "review")).Keys.Order());
        if (hasNewsroom)
            Assert.Contains(
                "Unfinished " + export.Run,
                await site.Operator.GetStringAsync("/api/drafts?text=" + export.Run)
            );

        var path = await site.WaitForPathAsync(articles["Regatta"]);
        Assert.StartsWith($"/sport-{export.Run}/rowing/2012/05/", path);
        var page = await site.GetTextAsync(path);
        Assert.Contains("alt=\"A portrait\"", page);
        Assert.DoesNotContain(export.Origin, page);
        Assert.Contains($"/articles/{articles["Regatta"]}\"", await site.GetArticlePageAsync(articles["Embargo"]));
        Assert.Equal(path, await site.WaitForTargetAsync(export.GetPermalink(1)));
        Assert.Equal($"/sport-{export.Run}", await site.WaitForTargetAsync($"/category/sport-{export.Run}/"));
        Assert.Equal(
            $"/topics/tag-{export.Run}/feed.xml",
            await site.WaitForTargetAsync($"/tag/tag-{export.Run}/feed/")
        );
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(export.GetUploadPath("0.webp")));
        Assert.StartsWith("/media/", await site.WaitForTargetAsync(export.GetUploadPath("0-300x169.webp")));
        foreach (var other in (string[])["1-300x169.webp", "0-300.webp", "0-300x169-b.webp", "0-300x169.png"])
            Assert.Null(await site.FollowAsync(export.GetUploadPath(other)));
        Assert.Contains(
            "Report number 6",
            await site.GetTextAsync(await site.WaitForTargetAsync(export.GetPermalink(6)))
        );
        foreach (var hidden in ((int[])[3, 4, 5, 7]).Select(export.GetPermalink).Append(export.GetUploadPath("1.webp")))
            Assert.Null(await site.FollowAsync(hidden));
    }

    [Theory]
    [InlineData("Tom Arle", 2)]
    [InlineData("", 1)]
    public async Task A_featured_image_that_is_also_in_the_text_leads_if_it_has_a_credit(string credit, int shown)
    {
        var export = new TestExport(GetAddress(""));
        var url = GetAddress(export.GetUploadPath("0.webp"));
        var facts = $"<wp:attachment_url>{url}</wp:attachment_url>" + TestExport.Meta("_media_credit", credit);
        var file = export.WordPress(
            export.Post(1, "Twice", $"<p>Words.</p><img src='{url}'>", more: TestExport.Meta("_thumbnail_id", 11)),
            export.Post(11, "File", "", "inherit", "attachment", more: facts)
        );

        await site.WaitForImportAsync(await site.UploadExportAsync(file));

        var id = (await site.ListArticlesAsync(export, "published"))["Twice"];
        var story = (await site.GetTextAsync(await site.WaitForPathAsync(id))).Split("<main")[1].Split("</article>")[0];
        Assert.Equal(shown, story.Split("<img ").Length - 1);
        Assert.Equal(shown == 2, story.Contains("Tom Arle"));
    }

    [Fact]
    public async Task Posts_of_ten_minutes_ago_are_not_announced_and_equal_texts_stay_apart()
    {
        var export = new TestExport(GetAddress(""));
        using var added = await site.Operator.PostAsJsonAsync("/api/webhooks", new { address = GetAddress("/hook") });
        var (text, time) = (new TestStory(site).Body, site.Now.UtcDateTime.AddMinutes(-10));
        var file = export.WordPress(export.Post(1, "One", text, time: time), export.Post(2, "Two", text, time: time));
        await site.WaitForImportAsync(await site.UploadExportAsync(file));

        var articles = await site.ListArticlesAsync(export, "published");
        Assert.Equal(2, articles.Count);
        Assert.Null((await site.GetReceiptsAsync(articles["Two"]))["article"]!["story"]);
        await EditAsync(articles["Two"], "Edited " + export.Run);
        // A webhook's messages keep their order, so one about the import would have come before.
        await site.ExpectAsync("the edit's message", () => Task.FromResult(ListMessages(export).Count > 0));
        Assert.Contains("article.updated", Assert.Single(ListMessages(export)));
        await site.Operator.DeleteAsync($"/api/webhooks/{(await added.Content.ReadFromJsonAsync<JsonNode>())!["id"]}");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_post_whose_receipt_lacks_its_fingerprint_is_new_only_if_the_running_import_stored_it(bool isOwn)
    {
        var export = new TestExport(GetAddress(""));
        var file = export.WordPress(export.Post(1, "Interrupted"));
        await using var other = new OneProcessSite();
        await other.InitializeAsync();
        await other.WaitForImportAsync(await other.UploadExportAsync(file));
        var id = (await other.ListArticlesAsync(export, "published"))["Interrupted"];
        // Storage's confirmation leaves this much of a receipt if Ingestion has died before it wrote its own part.
        var receipt = new
        {
            id,
            version = 1,
            stored = site.Now.AddMinutes(isOwn ? 30 : -30),
        };
        (await site.Operator.PostAsJsonAsync("/api/backup/receipts", receipt)).EnsureSuccessStatusCode();

        var counts = (await site.WaitForImportAsync(await site.UploadExportAsync(file))).Counts;

        Assert.Equal(isOwn ? (1, 0) : (0, 1), (counts.Added, counts.Updated));
    }

    [Fact]
    public async Task A_dry_run_warns_of_texts_that_the_old_site_has_closed_and_this_one_still_shows()
    {
        var export = new TestExport(GetAddress(""));
        await site.WaitForImportAsync(await site.UploadExportAsync(Write("publish", "publish")));
        var articles = await site.ListArticlesAsync(export, "published");
        (
            await site.Operator.PatchAsJsonAsync($"/api/articles/{articles["Down"]}", new { status = "withdrawn" })
        ).EnsureSuccessStatusCode();

        var id = await site.UploadExportAsync(Write("private", "trash"), "?dryRun=true");
        await site.WaitForImportAsync(id, "ready");

        var report = await site.ReadReportAsync(id);
        Assert.Equal(
            ["exposed: “Binned", "exposed: “Closed", "exposed: “Rates", "review: “Down", "review: “Private"],
            report
                .Split('\n')
                .Where(line => line.Split(':')[0] is "exposed" or "review")
                .Select(line => line.Split(" " + export.Run)[0])
                .Order()
        );
        Assert.Contains($"readers get it at {await site.WaitForPathAsync(articles["Closed"])}.", report);

        string Write(string closed, string binned) =>
            export.WordPress(
                export.Post(1, "Open"),
                export.Post(2, "Closed", status: closed),
                export.Post(3, "Binned", status: binned),
                export.Post(4, "Down", status: closed),
                export.Post(5, "Rates", status: closed, type: "page"),
                export.Post(6, "Private", status: "private")
            );
    }

    [Fact]
    public async Task A_truncated_and_an_unknown_file_get_an_error_and_import_nothing()
    {
        var export = new TestExport(GetAddress(""));
        var file = export.WordPress(export.Post(1, "Whole"), export.Post(2, "Half"));
        var id = await site.UploadExportAsync(file[..^80]);
        Assert.Contains("Nothing was imported", (await site.WaitForImportAsync(id, "failed")).Error);
        using var start = await site.Operator.PostAsync($"/api/imports/{id}/start", null);
        Assert.Equal(HttpStatusCode.Conflict, start.StatusCode);
        using var document = await site.Operator.PostAsync("/api/documents", new StringContent(file[..^80]));
        Assert.Equal(HttpStatusCode.BadRequest, document.StatusCode);
        Assert.Empty(await site.ListArticlesAsync(export, "published"));

        using var unknown = await site.Operator.PostAsync("/api/imports", new StringContent("<rss></rss>"));
        Assert.Contains("no export of WordPress", await unknown.Content.ReadAsStringAsync());
    }

    [Fact]
    public async Task A_key_that_may_only_write_imports_posts_as_a_document_but_no_pages()
    {
        var export = new TestExport(GetAddress(""));
        using var created = await site.Operator.PostAsJsonAsync(
            "/api/keys",
            JsonNode.Parse("""{"scopes":["write"]}""")
        );
        var key = (await created.Content.ReadFromJsonAsync<JsonNode>())!;
        using var writer = new HttpClient { BaseAddress = site.Address };
        writer.DefaultRequestHeaders.Authorization = new("Bearer", (string)key["key"]!);
        var file = export.WordPress(
            export.Post(1, "Open"),
            export.Post(2, "Closed", status: "private"),
            export.Post(3, "About", type: "page")
        );

        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await writer.PostAsync("/api/imports", new StringContent(file))).StatusCode
        );
        using var response = await writer.PostAsync("/api/documents", new StringContent(file));
        await site.Operator.DeleteAsync($"/api/keys/{key["id"]}");
        await site.WaitForPathAsync(await TestSite.ReadAcceptedIdAsync(response));
        var accepted = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        Assert.Equal([null, "review"], accepted["articles"]!.AsArray().Select(article => (string?)article!["state"]));
        Assert.Contains("needs a key with the scope operate", accepted["dropped"]!.ToJsonString());
        Assert.Null(await site.FollowAsync(export.GetPermalink(3)));
    }

    protected override async Task RespondAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        var path = context.Request.Path.Value!;
        requests.Enqueue($"{path} {await reader.ReadToEndAsync()}");
        if (path is [.., '-', >= '0' and <= '9' and var number, '.', 'w', 'e', 'b', 'p'])
            await context.Response.Body.WriteAsync(TestExport.GetPicture(number - '0'));
        else if (path != "/hook")
            context.Response.StatusCode = StatusCodes.Status404NotFound;
    }

    private List<string> ListMessages(TestExport export) => [.. requests.Where(text => text.Contains(export.Run))];

    private async Task EditAsync(string id, string headline) =>
        (await site.Operator.PatchAsJsonAsync($"/api/articles/{id}", new { headline })).EnsureSuccessStatusCode();
}
