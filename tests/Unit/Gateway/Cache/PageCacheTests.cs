using System.IO.Compression;
using System.Net;
using System.Text;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Cache;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cache;

/// <summary>Caching, eviction, and responses to readers who wait while a page changes.</summary>
public sealed class PageCacheTests : PageCacheTestBase
{
    [Fact]
    public async Task A_page_is_rendered_once_and_served_until_one_of_its_tags_changes()
    {
        SetRenderedPage("one", "home,article:a");
        Assert.Equal(("one", CacheState.Miss), await ReadPageAsync("/"));
        SetRenderedPage("two", "home,article:a");
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        Cache.Evict(["article:b", "section:x"], []);
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        Cache.Evict(["article:a"], []);
        Assert.Equal(("two", CacheState.Miss), await ReadPageAsync("/"));
        Assert.Equal(("two", CacheState.Hit), await ReadPageAsync("/"));
        Assert.Equal(2, Rendering.Requests.Count);
    }

    [Theory]
    [InlineData(200, "public, max-age=0, must-revalidate", true)]
    [InlineData(301, "public, max-age=0, must-revalidate", true)]
    [InlineData(410, "public", true)]
    [InlineData(302, "public", false)]
    [InlineData(404, "public", false)]
    [InlineData(200, "no-store", false)]
    [InlineData(200, "public, no-store", false)]
    [InlineData(200, "private", false)]
    public async Task Only_final_public_responses_are_cached(int status, string cacheControl, bool kept)
    {
        SetRenderedPage("x", status: (HttpStatusCode)status, cacheControl: cacheControl);
        Assert.Equal(kept ? CacheState.Miss : CacheState.Pass, (await ReadPageAsync("/x")).State);
        Assert.Equal(kept ? CacheState.Hit : CacheState.Pass, (await ReadPageAsync("/x")).State);
    }

    [Fact]
    public async Task A_hundred_concurrent_misses_render_once()
    {
        SetRenderedPage("one");
        var hold = Rendering.HoldResponses();
        var readers = Enumerable.Range(0, 100).Select(_ => ReadPageAsync("/")).ToList();
        await hold.FirstRequest;
        hold.Release();
        Assert.All(await Task.WhenAll(readers), read => Assert.Equal("one", read.Text));
        Assert.Single(Rendering.Requests);
    }

    [Fact]
    public async Task A_reader_who_misses_just_before_a_rendering_ends_starts_no_second_one()
    {
        SetRenderedPage("one");
        // The cache raises this event between its lookup and its decision to render.
        Cache.PageBecamePopular += _ => WaitForOtherReader("/");
        for (var reads = 0; reads < CacheEntry.PopularReads; reads++)
            await ReadPageAsync("/");
        Cache.Evict(["home"], []);
        SetRenderedPage("two");

        Assert.Equal("two", (await ReadPageAsync("/")).Text);
        Assert.Equal(2, Rendering.Requests.Count);
    }

    [Fact]
    public async Task A_page_that_changes_between_few_reads_never_becomes_popular()
    {
        SetRenderedPage("one");
        var popular = 0;
        Cache.PageBecamePopular += _ => popular++;
        for (var reads = 1; reads <= 300; reads++)
        {
            await ReadPageAsync("/");
            if (reads % 50 == 0)
                Cache.Evict(["home"], []);
        }
        Assert.Equal(0, popular);

        for (var reads = 0; reads < 300; reads++)
            await ReadPageAsync("/");
        Assert.Equal(1, popular);
    }

    [Fact]
    public async Task A_hundred_concurrent_requests_for_an_uncacheable_page_render_once()
    {
        var hold = Rendering.HoldResponses();
        var readers = Enumerable.Range(0, 100).Select(_ => ReadPageAsync("/missing")).ToList();
        await hold.FirstRequest;
        hold.Release();
        Assert.All(await Task.WhenAll(readers), read => Assert.Equal(("Nothing here", CacheState.Pass), read));
        Assert.Single(Rendering.Requests);
    }

