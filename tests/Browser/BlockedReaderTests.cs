using System.Collections.Concurrent;
using Broadsheet.Site.Addresses;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A reader who has visited once is led to a mirror when the site is blocked.</summary>
public sealed class BlockedReaderTests(BrowserFixture browser) : IClassFixture<BrowserFixture>, IAsyncLifetime
{
    private const string Unreachable = "The site is not responding";
    private readonly TestSite site = browser.Site;
    private readonly BlockableHost host = new(browser.Site);
    private readonly TestStory read = new(browser.Site);
    private readonly TestStory unread = new(browser.Site);
    private readonly ConcurrentQueue<string> requests = new();
    private string readPath = "";
    private string unreadPath = "";
    private IPage page = null!;

    private ILocator Heading => page.Locator("h1");

    private ILocator Links => page.Locator("[data-mirrors] a[rel]");

    public async ValueTask InitializeAsync()
    {
        if (SharedChromium.Path is null)
            return;
        await read.PostAsync();
        await unread.PostAsync();
        readPath = await site.WaitForPathAsync(read.Id);
        unreadPath = await site.WaitForPathAsync(unread.Id);
        await site.ExpectAsync("the mirror", async () =>
            (await site.GetTextAsync(MirrorList.Path)).Contains(site.Mirror.Authority)
        );
        await host.StartAsync(SharedChromium.TrustedCertificate);
        var context = await browser.CreateContextAsync(
            new()
            {
                BaseURL = host.Origin,
                ViewportSize = new() { Width = 390, Height = 800 },
            }
        );
        context.Request += (_, request) => requests.Enqueue(request.Url);
        page = await context.NewPageAsync();
        await VisitAsync(readPath, "en");
    }

    public async ValueTask DisposeAsync()
    {
        if (page is not null)
            await page.Context.CloseAsync();
        await host.DisposeAsync();
    }

    [Theory]
    [InlineData("refusal", 0)]
    [InlineData("silence", 0)]
    [InlineData("certificate", 0)]
    [InlineData("page", 451)]
    [InlineData("page", 200)]
    [InlineData("page", 302)]
    public async Task An_unread_article_opens_on_a_mirror_with_one_click(string block, int status)
    {
        // As after many pictures.
        await page.EvaluateAsync("() => caches.delete('files-1')");
        using var wrong = SharedChromium.CreateCertificate();
        if (block == "refusal")
            await host.DisposeAsync();
        else if (block == "certificate")
            await host.StartAsync(wrong);
        else if (block == "silence")
            host.Interceptor = context => new TaskCompletionSource().Task.WaitAsync(context.RequestAborted);
        else
            Block(status);

        await page.GotoAsync(unreadPath + "?gift=secret#part", new() { WaitUntil = WaitUntilState.Commit });

        await Expect(Heading).ToHaveTextAsync(Unreachable);
        Assert.All(requests, url => Assert.StartsWith(host.Origin, url));
        await Links.First.ClickAndWaitAsync();
        await Expect(Heading).ToContainTextAsync(unread.Marker);
        Assert.Equal(site.Mirror + unreadPath[1..], page.Url);
    }

    [Fact]
    public async Task An_answer_after_twelve_seconds_is_shown_without_a_second_request()
    {
        using var answers = DelayUnreadArticle();
        var link = page.Locator("main a:visible").First;
        await link.EvaluateAsync("(link, url) => link.href = url", unreadPath + "#part");
        await link.ClickAndWaitAsync();
        await Expect(Heading).ToHaveTextAsync(Unreachable);
        await page.WaitForFunctionAsync("() => performance.now() > 12000");

        // A later request would hang.
        host.Interceptor = context => new TaskCompletionSource().Task.WaitAsync(context.RequestAborted);
        answers.Release();

        await Expect(Heading).ToContainTextAsync(unread.Marker);
    }

    [Fact]
    public async Task Without_mirrors_and_without_a_saved_copy_the_browser_waits()
    {
        await PushAsync([], site.Now.AddHours(1));
        using var answers = DelayUnreadArticle();
        var slow = await page.Context.NewPageAsync();
        var loading = slow.GotoAsync(unreadPath);
        await page.EvaluateAsync("() => new Promise(done => setTimeout(done, 4500))");

        answers.Release();

        Assert.Contains(unread.Marker, await (await loading)!.TextAsync());
    }

