using System.IO.Compression;
using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Imports;

/// <summary>Comments move in from WordPress and Disqus. The web server is an Audience that is down.</summary>
public sealed class CommentImportTests(OneProcessSite site)
    : WebServerTestBase(site.TestHostName),
        IClassFixture<OneProcessSite>
{
    private const string Closed = "<wp:comment_status>closed</wp:comment_status>";

    private readonly TestExport export = new("https://bell.example");

    [Fact, Trait("level", "quick")]
    public async Task Comments_come_with_their_posts_once_and_as_the_dry_run_says()
    {
        await SetAsync(new { enabled = false });
        var thread = Comment(1) + Comment(2, parent: 1) + Comment(3, parent: 2) + Comment(4, "0") + Comment(5, "spam");
        var file = export.WordPress(
            export.Post(1, "Regatta", more: thread),
            export.Post(2, "Private", status: "private", more: Comment(6)),
            export.Post(3, "About", type: "page", more: Comment(7)),
            export.Post(4, "Unfinished", status: "draft", more: Comment(8))
        );

        var (counts, report) = await ImportAsync(file, "include");

        Assert.Equal((5, 0, 1, 2), (counts.Added, counts.Known, counts.Held, counts.Unmatched));
        Assert.Equal(1, counts.Skipped["spam"]);
        Assert.Matches("lost: “About .*Static pages", report);
        Assert.Matches("lost: “Unfinished .*no article", report);
        Assert.Contains("/newsroom/comment-settings", report);
        Assert.DoesNotContain(export.Secret, report);
        await SetAsync(new { enabled = true });
        var id = await FindArticleAsync("Regatta");
        var comments = await ListCommentsAsync(id);
        Assert.Equal(["Text 1", "Text 2", "Text 3", "Text 4"], comments.Keys.Order());
        Assert.Equal("Text 2", (string?)comments["Text 3"]["parent"]!["text"]);
        Assert.True((bool)comments["Text 4"]["isQueued"]!);
        var rejection = new
        {
            ids = new[] { (string)comments["Text 2"]["id"]! },
            action = "Reject",
            reason = "Spam",
        };
        (await site.Operator.PostAsJsonAsync("/api/comments/decisions", rejection)).EnsureSuccessStatusCode();

        (counts, report) = await ImportAsync(file, "include");

        Assert.Equal((0, 5), (counts.Added, counts.Known));
        Assert.DoesNotContain("/newsroom/comment-settings", report);
        var page = await site.GetTextAsync($"/_comments/{id}");
        Assert.Equal([true, false, true, false], comments.Keys.Order().Select(page.Contains));
    }

    [Fact]
    public async Task A_site_that_has_moved_without_comments_gets_only_those_later()
    {
        await SetAsync(new { enabled = true });
        var first = await site.UploadExportAsync(export.WordPress(export.Post(1, "Regatta", more: Comment(1))));
        Assert.Null((await site.WaitForImportAsync(first)).Counts.Comments);
        Assert.Contains("Comments are not imported (1). To bring them", await site.ReadReportAsync(first));
        var id = await FindArticleAsync("Regatta");
        Assert.Empty(await ListCommentsAsync(id));
        var change = new { slug = "moved-" + export.Run };
        (await site.Operator.PatchAsJsonAsync($"/api/articles/{id}", change)).EnsureSuccessStatusCode();

        var (counts, report) = await ImportAsync(
            export.WordPress(export.Post(1, "Renamed", more: Comment(1)), export.Post(2, "Later", more: Comment(2))),
            "only"
        );

        Assert.Equal((1, 1), (counts.Added, counts.Unmatched));
        Assert.Contains("lost: “Later", report);
        Assert.Single(await ListCommentsAsync(id));
        Assert.Equal(["Regatta"], (await site.ListArticlesAsync(export, "published")).Keys);
    }

    [Fact]
    public async Task Closed_threads_stay_closed_on_a_site_that_never_closes_any()
    {
        await SetAsync(new { enabled = true, closeAfterDays = 0 });

        await ImportAsync(export.WordPress(export.Post(1, "Shut", more: Closed), export.Post(2, "Open")), "include");

        foreach (var (name, mode) in new[] { ("Shut", "Closed"), ("Open", "Open") })
        {
            var url = $"/api/comments/threads/{await FindArticleAsync(name)}";
            Assert.Equal(mode, (string?)(await site.Operator.GetFromJsonAsync<JsonNode>(url))!["mode"], true);
        }
    }

    [Fact]
    public async Task Threads_of_Disqus_follow_old_URLs_and_redirects_and_keep_their_article()
    {
        await SetAsync(new { enabled = true });
        await site.WaitForImportAsync(
            await site.UploadExportAsync(export.WordPress(export.Post(1, "Regatta"), export.Post(2, "Harbour")))
        );
        var regatta = await FindArticleAsync("Regatta");
        var harbour = await FindArticleAsync("Harbour");
        var older = $"/older/{export.Run}";
        var file = Disqus(export.GetPermalink(1) + "?utm_source=mail", older);

        var (counts, report) = await ImportAsync(file, "only");
        Assert.Equal((1, 1), (counts.Added, counts.Unmatched));
        Assert.Contains($"No article has or had the URL {older}.", report);

        var redirect = new { from = older, to = await site.WaitForPathAsync(harbour) };
        (await site.Operator.PostAsJsonAsync("/api/site/redirects", redirect)).EnsureSuccessStatusCode();
        await site.WaitForTargetAsync(older);
        (counts, _) = await ImportAsync(file, "only");
        Assert.Equal((1, 1, 0), (counts.Added, counts.Known, counts.Unmatched));

        (counts, _) = await ImportAsync(Disqus(older, export.GetPermalink(1)), "only");
        Assert.Equal((0, 2), (counts.Added, counts.Known));
        Assert.Equal(["Text 0"], (await ListCommentsAsync(regatta)).Keys);
        Assert.Equal(["Text 1"], (await ListCommentsAsync(harbour)).Keys);
    }

    [Fact]
    public async Task An_import_waits_while_Audience_is_down_and_is_rejected_without_it()
    {
        var configuration = ((HostedProgram)site.Server).Services.GetRequiredService<IConfiguration>();
        var audience = configuration["Services:Audience"];
        var file = export.WordPress(export.Post(1, "Regatta", more: Comment(1)));
        string id;
        try
        {
            configuration["Services:Audience"] = "";
            using var response = await site.Operator.PostAsync("/api/imports?comments=only", new StringContent(file));
            Assert.Equal(HttpStatusCode.Conflict, response.StatusCode);

            configuration["Services:Audience"] = GetAddress("");
            id = await site.UploadExportAsync(file, "?comments=include");
            var waiting = await WaitForOutageAsync(id);
            Assert.Equal(("running", null), (waiting.State, waiting.Counts.Comments));
        }
        finally
        {
            configuration["Services:Audience"] = audience;
        }

        Assert.Equal(1, (await site.WaitForImportAsync(id)).Counts.Comments!.Added);
    }

    [Theory]
    [InlineData("", "only comments")]
    [InlineData("yes", "give none, include or only")]
    public async Task A_file_of_Disqus_needs_the_option(string comments, string message)
    {
        using var response = await site.Operator.PostAsync(
            $"/api/imports?comments={comments}",
            new ByteArrayContent(Disqus("/a"))
        );

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(message, await response.Content.ReadAsStringAsync());
    }

    protected override Task RespondAsync(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        return Task.CompletedTask;
    }

    private Task<(ImportCommentCounts Counts, string Report)> ImportAsync(string file, string comments) =>
        ImportAsync(Encoding.UTF8.GetBytes(file), comments);

    // Every import must do what its dry run has said.
    private async Task<(ImportCommentCounts Counts, string Report)> ImportAsync(byte[] file, string comments)
    {
        using var response = await site.Operator.PostAsync(
            $"/api/imports?dryRun=true&comments={comments}",
            new ByteArrayContent(file)
        );
        var id = await TestSite.ReadAcceptedIdAsync(response);
        var forecast = (await site.WaitForImportAsync(id, "ready")).Counts.Comments!;
        (await site.Operator.PostAsync($"/api/imports/{id}/start", null)).EnsureSuccessStatusCode();
        var counts = (await site.WaitForImportAsync(id)).Counts.Comments!;
        Assert.Equal(forecast.Summarize(), counts.Summarize());
        return (counts, await site.ReadReportAsync(id));
    }

    // The site does not settle while a job waits.
    private async Task<ImportState> WaitForOutageAsync(string id)
    {
        using var limit = new CancellationTokenSource(TestSite.DefaultTimeout);
        while (true)
        {
            var job = await site.Operator.GetFromJsonAsync<ImportState>($"/api/imports/{id}", limit.Token);
            if (job!.Error is not null || job.Ended is not null)
                return job;
            await Task.Delay(50, limit.Token);
        }
    }

    private async Task SetAsync(object settings)
    {
        (await site.Operator.PatchAsJsonAsync("/api/comments/settings", settings)).EnsureSuccessStatusCode();
        await site.SettleAsync();
    }

    private async Task<string> FindArticleAsync(string name) =>
        (await site.ListArticlesAsync(export, "published"))[name];

    private async Task<Dictionary<string, JsonNode>> ListCommentsAsync(string articleId) =>
        (await site.Operator.GetFromJsonAsync<JsonNode>($"/api/comments?view=all&article={articleId}"))!["items"]!
            .AsArray()
            .ToDictionary(comment => (string)comment!["text"]!, comment => comment!);

    private string Comment(int id, string approved = "1", int parent = 0) =>
        $"""
            <wp:comment><wp:comment_id>{id}</wp:comment_id><wp:comment_parent>{parent}</wp:comment_parent>
            <wp:comment_author>Ada</wp:comment_author><wp:comment_approved>{approved}</wp:comment_approved>
            <wp:comment_author_email>{export.Secret}@post.example</wp:comment_author_email>
            <wp:comment_date_gmt>2012-05-05 08:0{id}:00</wp:comment_date_gmt>
            <wp:comment_content>Text {id}</wp:comment_content></wp:comment>
            """;

    /// <summary>A packed export with a thread of one comment at each path.</summary>
    private byte[] Disqus(params string[] paths)
    {
        var threads = paths.Select(
            (path, id) =>
                $"""
                    <thread dsq:id="{id}"><id/><forum>{export.Run}</forum><link>{export.Origin}{path}</link></thread>
                    <post dsq:id="{id}"><message><![CDATA[<p>Text {id}</p>]]></message><thread dsq:id="{id}"/></post>
                    """
        );
        using var packed = new MemoryStream();
        using (var writer = new StreamWriter(new GZipStream(packed, CompressionLevel.Fastest)))
            writer.Write($"<disqus xmlns:dsq=\"http://disqus.com/disqus-internals\">{string.Concat(threads)}</disqus>");
        return packed.ToArray();
    }
}
