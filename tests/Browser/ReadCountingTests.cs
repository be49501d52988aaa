using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>A read is a person who opened the page, whatever else the browser fetches.</summary>
public sealed class ReadCountingTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestSite site = browser.Site;

    [Fact]
    public async Task Swipes_count_no_read_and_a_tap_or_a_first_visit_counts_one()
    {
        var front = new TestFront(site);
        var ids = await front.PublishAsync(14);
        var page = await OpenPhoneAsync(front.State["path"]!);
        var touch = await page.Context.NewCDPSessionAsync(page);

        for (var swipe = 0; swipe < 5; swipe++)
        {
            // Each swipe begins on a link.
            var link = page.Locator("main h3 a").Nth(2 * swipe + 1);
            await link.EvaluateAsync("link => link.scrollIntoView({ block: 'center', behavior: 'instant' })");
            var box = (await link.BoundingBoxAsync())!;
            foreach (
                var (type, distance) in new[]
                {
                    ("touchStart", 0),
                    ("touchMove", 40),
                    ("touchMove", 120),
                    ("touchCancel", 0),
                }
            )
            {
                object[] points = type == "touchCancel" ? [] : [new { x = box.X + 9, y = box.Y + 9 - distance }];
                await touch.SendAsync("Input.dispatchTouchEvent", new() { ["type"] = type, ["touchPoints"] = points });
            }
        }
        Assert.Equal(0, await CountAsync("/api/reads"));

        await page.Locator($"main h3 a[href$='{ids[2]}']").TapAsync();
        await page.WaitUntilLoadedAsync(ids[2]);
        await WaitUntilKeptAsync(page);
        await WaitUntilKeptAsync(await OpenPhoneAsync(await site.WaitForPathAsync(ids[5])));

        Assert.Equal(2, await CountAsync("/api/reads"));
        Assert.Equal(1, await CountAsync($"/api/articles/{ids[2]}/reads"));
    }

    private async Task<IPage> OpenPhoneAsync(string path)
    {
        var context = await browser.CreateContextAsync(
            new()
            {
                BaseURL = site.Address.ToString(),
                UserAgent = ReaderVisits.PhoneAgent,
                HasTouch = true,
                IsMobile = true,
                ViewportSize = new() { Width = 390, Height = 800 },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync(path);
        return page;
    }

    // On a first visit, the service worker fetches the page again for that.
    private Task WaitUntilKeptAsync(IPage page) =>
        site.ExpectAsync("the offline copy", () =>
            page.EvaluateAsync<bool>("async () => !!(await caches.match(location.href, { ignoreVary: true }))")
        );

    private async Task<int> CountAsync(string path)
    {
        await site.AdvanceAsync(TimeSpan.FromMinutes(61));
        return int.Parse((await new TestStory(site).SendAsync("GET " + path))["total"]!);
    }
}