    [Fact]
    public async Task A_foreign_page_neither_deletes_nor_replaces_a_saved_copy_but_the_reader_can_open_it()
    {
        await SaveAsync();
        foreach (var status in (int[])[200, 302, 403, 404, 410, 451, 502])
        {
            Block(status);
            await page.GotoAsync(readPath);
            await Expect(Heading).ToContainTextAsync(read.Marker);
            await Expect(Links.First).ToHaveAttributeAsync("href", site.Mirror + readPath[1..]);
        }
        await Expect(page.Locator("[data-save]")).ToHaveAttributeAsync("aria-pressed", "true");
        await page.AssertAccessibleAsync("blocked-copy");

        await page.GetByText("Continue here anyway").ClickAndWaitAsync();
        await Expect(Heading).ToHaveTextAsync("Foreign page");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_kill_deletes_a_saved_article_behind_a_CDN_that_replaces_headers_or_body(bool keepsHeaders)
    {
        await SaveAsync();
        await read.SendAsync("POST /kill", new { reason = "Wrong" });
        await site.SettleAsync();
        using var gone = await site.Reader.GetAsync(readPath);
        host.StripsHeaders = true;
        if (keepsHeaders)
            host.Interceptor = context =>
            {
                context.Response.Headers.ContentSecurityPolicy = gone
                    .Headers.GetValues("Content-Security-Policy")
                    .Single();
                return BlockableHost.WriteBlockPageAsync(context, (int)gone.StatusCode);
            };

        Assert.Equal(410, (await page.GotoAsync(readPath))!.Status);

        await site.ExpectAsync("no copy", async () => !await IsStoredAsync(readPath));
    }

    [Fact]
    public async Task Own_redirects_and_another_program_on_the_host_are_no_block_even_before_the_site_has_a_list()
    {
        host.Interceptor = context =>
        {
            // An earlier release answers with its own 404.
            if (context.Request.Path == MirrorList.Path)
                context.Request.Path = "/_missing.json";
            return context.Request.Path == "/shop"
                ? BlockableHost.WriteBlockPageAsync(context, 200)
                : host.ForwardAsync(context);
        };

        await page.GotoAsync("/articles/" + unread.Id);
        await Expect(Heading).ToContainTextAsync(unread.Marker);
        await page.GotoAsync("/shop");
        await Expect(Heading).ToHaveTextAsync("Foreign page");

        await host.DisposeAsync();
        await page.GotoAsync("/shop");
        await Expect(Links).ToHaveCountAsync(2);
    }

    [Fact]
    public async Task Links_have_no_private_path_and_the_page_has_the_language_of_the_edition()
    {
        await VisitAsync("/fa", "fa");
        Block(451);
        Dictionary<string, string> paths = new()
        {
            ["/_account/manage?token=secret"] = "",
            ["/%5FAccount/me"] = "",
            ["//newsroom/drafts"] = "",
            ["//other.example/x"] = "other.example/x",
            ["/newsroom-diary"] = "newsroom-diary",
            ["/fa/%D9%BE"] = "fa/%D9%BE",
        };
        foreach (var path in paths)
        {
            await page.GotoAsync(host.Origin + path.Key);
            await Expect(Links.First).ToHaveAttributeAsync("href", site.Mirror + path.Value);
        }
        await Expect(Heading).ToHaveTextAsync("سایت پاسخ نمی‌دهد");
        await page.AssertAccessibleAsync("blocked-fa");
    }

    [Fact]
    public async Task A_notification_brings_a_newer_list_which_expires_after_90_days()
    {
        await PushAsync(["https://new.example", host.Origin, "javascript:0"], site.Now.AddHours(2));
        await PushAsync(["https://old.example"], site.Now.AddHours(1));
        await host.DisposeAsync();
        const string Age = """
            async days => {
              const list = await (await caches.match('/_mirrors.json')).json();
              list.received = Date.now() - days * 864e5;
              await (await caches.open('fallback-1')).put('/_mirrors.json', Response.json(list));
            }
            """;

        await page.EvaluateAsync(Age, 89);
        await page.GotoAsync(unreadPath);
        await Expect(Links).ToHaveTextAsync(["new.example"]);

        await page.EvaluateAsync(Age, 91);
        await page.ReloadAsync();
        await Expect(Heading).ToHaveTextAsync(Unreachable);
        await Expect(Links).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_mirror_links_to_the_other_addresses()
    {
        await VisitAsync(site.Mirror.ToString(), "en");
        await page.Context.SetOfflineAsync(true);

        await page.GotoAsync(site.Mirror + unreadPath[1..]);

        await Expect(Links).ToHaveAttributeAsync("href", site.Address + unreadPath[1..]);
    }

    private void Block(int status) => host.Interceptor = context => BlockableHost.WriteBlockPageAsync(context, status);

    // Each release lets one request through.
    private SemaphoreSlim DelayUnreadArticle()
    {
        var answers = new SemaphoreSlim(0);
        host.Interceptor = async context =>
        {
            if (context.Request.Path == unreadPath)
                await answers.WaitAsync(context.RequestAborted);
            await host.ForwardAsync(context);
        };
        return answers;
    }

    private async Task VisitAsync(string url, string language)
    {
        await page.GotoAsync(url);
        await site.ExpectAsync("the worker's fallback", async () =>
            await IsStoredAsync(MirrorList.Path) && await IsStoredAsync($"/offline.{language}.html")
        );
    }

    private async Task SaveAsync()
    {
        await page.Locator("[data-save]").ClickAndWaitAsync();
        await site.ExpectAsync("the saved article", () => IsStoredAsync("/saved"));
    }

    private Task<bool> IsStoredAsync(string path) =>
        page.EvaluateAsync<bool>("async path => !!(await caches.match(path, { ignoreVary: true }))", path);

    // Chromium would need its maker's push service, so the page runs the worker's code, on the same caches.
    private async Task PushAsync(string[] origins, DateTimeOffset time) =>
        await page.EvaluateAsync(
            """
            async mirrors => {
              const on = {}, work = [];
              const worker = { registration: { showNotification() {} } };
              worker.addEventListener = (name, handler) => (on[name] = handler);
              WORKER
              on.push({ data: { json: () => ({ notification: {}, mirrors }) }, waitUntil: task => work.push(task) });
              await Promise.all(work);
            }
            """.Replace("WORKER", $"(self => {{ {await site.GetTextAsync("/sw.js")}\n}})(worker);"),
            new { origins, time = time.ToString("O") }
        );
}
