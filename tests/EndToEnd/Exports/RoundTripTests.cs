using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Tests.EndToEnd.Comments;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Exports;

/// <summary>A site leaves with the command line, and arrives at an empty one.</summary>
public sealed class RoundTripTests(MemberSite site) : MemberTestBase(site), IClassFixture<MemberSite>
{
    private const string Tricky = "A [gallery] of <b> & “C++” ]]> 5 < 6 [private]x[/private] 🙂";
    private const string Text = "<p>A [gallery] of &lt;b&gt; &amp; “C++” ]]&gt; 5 &lt; 6 [private]x[/private] 🙂</p>";

    [Fact]
    public async Task An_empty_site_gets_the_same_public_text_dates_bylines_pictures_comments_and_URLs()
    {
        await TestThread.ConfigureAsync(Site, new { closeAfterDays = 0 });
        var plain = await PublishPlainAsync();
        var rich = await PublishRichAsync();
        var live = await PublishLiveAsync();
        var closed = await TestThread.PublishAsync(Site, new { restrictedTo = "paid" });
        var firstPath = await Site.WaitForPathAsync(plain.Story.Id);
        await plain.Story.SendAsync("PATCH", new { headline = Tricky });
        var member = await SignInAsync();
        var parent = await plain.WriteApprovedAsync(member, Tricky + "\n\nSecond paragraph", name: "Zoë & Co");
        await plain.WriteApprovedAsync(member, "A reply", parent, "Zoë & Co");
        await AddPagesAsync();
        var persian = await TestThread.PublishAsync(Site, new { language = "fa", body = "<p>پل</p><p>بندر</p>" });
        var flash = await TestThread.PublishAsync(
            Site,
            new
            {
                body = "",
                standfirst = "More soon.",
                section = "Flash",
            }
        );
        await Site.CallAsync(200, "PATCH /api/site/sections/flash", new { name = "Briefs" });
        await using var target = new OneProcessSite();
        await target.InitializeAsync();
        await TestThread.ConfigureAsync(target);

        var export = await MoveAsync(target);

        var moved = await FindAsync(target, firstPath);
        var original = await plain.Story.SendAsync("GET");
        string[] fields = ["headline", "standfirst", "body", "bylines", "section", "topics", "language", "metaTitle"];
        foreach (
            var field in fields.Concat(["firstPublished", "pictures.0.caption", "pictures.0.credit", "pictures.0.alt"])
        )
            Assert.Equal((field, original["article." + field] ?? "no such field"), (field, moved["article." + field]));
        Assert.Equal(ToSecond(original["article.updated"]), ToSecond(moved["article.updated"]));
        Assert.Equal(original["article.pictures.0.width"], moved["article.pictures.0.width"]);
        foreach (var path in new[] { original["path"]!, $"/articles/{plain.Story.Id}", "/2009/old/", "/?p=11" })
            Assert.Equal(moved["path"], await target.FollowAsync(path));
        var comments = await target.GetTextAsync("/_comments/" + moved["id"]);
        Assert.Equal(await plain.ListAsync(), TestThread.ListTexts(comments));
        Assert.Contains("Zoë &amp; Co", comments);
        await CheckRichAsync(target, rich);
        Assert.Contains(export.Items.Elements(), field => field.Value == "At dawn &amp; dusk (Lens)");
        var translated = await FindAsync(target, $"/articles/{persian.Story.Id}");
        Assert.Equal((await persian.Story.SendAsync("GET"))["article.body"], translated["article.body"]);
        Assert.Equal("More soon.", (await FindAsync(target, $"/articles/{flash.Story.Id}"))["article.standfirst"]);
        await target.CallAsync(200, "POST /api/site/redirects/csv", export.Read("redirects.csv"), type: "text/csv");
        Assert.Equal("/briefs", await target.WaitForTargetAsync("/flash"));
        Assert.Contains("Second half", (await FindAsync(target, $"/articles/{live.Id}"))["article.body"]);
        Assert.Null(await target.FollowAsync($"/articles/{closed.Story.Id}"));
        foreach (var path in new[] { "/paper", "/paper/team", "/legal/terms" })
            Assert.Contains($"Words of {path}", await target.GetTextAsync((await target.FollowAsync(path))!));
        Assert.Null(await target.FollowAsync("/unfinished"));
        Assert.NotNull(await target.FollowAsync("/harbour/ferries"));
        Assert.Contains(
            "\"/harbour/ferries/feed.xml\",/category/harbour/harbour-ferries/feed/,0,301",
            export.Read("old-urls.csv")
        );
        Assert.Equal(200, await GetStatusAsync(Site, "/harbour/ferries/feed.xml"));

        await plain.WriteApprovedAsync(member, "Late", name: "Zoë & Co");
        await MoveAsync(target);

        Assert.Equal(moved["version"]!, (await FindAsync(target, firstPath))["version"]!);
        comments = await target.GetTextAsync("/_comments/" + moved["id"]);
        Assert.Equal(await plain.ListAsync(), TestThread.ListTexts(comments));
    }

