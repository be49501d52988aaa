using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Recordings;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>Whatever refers to an article, a term, a table or a file follows it through every change.</summary>
public abstract class ReferenceTests(TestSite site)
{
    private const string Results =
        "<table><caption>Results</caption><tr><td>Harker<td>1,204<tr><td>Oyelaran<td>998</table>";
    private const string Times = "<table><caption>Declarations</caption><tr><td>North<td>02:10</table>";

    private readonly TestStory story = new(site);
    private readonly TestFront front = new(site);

    private string Word => story.Marker[..12];

    [Theory]
    [InlineData("rename")]
    [InlineData("move")]
    [InlineData("edit")]
    [InlineData("restriction")]
    [InlineData("deletion")]
    public async Task References_to_an_article_and_to_its_table_follow_a(string change)
    {
        await CallAsync("PATCH /api/site/settings", new { accounts = true });
        await story.PostAsync(new { headline = "Ten dead " + Word, body = story.Body + Results });
        var former = await site.WaitForPathAsync(story.Id);
        await front.PublishAsync(1);
        var chosen = new { source = "chosen", articleIds = new[] { story.Id } };
        var table = new
        {
            chosen.source,
            chosen.articleIds,
            table = 1,
        };
        await front.SendAsync("PUT /draft", new { blocks = new object[] { chosen, table } });
        await front.SendAsync("POST /launches");
        var lead = new TestFront(site);
        await lead.PublishAsync(1);
        await lead.LaunchAsync(new { articleId = story.Id });
        var related = await PublishAsync(new { relatedIds = new[] { story.Id } });
        var translation = await PublishAsync(
            new { language = "es", translationOf = new { id = story.Id, version = 1 } }
        );
        await CallAsync("POST /api/site/redirects", new { from = "/to-" + Word, to = former });
        string[] referrers = [front.State["path"]!, lead.State["path"]!, related, translation];
        foreach (var page in referrers)
            await site.ExpectTextAsync(page, former + '"');

        var patch = change switch
        {
            "rename" => (object)new { headline = "Ten hurt " + Word, slug = "ten-hurt" },
            "move" => new { section = "Moved " + Word },
            "edit" => new { body = story.Body + Times + Results.Replace("1,204", "1,240") },
            "restriction" => new { restrictedTo = "members" },
            _ => null,
        };
        await (
            patch is null
                ? CallAsync($"POST /api/articles/{story.Id}/kill", new { reason = "Wrong" })
                : CallAsync("PATCH /api/articles/" + story.Id, patch)
        );
        await site.SettleAsync();

        var path = patch is null ? null : await site.WaitForPathAsync(story.Id);
        Assert.Equal(change is "edit" or "restriction", path == former);
        foreach (var url in referrers)
        {
            var page = await ReadAsync(url);
            var links = page.QuerySelectorAll($":is(main a, link[hreflang])[href*='{story.Id}']")
                .Select(link => link.GetAttribute("href"));
            Assert.Equal(
                (url, path),
                (url, links.Select(link => new Uri(site.Address, link).AbsolutePath).Distinct().SingleOrDefault())
            );
            Assert.True(change is not ("rename" or "deletion") || !page.Body!.TextContent.Contains("Ten dead " + Word));
        }
        foreach (var url in new[] { former, "/to-" + Word, "/articles/" + story.Id })
            Assert.Equal(path is null ? "410" : "200 " + path, await FollowAsync(url));
        var figure = change switch
        {
            "edit" => "1,240",
            "restriction" or "deletion" => null,
            _ => "1,204",
        };
        Assert.Equal(figure, await ReadFigureAsync());
    }

