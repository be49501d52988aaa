using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Pages that are open learn what has changed.</summary>
public abstract class LiveUpdateTests(TestSite site)
{
    private const int PageCount = 100;
    private static readonly DateTimeOffset OldArticle = new(2026, 5, 3, 8, 0, 0, TimeSpan.Zero);
    private readonly string guid = "live-" + Guid.NewGuid();

    [Fact]
    public async Task A_hundred_open_pages_are_notified_of_a_new_version()
    {
        var id = await site.PostArticleAsync(Article("Counting has begun"));
        await site.WaitForPathAsync(id);
        var open = await Task.WhenAll(Enumerable.Range(0, PageCount).Select(_ => OpenAsync($"article:{id},urgent")));
        try
        {
            var started = Stopwatch.GetTimestamp();
            Assert.Equal(id, await site.PostArticleAsync(Article("Counting has ended", 1)));
            var learned = await Task.WhenAll(
                open.Select(async page =>
                {
                    await ReadUntilAsync(page.Reader, "\"version\":2");
                    return Stopwatch.GetElapsedTime(started);
                })
            );
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"{site.Shape}: {PageCount} open pages learned of a new version within {learned.Max().TotalMilliseconds:0} ms of its posting, the first after {learned.Min().TotalMilliseconds:0} ms"
            );
        }
        finally
        {
            foreach (var page in open)
                page.Dispose();
        }
    }

    [Fact, Trait("level", "quick")]
    public async Task Open_lists_are_notified_of_new_and_withdrawn_articles()
    {
        using var home = await OpenAsync("home");
        using var section = await OpenAsync("section:live-section");
        var id = await site.PostArticleAsync(Article("Breaking", firstPublished: site.Now));
        foreach (var page in new[] { home, section })
            Assert.Contains("\"kind\":\"new\"", await ReadUntilAsync(page.Reader, id));
        var path = await site.WaitForPathAsync(id);
        Assert.Contains("Breaking", await site.GetTextAsync(path));
        using (await site.Operator.DeleteAsync($"/api/articles/{id}"))
            Assert.Contains(path, await ReadUntilAsync(home.Reader, "\"kind\":\"withdrawn\""));
        // A page that is opened a moment later also gets the event, because it may have been rendered before the
        // change.
        using var late = await OpenAsync("article:" + id);
        await ReadUntilAsync(late.Reader, "\"kind\":\"withdrawn\"");
    }

    [Fact]
    public async Task An_open_article_is_told_the_text_of_a_note()
    {
        var id = await site.PostArticleAsync(Article("Bridge with three piers"));
        await site.WaitForPathAsync(id);
        using var page = await OpenAsync("article:" + id);
        using var answer = await site.Operator.PostAsJsonAsync(
            $"/api/articles/{id}/notes",
            new { kind = "Correction", text = "The bridge has four piers. We had counted three." }
        );
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        Assert.Contains(
            id,
            await ReadUntilAsync(page.Reader, "\"note\":\"The bridge has four piers. We had counted three.\"")
        );
    }

    [Fact]
    public async Task Live_updates_are_never_buffered_and_reject_other_sites()
    {
        using var page = await OpenAsync("home");
        Assert.Equal("text/event-stream", page.Answer.Content.Headers.ContentType!.MediaType);
        Assert.True(page.Answer.Headers.CacheControl!.NoStore);
        Assert.Equal("no", page.Answer.Headers.GetValues("X-Accel-Buffering").Single());
        Assert.False(page.Answer.Headers.Contains("Access-Control-Allow-Origin"));
        Assert.Empty(page.Answer.Content.Headers.ContentEncoding);

        using var other = Request("home");
        other.Headers.Add("Sec-Fetch-Site", "cross-site");
        using var refused = await site.Reader.SendAsync(other);
        Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        using var none = Request("");
        using var bad = await site.Reader.SendAsync(none);
        Assert.Equal(HttpStatusCode.BadRequest, bad.StatusCode);
    }

    private object Article(string headline, int hour = 0, DateTimeOffset? firstPublished = null) =>
        new
        {
            guid,
            headline,
            section = "Live section",
            language = "en",
            body = "<p>x</p>",
            firstPublished = firstPublished ?? OldArticle,
            updated = firstPublished ?? OldArticle.AddHours(hour),
        };

    private static HttpRequestMessage Request(string topics)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, "/live?topics=" + Uri.EscapeDataString(topics));
        request.Headers.Accept.ParseAdd("text/event-stream");
        return request;
    }

    private async Task<LiveConnection> OpenAsync(string topics)
    {
        using var request = Request(topics);
        var answer = await site.Reader.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var reader = new StreamReader(await answer.Content.ReadAsStreamAsync());
        Assert.StartsWith("retry:", await reader.ReadLineAsync());
        return new LiveConnection(answer, reader);
    }

    private static async Task<string> ReadUntilAsync(StreamReader reader, string part)
    {
        using var patience = new CancellationTokenSource(TestSite.DefaultTimeout);
        while (await reader.ReadLineAsync(patience.Token) is { } line)
            if (line.Contains(part, StringComparison.Ordinal))
                return line;
        throw new EndOfStreamException($"The connection ended before {part} came.");
    }

    private sealed record LiveConnection(HttpResponseMessage Answer, StreamReader Reader) : IDisposable
    {
        public void Dispose()
        {
            Reader.Dispose();
            Answer.Dispose();
        }
    }
}
