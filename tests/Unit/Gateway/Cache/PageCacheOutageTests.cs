using System.Net;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Cache;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Cache;

/// <summary>Responses while Rendering or the broker is down.</summary>
public sealed class PageCacheOutageTests : PageCacheTestBase
{
    [Fact]
    public async Task Cached_pages_of_any_age_are_served_while_rendering_is_down()
    {
        SetRenderedPage("one");
        await ReadPageAsync("/");
        Rendering.IsDown = true;
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        Cache.Evict(["home"], []);
        Assert.Equal(("one", CacheState.Stale), await ReadPageAsync("/"));
        Time.Advance(TimeSpan.FromDays(40));
        var stale = await GetPageAsync("/");
        Assert.Equal((CacheState.Stale, TimeSpan.FromDays(40)), (stale.State, stale.Age));
        Assert.Null((await GetPageAsync("/never-seen")).Page);
        Rendering.IsDown = false;
        SetRenderedPage("two");
        var asked = Rendering.Requests.Count;
        Time.Advance(TimeSpan.FromSeconds(3));
        // The first reader after the outage gets the old page at once and starts the refresh. The next one gets the new
        // page.
        var read = await ReadPageAsync("/");
        Assert.Equal(("one", CacheState.Stale), read);
        await TestWait.UntilAsync(async () =>
        {
            // An earlier request may still be running and fail. The gateway then asks again a moment later.
            if (Rendering.Requests.Count == asked)
                Time.Advance(TimeSpan.FromSeconds(1));
            read = await ReadPageAsync("/");
            return read.State != CacheState.Stale;
        });
        // A reader who arrives while the new page is being stored waits for it.
        Assert.Equal("two", read.Text);
        Assert.Equal(("two", CacheState.Hit), await ReadPageAsync("/"));
    }

    // A connection that nobody answers ends with an OperationCanceledException, although nobody cancelled it.
    [Fact]
    public async Task Pages_are_served_while_connections_to_rendering_time_out()
    {
        Rendering.Failure = () => new TaskCanceledException("No connection in time", new TimeoutException());
        SetRenderedPage("one");
        await ReadPageAsync("/");
        Rendering.IsDown = true;
        Cache.Evict(["home"], []);
        Assert.Equal(("one", CacheState.Stale), await ReadPageAsync("/"));
        Assert.Null((await GetPageAsync("/never-seen")).Page);
    }

    [Fact]
    public async Task Readers_of_cached_pages_do_not_wait_for_rendering_while_it_is_down()
    {
        SetRenderedPage("one");
        await ReadPageAsync("/");
        await ReadPageAsync("/b");
        Rendering.IsDown = true;
        Cache.Evict(["home"], []);
        await ReadPageAsync("/");
        var asked = Rendering.Requests.Count;
        for (var i = 0; i < 10; i++)
            Assert.Equal(("one", CacheState.Stale), await ReadPageAsync(i % 2 == 0 ? "/" : "/b"));
        Assert.Equal(asked, Rendering.Requests.Count);
        Time.Advance(TimeSpan.FromSeconds(2));
        await ReadPageAsync("/");
        Assert.Equal(asked + 1, Rendering.Requests.Count);
    }

    [Fact]
    public async Task A_stale_page_is_served_when_rendering_times_out()
    {
        SetRenderedPage("one");
        await ReadPageAsync("/");
        Cache.Evict(["home"], []);
        var hold = Rendering.HoldResponses();
        var waiting = ReadPageAsync("/");
        await hold.FirstRequest;
        Time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(("one", CacheState.Stale), await waiting);
    }

    [Theory]
    [InlineData(500)]
    [InlineData(503)]
    public async Task A_rendering_error_does_not_replace_a_cached_page(int status)
    {
        SetRenderedPage("one");
        await ReadPageAsync("/");
        Cache.Evict(["home"], []);
        SetRenderedPage("broken", "", status: (HttpStatusCode)status, cacheControl: "no-store");
        Assert.Equal(("one", CacheState.Stale), await ReadPageAsync("/"));
        Assert.Equal(("broken", CacheState.Pass), await ReadPageAsync("/other"));
    }

    [Fact]
    public async Task A_withdrawn_article_is_not_served_even_while_rendering_is_down()
    {
        SetRenderedPage("home with a", "home,article:a");
        await ReadPageAsync("/");
        SetRenderedPage("a", "article:a");
        await ReadPageAsync("/a");
        SetRenderedPage("b", "article:b");
        await ReadPageAsync("/b");
        Rendering.IsDown = true;
        Cache.Evict(["home", "feed", "article:a"], ["article:a"]);
        Assert.Null((await GetPageAsync("/")).Page);
        Assert.Null((await GetPageAsync("/a")).Page);
        Assert.Equal(("b", CacheState.Hit), await ReadPageAsync("/b"));

        Rendering.IsDown = false;
        SetRenderedPage("a again", "article:a");
        Assert.Equal(("a again", CacheState.Miss), await ReadPageAsync("/a"));
        Assert.Equal(("a again", CacheState.Hit), await ReadPageAsync("/a"));
    }

    [Fact]
    public async Task A_withdrawal_removes_the_articles_pages_from_memory_at_once()
    {
        SetRenderedPage(new string('x', 100_000), "article:a");
        await ReadPageAsync("/a");
        Assert.InRange(Cache.SizeBytes, 100_000, 200_000);
        Cache.Evict(["article:a"], ["article:a"]);
        Assert.Equal(0, Cache.SizeBytes);
    }

    [Fact]
    public async Task A_page_withdrawn_during_its_rendering_is_not_served()
    {
        SetRenderedPage("a", "article:a");
        var hold = Rendering.HoldResponses();
        var before = GetPageAsync("/a");
        await hold.FirstRequest;
        Cache.Evict(["article:a"], ["article:a"]);
        Rendering.IsDown = true;
        hold.Release();
        Assert.Null((await before).Page);
    }

