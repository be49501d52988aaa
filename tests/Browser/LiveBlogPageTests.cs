using System.Net.Http.Json;
using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// Checks the open page of a live blog: posts are added, changed and withdrawn, and the visible text does not move.
/// </summary>
public sealed class LiveBlogPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    // All layout shifts from now on that the reader did not cause, as browsers report them (Layout Instability, WICG).
    private const string CountShifts = """
        window.shifts = [];
        new PerformanceObserver(list => {
          for (const { hadRecentInput, value, sources } of list.getEntries())
            if (!hadRecentInput) shifts.push([value, sources.map(({ node }) => node?.outerHTML?.slice(0, 80))]);
        }).observe({ type: 'layout-shift' });
        """;

    private readonly TestSite site = browser.Site;

    [Theory]
    [InlineData("en", 1280)]
    [InlineData("fa", 390)]
    public async Task Posts_come_change_and_go_without_moving_what_is_read(string language, int width)
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "live-" + language,
                kind = "Live",
                headline = "The storm as it happens",
                section = "News",
                language,
                body = "<p>Edda comes from the north-west.</p>",
            }
        );
        for (var number = 1; number <= 12; number++)
            await SendAsync(id, number, $"Post {number}", 3);
        var path = await site.WaitForPathAsync(id);
        await browser.Site.ExpectAsync("the posts", async () =>
            (await site.GetTextAsync(path)).Contains("Post 12<", StringComparison.Ordinal)
        );
        var page = await browser.OpenAsync(path, width);
        await page.AssertAccessibleAsync($"live-blog-{language}");
        await WaitForScriptAsync(page);

        // In the middle of the list, new posts appear above, and the visible text stays in place.
        var read = page.Locator(".post", new() { HasText = "Post 6" });
        await read.EvaluateAsync(
            "element => scrollBy({ top: element.getBoundingClientRect().top - 100, behavior: 'instant' })"
        );
        await page.EvaluateAsync(CountShifts);
        var before = await GetTopAsync(read);
        await SendAsync(id, 13, "Post 13", 5);
        await Assertions.Expect(page.Locator("[data-posts] .post").First).ToContainTextAsync("Post 13");
        Assert.Equal(before, await GetTopAsync(read), 1.0);

        // An edited post is replaced, above the visible part and within it.
        await SendAsync(id, 9, "Post 9 corrected", 9);
        await Assertions.Expect(page.Locator(".post", new() { HasText = "Post 9 corrected" })).ToBeVisibleAsync();
        await SendAsync(id, 7, "Post 7 corrected", 1);
        await Assertions.Expect(page.Locator(".post", new() { HasText = "Post 7 corrected" })).ToBeVisibleAsync();
        Assert.Equal(before, await GetTopAsync(read), 1.0);

        // A withdrawn post disappears.
        var withdrawn = await page.Locator(".post", new() { HasText = "Post 10" }).GetAttributeAsync("id");
        using (await site.Operator.DeleteAsync($"/api/articles/{id}/posts/{withdrawn!["post-".Length..]}"))
            await Assertions.Expect(page.Locator("#" + withdrawn)).ToHaveCountAsync(0);
        Assert.Equal(before, await GetTopAsync(read), 1.0);

        // At the top of the list, a new post would move the visible text, so a bar offers to show it.
        await page.EvaluateAsync(
            "scrollBy({ top: document.querySelector('.posts').getBoundingClientRect().top - 300, behavior: 'instant' })"
        );
        await SendAsync(id, 14, "Post 14", 4);
        var bar = page.Locator(".live p");
        await Assertions.Expect(bar).ToHaveCountAsync(1);
        Assert.Equal(0, await page.Locator(".post", new() { HasText = "Post 14" }).CountAsync());
        var shifts = await page.EvaluateAsync<JsonElement>("shifts");
        Assert.True(shifts.GetArrayLength() == 0, $"The layout moved: {shifts}");
        await bar.Locator("button").First.ClickAndWaitAsync();
        await Assertions.Expect(page.Locator("[data-posts] .post").First).ToContainTextAsync("Post 14");
        await Assertions.Expect(bar).ToHaveCountAsync(0);

        // A pinned post moves to the top.
        await SendAsync(id, 5, "Post 5", 3, isPinned: true);
        await Assertions.Expect(page.Locator("[data-pinned] .post")).ToContainTextAsync("Post 5");
        await Assertions.Expect(page.Locator(".post", new() { HasText = "Post 5" })).ToHaveCountAsync(1);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task The_first_post_appears_on_a_page_that_was_open_before()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "live-first",
                kind = "Live",
                headline = "Before anything happened",
                section = "News",
                language = "en",
                body = "<p>Nothing yet.</p>",
            }
        );
        var page = await browser.OpenAsync(await site.WaitForPathAsync(id));
        await WaitForScriptAsync(page);
        await SendAsync(id, 1, "The first post", 2);
        await page.Locator(".live p button").First.ClickAndWaitAsync();
        await Assertions.Expect(page.Locator(".post h3")).ToHaveTextAsync("The first post");
        await page.Context.CloseAsync();
    }

    private async Task SendAsync(string id, int number, string headline, int lines, bool? isPinned = null)
    {
        using var answer = await site.Operator.PostAsJsonAsync(
            $"/api/articles/{id}/posts",
            new
            {
                guid = $"post-{number}",
                headline,
                body = string.Concat(Enumerable.Repeat("<p>The wind has turned to the north once more.</p>", lines)),
                published = DateTimeOffset.UtcNow.Date.AddMinutes(-60 + number).ToString("yyyy-MM-dd'T'HH:mm:ss'Z'"),
                isPinned,
            }
        );
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
    }

    private static async Task<double> GetTopAsync(ILocator element) =>
        await element.EvaluateAsync<double>("element => element.getBoundingClientRect().top");

    // The script has written the times by now. The hub sends a page that it meets later what was changed meanwhile.
    private static Task WaitForScriptAsync(IPage page) =>
        Assertions.Expect(page.Locator(".about time").First).ToContainTextAsync(new Regex("[·|]"));
}
