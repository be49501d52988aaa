using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// A reader's way through the site, from left to right and from right to left, on a phone and at a desk, with and
/// without script: from the home page to a section and a story, on to its topic and author, to the search form, its
/// filters and back to the story, to the other edition.
/// </summary>
public sealed class ReaderJourneyTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private readonly TestSite site = browser.Site;

    /// <summary>Title and search words of a story in one language.</summary>
    private sealed record StoryText(
        string Before,
        string Section,
        string Headline,
        string Word,
        string Topic,
        string Author,
        string Other
    );

    private static readonly Dictionary<string, StoryText> InLanguage = new()
    {
        ["en"] = new("", "Walks", "Cranes over the marshes", "cranes", "birds", "Mara Velde", "fa"),
        ["fa"] = new("/fa", "گشت", "درناها بر فراز تالاب", "درناها", "پرندگان", "نازنین پارسا", "en"),
    };

    public static TheoryData<string, int, bool> Readers
    {
        get
        {
            var readers = new TheoryData<string, int, bool>();
            foreach (var language in InLanguage.Keys)
            foreach (var width in new[] { 390, 1280 })
            foreach (var script in new[] { true, false })
                readers.Add(language, width, script);
            return readers;
        }
    }

    [Theory, MemberData(nameof(Readers)), Trait("level", "gate")]
    public async Task A_reader_can_browse_search_share_and_switch_language(string language, int width, bool script)
    {
        var told = InLanguage[language];
        var path = await PostStoryAsync(language);
        await PostStoryAsync(told.Other);
        var page = await browser.OpenAsync(told.Before + "/", width, script);
        Assert.Equal(
            language == "fa" ? "rtl" : "ltr",
            await page.EvaluateAsync<string>("getComputedStyle(document.body).direction")
        );

        await page.Locator(".sections > ul a", new() { HasTextString = told.Section }).ClickAndWaitAsync();
        await page.Locator("main h3 a", new() { HasTextString = told.Headline }).ClickAndWaitAsync();
        await OnTheStoryAsync();
        await page.Locator("footer .pills a", new() { HasTextString = told.Topic }).ClickAndWaitAsync();
        await page.Locator("main h3 a", new() { HasTextString = told.Headline }).ClickAndWaitAsync();
        await page.Locator("a[rel=author]", new() { HasTextString = told.Author }).ClickAndWaitAsync();
        Assert.Equal(told.Author, (await page.Locator("h1").InnerTextAsync()).Trim());

        // Desktops have the search form on every page, phones a link to it.
        if (width < 500)
            await page.Locator("header a.find").ClickAndWaitAsync();
        var form = page.Locator(width < 500 ? "main form" : "header form").First;
        await form.Locator("input[name=q]").FillAsync(told.Word);
        await form.Locator("input[name=q]").PressAsync("Enter");
        await Assertions.Expect(page.Locator("main mark").First).ToBeVisibleAsync();
        await page.Locator("select[name=section]").SelectOptionAsync(new SelectOptionValue { Index = 1 });
        await page.Locator("input[name=from]").FillAsync("2026-05-01");
        await page.Locator("select[name=sort]").SelectOptionAsync("newest");
        await page.Locator(".filters button").ClickAndWaitAsync();
        await Assertions.Expect(page).ToHaveURLAsync(new Regex("from=2026-05-01"));
        await page.Locator("main h3 a", new() { HasTextString = told.Headline }).ClickAndWaitAsync();
        await OnTheStoryAsync();

        await page.Locator("details.share summary").ClickAndWaitAsync();
        Assert.Contains(
            Uri.EscapeDataString(site.Address.ToString().TrimEnd('/') + path),
            await page.Locator("details.share a[href^='https://t.me/']").GetAttributeAsync("href")
        );
        // The story also exists in the other language, so the link to the other edition leads there.
        await page.Locator($"header .editions a[hreflang={told.Other}]").ClickAndWaitAsync();
        Assert.Equal(InLanguage[told.Other].Headline, (await page.Locator("h1").InnerTextAsync()).Trim());
        await page.Context.CloseAsync();

        async Task OnTheStoryAsync()
        {
            Assert.Equal(told.Headline, (await page.Locator("h1").InnerTextAsync()).Trim());
            Assert.EndsWith(path, page.Url);
        }
    }

    [Fact]
    public async Task Breaking_news_reaches_a_right_to_left_page_with_and_without_JavaScript()
    {
        var page = await browser.OpenAsync("/fa", 390);
        var plain = await browser.OpenAsync("/fa", 390, javaScript: false);
        await page.WaitForFunctionAsync(
            "() => new Promise(done => { const own = new EventSource('/live?topics=home'); own.onopen = () => { own.close(); done(true); }; })"
        );
        const string Headline = "پل تازه گشوده شد";
        var id = await site.PostArticleAsync(
            new
            {
                guid = Guid.NewGuid(),
                headline = Headline,
                section = "گشت",
                language = "fa",
                urgency = 1,
                body = "<p>پل.</p>",
            }
        );
        var notice = page.Locator(".live[role=status] a").First;
        await Assertions.Expect(notice).ToHaveTextAsync(Headline);
        Assert.Equal("rtl", await notice.EvaluateAsync<string>("element => getComputedStyle(element).direction"));
        await browser.Site.ExpectAsync("it on the page", async () =>
            (await site.GetTextAsync("/fa")).Contains(id, StringComparison.Ordinal)
        );
        await plain.ReloadAsync();
        await plain.Locator($"main a[href$='{id}']").First.ClickAndWaitAsync();
        Assert.Equal(Headline, (await plain.Locator("h1").InnerTextAsync()).Trim());
        await page.Context.CloseAsync();
        await plain.Context.CloseAsync();
    }

    // The same article each time.
    private async Task<string> PostStoryAsync(string language)
    {
        var told = InLanguage[language];
        var id = await site.PostArticleAsync(
            new
            {
                guid = "walk-" + language,
                headline = told.Headline,
                section = told.Section,
                language,
                story = "cranes",
                topics = new[] { told.Topic },
                bylines = new[] { told.Author },
                firstPublished = "2026-05-03T08:00:00Z",
                updated = "2026-05-03T08:00:00Z",
                body = $"<p>{told.Headline}.</p>",
            }
        );
        var path = await site.WaitForPathAsync(id);
        await browser.Site.ExpectAsync("it in search", async () =>
            (await site.SearchAsync("q=" + Uri.EscapeDataString(told.Word)))["total"]!.GetValue<int>() > 0
        );
        await browser.Site.ExpectAsync("it on its section's page", async () =>
            (await site.GetTextAsync(path[..path.IndexOf("/2026/", StringComparison.Ordinal)])).Contains(
                id,
                StringComparison.Ordinal
            )
        );
        return path;
    }
}
