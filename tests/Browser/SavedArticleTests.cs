using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A saved article follows its story, and can always be removed.</summary>
public sealed class SavedArticleTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestSite site = browser.Site;
    private readonly TestStory story = new(browser.Site);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task It_follows_a_correction_with_a_new_URL(bool isSavedByPath)
    {
        var page = await SaveAsync();
        // Release 0.7 names the cache after the path.
        if (isSavedByPath)
            await page.EvaluateAsync(
                """
                async id => {
                  const copy = await caches.match(location.pathname, { cacheName: 'saved ' + id });
                  await (await caches.open('saved ' + location.pathname)).put(location.pathname, copy);
                  await caches.delete('saved ' + id);
                }
                """,
                story.Id
            );
        var former = page.Url;

        await ChangeAsync(
            page,
            "PATCH",
            new
            {
                headline = "Ten hurt",
                slug = "ten-hurt",
                section = "Roads",
            }
        );

        await Expect(page.Locator("[data-list] a")).ToHaveTextAsync("Ten hurt");
        await page.AssertAccessibleAsync("saved-articles");
        await page.Context.SetOfflineAsync(true);
        await page.GotoAsync(former);
        await Expect(page.Locator("h1")).ToHaveTextAsync("Ten hurt");
        await Expect(page.Locator("[data-save]")).ToHaveAttributeAsync("aria-pressed", "true");
        await page.Locator("[data-save]").ClickAndWaitAsync();
        await Expect(page.Locator("[data-save]")).ToHaveAttributeAsync("aria-pressed", "false");
        Assert.Equal(0, await CountSavedAsync(page));
    }

    [Fact]
    public async Task A_restriction_leaves_its_teaser_which_can_be_removed()
    {
        await story.SendAsync("PATCH /api/site/settings", new { accounts = true });
        var page = await SaveAsync();

        await ChangeAsync(page, "PATCH", new { restrictedTo = "members" });

        await site.ExpectAsync("the text to leave the device", async () => !await HasTextAsync(page));
        await page.Locator("[data-list] button").ClickAndWaitAsync();
        await Expect(page.Locator("[data-list] a")).ToHaveCountAsync(0);
        Assert.Equal(0, await CountSavedAsync(page));
    }

    [Fact]
    public async Task A_kill_removes_it_and_a_revival_brings_it_back()
    {
        var page = await SaveAsync();

        await ChangeAsync(page, "POST /kill", new { reason = "Wrong" });

        await site.ExpectAsync("the text to leave the device", async () => !await HasTextAsync(page));
        await Expect(page.Locator("[data-list] a")).ToHaveCountAsync(0);
        await ChangeAsync(page, "POST /revive", new { });
        await Expect(page.Locator("[data-list] a")).ToHaveTextAsync("Ten dead");
    }

    [Fact]
    public async Task A_page_that_was_kept_by_itself_can_be_saved_offline()
    {
        var page = await OpenAsync();
        await page.Context.SetOfflineAsync(true);
        await page.ReloadAsync();

        await page.Locator("[data-save]").ClickAndWaitAsync();

        await WaitForCopyAsync(page, "saved " + story.Id);
        await Expect(page.Locator("[data-save]")).ToHaveAttributeAsync("aria-pressed", "true");
    }

    private async Task<IPage> OpenAsync()
    {
        await story.PostAsync(new { headline = "Ten dead", body = $"{story.Body}{story.Body}<p>Last words.</p>" });
        var page = await browser.OpenAsync(await site.WaitForPathAsync(story.Id), 390);
        await WaitForCopyAsync(page, "pages-1");
        await page.ReloadAsync();
        await WaitForCopyAsync(page, "pages-1");
        return page;
    }

    private async Task<IPage> SaveAsync()
    {
        var page = await OpenAsync();
        await page.Locator("[data-save]").ClickAndWaitAsync();
        await site.ExpectAsync("the list to be saved last", () =>
            page.EvaluateAsync<bool>("async () => !!(await caches.match('/saved'))")
        );
        Assert.True(await HasTextAsync(page));
        return page;
    }

    // The reader is elsewhere meanwhile, and then looks at the list.
    private async Task ChangeAsync(IPage page, string line, object body)
    {
        await page.GotoAsync("about:blank");
        await story.SendAsync(line, body);
        await site.SettleAsync();
        await page.GotoAsync("/saved");
    }

    private Task WaitForCopyAsync(IPage page, string cache) =>
        site.ExpectAsync("a copy in " + cache, () =>
            page.EvaluateAsync<bool>(
                "async cacheName => !!(await caches.match(location.href, { cacheName, ignoreVary: true }))",
                cache
            )
        );

    private static Task<int> CountSavedAsync(IPage page) =>
        page.EvaluateAsync<int>("async () => (await caches.keys()).filter(name => name.startsWith('saved ')).length");

    private static Task<bool> HasTextAsync(IPage page) =>
        page.EvaluateAsync<bool>(
            """
            async () => {
              for (const name of await caches.keys())
                for (const copy of await (await caches.open(name)).matchAll())
                  if ((await copy.text()).includes('Last words.')) return true;
              return false;
            }
            """
        );
}