    [Fact]
    public async Task A_table_block_stays_with_its_table_and_never_takes_another()
    {
        await story.PostAsync(new { body = Results });
        await story.ReadAsync();
        await front.PublishAsync(1);
        var table = new
        {
            source = "chosen",
            articleIds = new[] { story.Id },
            table = 1,
        };
        await front.SendAsync("PUT /draft", new { blocks = new[] { table } });
        await front.SendAsync("POST /launches");

        Assert.Equal("1,204", await WriteAsync(Times + Results));

        // A program that saves the front again sends the number that it knows.
        await front.SendAsync("PUT /draft", new { blocks = new object[] { table, new { source = "latest" } } });
        await front.SendAsync("POST /launches");
        Assert.Equal("1,204", await WriteAsync(Results.Replace("Results", "Final result") + Times));
        Assert.Null(await WriteAsync(Times));
        Assert.Null(await WriteAsync("<table><tr><td>Turnout<td>41 %</table>" + Times));
        Assert.Equal("1,204", await WriteAsync(Times + Results.Replace("Results", "Final result")));

        async Task<string?> WriteAsync(string body)
        {
            await story.SendAsync("PATCH", new { body });
            await site.SettleAsync();
            return await ReadFigureAsync();
        }
    }

    [Theory]
    [InlineData("section", false)]
    [InlineData("section", true)]
    [InlineData("topic", false)]
    [InlineData("topic", true)]
    [InlineData("author", false)]
    [InlineData("author", true)]
    public async Task References_to_a_term_follow_a_rename_or_a_merge(string kind, bool isMerged)
    {
        var (old, next) = ("old" + Word, "new" + Word);
        await story.PostAsync(
            new
            {
                section = old,
                topics = new[] { old },
                bylines = new[] { old },
            }
        );
        if (isMerged)
            await PublishAsync(
                new
                {
                    section = next,
                    topics = new[] { next },
                    bylines = new[] { next },
                }
            );
        await front.PublishAsync(1);
        await site.WaitForPathAsync(story.Id);
        await front.SendAsync("PUT /draft", new { blocks = new[] { new { source = kind, name = old } } });
        await front.SendAsync("POST /launches");
        var prefix = kind == "section" ? "/" : $"/{kind}s/";
        await CallAsync("POST /api/site/redirects", new { from = "/to-" + Word, to = prefix + old });
        if (kind == "section")
            await CallAsync(
                "POST /api/site/pages",
                new
                {
                    title = "Welcome",
                    path = old,
                    body = "<p>All about rowing.</p>",
                }
            );

        await (
            isMerged
                ? CallAsync($"POST /api/site/{kind}s/{old}/merge", new { into = next })
                : CallAsync($"PATCH /api/site/{kind}s/{old}", new { name = next })
        );
        await site.SettleAsync();

        await site.ExpectAsync($"301 {prefix}{next}", prefix + old);
        Assert.Equal($"200 {prefix}{next}", await FollowAsync("/to-" + Word));
        var list = await site.GetTextAsync(prefix + next);
        Assert.Contains(story.Id, list);
        Assert.Equal(kind == "section", list.Contains("All about rowing."));
        Assert.Contains($"href=\"{await site.WaitForPathAsync(story.Id)}\"", await front.GetPageAsync());
        Assert.Contains($"href=\"{prefix}{next}\"", await site.GetArticlePageAsync(story.Id));
        Assert.Null((await ReadAsync(front.State["path"]!)).QuerySelector($"main [href='{prefix}{old}']"));
    }

