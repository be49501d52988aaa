using System.Globalization;
using System.Net;
using System.Text;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// An operator signs in, adds a source by the address of its site, sees its articles and errors, pauses and resumes it.
/// </summary>
public sealed class OperatorPagesTests(BrowserFixture browser) : IClassFixture<BrowserFixture>, IAsyncLifetime
{
    private LocalWebServer server = null!;
    private volatile bool broken;

    public async ValueTask InitializeAsync() => server = await LocalWebServer.StartAsync(RespondAsync);

    public ValueTask DisposeAsync() => server.DisposeAsync();

    private string Address(string path) =>
        string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{server.Port}{path}");

    [Fact]
    public async Task An_operator_can_add_monitor_and_remove_a_source()
    {
        var page = await browser.OpenAsync("/ops/sources");
        await CheckPageAsync(page, "sign-in");
        await page.GetByLabel("Key").FillAsync("not-the-key");
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAndWaitAsync();
        Assert.Contains("This key is not valid", await page.GetByRole(AriaRole.Alert).InnerTextAsync());
        await page.GetByLabel("Key").FillAsync(browser.Site.Key);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in" }).ClickAndWaitAsync();
        var cookie = (await page.Context.CookiesAsync()).Single(cookie => cookie.Name == "broadsheet-ops");
        Assert.Equal((true, SameSiteAttribute.Strict, "/ops"), (cookie.HttpOnly, cookie.SameSite, cookie.Path));

        await page.GetByRole(AriaRole.Link, new() { Name = "Keys", Exact = true }).ClickAndWaitAsync();
        await page.GetByLabel("Name: who or what uses the key").FillAsync("the night desk");
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "write" }).CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Create a key" }).ClickAndWaitAsync();
        Assert.Equal(64, (await page.Locator("code").InnerTextAsync()).Length);
        Assert.Equal(2, await page.Locator(".sources li").CountAsync());
        await CheckPageAsync(page, "keys");
        await page.GetByText("Remove …").ClickAndWaitAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Remove this key" }).ClickAndWaitAsync();
        Assert.Equal(1, await page.Locator(".sources li").CountAsync());
        await page.GetByRole(AriaRole.Link, new() { Name = "Sources", Exact = true }).ClickAndWaitAsync();

        await page.GetByLabel("Site or feed URL").FillAsync(Address("/missing"));
        await page.GetByRole(AriaRole.Button, new() { Name = "Find its feed" }).ClickAndWaitAsync();
        Assert.Contains("404", await page.GetByRole(AriaRole.Alert).InnerTextAsync());

        await page.GetByLabel("Site or feed URL").FillAsync(Address("/"));
        await page.GetByRole(AriaRole.Button, new() { Name = "Find its feed" }).ClickAndWaitAsync();
        Assert.Equal("A feed was found", await page.Locator("h1").InnerTextAsync());
        Assert.Equal(
            ["Ferry runs again", "<script>alert('Market')</script> opens"],
            await page.Locator("main li").AllInnerTextsAsync()
        );
        await CheckPageAsync(page, "found");
        await page.GetByLabel("Default section").FillAsync("News / Island");
        Assert.Equal(0, await page.Locator("[name=policy]:checked").CountAsync());
        await page.GetByLabel("A feed of items that are already public").CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Add this source" }).ClickAndWaitAsync();

        Assert.Equal("The Island Paper", await page.Locator("h1").InnerTextAsync());
        Assert.Equal(2, await page.Locator("main ol li").CountAsync());
        Assert.Equal("OK", await page.Locator(".badge").InnerTextAsync());
        await CheckPageAsync(page, "source");
        var story = page.GetByRole(AriaRole.Link, new() { Name = "Ferry runs again" });
        await browser.Site.ExpectAsync("its page", async () =>
            (await browser.Site.Reader.GetAsync(await story.GetAttributeAsync("href"))).StatusCode
            == HttpStatusCode.Found
        );

        broken = true;
        await page.GetByRole(AriaRole.Button, new() { Name = "Poll now" }).ClickAndWaitAsync();
        Assert.Contains("500", await page.GetByRole(AriaRole.Alert).InnerTextAsync());
        Assert.Equal("Failing", await page.Locator(".badge").InnerTextAsync());
        await CheckPageAsync(page, "failing");
        await page.GetByRole(AriaRole.Button, new() { Name = "Pause" }).ClickAndWaitAsync();
        Assert.Equal("Paused", await page.Locator(".badge").InnerTextAsync());
        broken = false;
        await page.GetByRole(AriaRole.Button, new() { Name = "Resume" }).ClickAndWaitAsync();
        Assert.Equal("OK", await page.Locator(".badge").InnerTextAsync());
        Assert.Equal(0, await page.GetByRole(AriaRole.Alert).CountAsync());

        await page.GetByLabel("Poll every").FillAsync("0");
        await page.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAndWaitAsync();
        Assert.Contains("from 1 to 1,440", await page.GetByRole(AriaRole.Alert).InnerTextAsync());
        await page.GetByLabel("Poll every").FillAsync("7");
        await page.GetByLabel("Section rules").FillAsync("/sport = Sport\nmarkets = Business / Markets");
        await page.GetByRole(AriaRole.Button, new() { Name = "Save" }).ClickAndWaitAsync();
        Assert.Equal("7", await page.GetByLabel("Poll every").InputValueAsync());
        Assert.Contains("markets = Business / Markets", await page.GetByLabel("Section rules").InputValueAsync());

        await page.GetByRole(AriaRole.Link, new() { Name = "All sources" }).ClickAndWaitAsync();
        Assert.Equal(1, await page.Locator(".sources li").CountAsync());
        await page.Locator("input[type=file]")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "list.opml",
                    MimeType = "text/x-opml",
                    Buffer = Encoding.UTF8.GetBytes(
                        $"<opml version='2.0'><body><outline text='Gone' xmlUrl='{Address("/gone")}'/></body></opml>"
                    ),
                }
            );
        await page.GetByRole(AriaRole.Group, new() { Name = "What are the feeds in this file?" })
            .GetByLabel("Somebody who may send things early")
            .CheckAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Import sources" }).ClickAndWaitAsync();
        Assert.Contains("1 source added", await page.GetByRole(AriaRole.Status).InnerTextAsync());
        await browser.Site.ExpectAsync("what is wrong with it", async () =>
        {
            await page.ReloadAsync();
            return await page.Locator(".sources .failing").CountAsync() > 0;
        });
        await CheckPageAsync(page, "list");
        await page.GetByRole(AriaRole.Link, new() { Name = "Gone", Exact = true }).ClickAndWaitAsync();
        await page.GetByText("Remove …").ClickAndWaitAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Remove this source" }).ClickAndWaitAsync();
        Assert.Equal(1, await page.Locator(".sources li").CountAsync());

        // A form of another site changes nothing, with or without the cookie.
        var forged = await page.Context.APIRequest.PostAsync(
            browser.Site.Address + "ops/sources/add",
            new() { Form = page.Context.APIRequest.CreateFormData().Set("address", Address("/")).Set("name", "Forged") }
        );
        Assert.Equal(403, forged.Status);
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign out" }).ClickAndWaitAsync();
        Assert.Equal("Sign in", await page.Locator("h1").InnerTextAsync());
    }

    // Checks accessibility and overflow in the light design on a phone and in the dark design on a desktop.
    // These pages have no script; the checker adds its own.
    private static async Task CheckPageAsync(IPage page, string name)
    {
        Assert.Equal(0, await page.Locator("script").CountAsync());
        foreach (var (width, scheme) in new[] { (390, ColorScheme.Light), (1280, ColorScheme.Dark) })
        {
            await page.SetViewportSizeAsync(width, 900);
            await page.EmulateMediaAsync(new PageEmulateMediaOptions { ColorScheme = scheme });
            await page.AssertAccessibleAsync($"ops-{name}-{scheme}");
        }
    }

    private Task RespondAsync(HttpContext context)
    {
        var response = context.Response;
        response.StatusCode =
            broken ? 500
            : context.Request.Path.Value is "/" or "/feed.xml" ? 200
            : 404;
        return response.StatusCode != 200
            ? Task.CompletedTask
            : context.Request.Path.Value switch
            {
                "/" => response.WriteAsync(
                    "<html><head><link rel=alternate type=application/atom+xml href=/feed.xml></head><body>The Island Paper</body></html>"
                ),
                _ => response.WriteAsync(
                    "<feed xmlns='http://www.w3.org/2005/Atom'><title>The Island Paper</title><entry><id>urn:1</id><title>Ferry runs again</title><summary>After the storm.</summary></entry><entry><id>urn:2</id><title type='text'>&lt;script&gt;alert('Market')&lt;/script&gt; opens</title><summary>On Sunday.</summary></entry></feed>"
                ),
            };
    }
}
