using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using Xunit.Sdk;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// Checks the accessibility of each type of page: in the light and dark design, on phones and desktops, from left to
/// right and from right to left.
/// </summary>
public sealed class AccessibilityTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestSite site = browser.Site;

    [Fact]
    public async Task Every_page_type_passes_the_accessibility_check()
    {
        var english = await site.PostArticleAsync(
            new
            {
                guid = "types-en",
                headline = "Harbour opens its gates",
                section = "News / Harbours",
                language = "en",
                dateline = "OSTER, 3 May",
                standfirst = "After a winter of repairs.",
                bylines = new[] { "Mara Velde", "Oskar Linde" },
                topics = new[] { "harbours", "ships" },
                source = new
                {
                    name = "The Gazette",
                    address = "https://gazette.example/1",
                    rights = "© The Gazette",
                },
                body = "<h2>Gates</h2><p>The harbour <a href=\"https://example.org/\">opened</a>.</p><blockquote><p>“At last.”</p></blockquote><ul><li>One</li></ul><table><tr><th>Gate</th><th>Ships</th></tr><tr><td>North</td><td>3</td></tr></table>",
                videos = new[]
                {
                    new
                    {
                        address = "https://example.org/gates.mp4",
                        type = "video/mp4",
                        title = "The gates",
                        width = 640,
                        height = 360,
                    },
                },
            }
        );
        var persian = await site.PostArticleAsync(
            new
            {
                guid = "types-fa",
                headline = "بندر دروازه‌هایش را گشود",
                section = "ایران",
                language = "fa",
                standfirst = "پس از زمستانی از تعمیر.",
                bylines = new[] { "نازنین پارسا" },
                topics = new[] { "بندر" },
                body = "<h2>دروازه‌ها</h2><p>بندر گشوده شد.</p>",
            }
        );
        await browser.Site.ExpectAsync("both in search", async () =>
            (await site.GetTextAsync("/search?q=harbour")).Contains(english, StringComparison.Ordinal)
        );
        var pages = new Dictionary<string, string>
        {
            ["home"] = "/",
            ["section"] = "/news",
            ["topic"] = "/topics/harbours",
            ["author"] = "/authors/mara-velde",
            ["article"] = await site.WaitForPathAsync(english),
            ["persian-article"] = await site.WaitForPathAsync(persian),
            ["persian-section"] = "/fa/%D8%A7%DB%8C%D8%B1%D8%A7%D9%86",
            ["persian-home"] = "/fa",
            ["persian-search"] = "/fa/search?q=%D8%A8%D9%86%D8%AF%D8%B1",
            ["offline"] = "/offline.en.html",
            ["search"] = "/search",
            ["found"] = "/search?q=harbour",
            ["nothing"] = "/search?q=harbuor",
            ["missing"] = "/not/here",
        };
        // Two at a time, because checks often wait for the network or the disk.
        var looks = pages.SelectMany(
            page => new[] { 390, 1280 },
            (page, width) => (Name: page.Key, Path: page.Value, Width: width)
        );
        await Parallel.ForEachAsync(looks, new ParallelOptions { MaxDegreeOfParallelism = 2 }, async (look, _) =>
        {
            var (name, path, width) = look;
            var page = await browser.OpenAsync(path, width);
            await page.AssertAccessibleAsync(name);
            if (name.EndsWith("article", StringComparison.Ordinal))
            {
                await page.EmulateMediaAsync(new() { Media = Media.Print });
                await Screenshots.SaveIfRequestedAsync(page, $"{name}-print");
            }
            await page.EmulateMediaAsync(new() { Media = Media.Screen, ColorScheme = ColorScheme.Dark });
            await page.AssertAppearanceAsync($"{name}-dark");
            await page.Context.CloseAsync();
        });
    }

    [Fact]
    public async Task The_accessibility_check_finds_known_violations()
    {
        var page = await browser.OpenAsync("/");
        await page.EvaluateAsync(
            """
            () => {
              document.documentElement.removeAttribute('lang');
              const add = (kind, text, style) => { const made = document.createElement(kind); made.textContent = text; Object.assign(made.style, style); document.querySelector('main').prepend(made); };
              add('p', 'Pale words', { color: '#ccc', background: '#fff' });
              for (const text of ['a', 'b']) add('button', text, { width: '9px', height: '9px', padding: '0', border: '0', fontSize: '8px' });
            }
            """
        );
        var found = await page.FindViolationsAsync();
        Assert.All(new[] { "html-has-lang", "color-contrast", "target-size" }, rule =>
            Assert.Contains(found, violation => violation.StartsWith(rule + " at ", StringComparison.Ordinal))
        );
        var failure = await Assert.ThrowsAsync<FailException>(() => page.AssertAppearanceAsync("known-violations"));
        Assert.Matches("color-contrast at .*target-size at ", failure.Message);
        Assert.True(File.Exists(failure.Message.Split(": ")[0]), failure.Message);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Paging_search_filters_and_spelling_suggestions_work_without_JavaScript()
    {
        var last = "";
        for (var number = 1; number <= 50; number++)
            last = await site.PostArticleAsync(
                new
                {
                    guid = $"turn-{number}",
                    headline = $"Timetable number {number}",
                    section = "Timetables",
                    language = "en",
                    firstPublished = $"2026-03-{1 + number % 28:00}T08:00:00Z",
                    body = "<p>Trams at dawn.</p>",
                }
            );
        await browser.Site.ExpectAsync("all in search", async () =>
            (await site.GetTextAsync("/api/search?q=timetable&section=timetables")).Contains(
                "\"total\":50",
                StringComparison.Ordinal
            )
        );
        await browser.Site.ExpectAsync("the last on its page", async () =>
            (await site.GetTextAsync("/timetables")).Contains(last, StringComparison.Ordinal)
            || (await site.GetTextAsync("/timetables?page=1")).Contains(last, StringComparison.Ordinal)
        );
        var page = await browser.OpenAsync("/timetables", 390, javaScript: false);
        Assert.Equal(26, await page.Locator("main article").CountAsync());
        await page.Locator("a[rel=next]").ClickAndWaitAsync();
        Assert.EndsWith("/timetables?page=1", page.Url);
        Assert.Equal(24, await page.Locator("main article").CountAsync());
        await page.Locator("a[rel=prev]").ClickAndWaitAsync();
        Assert.EndsWith("/timetables", page.Url);

        await page.GotoAsync("/search?q=timetable");
        await page.Locator("input[name=to]").FillAsync("2026-03-02");
        await page.Locator("select[name=sort]").SelectOptionAsync("oldest");
        await page.Locator(".filters button").ClickAndWaitAsync();
        Assert.Contains("to=2026-03-02", page.Url);
        var dates = await page.Locator("main article time")
            .EvaluateAllAsync<string[]>("all => all.map(time => time.dateTime.slice(0, 10))");
        Assert.NotEmpty(dates);
        Assert.Equal(dates.Order().Where(date => string.CompareOrdinal(date, "2026-03-02") <= 0), dates);

        await page.GotoAsync("/search?q=timetabel");
        Assert.True(await page.Locator("main article").CountAsync() > 0);
        await page.Locator("main a", new() { HasTextString = "timetabel" }).ClickAndWaitAsync();
        Assert.Equal(0, await page.Locator("main article").CountAsync());
        await page.Locator("main a", new() { HasTextString = "timetable" }).ClickAndWaitAsync();
        Assert.True(await page.Locator("main article").CountAsync() > 0);
    }
}
