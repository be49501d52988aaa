using System.Formats.Tar;
using System.Text;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Exports.ExportFolder;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Exports;

/// <summary>The export for WordPress has all that may leave, and makes nothing public that is not.</summary>
public sealed class SiteExportTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    [Theory, Trait("level", "quick")]
    [InlineData("free", "publish", null)]
    [InlineData("restricted", "private", "restricted to paid")]
    [InlineData("embargoed", "draft", "must not appear before")]
    [InlineData("recalled", "draft", "must not appear before")]
    [InlineData("unpublished", "draft", "it is unpublished")]
    [InlineData("ending", "publish", "must leave the site")]
    public async Task Only_an_article_that_everybody_reads_becomes_a_public_post(
        string state,
        string status,
        string? note
    )
    {
        // The report has a further line for a post whose section has no public article.
        await new TestStory(Site).PostAsync();
        var story = new TestStory(Site);
        var later = Site.Now.AddDays(3);
        await story.PostAsync(state == "embargoed" ? new { embargo = later } : null);
        object? change = state switch
        {
            "restricted" => new { restrictedTo = "paid" },
            "recalled" => new { embargo = later },
            "unpublished" => new { status = "Withdrawn" },
            "ending" => new { unpublishAt = later },
            _ => null,
        };
        if (change is not null)
            Assert.InRange((await story.SendAsync("PATCH", change)).Status, 200, 202);

        var export = await DownloadAsync(Site);

        var post = export.FindPost(story)!;
        Assert.Equal(status, post.Element(Wp + "status")!.Value);
        Assert.Contains(story.Body, post.Value);
        var line = export.Read("report.md").Split('\n').SingleOrDefault(line => line.Contains(story.Marker));
        Assert.Equal(note is null, line is null);
        Assert.Contains(note ?? "", line ?? "");
        Assert.Equal(state is not ("embargoed" or "recalled"), export.Read("old-urls.csv").Contains(story.Id));
    }

    [Fact]
    public async Task The_draft_of_a_killed_story_s_translation_is_left_out()
    {
        var story = new TestStory(Site);
        await story.PostAsync();
        await story.ReadAsync();
        var article = story.Create(new { language = "es", translationOf = new { id = story.Id, version = 1 } });
        await Broadsheet.Tests.EndToEnd.Desk.TestDraft.CreateAsync(Site, new { article });

        await story.SendAsync("POST /kill", new { reason = "Wrong" });

        Assert.Empty((await DownloadAsync(Site)).Search(story.Body));
    }

    [Fact]
    public async Task Drafts_and_items_in_review_become_drafts()
    {
        var (written, held) = (new TestStory(Site), new TestStory(Site));
        await Broadsheet.Tests.EndToEnd.Desk.TestDraft.CreateAsync(Site, new { article = written.Create() });
        await held.SendWireAsync(new { ednote = "Hold until Friday" });

        var export = await DownloadAsync(Site);

        foreach (var story in new[] { written, held })
        {
            var post = Assert.Single(export.Items, item => item.Value.Contains(story.Body));
            Assert.Equal("draft", post.Element(Wp + "status")!.Value);
        }
        Assert.DoesNotContain(held.Id, export.Read("old-urls.csv"));
    }

    [Theory]
    [InlineData("killed", 0)]
    [InlineData("erased", 1)]
    [InlineData("cancelled by its agency", 2)]
    public async Task Killed_text_is_left_out_with_its_pictures_and_comments(string end, int picture)
    {
        await TestThread.ConfigureAsync(Site);
        var story = new TestStory(Site);
        var mediaId = (await SendAsync(Site, "POST /api/media", TestExport.GetPicture(picture)))["id"]!;
        await story.SendWireAsync();
        await story.ReadAsync();
        await story.SendAsync("PATCH", new { pictures = new[] { new { mediaId, caption = story.Marker } } });
        await Site.WaitForPathAsync(story.Id);
        await new TestThread(Site, story).WriteApprovedAsync(await SignInAsync(), "Quoted " + story.Marker);
        var before = await DownloadAsync(Site);
        Assert.Contains("Quoted " + story.Marker, before.FindPost(story)!.Value);
        Assert.Contains(before.Search(mediaId), file => file.Contains("/media/"));

        if (end == "cancelled by its agency")
            await story.SendWireAsync(new { pubstatus = "canceled" });
        else
            await story.SendAsync("POST /kill", new { reason = "Libel" });
        if (end == "erased")
            await story.SendAsync("POST /erase");
        var export = await DownloadAsync(Site);

        Assert.Empty(export.Search(story.Marker[..9]));
        Assert.Empty(export.Search(mediaId));
        Assert.Contains($"/articles/{story.Id}: left out", export.Read("report.md"));
    }

    [Fact]
    public async Task Files_and_names_that_no_public_post_has_are_not_given_to_WordPress_to_show()
    {
        var open = new TestStory(Site);
        var story = new TestStory(Site);
        var unused = await UploadDocumentAsync("unused " + story.Marker);
        var closed = await UploadDocumentAsync("closed " + story.Marker);
        var mediaId = (await SendAsync(Site, "POST /api/media", TestExport.GetPicture(4)))["id"]!;
        await open.PostAsync(new { topics = new[] { open.Marker } });
        await open.ReadAsync();
        await story.PostAsync(
            new
            {
                body = $"<p><a href=\"{closed}\">Paper</a></p>",
                pictures = new[] { new { mediaId } },
                topics = new[] { open.Marker, "Topic " + story.Marker },
                bylines = new[] { "Writer " + story.Marker },
                embargo = Site.Now.AddDays(1),
            }
        );

        var export = await DownloadAsync(Site);

        var attachments = string.Concat(export.Items.Elements(Wp + "attachment_url"));
        Assert.All([unused, closed, mediaId], file => Assert.DoesNotContain(file, attachments));
        Assert.Contains("unused " + story.Marker, export.Read(unused[1..]));
        Assert.Contains("closed " + story.Marker, export.Read(closed[1..]));
        var post = export.FindPost(story)!;
        Assert.Matches($"<img src=\"[^\"]*/media/{mediaId}/", post.Value);
        Assert.Contains(open.Marker, post.Elements("category").Select(term => term.Value));
        foreach (var name in new[] { "Topic " + story.Marker, "Writer " + story.Marker })
            Assert.Equal([Path.Combine(export.Root, "report.md")], export.Search(name));
    }

    [Fact]
    public async Task An_article_that_is_killed_while_the_media_are_sent_is_reported()
    {
        var story = new TestStory(Site);
        await story.PostAsync();
        // The connections' buffers hold much less, so the export waits in this file until it is read.
        var large = await UploadDocumentAsync(story.Marker + new string(' ', 40_000_000));
        await using var download = await Site.Operator.GetStreamAsync("/api/export/wxr.tar");
        await using var tar = new TarReader(download);
        await SkipToAsync(large);

        await story.SendAsync("POST /kill", new { reason = "Libel" });

        using var report = new StreamReader(await SkipToAsync("/report.md"));
        Assert.Matches($"/articles/{story.Id} .*It is not public now", await report.ReadToEndAsync());
        Assert.Null(await tar.GetNextEntryAsync());
        Assert.Equal("1", (await SendAsync(Site, "GET /api/export/status"))["overtaken"]);
        Assert.Equal(204, (await SendAsync(Site, "DELETE /api/media/" + large.Split('/')[2])).Status);

        async Task<Stream> SkipToAsync(string name)
        {
            var entry = await tar.GetNextEntryAsync();
            return entry!.Name.EndsWith(name) ? entry.DataStream! : await SkipToAsync(name);
        }
    }

    [Fact]
    public async Task Comments_that_readers_cannot_see_wait_for_moderation_and_rejected_ones_stay_behind()
    {
        await TestThread.ConfigureAsync(Site, new { preModerate = true });
        var thread = await TestThread.PublishAsync(Site);
        var member = await SignInAsync();
        await thread.WriteApprovedAsync(member, "Shown");
        await thread.WriteAsync(member, "Held");
        await thread.DecideAsync(await thread.WriteAsync(member, "Rejected"), "Reject", "Spam");

        Assert.Equal(["open", "Held 0", "Shown 1"], await ListAsync());
        await thread.SetModeAsync("Hidden");
        Assert.Equal(["closed", "Held 0", "Shown 0"], await ListAsync());

        async Task<string[]> ListAsync()
        {
            var post = (await DownloadAsync(Site)).FindPost(thread.Story)!;
            Assert.DoesNotContain(member.Email, post.Value);
            var comments = post.Elements(Wp + "comment")
                .Select(one =>
                    $"{one.Element(Wp + "comment_content")!.Value} {one.Element(Wp + "comment_approved")!.Value}"
                );
            return [post.Element(Wp + "comment_status")!.Value, .. comments.Order()];
        }
    }

    [Fact]
    public async Task No_redirect_starts_at_a_URL_that_WordPress_may_serve()
    {
        var formerUrls = "/2025/old-post/ /?p=11".Split();
        await new TestStory(Site).PostAsync(
            new
            {
                slug = "old-post",
                section = "Tides",
                formerUrls,
            }
        );
        foreach (var path in new[] { "legal/terms", "masthead" })
            await Site.CallAsync(
                201,
                "POST /api/site/pages",
                new
                {
                    path,
                    title = path,
                    body = "<p>Words</p>",
                }
            );
        const string Rules =
            "from,to,status\n/category/tides,/tides,301\n/feed,/feed.xml,301\n/terms,/legal/terms,301\n"
            + "/offer,\"https://shop.example/a,b\",302\n/blog/*,/tides,301\n";
        await Site.CallAsync(200, "POST /api/site/redirects/csv", Rules, type: "text/csv");

        var export = await DownloadAsync(Site);

        var safe = export.Read("old-urls.csv");
        Assert.All(["/2025/old-post/", "/category/tides", "/feed", "/terms", "/masthead"], url =>
            Assert.DoesNotContain($"\"{url}\",", safe)
        );
        Assert.All(["/?p=11", "/tides", "/feed.xml", "/legal/terms"], url => Assert.Contains($"\"{url}\",", safe));
        Assert.Contains("\"/offer\",\"https://shop.example/a,b\",0,302", safe);
        Assert.Contains("\"/2025/old-post/\",/?p=", export.Read("old-permalinks.csv"));
        Assert.Contains("/category/tides,/tides,301", export.Read("redirects.csv"));
        Assert.Contains("Redirect from `^/blog/", export.Read("report.md"));
    }

    [Fact]
    public async Task Posts_with_the_same_title_and_date_stay_apart_for_WordPress()
    {
        TestStory[] stories = [new(Site), new(Site), new(Site)];
        foreach (var (story, headline) in stories.Zip(["Letters", "LETTERS", "Letters to us"]))
            await story.PostAsync(new { headline, firstPublished = "2001-02-03T00:00:00Z" });

        var export = await DownloadAsync(Site);

        var times = stories.Select(story => export.FindPost(story)!.Element(Wp + "post_date_gmt")!.Value).ToList();
        Assert.Equal(["2001-02-03 00:00:00", "2001-02-03 00:00:01"], times[..2].Order());
        Assert.Equal("2001-02-03 00:00:00", times[2]);
    }

    [Fact]
    public async Task A_large_site_is_split_into_files_that_each_declare_what_their_posts_use()
    {
        var mediaId = (await SendAsync(Site, "POST /api/media", TestExport.GetPicture(3)))["id"]!;
        var stories = Enumerable.Range(0, 6).Select(_ => new TestStory(Site)).ToList();
        foreach (var story in stories)
            await story.PostAsync(
                new
                {
                    body = string.Concat(Enumerable.Repeat(story.Body, 500)),
                    section = "Long / Reads",
                    bylines = "Ines Weit".Split(','),
                    pictures = new[] { new { mediaId } },
                }
            );

        var export = await DownloadAsync(Site, "?partSize=1");

        Assert.InRange(export.Parts.Length, 3, 5);
        Assert.All(stories, story => Assert.NotNull(export.FindPost(story)));
        foreach (var part in export.Parts)
        {
            Assert.InRange(new FileInfo(part).Length, 1, 1_000_000);
            var file = XDocument.Load(part);
            var declared = file.Descendants()
                .Where(one => one.Name.LocalName is "category_nicename" or "tag_slug" or "author_login" or "post_id")
                .Select(one => one.Value);
            var used = file.Descendants()
                .Select(one =>
                    one.Name.LocalName switch
                    {
                        "category" => one.Attribute("nicename")?.Value,
                        "creator" or "category_parent" => one.Value,
                        "meta_key" when one.Value == "_thumbnail_id" => one.ElementsAfterSelf().First().Value,
                        _ => null,
                    }
                );
            Assert.Empty(used.Where(name => !string.IsNullOrEmpty(name)).Except(declared));
        }
        Assert.Equal(400, (await SendAsync(Site, "GET /api/export/wxr.tar?partSize=0")).Status);
    }

    [Fact]
    public async Task The_site_rejects_its_own_export_instead_of_doubling_its_articles()
    {
        await new TestStory(Site).PostAsync();
        var export = await DownloadAsync(Site);

        var id = await Site.UploadExportAsync(File.ReadAllText(export.Parts[0]));

        Assert.Contains("an export of this site", (await Site.WaitForImportAsync(id, "failed")).Error);
    }

    [Fact, Trait("level", "quick")]
    public async Task An_administrator_downloads_it_with_the_lists_and_the_audit_log_says_so()
    {
        var member = await SignInAsync();
        var path = $"/{Guid.NewGuid():N}";
        await SendAsync(Site, "POST /api/subscribers/suppress", new { email = member.Email, reason = "Blocked" });
        await SendAsync(Site, "POST /api/site/redirects", new { from = path, to = "/latest" });
        using var administrator = await OpenDeskAsync();

        using var response = await administrator.PostFormAsync("/newsroom/export/download", ("partSize", "8"));

        var export = await UnpackAsync(await response.Content.ReadAsStreamAsync());
        Assert.Contains(member.Email, export.Read("members.csv"));
        Assert.Contains(member.Email, export.Read("subscribers.csv"));
        Assert.Contains($"{path},/latest,301", export.Read("redirects.csv"));
        Assert.Contains("It ended on", await administrator.GetPageAsync("/newsroom/export"));
        Assert.Matches(
            $"{administrator.Name}.*Exported the site",
            ToWords(await administrator.GetPageAsync("/newsroom/audit"))
        );
    }

    [Fact]
    public async Task A_key_needs_the_scope_operate_and_is_audited_too()
    {
        var label = "mover" + Guid.NewGuid().ToString("N")[..8];
        var writer = await CreateKeyAsync(
            Site,
            new { scopes = "read write kill members subscribers comments".Split() }
        );
        var mover = await CreateKeyAsync(Site, new { label, scopes = "operate".Split() });

        Assert.Equal(403, (await SendAsync(Site, "GET /api/export/wxr.tar", null, writer)).Status);
        Assert.Equal(403, (await SendAsync(Site, "GET /api/export/status", null, writer)).Status);
        Assert.Equal(200, (await SendAsync(Site, "GET /api/export/wxr.tar", null, mover)).Status);

        await Site.SettleAsync();
        Assert.Matches(
            $"site.exported[^}}]*{label}|{label}[^}}]*site.exported",
            (await SendAsync(Site, "GET /api/audit")).Text
        );
    }

    private async Task<string> UploadDocumentAsync(string words)
    {
        var pdf = Encoding.ASCII.GetBytes($"%PDF-1.4\n{words}\n%%EOF");
        return new Uri(
            Site.Address,
            (await SendAsync(Site, "POST /api/media/documents?name=a.pdf", pdf))["url"]
        ).AbsolutePath;
    }
}
