using System.Text.Json;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>Checks the script's functions for readers, and that pages are complete without it.</summary>
public sealed class ReaderScriptTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestSite site = browser.Site;

    [Fact]
    public async Task Open_pages_show_breaking_news_and_corrections()
    {
        var first = await PostArticleAsync("Quiet morning at the harbour");
        var home = await browser.OpenAsync("/");
        var story = await browser.OpenAsync(first.Path, 360);
        await WaitForLiveConnectionAsync(home);
        await WaitForLiveConnectionAsync(story);

        var headline = "Harbour closed by a storm";
        var breaking = await PostArticleAsync(headline, urgency: 1);
        var notice = home.Locator(".live[role=status] a").First;
        await Assertions.Expect(notice).ToHaveTextAsync(headline);
        // The notice is above the page, so nothing in the page moves.
        Assert.Equal(
            "fixed",
            await home.Locator(".live").EvaluateAsync<string>("element => getComputedStyle(element).position")
        );
        await notice.ClickAndWaitAsync();
        Assert.Equal(headline, (await home.Locator("h1").InnerTextAsync()).Trim());
        Assert.EndsWith(breaking.Path, home.Url);

        await site.PostArticleAsync(CreateArticle("Quiet morning at the harbour", 1, "Words, and more."));
        await Assertions.Expect(story.Locator(".live p").First).ToContainTextAsync("Updated:");
        await story.Locator(".live button").First.ClickAndWaitAsync();
        await Assertions.Expect(story.Locator(".live p")).ToHaveCountAsync(0);
        await CloseAsync(home, story);
    }

    [Fact]
    public async Task Pages_read_before_are_listed_and_readable_offline()
    {
        var kept = await PostArticleAsync("Kept for the train");
        var other = await PostArticleAsync("Never opened");
        var page = await browser.OpenAsync(kept.Path, 360);
        // WaitForFunction does not wait for promises.
        await browser.Site.ExpectAsync("the page and the list to be kept", () =>
            page.EvaluateAsync<bool>(
                "async path => !!(await caches.match(path)) && !!(await caches.match('/offline.en.html'))",
                kept.Path
            )
        );
        await page.ReloadAsync();
        await page.WaitForFunctionAsync("() => !!navigator.serviceWorker.controller");
        await page.Context.SetOfflineAsync(true);
        await page.ReloadAsync();
        Assert.Equal("Kept for the train", (await page.Locator("h1").InnerTextAsync()).Trim());
        await Assertions.Expect(page.Locator(".live p").First).ToContainTextAsync("No connection.");

        await page.GotoAsync(other.Path);
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("You are offline");
        await page.Locator("[data-list] a", new() { HasText = "Kept for the train" }).ClickAndWaitAsync();
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("Kept for the train");

        await page.Context.SetOfflineAsync(false);
        // With a connection, the stored list is not shown.
        await site.PostArticleAsync(CreateArticle("Kept for the train", 2, "The new text."));
        await browser.Site.ExpectAsync("the new text", async () =>
            (await site.GetTextAsync(kept.Path)).Contains("The new text.", StringComparison.Ordinal)
        );
        await page.ReloadAsync();
        await Assertions.Expect(page.Locator(".body")).ToContainTextAsync("The new text.");
        await CloseAsync(page);
    }

    [Fact]
    public async Task Pictures_cannot_cost_a_saved_page_its_stylesheet()
    {
        var article = await PostArticleAsync("Styled in the tunnel");
        var page = await browser.OpenAsync(article.Path, 360);
        await page.WaitForFunctionAsync("() => !!navigator.serviceWorker.controller");
        await browser.Site.ExpectAsync("the page to be kept", () =>
            page.EvaluateAsync<bool>("async path => !!(await caches.match(path))", article.Path)
        );
        await browser.Site.ExpectAsync("the stylesheet to be kept", () =>
            page.EvaluateAsync<bool>("async () => (await (await caches.open('styles-1')).keys()).length > 0")
        );
        // As after many pictures, and after the browser has emptied its own cache.
        await page.EvaluateAsync("() => caches.delete('files-1')");
        await (await page.Context.NewCDPSessionAsync(page)).SendAsync("Network.clearBrowserCache");
        await page.Context.SetOfflineAsync(true);
        await page.ReloadAsync();
        await Assertions.Expect(page.Locator(".body")).ToHaveCSSAsync("font-size", "19px");
        await CloseAsync(page);
    }

    [Fact]
    public async Task A_saved_page_whose_new_stylesheet_never_arrived_uses_the_last_one()
    {
        var article = await PostArticleAsync("Redesigned in the tunnel");
        var page = await browser.OpenAsync(article.Path, 360);
        await browser.Site.ExpectAsync("the page and its stylesheet to be kept", () =>
            page.EvaluateAsync<bool>(
                "async path => !!(await caches.match(path)) && !!(await (await caches.open('styles-1')).keys())[0]",
                article.Path
            )
        );
        await page.Context.SetOfflineAsync(true);
        await page.EvaluateAsync(
            """
            async path => {
              const pages = await caches.open('pages-1');
              const kept = await pages.match(path);
              const html = (await kept.text()).replace('/assets/site-0', '/assets/site-1');
              await pages.put(path, new Response(html, kept));
            }
            """,
            article.Path
        );
        await page.ReloadAsync();
        await Assertions.Expect(page.Locator("link[href^='/assets/site-1']")).ToHaveCountAsync(1);
        await Assertions.Expect(page.Locator(".body")).ToHaveCSSAsync("font-size", "19px");
        await CloseAsync(page);
    }

    [Fact]
    public async Task The_worker_leaves_private_pages_and_their_pictures_alone()
    {
        var page = await browser.OpenAsync((await PostArticleAsync("Read before work")).Path);
        await page.WaitForFunctionAsync("() => !!navigator.serviceWorker.controller");
        Assert.True((await page.ReloadAsync())!.FromServiceWorker);
        foreach (var path in (string[])["/api/openapi.json", "/ops", "/newsroom"])
            Assert.False((await page.GotoAsync(path))!.FromServiceWorker, path);

        const string Load = "async url => { const image = new Image(); image.src = url; await image.decode(); }";
        const string IsStored = "async url => !!(await caches.match(url, { ignoreVary: true }))";
        await page.EvaluateAsync(Load, "/favicon.ico?draft");
        await page.GotoAsync("/");
        await page.EvaluateAsync(Load, "/favicon.ico?public");
        await browser.Site.ExpectAsync("the public picture", () =>
            page.EvaluateAsync<bool>(IsStored, "/favicon.ico?public")
        );
        Assert.False(await page.EvaluateAsync<bool>(IsStored, "/favicon.ico?draft"));
        await CloseAsync(page);
    }

    [Fact]
    public async Task Saved_articles_are_listed_and_readable_offline_until_they_are_taken_off_the_list()
    {
        var article = await PostArticleAsync("Saved for the island");
        var page = await browser.OpenAsync(article.Path, 360);
        await page.WaitForFunctionAsync("() => navigator.serviceWorker.ready.then(() => true)");
        var save = page.Locator("[data-save]");
        await save.ClickAndWaitAsync();
        await Assertions.Expect(save).ToHaveAttributeAsync("aria-pressed", "true");
        await browser.Site.ExpectAsync("the list to be saved with it", () =>
            page.EvaluateAsync<bool>("async () => !!(await caches.match('/saved'))")
        );
        // As after reading fifty other pages.
        await page.EvaluateAsync("() => caches.delete('pages-1')");
        await page.ReloadAsync();
        await page.WaitForFunctionAsync("() => !!navigator.serviceWorker.controller");
        await page.EvaluateAsync("() => caches.delete('pages-1')");
        await page.Context.SetOfflineAsync(true);
        await page.GotoAsync("/saved");
        await page.Locator("[data-list] a", new() { HasText = "Saved for the island" }).ClickAndWaitAsync();
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("Saved for the island");
        await page.Context.SetOfflineAsync(false);

        await page.Locator("[data-save]").ClickAndWaitAsync();
        await Assertions.Expect(page.Locator("[data-save]")).ToHaveAttributeAsync("aria-pressed", "false");
        await page.GotoAsync("/saved");
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync("Saved articles");
        await Assertions.Expect(page.Locator("[data-list] a")).ToHaveCountAsync(0);
        await CloseAsync(page);
    }

    [Fact]
    public async Task Frames_of_other_sites_are_loaded_when_the_reader_asks()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "frames",
                headline = "Filmed from the harbour wall",
                section = "Reading",
                language = "en",
                body = "<p>See for yourself.</p>"
                    + "<iframe src='https://www.youtube.com/embed/abc' title='The film'></iframe>"
                    + "<blockquote class='twitter-tweet'><p>There it goes.</p>"
                    + "— A (@a) <a href='https://twitter.com/a/status/20'>May 3</a></blockquote>",
            }
        );
        var path = await site.WaitForPathAsync(id);
        var page = await browser.OpenAsync("/", 390);
        var foreign = new List<string>();
        await page.Context.RouteAsync(
            url => !url.StartsWith(site.Address.ToString(), StringComparison.Ordinal),
            async route =>
            {
                foreign.Add(route.Request.Url);
                await route.FulfillAsync(new() { ContentType = "text/html", Body = "<p>Their player.</p>" });
            }
        );
        await page.GotoAsync(path, new() { WaitUntil = WaitUntilState.NetworkIdle });
        Assert.Empty(foreign);
        Assert.Empty(await page.FindViolationsAsync());
        await page.GetByText("Load from YouTube").ClickAndWaitAsync();
        await Assertions
            .Expect(page.FrameLocator("iframe[title=YouTube]").Locator("p"))
            .ToHaveTextAsync("Their player.");
        await page.GetByText("Load from X").ClickAndWaitAsync();
        await Assertions.Expect(page.FrameLocator("iframe[title=X]").Locator("p")).ToHaveTextAsync("Their player.");
        Assert.Equal(
            [
                "https://www.youtube-nocookie.com/embed/abc",
                "https://platform.twitter.com/embed/Tweet.html?dnt=true&id=20",
            ],
            foreign
        );
        // The page's policy allows no other frames.
        var violated = page.EvaluateAsync<string>(
            """
            () => new Promise(resolve => {
              document.addEventListener('securitypolicyviolation', event => resolve(event.effectiveDirective));
              const frame = document.createElement('iframe');
              frame.src = 'https://other.example/';
              document.body.append(frame);
            })
            """
        );
        Assert.Equal(
            "frame-src",
            await violated.WaitAsync(TestSite.DefaultTimeout, TestContext.Current.CancellationToken)
        );
        Assert.Equal(2, foreign.Count);
        await CloseAsync(page);

        var plain = await browser.OpenAsync(path, 390, javaScript: false);
        Assert.Equal(
            "https://www.youtube.com/watch?v=abc",
            await plain.GetByText("The film").GetAttributeAsync("href")
        );
        Assert.False(await plain.GetByText("Load from YouTube").IsVisibleAsync());
        await CloseAsync(plain);
    }

    [Fact]
    public async Task A_page_on_a_mirror_shares_its_own_URL_or_the_main_one()
    {
        var article = await PostArticleAsync("Shared by its main address");
        await browser.Site.ExpectAsync("the mirror on the page", async () =>
            (await site.GetTextAsync(article.Path)).Contains(site.Mirror.Authority, StringComparison.Ordinal)
        );
        var page = await browser.OpenAsync("/");
        await page.Context.AddInitScriptAsync(
            "navigator.canShare = () => true; navigator.share = what => { window.shared = what; return Promise.resolve(); };"
        );
        await page.GotoAsync(site.Mirror + article.Path[1..]);
        var main = site.Address.ToString().TrimEnd('/') + article.Path;
        Assert.Equal(main, await page.Locator("link[rel=canonical]").GetAttributeAsync("href"));
        await page.Locator("details.share summary").ClickAndWaitAsync();
        await page.Locator("[data-share-sheet]").ClickAndWaitAsync();
        Assert.Equal(site.Mirror + article.Path[1..], await page.EvaluateAsync<string>("shared.url"));
        await page.Locator("[data-share-mirror]").UncheckAsync();
        await page.Locator("[data-share-sheet]").ClickAndWaitAsync();
        Assert.Equal(main, (await page.EvaluateAsync<JsonElement>("shared")).GetProperty("url").GetString());
        // In the reader's zone, and how long ago.
        Assert.Contains("ago", await page.Locator("article.story time[data-exact]").First.InnerTextAsync());
        await CloseAsync(page);

        var plain = await browser.OpenAsync(article.Path, 360, javaScript: false);
        await plain.Locator($".mirrors a[href^='{site.Mirror}']").ClickAndWaitAsync();
        Assert.StartsWith(site.Mirror.ToString(), plain.Url);
        Assert.Equal("Shared by its main address", (await plain.Locator("h1").InnerTextAsync()).Trim());
        Assert.Contains("UTC", await plain.Locator("article.story time").First.InnerTextAsync());
        await plain.Locator("details.share summary").ClickAndWaitAsync();
        Assert.True(await plain.Locator("details.share a[href^='mailto:']").IsVisibleAsync());
        Assert.False(await plain.Locator("[data-share-sheet]").IsVisibleAsync());
        await CloseAsync(plain);
    }

    [Fact]
    public async Task New_stories_are_counted_in_one_bar_and_inserted_on_request()
    {
        var home = await browser.OpenAsync("/", 390);
        await WaitForLiveConnectionAsync(home);
        // Archived articles are no news.
        await site.PostArticleAsync(
            new
            {
                guid = "archive",
                headline = "Harbour opened by the queen",
                section = "Reading",
                language = "en",
                body = "<p>Long ago.</p>",
                firstPublished = "1998-06-01T08:00:00Z",
            }
        );
        await PostArticleAsync("First of two new stories");
        await PostArticleAsync("Second of two new stories");
        var bar = home.Locator(".live p");
        await Assertions.Expect(bar).ToContainTextAsync("New stories: 2");
        await Assertions.Expect(bar).ToHaveCountAsync(1);
        Assert.InRange((await bar.BoundingBoxAsync())!.Height, 1, 48);
        await bar.GetByText("Show").ClickAndWaitAsync();
        await Assertions.Expect(home.Locator("main")).ToContainTextAsync("Second of two new stories");
        await Assertions.Expect(bar).ToHaveCountAsync(0);
        await CloseAsync(home);
    }

    [Fact]
    public async Task A_page_that_missed_events_does_not_count_an_imported_archive_as_new()
    {
        await PostAsync("Tide of yesterday", hoursAgo: 24);
        var page = await browser.OpenAsync("/offline.en.html");
        var connection = new TaskCompletionSource<IRoute>(TaskCreationOptions.RunContinuationsAsynchronously);
        await page.Context.RouteAsync("**/live?**", route => connection.TrySetResult(route));
        await page.GotoAsync("/topics/missed-tides");
        await PostAsync("Tide of last year", hoursAgo: 9_000);
        await PostAsync("Tide of this morning", hoursAgo: 1);
        await PostAsync("Tide of this minute", hoursAgo: 0);

        var events = await connection.Task.WaitAsync(TestSite.DefaultTimeout);
        await events.FulfillAsync(new() { ContentType = "text/event-stream", Body = "event: sync\ndata: {}\n\n" });
        await Assertions.Expect(page.Locator(".live p")).ToContainTextAsync("New stories: 2");
        await CloseAsync(page);

        async Task PostAsync(string headline, int hoursAgo)
        {
            var id = await site.PostArticleAsync(
                new
                {
                    guid = headline,
                    headline,
                    section = "Reading",
                    language = "en",
                    topics = new[] { "missed tides" },
                    body = $"<p>{headline}.</p>",
                    firstPublished = DateTimeOffset.UtcNow.AddHours(-hoursAgo),
                }
            );
            await browser.Site.ExpectAsync("the article in its list", async () =>
                (await site.GetTextAsync("/topics/missed-tides")).Contains(id, StringComparison.Ordinal)
            );
        }
    }

    [Fact]
    public async Task Times_in_the_text_of_an_article_stay_as_the_newsroom_wrote_them()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "times",
                headline = "Polls close tonight",
                section = "Reading",
                language = "en",
                body = $"<p>Polls close at <time datetime=\"{DateTimeOffset.UtcNow.AddHours(-2):yyyy-MM-dd'T'HH:mm:ss'Z'}\">8 pm</time> tonight; the treaty was signed <time datetime=\"{DateTimeOffset.UtcNow.AddDays(-3):yyyy-MM-dd}\">last Saturday</time>.</p>",
            }
        );
        var page = await browser.OpenAsync(await site.WaitForPathAsync(id));
        // By now the script has changed the article's own time.
        await Assertions.Expect(page.Locator(".about time").First).ToContainTextAsync("·");
        Assert.Equal(
            "Polls close at 8 pm tonight; the treaty was signed last Saturday.",
            (await page.Locator(".body").InnerTextAsync()).Trim()
        );
        await CloseAsync(page);
    }

    private static object CreateArticle(
        string headline,
        int version = 0,
        string text = "Words.",
        int? urgency = null
    ) =>
        new
        {
            guid = headline,
            headline,
            section = "Reading",
            language = "en",
            body = $"<p>{text}</p>",
            urgency,
            firstPublished = DateTimeOffset.UtcNow.AddHours(-1),
            updated = DateTimeOffset.UtcNow.AddMinutes(version - 30),
        };

    private async Task<(string Id, string Path)> PostArticleAsync(
        string headline,
        int? urgency = null,
        string text = "Words."
    )
    {
        var id = await site.PostArticleAsync(CreateArticle(headline, text: text, urgency: urgency));
        var path = await site.WaitForPathAsync(id);
        await browser.Site.ExpectAsync("its page", async () =>
            (await site.GetTextAsync(path)).Contains(headline, StringComparison.Ordinal)
        );
        return (id, path);
    }

    // The page is subscribed once the first bytes have arrived, which opens the event source.
    private static Task WaitForLiveConnectionAsync(IPage page) =>
        page.WaitForFunctionAsync(
            "() => performance.getEntriesByType('resource').some(entry => entry.name.includes('/live?')) || new Promise(done => { const own = new EventSource('/live?topics=home'); own.onopen = () => { own.close(); done(true); }; })"
        );

    private static async Task CloseAsync(params IPage[] pages)
    {
        foreach (var page in pages)
            await page.Context.CloseAsync();
    }
}
