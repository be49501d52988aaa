using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// Checks that need a browser: that no script runs, that pages fit a phone, that search works by its form.
/// </summary>
public sealed class PageDisplayTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestSite site = browser.Site;

    [Fact]
    public async Task Injected_scripts_never_run()
    {
        var id = await HostileArticle.PostAsync(site);
        var path = await site.WaitForPathAsync(id);
        var dialogs = new List<string>();
        foreach (
            var address in new[]
            {
                path,
                "/",
                path[..path.IndexOf("/20", StringComparison.Ordinal)],
                "/search?q=Hostile",
                "/search?q=%22%3E%3Cscript%3Ealert(document.title='owned')%3C/script%3E",
            }
        )
        {
            await browser.Site.ExpectAsync($"the article on {address}", async () =>
                address.Contains("script", StringComparison.Ordinal)
                || (await site.GetTextAsync(address)).Contains("Hostile", StringComparison.Ordinal)
            );
            var page = await browser.OpenAsync(address);
            page.Dialog += (_, dialog) =>
            {
                dialogs.Add(dialog.Message);
                _ = dialog.DismissAsync();
            };
            foreach (var link in await page.Locator("article a, main a").AllAsync())
                Assert.DoesNotMatch("(?i)^\\s*javascript:", await link.GetAttributeAsync("href") ?? "");
            await page.ReloadAsync();
            // The headline and the title contain the script as text. If it had run, the title would only be its result.
            Assert.NotEqual("owned", await page.TitleAsync());
            Assert.Equal(
                0,
                await page.Locator("main script, main iframe, [onerror], [onclick], [onload]").CountAsync()
            );
            await page.CloseAsync();
        }
        Assert.Empty(dialogs);
    }

    [Theory]
    [InlineData(360)]
    [InlineData(1280)]
    public async Task Pages_fit_the_screen_width(int width)
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "fits",
                headline = "Donaudampfschifffahrtselektrizitätenhauptbetriebswerkbauunterbeamtengesellschaft tagt",
                section = "News / Long words",
                language = "de",
                standfirst = "A standfirst.",
                body = "<h2>Subhead</h2><p>"
                    + string.Join(' ', Enumerable.Repeat("Words and more words.", 60))
                    + "</p><pre>"
                    + new string('x', 400)
                    + "</pre><table><tr>"
                    + string.Concat(Enumerable.Repeat("<td>wide</td>", 40))
                    + "</tr></table>",
                bylines = new[] { "Mara Velde" },
                source = new { name = "The Gazette", rights = "© The Gazette" },
            }
        );
        var persian = await site.PostArticleAsync(
            new
            {
                guid = "fits-fa",
                language = "fa",
                section = "ایران",
                headline = "پل تازه بر رود گشوده شد",
                body = "<p>پل تازه‌ای روز سه‌شنبه بر رود گشوده شد.</p>",
            }
        );
        var pages = new Dictionary<string, string>
        {
            ["home"] = "/",
            ["article"] = await site.WaitForPathAsync(id),
            ["section"] = "/news",
            ["search"] = "/search?q=words",
            ["persian"] = await site.WaitForPathAsync(persian),
            ["missing"] = "/not/here",
        };
        await browser.Site.ExpectAsync("it in search", async () =>
            (await site.GetTextAsync("/search?q=words")).Contains(id, StringComparison.Ordinal)
        );
        foreach (var (name, path) in pages)
        {
            // The measurement needs a script. The pages themselves have none.
            var page = await browser.OpenAsync(path, width);
            await page.AssertFitsAsync($"display-{name}");
            Assert.Equal(1, await page.Locator("h1").CountAsync());
            Assert.Equal(
                name == "persian" ? "rtl" : "ltr",
                await page.Locator("h1").EvaluateAsync<string>("element => getComputedStyle(element).direction")
            );
            await page.CloseAsync();
        }
    }

    [Fact]
    public async Task Captions_of_a_video_come_from_the_site_itself()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "captions",
                headline = "The harbour speaks",
                section = "News",
                language = "en",
                body = "<p>Words.</p>",
                videos = new[]
                {
                    new
                    {
                        address = "https://films.example/a.mp4",
                        captions = new[]
                        {
                            new { language = "fa", text = "WEBVTT\n\n00:01.000 --> 00:02.000\nسلام.\n" },
                            new { language = "en", text = "WEBVTT\n\n00:01.000 --> 00:02.000\nHello.\n" },
                        },
                    },
                },
            }
        );
        var page = await browser.OpenAsync(await site.WaitForPathAsync(id));
        const string ReadCaptions = """
            () => Promise.all([...document.querySelectorAll('track')].map(element => new Promise((done, fail) => {
              element.onload = () => done(`${element.label}: ${element.track.cues[0].text}`);
              element.onerror = fail;
              element.track.mode = 'hidden';
            })))
            """;
        Assert.Equal(["English: Hello.", "فارسی: سلام."], await page.EvaluateAsync<string[]>(ReadCaptions));
        await page.CloseAsync();
    }

    [Fact]
    public async Task The_search_form_works_without_JavaScript()
    {
        var id = await site.PostArticleAsync(
            new
            {
                guid = "found",
                headline = "Lighthouse keeper retires",
                section = "News",
                language = "en",
                body = "<p>He kept the lamp at Farrow Point burning.</p>",
            }
        );
        await browser.Site.ExpectAsync("it in search", async () =>
            (await site.SearchAsync("q=Farrow"))["total"]!.GetValue<int>() == 1
        );
        var page = await browser.OpenAsync("/", 360, javaScript: false);
        await page.Locator("header a[href='/search']").First.ClickAndWaitAsync();
        await page.Locator("main input[name=q]").FillAsync("lighthouses Farrow");
        await page.Locator("main input[name=q]").PressAsync("Enter");
        await page.Locator($"main a[href$='{id}']").First.ClickAndWaitAsync();
        Assert.Equal("Lighthouse keeper retires", (await page.Locator("h1").InnerTextAsync()).Trim());
    }
}