    [Fact]
    public async Task An_expired_page_is_revalidated_by_ETag_and_stays_cached_if_unchanged()
    {
        SetRenderedPage("one", etag: "v1");
        await ReadPageAsync("/");
        Time.Advance(TimeSpan.FromMinutes(10) - TimeSpan.FromTicks(1));
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        Time.Advance(TimeSpan.FromTicks(1));
        // The old page is served once more during the refresh, because no event has evicted it.
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        await TestWait.UntilAsync(async () => (await GetPageAsync("/")).Age == TimeSpan.Zero);
        Assert.Equal(1, Rendering.NotModifiedCount);
        Time.Advance(TimeSpan.FromMinutes(20));
        Assert.Equal(("one", CacheState.Miss), await ReadPageAsync("/"));
        Assert.Equal(2, Rendering.NotModifiedCount);
    }

    [Fact]
    public async Task Pages_expire_after_five_seconds_without_the_broker()
    {
        SetRenderedPage("one", etag: "v1");
        await ReadPageAsync("/");
        Time.Advance(TimeSpan.FromSeconds(4));
        Cache.OnBusLost();
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
        Time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(("one", CacheState.Miss), await ReadPageAsync("/"));
        Assert.Equal(1, Rendering.NotModifiedCount);
        Time.Advance(TimeSpan.FromSeconds(5));
        SetRenderedPage("two", etag: "v2");
        Assert.Equal(("two", CacheState.Miss), await ReadPageAsync("/"));
    }

    [Fact]
    public async Task All_cached_pages_are_revalidated_when_the_broker_reconnects()
    {
        SetRenderedPage("one", etag: "v1");
        await ReadPageAsync("/");
        Cache.OnBusLost();
        Cache.OnBusRestored();
        Assert.Equal(("one", CacheState.Miss), await ReadPageAsync("/"));
        Assert.Equal(1, Rendering.NotModifiedCount);
        Time.Advance(TimeSpan.FromMinutes(9));
        Assert.Equal(("one", CacheState.Hit), await ReadPageAsync("/"));
    }

    [Fact]
    public async Task Pages_expire_after_five_seconds_before_the_first_broker_connection()
    {
        var early = CreateCache(new GatewayOptions());
        SetRenderedPage("one");
        await early.GetPageAsync("/", CancellationToken.None);
        Assert.Equal(CacheState.Hit, (await early.GetPageAsync("/", CancellationToken.None)).State);
        Time.Advance(TimeSpan.FromSeconds(5));
        Assert.Equal(CacheState.Miss, (await early.GetPageAsync("/", CancellationToken.None)).State);
    }

    [Fact]
    public async Task A_page_that_became_not_found_is_not_served_while_rendering_is_down()
    {
        SetRenderedPage("one");
        await ReadPageAsync("/x");
        Cache.Evict(["home"], []);
        SetRenderedPage("not here", "", status: HttpStatusCode.NotFound, cacheControl: "no-store");
        await ReadPageAsync("/x");
        Rendering.IsDown = true;
        Assert.Null((await GetPageAsync("/x")).Page);
    }

    [Fact]
    public async Task Requests_for_invented_addresses_are_limited_and_do_not_delay_cached_pages()
    {
        var cache = CreateCache(new GatewayOptions { RenderConcurrency = 3, RenderQueue = 2 });
        cache.OnBusRestored();
        SetRenderedPage("one");
        await cache.GetPageAsync("/", CancellationToken.None);
        cache.Evict(["home"], []);
        var hold = Rendering.HoldResponses();
        var made = Enumerable
            .Range(0, 100)
            .Select(number => cache.GetPageAsync($"/made-up/{number}", CancellationToken.None))
            .ToList();
        // Refused at once: all but those that are rendering or waiting.
        Assert.Equal(95, made.Count(get => get is { IsCompletedSuccessfully: true, Result.Page: null }));
        Assert.Equal(1 + 3, Rendering.Requests.Count);
        SetRenderedPage("two");
        var home = cache.GetPageAsync("/", CancellationToken.None);
        Assert.Equal(1 + 3 + 1, Rendering.Requests.Count);
        // The waiting ones are refused after a second.
        Time.Advance(TimeSpan.FromSeconds(1));
        hold.Release();
        Assert.Equal(CacheState.Miss, (await home).State);
        Assert.Equal(3, (await Task.WhenAll(made)).Count(served => served.Page is not null));
        Assert.Equal(CacheState.Hit, (await cache.GetPageAsync("/", CancellationToken.None)).State);
    }

    [Fact]
    public async Task A_supplement_is_no_read_and_its_outage_makes_no_other_page_stale()
    {
        SetRenderedPage("one");
        await ReadPageAsync("/");
        Rendering.Respond = _ => CreateThread(HttpStatusCode.OK);
        var thread = (await GetPageAsync("/_comments/a")).Page!;
        Assert.Equal(("article:a", null, false), (thread.MainArticle?.Tag, thread.ArticleId, thread.IsWebPage));

        Cache.Evict(["home", "comments:a"], []);
        Rendering.Respond = _ => CreateThread(HttpStatusCode.ServiceUnavailable);
        Assert.Equal(CacheState.Stale, (await GetPageAsync("/_comments/a")).State);
        SetRenderedPage("two");

        Assert.Equal(("two", CacheState.Miss), await ReadPageAsync("/"));

        static HttpResponseMessage CreateThread(HttpStatusCode status)
        {
            var response = FakeRendering.CreatePage("thread", status, "comments:a", about: "article:a=1");
            response.Headers.Add("Page-Supplement", "true");
            return response;
        }
    }
}