    [Fact]
    public async Task A_cancelled_request_does_not_cancel_the_rendering_for_others()
    {
        SetRenderedPage("one");
        var hold = Rendering.HoldResponses();
        using var leaving = new CancellationTokenSource();
        var first = Cache.GetPageAsync("/", leaving.Token);
        var second = ReadPageAsync("/");
        await hold.FirstRequest;
        await leaving.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        hold.Release();
        Assert.Equal("one", (await second).Text);
        Assert.Single(Rendering.Requests);
    }

    [Fact]
    public async Task A_rendering_overtaken_by_a_change_is_neither_cached_nor_served()
    {
        SetRenderedPage("old");
        var hold = Rendering.HoldResponses();
        var before = ReadPageAsync("/");
        await hold.FirstRequest;
        SetRenderedPage("new");
        Cache.Evict(["home"], []);
        var after = ReadPageAsync("/");
        hold.Release();
        Assert.Equal("new", (await after).Text);
        // Rendered again, because the first response was already outdated.
        Assert.Equal("new", (await before).Text);
        Assert.Equal(("new", CacheState.Hit), await ReadPageAsync("/"));
        Assert.Equal(2, Rendering.Requests.Count);
    }

    [Fact]
    public async Task A_change_of_other_pages_during_a_rendering_causes_no_second_one()
    {
        SetRenderedPage("one");
        var hold = Rendering.HoldResponses();
        var before = ReadPageAsync("/");
        await hold.FirstRequest;
        Cache.Evict(["article:b"], []);
        var after = ReadPageAsync("/");
        hold.Release();
        Assert.Equal(("one", CacheState.Miss), await before);
        Assert.Equal("one", (await after).Text);
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        Assert.Single(Rendering.Requests);
    }

    [Fact]
    public async Task A_request_after_a_change_does_not_share_an_earlier_not_found_response()
    {
        var hold = Rendering.HoldResponses();
        var before = ReadPageAsync("/late");
        await hold.FirstRequest;
        SetRenderedPage("here", "section:late");
        Cache.Evict(["section:late"], []);
        var after = ReadPageAsync("/late");
        hold.Release();
        Assert.Equal("Nothing here", (await before).Text);
        Assert.Equal("here", (await after).Text);
        Assert.Equal(("here", CacheState.Hit), await ReadPageAsync("/late"));
    }

    [Theory]
    [InlineData(200)]
    [InlineData(301)]
    [InlineData(410)]
    public async Task A_newly_rendered_article_version_outdates_older_pages_before_its_event_arrives(int status)
    {
        var (version, old) = (1, "old");
        Rendering.Respond = target =>
            target == "/new"
                ? FakeRendering.CreatePage(
                    "new",
                    (HttpStatusCode)status,
                    "article:a",
                    about: "article:a=2",
                    cacheControl: status == 200 ? "public" : "no-store"
                )
                : FakeRendering.CreatePage(
                    old,
                    tags: target == "/list" ? "section:x,article:a"
                        : target == "/other" ? "article:b"
                        : "article:a",
                    about: target == "/" ? $"article:a={version}" : null
                );
        foreach (var target in new[] { "/", "/list", "/other" })
            Assert.Equal(("old", CacheState.Miss), await ReadPageAsync(target));
        (version, old) = (2, "moved");
        Assert.Equal(("old", CacheState.Hit), await ReadPageAsync("/"));
        Assert.Equal("new", (await ReadPageAsync("/new")).Text);
        Assert.Equal(("moved", CacheState.Miss), await ReadPageAsync("/"));
        Assert.Equal(("moved", CacheState.Miss), await ReadPageAsync("/list"));
        Assert.Equal(("old", CacheState.Hit), await ReadPageAsync("/other"));
        if (status == 200)
            Assert.Equal(("new", CacheState.Hit), await ReadPageAsync("/new"));
        foreach (var target in new[] { "/", "/list" })
            Assert.Equal(("moved", CacheState.Hit), await ReadPageAsync(target));
    }