    [Fact]
    public async Task The_command_keeps_a_folder_with_files_and_its_default_output()
    {
        var thread = await TestThread.PublishAsync(Site);
        var folder = TestEnvironment.CreateFolder("export");
        var file = Path.Combine(folder, "articles.ndjson");

        Assert.Equal(0, (await CommandLine.RunAsync(Site, "export", file)).ExitCode);
        var (exitCode, output) = await CommandLine.RunAsync(Site, "export", "--format", "wxr", folder);

        Assert.Equal(2, exitCode);
        Assert.Contains("is not an empty folder", output);
        Assert.Contains(thread.Story.Id, File.ReadLines(file).Select(line => (string?)JsonNode.Parse(line)!["id"]));
    }

    private static long ToSecond(string? time) => DateTimeOffset.Parse(time!).ToUnixTimeSeconds();

    private static async Task<TestStory.Reply> FindAsync(TestSite site, string oldPath) =>
        await SendAsync(site, "GET /api/articles/" + (await site.WaitForTargetAsync(oldPath))[^16..]);

    private async Task CheckRichAsync(TestSite target, TestStory story)
    {
        var moved = await FindAsync(target, $"/articles/{story.Id}");
        var page = await target.GetTextAsync(moved["path"]!);
        string[] texts =
        [
            "Point one",
            "GENEVA",
            "Sponsored by Acme",
            "It was Tuesday.",
            "Inline (Lens)",
            "Extra (Agency)",
        ];
        Assert.All(texts, text => Assert.Contains(text, ToWords(page)));
        Assert.Matches("(?s)alt=\"In\".*>Agenda<", page);
        Assert.Matches("(?s)Before the clip.*<video.*After the clip", page);
        Assert.Equal(
            3,
            JsonNode.Parse(moved.Text)!["article"]!["pictures"]!.AsArray().Count(one => one!["mediaId"] is not null)
        );
        var files = ListFiles(page);
        Assert.Contains(files, file => file.EndsWith(".pdf"));
        foreach (var file in files)
            Assert.Equal((file, 200), (file, await GetStatusAsync(target, file)));
        foreach (var old in ListFiles((await Site.GetArticlePageAsync(story.Id))!))
            Assert.StartsWith("/media/", await target.WaitForTargetAsync(old));
        await target.ExpectAsync("404", $"/media/{new string('0', 32)}/320.jpg");
    }

    private static List<string> ListFiles(string page) =>
        [.. Regex.Matches(page, "(?:src|href)=\"[^\"]*(/media/[^\"#]+)").Select(match => match.Groups[1].Value)];