    [Fact]
    public async Task A_file_keeps_its_links_when_it_is_edited_and_leaves_pages_and_feeds_when_it_is_deleted()
    {
        var pdf = System.Text.Encoding.ASCII.GetBytes("%PDF-1.4 " + Word);
        var document = await CallAsync("POST /api/media/documents?name=declaration.pdf", pdf);
        // Equal files are one, and other tests upload this sample too.
        var video = await TestRecording.UploadAsync(
            site,
            [
                .. TestRecording.ReadSample("phone.mp4"),
                0,
                0,
                0,
                22,
                .. "free"u8,
                .. System.Text.Encoding.ASCII.GetBytes(story.Marker[..14]),
            ]
        );
        var links =
            $"<p>See <a href=\"{document["url"]}\">the declaration</a> too.</p>"
            + $"<p><a href=\"{document["url"]}\">Download</a></p>";
        await story.PostAsync(
            new
            {
                section = Word,
                body = story.Body + links,
                videos = new[] { new { address = video.Url } },
            }
        );
        var path = await site.WaitForPathAsync(story.Id);
        await CallAsync($"PATCH /api/media/{document["id"]}", new { caption = "The result" });
        Assert.Equal("200", await site.AskAsync(document["url"]!));
        string[] pages = [path, $"/{Word}/feed.xml", $"/{Word}/feed.json"];
        foreach (var page in pages)
        foreach (var id in new[] { document["id"]!, video.Id })
            await site.ExpectTextAsync(page, id);
        await site.ExpectTextAsync("/" + Word, "class=\"kind film\"");

        await CallAsync(
            "POST /api/site/pages",
            new
            {
                title = "Papers",
                path = "papers" + Word,
                body = links,
            }
        );
        var blog = await PublishAsync(new { kind = "Live" });
        await CallAsync($"POST /api/articles/{blog[^16..]}/posts", new { body = links });
        string[] others = ["/papers" + Word, blog];
        foreach (var page in others)
            await site.ExpectTextAsync(page, document["id"]!);

        await CallAsync("DELETE /api/recordings/" + document["id"]);
        await CallAsync("DELETE /api/recordings/" + video.Id);

        foreach (var page in pages)
        foreach (var id in new[] { document["id"]!, video.Id })
            await site.ExpectTextAsync(page, id, isThere: false);
        foreach (var page in others)
            await site.ExpectTextAsync(page, document["id"]!, isThere: false);
        var main = (await ReadAsync(path)).QuerySelector(".body")!.TextContent;
        Assert.Contains("See the declaration too.", main);
        Assert.DoesNotContain("Download", main);
        Assert.Null((await ReadAsync("/" + Word)).QuerySelector(".film"));
    }

    [Fact]
    public async Task A_translation_that_is_linked_later_is_linked_on_both_pages_but_hreflang_names_only_indexed_ones()
    {
        var original = await PublishAsync(new { });
        await story.PostAsync(new { language = "es" });
        var translation = await site.WaitForPathAsync(story.Id);
        await site.SettleAsync();

        await CallAsync(
            "PATCH /api/articles/" + story.Id,
            new { translationOf = new { id = original[^16..], version = 1 } }
        );

        await site.ExpectTextAsync(original, translation);
        await site.ExpectTextAsync(translation, original);
        Assert.Contains("es", await ListAlternatesAsync(original));
        foreach (
            var patch in new object[]
            {
                new { noIndex = true },
                new { noIndex = false, canonicalUrl = "https://other.example/a" },
            }
        )
        {
            await CallAsync("PATCH /api/articles/" + story.Id, patch);
            await site.SettleAsync();
            Assert.Empty(await ListAlternatesAsync(original));
            Assert.Empty(await ListAlternatesAsync(translation));
        }

        async Task<List<string?>> ListAlternatesAsync(string path) =>
            [
                .. (await ReadAsync(path))
                    .QuerySelectorAll("head link[hreflang]")
                    .Select(link => link.GetAttribute("hreflang")),
            ];
    }

    private async Task<string> PublishAsync(object fields) =>
        await site.WaitForPathAsync(await site.PostArticleAsync(new TestStory(site).Create(fields)));

    private async Task<TestStory.Reply> CallAsync(string line, object? body = null)
    {
        var reply = await ApiCall.SendAsync(site, line, body);
        Assert.True(reply.Status < 300, $"{line}: {reply.Text}");
        return reply;
    }

    private async Task<string> FollowAsync(string url) =>
        (await site.AskAsync(url)).Split(' ') switch
        {
            [_, var target] => await FollowAsync(target),
            ["200"] => "200 " + url,
            var status => status[0],
        };

    private async Task<string?> ReadFigureAsync() =>
        (await ParseAsync(await front.GetPageAsync())).QuerySelector(".front-table td + td")?.TextContent;

    private async Task<IDocument> ReadAsync(string path) => await ParseAsync(await site.GetTextAsync(path));

    private static async Task<IDocument> ParseAsync(string html) => await new HtmlParser().ParseDocumentAsync(html);
}