    [Fact]
    public async Task A_page_that_changes_during_every_rendering_is_served_but_not_cached()
    {
        var rendered = 0;
        Rendering.Respond = _ =>
        {
            Cache.Evict(["home"], []);
            return FakeRendering.CreatePage($"{++rendered}", tags: "home");
        };
        Assert.Equal(("3", CacheState.Pass), await ReadPageAsync("/"));
        Assert.Equal(("6", CacheState.Pass), await ReadPageAsync("/"));
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(2, 3)]
    [InlineData(0, 3)]
    public async Task A_busy_list_that_a_kill_overtakes_is_rendered_again(int changes, int takedowns)
    {
        var rendered = 0;
        Rendering.Respond = _ =>
        {
            if (++rendered > changes + takedowns)
                return FakeRendering.CreatePage("without it", tags: "home");
            Cache.Evict(["article:a"], rendered > changes ? ["article:a"] : []);
            return FakeRendering.CreatePage("killed", tags: "article:a");
        };
        Assert.Equal(("without it", CacheState.Miss), await ReadPageAsync("/"));
    }

    [Fact]
    public async Task An_article_withdrawn_during_every_rendering_is_not_served()
    {
        Rendering.Respond = _ =>
        {
            Cache.Evict(["article:a"], ["article:a"]);
            return FakeRendering.CreatePage("killed", tags: "article:a");
        };
        Assert.Null((await GetPageAsync("/a")).Page);
    }

    [Fact]
    public async Task The_cache_never_exceeds_its_memory_limit()
    {
        var small = CreateCache(new GatewayOptions { CacheMegabytes = 1 });
        SetRenderedPage(new string('x', 50_000));
        for (var i = 0; i < 200; i++)
        {
            await small.GetPageAsync("/" + i, CancellationToken.None);
            Assert.InRange(small.SizeBytes, 0, 1024 * 1024);
        }
    }

    [Fact]
    public async Task Each_compressed_form_is_created_once_and_holds_the_same_page()
    {
        SetRenderedPage(string.Concat(Enumerable.Repeat("<p>compress me</p>", 100)));
        var page = (await GetPageAsync("/")).Page!;
        var (brotli, gzip) = (ContentCoding.Brotli, ContentCoding.Gzip);
        var first = page.GetBody(ref brotli);
        Assert.InRange(first.Length, 1, 200);
        Assert.True(first.Equals(page.GetBody(ref brotli)));
        using var plain = new StreamReader(
            new GZipStream(new MemoryStream(page.GetBody(ref gzip).ToArray()), CompressionMode.Decompress)
        );
        Assert.Contains("compress me", await plain.ReadToEndAsync());
        Assert.Equal((ContentCoding.Brotli, ContentCoding.Gzip), (brotli, gzip));
    }

    [Theory]
    [InlineData(nameof(ContentCoding.Gzip))]
    [InlineData(nameof(ContentCoding.Brotli))]
    public async Task A_client_without_compression_gets_the_cached_compressed_page_decompressed(string kept)
    {
        var text = string.Concat(Enumerable.Range(0, 10_000).Select(number => $"<p>{number}</p>"));
        SetRenderedPage(text);
        var page = (await GetPageAsync("/")).Page!;
        var (coding, other, plain) = (
            Enum.Parse<ContentCoding>(kept),
            kept == nameof(ContentCoding.Gzip) ? ContentCoding.Brotli : ContentCoding.Gzip,
            ContentCoding.Identity
        );
        Assert.InRange(page.GetBody(ref coding).Length, 1, text.Length / 3);
        Assert.Equal(text, Encoding.UTF8.GetString(page.GetBody(ref plain).Span));
        Assert.InRange(page.GetBody(ref other).Length, 1, text.Length / 3);
        Assert.Equal(text, Encoding.UTF8.GetString(page.GetBody(ref plain).Span));
        Assert.Equal(ContentCoding.Identity, plain);
    }

    private void WaitForOtherReader(string target) =>
        Assert.True(Task.Run(() => ReadPageAsync(target)).Wait(TimeSpan.FromSeconds(30)), "The other reader hangs.");
}
