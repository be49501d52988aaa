using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Pictures;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Posts of a live blog: added, changed and withdrawn by API, for readers and for open pages.</summary>
public abstract class LiveBlogTests(TestSite site)
{
    private readonly string guid = "blog-" + Guid.NewGuid();

    private Task<string> PostBlogAsync() =>
        site.PostArticleAsync(
            new
            {
                guid,
                kind = "Live",
                headline = "The storm as it happens",
                section = "News",
                language = "en",
                standfirst = "The strongest gusts are expected at eight.",
                body = "<p>Edda comes from the north-west.</p>",
            }
        );

    private async Task<(HttpStatusCode Status, JsonNode Post)> SendAsync(
        HttpMethod method,
        string path,
        object? content = null,
        string? tag = null
    )
    {
        using var request = new HttpRequestMessage(method, path);
        if (content is not null)
            request.Content = JsonContent.Create(content);
        if (tag is not null)
            request.Headers.TryAddWithoutValidation("If-Match", tag);
        using var answer = await site.Operator.SendAsync(request);
        return (answer.StatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync())!);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_post_reaches_the_page_and_open_pages_and_leaves_both()
    {
        var id = await PostBlogAsync();
        var posts = $"/api/articles/{id}/posts";
        // The first post follows its article at once.
        var (status, first) = await SendAsync(
            HttpMethod.Post,
            posts,
            new
            {
                guid = "one",
                headline = "Trams until seven",
                body = "<p onclick=x>The last tram.</p><script>x</script>",
            }
        );
        Assert.Equal((HttpStatusCode.Created, "<p>The last tram.</p>"), (status, (string)first["body"]!));
        var path = await site.WaitForPathAsync(id);
        await site.ExpectAsync("the post on the page", () => HasAsync(path, "Trams until seven"));

        using var open = await OpenAsync(id);
        var post = $"{posts}/{first["id"]}";
        (status, var second) = await SendAsync(HttpMethod.Patch, post, new { headline = "Trams until eight" }, "\"1\"");
        Assert.Equal((HttpStatusCode.OK, 2), (status, (int)second["revision"]!));
        Assert.Contains("Trams until eight", await ReadPostAsync(open, 2));
        Assert.Equal(
            HttpStatusCode.PreconditionFailed,
            (await SendAsync(HttpMethod.Patch, post, new { headline = "Too late" }, "\"1\"")).Status
        );
        // The same request again changes nothing.
        (status, second) = await SendAsync(
            HttpMethod.Post,
            posts,
            new { guid = "one", headline = "Trams until eight" }
        );
        Assert.Equal(HttpStatusCode.BadRequest, status);
        (status, second) = await SendAsync(
            HttpMethod.Post,
            posts,
            new
            {
                guid = "one",
                headline = "Trams until eight",
                body = "The last tram.",
            }
        );
        Assert.Equal((HttpStatusCode.OK, 2), (status, (int)second["revision"]!));

        Assert.Equal(HttpStatusCode.OK, (await SendAsync(HttpMethod.Delete, post)).Status);
        Assert.DoesNotContain("html", await ReadPostAsync(open, 3));
        // The gateway evicts before it tells open pages.
        Assert.False(await HasAsync(path, "Trams until"));
        using var gone = await site.Reader.GetAsync($"{path}/{first["id"]}");
        Assert.Equal(HttpStatusCode.Gone, gone.StatusCode);
        var list = (await SendAsync(HttpMethod.Get, posts)).Post["posts"]!.AsArray();
        Assert.Equal("Withdrawn", (string)Assert.Single(list)!["status"]!);
    }

    [Fact]
    public async Task A_newly_pinned_post_takes_the_place_of_the_one_before()
    {
        var id = await PostBlogAsync();
        var posts = $"/api/articles/{id}/posts";
        foreach (var word in new[] { "alpha", "bravo", "charlie" })
            await SendAsync(
                HttpMethod.Post,
                posts,
                new
                {
                    guid = word,
                    body = $"<p>{word}</p>",
                    isPinned = word != "charlie",
                }
            );
        var path = await site.WaitForPathAsync(id);
        await site.ExpectAsync("the pinned post above the newest one, and the others below", async () =>
        {
            var page = await site.GetTextAsync(path);
            int[] places = [.. new[] { "bravo", "charlie", "alpha" }.Select(word => page.IndexOf($"<p>{word}</p>"))];
            return places[0] > 0 && places[0] < places[1] && places[1] < places[2];
        });
    }

