using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// A browser of its own with a page of the newsroom. Disposing it fails the test if there was a script error, a
/// violation of the Content Security Policy or a request to another host.
/// </summary>
public sealed class NewsroomPage : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> faults = [];
    private readonly bool isDark;

    private NewsroomPage(IPage page, NewsroomClient person, bool isDark)
    {
        Page = page;
        Person = person;
        this.isDark = isDark;
        var host = person.Http.BaseAddress!.Host;
        page.Context.WebError += (_, error) => faults.Enqueue("Script error: " + error.Error);
        page.Context.Console += (_, message) =>
        {
            if (message.Text.Contains("Content Security Policy", StringComparison.Ordinal))
                faults.Enqueue(message.Text);
        };
        page.Context.Request += (_, request) =>
        {
            if (request.Url.StartsWith("http", StringComparison.Ordinal) && new Uri(request.Url).Host != host)
                faults.Enqueue("Request to another host: " + request.Url);
        };
    }

    public IPage Page { get; }

    /// <summary>The person, as an HTTP client with the same session.</summary>
    public NewsroomClient Person { get; }

    /// <summary>Opens a path with the cookies of a client, on that client's site.</summary>
    public static async Task<NewsroomPage> OpenAsync(
        BrowserFixture browser,
        NewsroomClient person,
        string path = "/newsroom",
        int width = 1280,
        bool touch = false,
        string language = "en",
        bool dark = false
    )
    {
        var context = await browser.CreateContextAsync(
            new()
            {
                BaseURL = person.Http.BaseAddress!.ToString(),
                ViewportSize = new() { Width = width, Height = touch ? 844 : 900 },
                HasTouch = touch,
                IsMobile = touch,
                Locale = language,
                ColorScheme = dark ? ColorScheme.Dark : ColorScheme.Light,
            }
        );
        await context.AddCookiesAsync(
            person
                .Cookies.GetAllCookies()
                .Select(cookie => new Cookie
                {
                    Name = cookie.Name,
                    Value = cookie.Value,
                    Domain = cookie.Domain,
                    Path = cookie.Path,
                    HttpOnly = true,
                })
        );
        var opened = new NewsroomPage(await context.NewPageAsync(), person, dark);
        await opened.Page.GotoAsync(path);
        return opened;
    }

    /// <summary>Opens a path as a new person with a role: writer, editor or administrator.</summary>
    public static async Task<NewsroomPage> OpenAsync(
        BrowserFixture browser,
        string role = "editor",
        string path = "/newsroom",
        int width = 1280,
        bool touch = false,
        string language = "en",
        bool dark = false
    ) =>
        await OpenAsync(
            browser,
            await NewsroomClient.CreateAsync(browser.Site, role),
            path,
            width,
            touch,
            language,
            dark
        );

    /// <summary>
    /// Asserts that axe finds nothing and that nothing scrolls sideways in the page's current state: light in its own
    /// direction of writing, and dark in the other.
    /// </summary>
    public async Task CheckAsync(string name)
    {
        const string Reverse = "() => { document.dir = document.dir === 'rtl' ? 'ltr' : 'rtl'; }";
        await Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
        await Page.AssertAccessibleAsync($"newsroom-{name}");
        await Page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await Page.EvaluateAsync(Reverse);
        await Page.AssertAppearanceAsync($"newsroom-{name}-dark-reversed");
        await Page.EvaluateAsync(Reverse);
        await Page.EmulateMediaAsync(new() { ColorScheme = isDark ? ColorScheme.Dark : ColorScheme.Light });
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await Page.Context.CloseAsync();
        Assert.True(faults.IsEmpty, string.Join('\n', faults));
    }
}