    private async Task<ExportFolder> MoveAsync(TestSite target)
    {
        await Site.SettleAsync();
        var folder = Path.Combine(TestEnvironment.CreateFolder("export"), "new");
        var exported = await CommandLine.RunAsync(Site, "export", "--format", "wxr", folder);
        Assert.True(exported.ExitCode == 0, exported.Output);
        var wxr = Path.Combine(folder, "wordpress");
        var imported = await CommandLine.RunAsync(target, "import", wxr, "--media", folder, "--comments", "include");
        Assert.True(imported.ExitCode == 0, imported.Output);
        Assert.DoesNotContain("missing:", imported.Output);
        Assert.DoesNotContain("The old URL /media/", imported.Output);
        await target.SettleAsync();
        return new(folder);
    }

    private async Task<TestStory.Reply> UploadPictureAsync(int number) =>
        await SendAsync(Site, "POST /api/media", TestExport.GetPicture(number));

    private async Task<TestThread> PublishPlainAsync() =>
        await TestThread.PublishAsync(
            Site,
            new
            {
                standfirst = Tricky,
                body = Text
                    + "<h2>Head</h2><pre>a\n\n  [b]</pre><ul><li>One<br>two</li></ul><p>https://example.org/</p>",
                bylines = new[] { "مریم احمدی", "Zoë O’Neil", "Zoe O’Neil", "Anonymous" },
                section = "Harbour / Ferries",
                topics = new[] { "C++", "C#", "Roads & Bridges", "پل" },
                firstPublished = "2019-03-31T00:30:00Z",
                metaTitle = "Ferries & fares",
                formerUrls = "/2009/old/ /?p=11".Split(),
                pictures = new[]
                {
                    new
                    {
                        mediaId = (await UploadPictureAsync(0))["id"],
                        caption = "At dawn & dusk",
                        credit = "Lens",
                        alt = "A ferry",
                    },
                },
            }
        );

    private async Task<TestStory> PublishRichAsync()
    {
        var inlineId = (await UploadPictureAsync(1))["id"];
        var inline = new Uri(Site.Address, $"/media/{inlineId}/320.jpg").AbsoluteUri;
        var clip = await TestRecording.UploadAsync(Site, "clip.webm");
        var pdf = Encoding.ASCII.GetBytes("%PDF-1.4\nAgenda\n%%EOF");
        var document = (await SendAsync(Site, "POST /api/media/documents?name=agenda.pdf", pdf))["url"];
        var body =
            $"<p>Before the clip</p><p><a href=\"{clip.Url}\">▶ Clip</a></p><p>After the clip</p>"
            + $"<figure><img src=\"{inline}\" alt=\"In\"></figure><p><a href=\"{document}\">Agenda</a></p>";
        object[] pictures =
        [
            new { mediaId = (await UploadPictureAsync(0))["id"], caption = "Another caption" },
            new
            {
                mediaId = inlineId,
                address = inline,
                caption = "Inline",
                credit = "Lens",
            },
            new
            {
                mediaId = (await UploadPictureAsync(2))["id"],
                caption = "Extra",
                credit = "Agency",
            },
        ];
        var thread = await TestThread.PublishAsync(
            Site,
            new
            {
                body,
                pictures,
                keyPoints = "Point one".Split(','),
                dateline = "GENEVA",
                sponsoredBy = "Acme",
            }
        );
        var note = new { kind = "Correction", text = "It was Tuesday." };
        Assert.InRange((await thread.Story.SendAsync("PATCH", new { notes = new[] { note } })).Status, 200, 202);
        return thread.Story;
    }

    private async Task<TestStory> PublishLiveAsync()
    {
        var thread = await TestThread.PublishAsync(Site, new { kind = "Live" });
        Assert.InRange((await thread.Story.SendAsync("POST /posts", new { body = "Second half" })).Status, 200, 202);
        return thread.Story;
    }

    private async Task AddPagesAsync()
    {
        foreach (var path in new[] { "paper/team", "paper", "legal/terms", "unfinished" })
        {
            var page = new
            {
                path,
                title = "Same title",
                body = $"<p>Words of /{path}</p>",
                isDraft = path == "unfinished",
            };
            Assert.Equal(201, (await SendAsync(Site, "POST /api/site/pages", page)).Status);
        }
    }
}
