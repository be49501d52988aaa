using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>An editor runs a live blog from a phone.</summary>
public sealed class NewsroomLiveBlogTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestStory blog = new(browser.Site);
    private IPage page = null!;

    private ILocator Text => page.Locator("#composer [role=textbox]");

    private ILocator EditedText => page.Locator("#edit [role=textbox]");

    [Fact]
    public async Task A_live_blog_is_run_by_touch_and_readers_follow_it()
    {
        await using var editor = await OpenAsync();
        await page.GotoAsync("/newsroom/live");
        await TapAsync("New live blog");
        await page.WaitUntilLoadedAsync("/newsroom/drafts/[^/]*$");
        Assert.Equal("Live", (await blog.SendAsync($"GET /api/drafts/{page.Url.Split('/')[^1]}"))["article.kind"]);
        await page.GotoAsync("/newsroom/live");
        await editor.CheckAsync("live-list");
        await page.GetByRole(AriaRole.Link, new() { Name = blog.Marker }).TapAsync();
        await page.Locator("#composer [name=headline]").FillAsync("Trams stop");
        await Text.TapAsync();
        await page.Keyboard.TypeAsync("The last leaves at seven.\nSee ");
        await TapAsync("Link");
        await page.GetByLabel("URL").FillAsync("example.org/trams");
        await TapAsync("Save");
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "Key event" }).TapAsync();
        var thumbnail = new TaskCompletionSource();
        await page.RouteAsync("**/media/*/320.webp", async route =>
        {
            await thumbnail.Task;
            await route.ContinueAsync();
        });
        var chooser = await page.RunAndWaitForFileChooserAsync(() => TapAsync("Picture"));
        await chooser.SetFilesAsync(
            new FilePayload
            {
                Name = "a.png",
                MimeType = "image/png",
                Buffer = await page.ScreenshotAsync(),
            }
        );
        await page.GetByLabel("Alt text").WaitForAsync();
        // A thumbnail that takes room as it arrives moves "Remove" to where "Post" was.
        var height = (await page.Locator(".live-picture").BoundingBoxAsync())!.Height;
        thumbnail.SetResult();
        await page.Locator(".live-picture img").EvaluateAsync("image => image.decode()");
        Assert.Equal(height, (await page.Locator(".live-picture").BoundingBoxAsync())!.Height, 0.1);
        await TapAsync("Post");
        await ExpectTextAsync("#composer [role=alert]", "Describe the picture");
        await page.GetByLabel("Alt text").FillAsync("An empty tram stop");
        await editor.CheckAsync("live-composer");
        await TapAsync("Post");
        await blog.WaitForPageAsync("Trams stop");
        var shown = await browser.Site.GetArticlePageAsync(blog.Id);
        Assert.All(
            ["<p>The last leaves at seven.</p>", "https://example.org/trams", "An empty tram stop", editor.Person.Name],
            part => Assert.Contains(part, shown)
        );
        Assert.Equal("true", (await blog.SendAsync("GET /posts"))["posts.0.isKeyEvent"]);

        await blog.SendAsync("POST /posts", new { body = "<p>From a colleague.</p>" });
        await ExpectTextAsync("#posts .live-post", "From a colleague.");
        await TapAsync("Pin", "Trams stop");
        await ExpectTextAsync("#posts .live-post", "Pinned");
        await page.Locator("#posts img").EvaluateAsync("picture => picture.decode()");
        await page.EvaluateAsync("() => scrollTo(0, 0)");
        await editor.CheckAsync("live-posts");
        await TapAsync("Edit", "Trams stop");
        await page.Locator("#edit [name=headline]").FillAsync("Trams run on");
        await TapAsync("Save");
        await blog.WaitForPageAsync("Trams run on");
        await TapAsync("Unpin", "Trams run on");
        await ExpectTextAsync("#posts .live-post", "From a colleague.");

        await TapAsync("Withdraw", "Trams run on");
        await TapAsync("Cancel");
        await TapAsync("Withdraw", "From a colleague.");
        await ExpectTextAsync("dialog[open]", "From a colleague.");
        await editor.CheckAsync("live-withdraw");
        await page.Locator("dialog[open] .primary").TapAsync();
        // The page gets shorter and scrolls when the post leaves it, which would move a button from under the finger.
        await Assertions.Expect(page.Locator("#posts")).Not.ToContainTextAsync("From a colleague.");
        await browser.Site.ExpectAsync("the withdrawal", async () =>
            await browser.Site.GetArticlePageAsync(blog.Id) is { } html
            && html.Contains("Trams run on", StringComparison.Ordinal)
            && !html.Contains("From a colleague.", StringComparison.Ordinal)
        );

        await TapAsync("End coverage");
        await page.Locator("dialog[open] .primary").TapAsync();
        await ExpectTextAsync("#state", "Ended");
        Assert.False(await Text.IsVisibleAsync());
        Assert.NotNull((await blog.ReadAsync())["article.liveEnded"]);
        await TapAsync("Reopen coverage");
        await Text.WaitForAsync();
        Assert.Null((await blog.ReadAsync())["article.liveEnded"]);
        var audit = await browser.Site.Operator.GetStringAsync("/api/audit");
        Assert.All(["posted", "pinned", "edited", "unpinned", "withdrawn", "ended", "reopened"], act =>
            Assert.Contains("live." + act, audit)
        );
    }

    [Theory]
    [InlineData(null, 1)]
    [InlineData("Same post", 1)]
    [InlineData("Another post", 2)]
    public async Task Text_survives_a_lost_response_and_a_reload_and_is_not_posted_twice(string? answer, int posts)
    {
        await using var editor = await OpenAsync();
        await page.RouteAsync(
            "**/posts",
            async route =>
            {
                await route.FetchAsync();
                await route.AbortAsync();
            },
            new() { Times = 1 }
        );
        await Text.FillAsync("Roof off");
        await page.ReloadAsync();
        await TapAsync("Post");
        await ExpectTextAsync("#composer [role=alert]", "Your text is kept.");
        await page.ReloadAsync();
        await ExpectTextAsync("#posts", "Roof off");
        Assert.Equal("Roof off", await Text.InnerTextAsync());
        if (answer is not null)
            await Text.FillAsync("Roofs off");
        await TapAsync("Post");
        if (answer is not null)
            await TapAsync(answer);
        await ExpectTextAsync("#status", "Posted.");
        await page.ReloadAsync();
        Assert.Equal(posts, await page.Locator("#posts .live-post").CountAsync());
        await ExpectTextAsync("#posts .live-post", answer is null ? "Roof off" : "Roofs off");
        Assert.Equal("", await Text.TextContentAsync());
    }

    [Fact]
    public async Task An_edit_keeps_markup_and_a_conflict_loses_neither_text()
    {
        const string Rest =
            "<ul><li><em><strong>Ell</strong></em> bridge</li></ul><table><tbody><tr><td>7</td></tr></tbody></table>"
            + "<figure><img src='http://localhost:1/a.jpg' alt='Map'></figure>";
        await using var editor = await OpenAsync();
        var post = await blog.SendAsync("POST /posts", new { body = "<p>Closed</p>" + Rest, bylines = "Mara Velde" });
        var url = $"/posts/{post["id"]}";
        await TapAsync("Edit", "Closed");
        await EditedText.WaitForAsync();
        await page.Keyboard.TypeAsync("Mine ");
        await page.ReloadAsync();
        await blog.SendAsync("PATCH " + url, new { headline = "Their title" });
        await TapAsync("Save");
        await ExpectTextAsync("#status", "The post is updated.");
        var saved = await blog.SendAsync("GET " + url);
        Assert.Equal(post["body"]!.Replace("Closed", "Mine Closed", StringComparison.Ordinal), saved["body"]);
        Assert.Equal(("Their title", "Mara Velde"), (saved["headline"], saved["bylines.0.name"]));

        await TapAsync("Edit", "Closed");
        await EditedText.WaitForAsync();
        await page.Keyboard.TypeAsync("Again ");
        await blog.SendAsync("PATCH " + url, new { body = "<p>Their words</p>" });
        await TapAsync("Save");
        await ExpectTextAsync("[data-theirs]", "Their words");
        await ExpectTextAsync("#edit [role=textbox]", "Again Mine Closed");
        Assert.Equal("<p>Their words</p>", (await blog.SendAsync("GET " + url))["body"]);
        await editor.CheckAsync("live-conflict");
        await page.Keyboard.PressAsync("Escape");
        await TapAsync("Save");
        await blog.WaitForPageAsync("Again Mine Closed");
    }

    [Fact]
    public async Task Markup_stays_text_and_oversize_input_is_kept()
    {
        const string Markup = "<script>alert(1)</script> & <b>more</b>";
        await using var editor = await OpenAsync(Markup, "fa");
        var (title, send) = (page.Locator("#composer [name=headline]"), page.Locator("#composer .primary"));
        await Text.FillAsync(new string('x', 20_001));
        await send.TapAsync();
        await ExpectTextAsync("#composer [role=alert]", "۲۰٬۰۰۰");
        var oversize = new { guid = "long", body = new string('x', 20_001) };
        using var refusal = await editor.Person.SendAsync(
            HttpMethod.Post,
            $"/newsroom/api/live/{blog.Id}/posts",
            oversize
        );
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, refusal.StatusCode);
        await page.ReloadAsync();
        Assert.Equal(20_001, (await Text.InnerTextAsync()).Length);
        await Text.FillAsync(Markup);
        await title.FillAsync(new string('x', 501));
        await send.TapAsync();
        await ExpectTextAsync("#composer [role=alert]", "۵۰۰");

        await title.FillAsync(Markup);
        await page.Locator("#composer [type=file]").SetInputFilesAsync(MediaPageTests.CreatePhoto("Print only", 670));
        await ExpectTextAsync(".live-picture .notice", "Print only");
        await editor.CheckAsync("live-terms");
        await page.Locator(".live-picture .field input").First.FillAsync(Markup);
        await page.Locator(".live-picture .field input").Last.FillAsync(Markup);
        await send.TapAsync();
        foreach (var place in new[] { "h1", "#posts h3", "#posts .copy p", "#posts bdi", "#posts figcaption" })
            await ExpectTextAsync(place, Markup);
        Assert.Equal(Markup, await page.Locator("#posts img").GetAttributeAsync("alt"));
        Assert.Equal(0, await page.Locator("main :is(script, b)").CountAsync());
        await editor.CheckAsync("live-persian");
    }

    [Theory]
    [InlineData("\nPolls close.")]
    [InlineData("Polls close.")]
    public async Task Only_the_words_typed_while_a_post_is_sent_stay_for_the_next(string next)
    {
        await using var editor = await OpenAsync();
        var arrival = new TaskCompletionSource();
        await page.RouteAsync("**/posts", async route =>
        {
            await arrival.Task;
            await route.ContinueAsync();
        });
        await Text.TapAsync();
        await page.Keyboard.TypeAsync("Queues at the hall.");
        await page.Keyboard.PressAsync("Control+Enter");
        await page.Keyboard.TypeAsync(next);
        arrival.SetResult();
        await Assertions.Expect(Text.Locator("p")).ToHaveTextAsync(["Polls close."]);
    }

    [Theory]
    [InlineData("writer", null, "", HttpStatusCode.Forbidden)]
    [InlineData("editor", "sport", "", HttpStatusCode.Forbidden)]
    [InlineData("editor", "news", null, HttpStatusCode.BadRequest)]
    public async Task A_post_needs_the_role_the_section_and_alt_text(
        string role,
        string? sections,
        string? alt,
        HttpStatusCode status
    )
    {
        await blog.PostAsync(new { kind = "Live" });
        using var person = await NewsroomClient.CreateAsync(browser.Site, role, sections);
        var post = new
        {
            guid = "one",
            body = "Words",
            pictures = new[] { new { mediaId = new string('a', 32), alt } },
        };
        using var response = await person.SendAsync(HttpMethod.Post, $"/newsroom/api/live/{blog.Id}/posts", post);
        Assert.Equal(status, response.StatusCode);
        Assert.Equal("[]", (await blog.SendAsync("GET /posts"))["posts"]);
    }

    private async Task<NewsroomPage> OpenAsync(string? name = null, string language = "en")
    {
        await blog.PostAsync(new { kind = "Live", headline = name ?? $"Storm {blog.Marker}" });
        var person = await NewsroomClient.CreateAsync(browser.Site, name: name);
        var editor = await NewsroomPage.OpenAsync(browser, person, $"/newsroom/live/{blog.Id}", 390, true, language);
        page = editor.Page;
        return editor;
    }

    private Task TapAsync(string button, string? post = null) =>
        (post is null ? page.Locator("body") : page.Locator("#posts .live-post", new() { HasText = post }))
            .GetByRole(AriaRole.Button, new() { Name = button, Exact = true })
            .TapAsync();

    private Task ExpectTextAsync(string selector, string text) =>
        Assertions.Expect(page.Locator(selector).First).ToContainTextAsync(text);
}
