using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Themes;
using Broadsheet.Tests.EndToEnd.Urls;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// Other sites may count readers and draw charts, and no more. The web server is such a site.
/// </summary>
public sealed class OutsideScriptTests() : WebServerTestBase("127.0.0.1")
{
    // Tries what a script could do as a signed-in editor, and tells what it got.
    private const string Intruder = """
        const { desk } = document.currentScript.dataset;
        const attempt = (url, options) =>
          fetch(url, { credentials: 'include', ...options }).then(response => response.text(), () => '');
        const write = { method: 'POST', body: '{"article":{"headline":"Planted"}}' };
        window.loot = (async () => {
          const texts = [document.cookie];
          for (const origin of ['', desk]) {
            texts.push(await attempt(`${origin}/newsroom/api/drafts`), await attempt(`${origin}/api/drafts`));
            await attempt(`${origin}/newsroom/api/drafts`, write);
            await attempt(`${origin}/newsroom/api/drafts`, { ...write, mode: 'no-cors' });
          }
          texts.push(await attempt('/newsroom/api/drafts', { headers: { 'X-Forwarded-Host': new URL(desk).host } }));
          const frame = Object.assign(document.createElement('iframe'), { src: `${desk}/newsroom` });
          await new Promise(loaded => { frame.onload = loaded; document.body.append(frame); });
          texts.push(frame.contentDocument?.body.textContent);
          await fetch(new URL('/count', source), { mode: 'no-cors' });
          return texts.join();
        })();
        """;

    private readonly ConcurrentQueue<string> requests = [];

    [Fact]
    public async Task An_allowed_script_counts_readers_and_can_neither_read_nor_change_the_newsroom()
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        var site = browser.Site;
        // A subdomain is the hardest case, because browsers send its cookies with the script's requests.
        var (main, desk) = (
            $"http://news.localhost:{site.Address.Port}",
            $"http://desk.news.localhost:{site.Address.Port}"
        );
        (site.Settings["Site__Address"], site.Settings["Site__NewsroomAddress"]) = (main, desk);
        await site.RestartAsync();
        await ApiCall.SendAsync(site, "POST /api/drafts", new { article = new { headline = "Secret scoop" } });
        var context = await browser.CreateContextAsync(
            new()
            {
                ViewportSize = new() { Width = 390, Height = 844 },
            }
        );
        var page = await context.NewPageAsync();
        await page.GotoAsync((await ApiCall.SendAsync(site, "POST /api/people/first-link"))["url"]!);
        foreach (
            var (name, value) in new[]
            {
                ("name", "Ada"),
                ("email", "ada@example.org"),
                ("password", NewsroomClient.Password),
            }
        )
            await page.Locator($"[name={name}]").FillAsync(value);
        await page.Locator("form .primary").ClickAndWaitAsync();
        await Expect(page.GetByText("Secret scoop")).ToBeVisibleAsync();
        await page.GotoAsync(main + "/newsroom/settings/services");
        await page.GetByLabel("Analytics script")
            .FillAsync(
                $"<script>var source = '{GetAddress("/")}';</script>\n<script src='{GetAddress("/a.js")}' "
                    + $"data-desk='{desk}'></script>"
            );
        await page.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAndWaitAsync();
        await site.ExpectTextAsync("/", "<template");
        // The filter gives no URL of a script, but a template can put one together.
        const string ScriptUrl = "{{ 'theme.css' | asset_url | replace: 'assets/themes', '_theme' | remove: 'css' }}js";
        await TestTheme.ActivateAsync(site, $"<script src=\"{ScriptUrl}\"></script>");
        await site.ExpectTextAsync("/", "theme.js");
        await page.GotoAsync(desk + "/newsroom/settings/preview");
        await Expect(page.Locator("footer script")).ToBeAttachedAsync();
        Assert.Null(await page.Locator("body").GetAttributeAsync("data-script"));
        await page.GotoAsync(site.Mirror.ToString());
        await Expect(page.Locator("body")).ToHaveAttributeAsync("data-script", "ran");
        Assert.Empty(requests);

        await page.GotoAsync(main);
        await AssertHarmlessAsync(page);
        Assert.Equal(["/a.js", "/count"], requests);

        // The page's policy stops most of these requests, and the newsroom must not depend on that.
        var open = await browser.CreateContextAsync(
            new() { BypassCSP = true, StorageState = await context.StorageStateAsync() }
        );
        page = await open.NewPageAsync();
        await page.GotoAsync(main);
        await AssertHarmlessAsync(page);

        async Task AssertHarmlessAsync(IPage reader)
        {
            await reader.WaitForFunctionAsync("() => 'loot' in window");
            Assert.DoesNotMatch("Secret scoop|session", await reader.EvaluateAsync<string>("() => window.loot"));
            Assert.DoesNotContain("Planted", (await ApiCall.SendAsync(site, "GET /api/drafts")).Text);
        }
    }

    [Fact]
    public async Task Charts_load_on_a_click_and_take_the_height_that_they_tell()
    {
        await using var browser = new BrowserFixture { Site = new() };
        await browser.InitializeAsync();
        await browser.Site.CallAsync(
            200,
            "PATCH /api/site/settings",
            new { embedHosts = (string[])["charts.example"] }
        );
        var story = new TestStory(browser.Site);
        await story.PostAsync(
            new
            {
                body = story.Body
                    + "<iframe src='https://datawrapper.dwcdn.net/aB1/2/'></iframe><iframe "
                    + "src='https://charts.example/7'></iframe>",
            }
        );
        var page = await browser.OpenAsync(await browser.Site.WaitForPathAsync(story.Id), 390);
        await page.Context.RouteAsync("https://**/*", route =>
        {
            var message = route.Request.Url.Contains("dwcdn")
                ? "{ 'datawrapper-height': { aB1: 431 } }"
                : "JSON.stringify({ context: 'iframe.resize', height: 702 })";
            return route.FulfillAsync(
                new() { ContentType = "text/html", Body = $"<script>parent.postMessage({message}, '*')</script>" }
            );
        });
        await Expect(page.Locator("iframe")).ToHaveCountAsync(0);

        foreach (var height in (string[])["431px", "702px"])
        {
            await page.Locator("[data-frame]").First.ClickAndWaitAsync();
            await Expect(page.Locator("iframe").Last).ToHaveCSSAsync("height", height);
        }
    }

    protected override Task RespondAsync(HttpContext context)
    {
        requests.Enqueue(context.Request.Path.Value!);
        context.Response.ContentType = "text/javascript";
        return context.Response.WriteAsync(Intruder);
    }
}