    [Fact]
    public async Task Posts_go_and_come_back_with_their_article_and_stay_when_it_ends()
    {
        var id = await PostBlogAsync();
        var posts = $"/api/articles/{id}/posts";
        await SendAsync(HttpMethod.Post, posts, new { guid = "one", body = "<p>A marked word: quagga.</p>" });
        var path = await site.WaitForPathAsync(id);
        await site.ExpectAsync("the post", () => HasAsync(path, "quagga"));
        await site.ExpectAsync("its word in search", async () => await CountHitsAsync("quagga") > 0);
        Assert.Contains("quagga", await site.Operator.GetStringAsync("/api/export"));

        using (await site.Operator.DeleteAsync($"/api/articles/{id}"))
            await site.ExpectAsync("the page without its article", async () => !await HasAsync(path, "quagga"));
        await site.ExpectAsync("search without its word", async () => await CountHitsAsync("quagga") == 0);
        Assert.Equal(HttpStatusCode.Conflict, (await SendAsync(HttpMethod.Post, posts, new { body = "More" })).Status);
        using (await site.Operator.PostAsync($"/api/articles/{id}/revive", null))
            await site.ExpectAsync("the revived page", () => HasAsync(path, "quagga"));

        await SendAsync(HttpMethod.Patch, $"/api/articles/{id}", new { liveEnded = site.Now });
        // The mark above the headline; articles beside it may be live.
        await site.ExpectAsync("the ended live blog", async () =>
            !await HasAsync(path, "<nav class=\"breadcrumb\" aria-label=\"You are here\"><b class=\"kind now\"")
        );
        Assert.True(await HasAsync(path, "quagga"));
        Assert.Equal(HttpStatusCode.Conflict, (await SendAsync(HttpMethod.Post, posts, new { body = "More" })).Status);
    }

    [Fact]
    public async Task A_killed_picture_leaves_its_post()
    {
        using var picture = new ByteArrayContent(SamplePictures.Jpeg(Random.Shared.Next(700, 1_400), 500));
        picture.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var uploaded = await site.Operator.PostAsync("/api/media", picture);
        var mediaId = JsonNode.Parse(await uploaded.Content.ReadAsStringAsync())!["id"]!.GetValue<string>();
        var id = await PostBlogAsync();
        var (status, post) = await SendAsync(
            HttpMethod.Post,
            $"/api/articles/{id}/posts",
            new { guid = "one", pictures = new[] { new { mediaId, alt = "A tram" } } }
        );
        Assert.True(status == HttpStatusCode.Created, post.ToJsonString());
        var path = await site.WaitForPathAsync(id);
        await site.ExpectAsync("the picture", () => HasAsync(path, $"/media/{mediaId}/"));
        using (await site.Operator.PostAsync($"/api/media/{mediaId}/kill", null))
            await site.ExpectAsync("the post without it", async () => !await HasAsync(path, mediaId));
        Assert.True(await HasAsync(path, $"id=\"post-{post["id"]}\""));
    }

    private async Task<int> CountHitsAsync(string word) =>
        (await site.SearchAsync("correct=no&q=" + word))["total"]!.GetValue<int>();

    private async Task<bool> HasAsync(string path, string text) =>
        (await site.GetTextAsync(path)).Contains(text, StringComparison.Ordinal);

    private async Task<StreamReader> OpenAsync(string id)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, $"/live?topics=article:{id}");
        request.Headers.Accept.ParseAdd("text/event-stream");
        var answer = await site.Reader.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        var reader = new StreamReader(await answer.Content.ReadAsStreamAsync());
        Assert.StartsWith("retry:", await reader.ReadLineAsync());
        return reader;
    }

    private static async Task<string> ReadPostAsync(StreamReader reader, int revision)
    {
        using var patience = new CancellationTokenSource(TestSite.DefaultTimeout);
        while (await reader.ReadLineAsync(patience.Token) is { } line)
            if (line.Contains($"\"revision\":{revision}", StringComparison.Ordinal))
                return line;
        throw new EndOfStreamException($"The connection ended before revision {revision} came.");
    }
}
