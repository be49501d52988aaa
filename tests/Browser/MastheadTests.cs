using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>Checks the head of every page: the navigation with its menu, and the bar with breaking news.</summary>
public sealed class MastheadTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private static readonly string[] Names =
    [
        .. "News World Business Technology Environment Education Culture".Split(' '),
        .. "Sport Travel Health Food Weather Science Law".Split(' '),
    ];

    private readonly TestSite site = browser.Site;

    [Fact]
    public async Task Breaking_news_that_were_closed_stay_closed_on_later_pages()
    {
        await PostBreakingAsync("Storm closes the harbour");
        var page = await browser.OpenAsync("/latest", 390);
        var bar = page.Locator(".breaking");
        await bar.Locator("button").ClickAndWaitAsync();
        await Assertions.Expect(bar).ToBeHiddenAsync();

        await page.GotoAsync("/authors");
        await Assertions.Expect(bar).ToBeHiddenAsync();
        // The page was not painted with the bar first.
        const string LayoutShifts = """
            () => {
              const observer = new PerformanceObserver(() => {});
              observer.observe({ type: 'layout-shift', buffered: true });
              return observer.takeRecords().map(({ value }) => value);
            }
            """;
        Assert.Empty(await page.EvaluateAsync<double[]>(LayoutShifts));

        await PostBreakingAsync("Harbour is open again");
        await page.GotoAsync("/latest");
        await Assertions.Expect(bar).ToContainTextAsync("Harbour is open again");
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Breaking_news_can_be_closed_without_JavaScript()
    {
        await PostBreakingAsync("Bridge closed");
        var page = await browser.OpenAsync("/latest", 390, javaScript: false);
        await page.Locator(".breaking button").ClickAndWaitAsync();
        await Assertions.Expect(page.Locator(".breaking")).ToBeHiddenAsync();
        Assert.EndsWith("/latest", page.Url);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task The_menu_leads_to_every_section_and_edition_by_keyboard_and_without_JavaScript()
    {
        await PostSectionsAsync();
        var page = await browser.OpenAsync("/", 390, javaScript: false);
        var menu = page.Locator(".menu");
        Assert.All(Names, name => Assert.Contains(name, menu.TextContentAsync().Result!));
        await menu.Locator("summary").FocusAsync();
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(menu.GetByText("فارسی")).ToBeVisibleAsync();
        await page.Keyboard.PressAsync("Tab");
        var first = await page.Locator(":focus").InnerTextAsync();
        await page.Keyboard.PressAsync("Enter");
        await Assertions.Expect(page.Locator("h1")).ToHaveTextAsync(first);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task The_menu_closes_with_Escape_and_when_the_reader_goes_on()
    {
        await PostSectionsAsync();
        var page = await browser.OpenAsync("/", 390);
        var (menu, summary) = (page.Locator(".menu"), page.Locator(".menu summary"));
        await summary.ClickAndWaitAsync();
        await menu.Locator("a").First.FocusAsync();
        await page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(menu).Not.ToHaveAttributeAsync("open", "");
        await Assertions.Expect(summary).ToBeFocusedAsync();

        await summary.ClickAndWaitAsync();
        await page.Keyboard.PressAsync("Shift+Tab");
        await Assertions.Expect(menu).Not.ToHaveAttributeAsync("open", "");
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData("ltr")]
    [InlineData("rtl")]
    public async Task Only_an_edge_of_the_navigation_that_has_more_fades(string direction)
    {
        await PostSectionsAsync();
        var page = await browser.OpenAsync("/", 390);
        // Both ends of the mask fade. An end that lies outside the list leaves that edge as it is.
        const string FadingEdges = """
            async ([direction, place]) => {
              const list = document.querySelector('.sections > ul');
              document.documentElement.dir = direction;
              list.scrollLeft = (direction === 'rtl' ? -1 : 1) * place * (list.scrollWidth - list.clientWidth);
              await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
              const { maskPosition, maskSize } = getComputedStyle(list);
              const start = parseFloat(maskPosition), wider = +(/([\d.]+)px/.exec(maskSize)?.[1] ?? 0);
              const edges = [start === 0, start + wider === 0];
              return (direction === 'rtl' ? edges.reverse() : edges).join();
            }
            """;
        Assert.Equal("false,true", await page.EvaluateAsync<string>(FadingEdges, new object[] { direction, 0 }));
        Assert.Equal("true,true", await page.EvaluateAsync<string>(FadingEdges, new object[] { direction, 0.5 }));
        Assert.Equal("true,false", await page.EvaluateAsync<string>(FadingEdges, new object[] { direction, 1 }));
        await page.Context.CloseAsync();
    }

    private async Task PostSectionsAsync()
    {
        foreach (var name in Names)
            await PostAsync("About " + name, name, urgency: null);
        await browser.Site.ExpectAsync("all in the menu", async () =>
        {
            var home = await site.GetTextAsync("/");
            return Names.All(name => home.Contains($">{name}</a>", StringComparison.Ordinal));
        });
    }

    private async Task PostBreakingAsync(string headline)
    {
        await PostAsync(headline, "News", urgency: 1);
        await browser.Site.ExpectAsync("the bar", async () =>
            (await Task.WhenAll(site.GetTextAsync("/latest"), site.GetTextAsync("/authors"))).All(text =>
                text.Contains("<dialog class=\"breaking\"", StringComparison.Ordinal)
                && text.Contains($">{headline}</a>\n<form", StringComparison.Ordinal)
            )
        );
    }

    private Task<string> PostAsync(string headline, string section, int? urgency) =>
        site.PostArticleAsync(
            new
            {
                guid = headline,
                headline,
                section,
                language = "en",
                urgency,
                body = "<p>Words.</p>",
            }
        );
}
