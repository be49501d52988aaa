using System.IO.Compression;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Site.Settings;
using Broadsheet.Tests.Unit.Rendering;
using Microsoft.Playwright;
using Xunit;

namespace Broadsheet.Tests.Browser;

/// <summary>
/// Pages rendered without a site, as readers with a phone, another script, a printer or other colours see them.
/// </summary>
public sealed class ReaderFaultTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    private static readonly Article Sample = FrontPageSamples.Create(1, 12, hasPicture: true);

    [Fact]
    public void Pages_with_their_style_and_script_are_light()
    {
        var articles = Enumerable.Range(1, 300).Select(number => FrontPageSamples.Create(number, 9, true)).ToList();
        var sections = FrontPageSamples.BySection(articles);
        var context = new PageContext(new SiteOptions(), [.. sections.Select(section => section.Section)])
        {
            MostRead = [.. articles.Take(10)],
        };
        var article = Sample with { Body = string.Concat(articles.Select(other => $"<p>{other.Headline}</p>")) };
        Assert.InRange(Weigh(HomeView.Render(context, [.. articles.Take(60)], sections, 24)), 1, 20 * 1_024);
        Assert.InRange(Weigh(ArticleView.Render(context, article, RelatedContent.None)), 1, 16 * 1_024);

        int Weigh(WebPage page) => Compress(PageLayout.Render(context, page)) + Compress(PageScript.Script.Content);

        static int Compress(byte[] content)
        {
            var target = new byte[BrotliEncoder.GetMaxCompressedLength(content.Length)];
            Assert.True(BrotliEncoder.TryCompress(content, target, out var length, quality: 11, window: 22));
            return length;
        }
    }

    [Theory]
    [InlineData(2_400, 1_600)]
    [InlineData(1_100, 1_600)]
    public async Task Byline_key_points_and_text_begin_on_the_first_screen_of_a_desktop(int width, int height)
    {
        var article = Sample with
        {
            Bylines = [new Byline { Name = "Mara Velde" }],
            KeyPoints = ["The bus stays."],
            Pictures = [Sample.Pictures[0] with { Width = width, Height = height, Caption = "The tower." }],
        };
        var page = await ShowAsync(article, 1440);
        foreach (var part in new[] { ".byline", ".points h2", ".body p" })
            await Assertions.Expect(page.Locator(part)).ToBeInViewportAsync(new() { Ratio = 1 });
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task A_picture_that_serves_as_the_still_of_a_video_keeps_its_caption_and_credit()
    {
        var article = Sample with
        {
            Videos = [new Video { Address = "https://films.example/bus.mp4" }],
            Pictures = [Sample.Pictures[0] with { Caption = "The last bus.", Credit = "Oskar Linde" }],
        };
        var page = await ShowAsync(article, 390);
        await Assertions.Expect(page.Locator(".film figcaption")).ToHaveTextAsync("The last bus. Picture: Oskar Linde");
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData(1440, 900)]
    [InlineData(390, 844)]
    public async Task A_portrait_picture_leaves_the_text_on_the_second_screen(int width, int height)
    {
        var portrait = Sample with
        {
            Pictures = [Sample.Pictures[0] with { Width = 1_100, Height = 1_600, Caption = "The tower." }],
        };
        var page = await ShowAsync(portrait, width);
        await page.SetViewportSizeAsync(width, height);
        var text = await page.Locator(".body").BoundingBoxAsync();
        Assert.InRange(text!.Y, 1, 2 * height - 100);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Text_in_the_other_direction_has_its_full_stop_on_its_own_side()
    {
        var page = await ShowAsync(
            Sample with
            {
                Language = "fa",
                Headline = "پل تازه گشوده شد",
                Body = "<p>پل گشوده شد.</p><blockquote><p>We are not in a hurry.</p></blockquote>",
            },
            390
        );
        Assert.Equal(["rtl", "ltr"], await GetStylesAsync(page, ".body p", "direction"));
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task A_caption_in_another_language_ends_with_its_full_stop()
    {
        var page = await ShowAsync(
            Sample with
            {
                Language = "fa",
                Headline = "پل تازه گشوده شد",
                Pictures = [Sample.Pictures[0] with { Caption = "The old bridge." }],
            },
            390
        );
        const string FindEnds = """
            () => {
              const text = document.querySelector('figcaption').firstChild, range = document.createRange();
              return [0, text.length - 1].map(place => {
                range.setStart(text, place);
                range.setEnd(text, place + 1);
                return range.getBoundingClientRect().left;
              });
            }
            """;
        var ends = await page.EvaluateAsync<double[]>(FindEnds);
        Assert.True(ends[1] > ends[0], "The full stop stands before the first word");
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Pictures_fill_the_screen_at_their_own_addresses_and_turn_with_the_arrow_keys()
    {
        var page = await ShowAsync(
            Sample with
            {
                Pictures = [.. Enumerable.Repeat(Sample.Pictures[0] with { Caption = "Stalls.", Credit = "Lind" }, 6)],
            },
            1280,
            script: true
        );
        var shown = page.Locator("figure:target");
        var counter = shown.Locator(".turn span");
        // The lead picture is the first of them.
        await page.Locator(".leading > a").ClickAndWaitAsync();
        await Assertions.Expect(counter).ToHaveTextAsync("1 / 6");
        await page.Keyboard.PressAsync("ArrowRight");
        await Assertions.Expect(counter).ToHaveTextAsync("2 / 6");
        var box = await shown.BoundingBoxAsync();
        Assert.Equal((0, 0, 1280, 900), ((int)box!.X, (int)box.Y, (int)box.Width, (int)box.Height));
        Assert.Empty(await page.FindViolationsAsync());
        await page.Keyboard.PressAsync("ArrowLeft");
        await Assertions.Expect(counter).ToHaveTextAsync("1 / 6");
        await page.Keyboard.PressAsync("Escape");
        await Assertions.Expect(shown).ToHaveCountAsync(0);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Links_to_notes_and_back_mark_where_they_lead()
    {
        var words = string.Concat(Enumerable.Repeat("<p>Words and more words.</p>", 60));
        var page = await ShowAsync(
            Sample with
            {
                Body =
                    "<p>They agreed.<sup><a id=\"note-2\"></a><a href=\"#note-1\">1</a></sup></p>"
                    + words
                    + "<ol><li><a id=\"note-1\"></a>Page four. <a href=\"#note-2\">↩</a></li></ol>",
            },
            390
        );
        await page.Locator("sup a[href]").ClickAndWaitAsync();
        await Assertions.Expect(page.Locator(".body li")).ToBeInViewportAsync();
        Assert.NotEqual("rgba(0, 0, 0, 0)", Assert.Single(await GetStylesAsync(page, ".body li", "backgroundColor")));
        await page.Locator(".body li a[href]").ClickAndWaitAsync();
        await Assertions.Expect(page.Locator("sup")).ToBeInViewportAsync();
        Assert.NotEqual("rgba(0, 0, 0, 0)", Assert.Single(await GetStylesAsync(page, ".body sup", "backgroundColor")));
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData(1, false)]
    [InlineData(5, true)]
    public async Task Lists_are_dense_on_a_phone_and_have_headings_only_for_days_with_many_articles(
        int articlesInDay,
        bool hasDays
    )
    {
        var articles = Enumerable
            .Range(0, 25)
            .Select(number =>
            {
                var published = Sample.FirstPublished.Date.AddHours(20 - number % articlesInDay);
                return FrontPageSamples.Create(number, 3, hasPicture: true) with
                {
                    Headline = "Central bank holds rates and hints at a cut in spring, if prices allow",
                    FirstPublished = new DateTimeOffset(published.AddDays(-number / articlesInDay), TimeSpan.Zero),
                };
            })
            .ToList();
        var page = await browser.OpenAsync("/", 390, anyStyle: true);
        var context = CreateContext();
        var list = new ListPage("Mara Velde", "en", "/authors/mara-velde", "author:mara-velde");
        await SetContentAsync(page, context, ListView.Render(context, list, articles, new PageRange()));
        var heights = await page.EvaluateAsync<double[]>(
            "() => [...document.querySelectorAll('.rows > .card')].map(row => row.getBoundingClientRect().height)"
        );
        Assert.Equal(20, heights.Length);
        Assert.All(heights, height => Assert.InRange(height, 40, 120));
        Assert.Equal(hasDays, await page.Locator(".day").CountAsync() > 0);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task The_script_writes_the_digits_of_the_language()
    {
        var now = DateTimeOffset.UtcNow;
        var page = await ShowAsync(
            Sample with
            {
                Language = "ar",
                Headline = "افتتاح الجسر",
                FirstPublished = now.AddDays(-5),
                Updated = now.AddDays(-5),
            },
            390,
            script: true
        );
        var time = page.Locator(".about time").First;
        await Assertions.Expect(time).ToContainTextAsync("|");
        Assert.DoesNotMatch("[0-9]", await time.InnerTextAsync());
        Assert.Matches("[٠-٩]", await time.InnerTextAsync());
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task The_text_can_be_enlarged_and_read_aloud()
    {
        var page = await browser.OpenAsync("/", 390, anyStyle: true);
        await page.Context.AddInitScriptAsync(
            """
            window.spoken = [];
            Object.defineProperty(window, 'speechSynthesis', { value: {
              getVoices: () => [{ lang: 'en-GB' }],
              cancel() { },
              speak(words) { spoken.push(words.text); this.last = words; },
            } });
            """
        );
        await page.GotoAsync("/");
        await SetContentAsync(page, CreateContext(), Sample, script: true);
        var body = page.Locator(".story > .body");
        var before = await body.EvaluateAsync<string>("element => getComputedStyle(element).fontSize");
        await page.Locator("[data-size]").ClickAndWaitAsync();
        Assert.NotEqual(before, await body.EvaluateAsync<string>("element => getComputedStyle(element).fontSize"));
        // The next article has the same size.
        await SetContentAsync(page, CreateContext(), Sample, script: true);
        await Assertions.Expect(body).Not.ToHaveCSSAsync("font-size", before);

        var listen = page.Locator("[data-listen]");
        await listen.ClickAndWaitAsync();
        await Assertions.Expect(listen).ToHaveAttributeAsync("aria-pressed", "true");
        Assert.Equal(
            [Sample.Headline, Sample.Standfirst!, "Words."],
            await page.EvaluateAsync<string[]>("() => spoken")
        );
        await page.EvaluateAsync("() => speechSynthesis.last.onend()");
        await Assertions.Expect(listen).ToHaveAttributeAsync("aria-pressed", "false");
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task A_line_without_a_script_shows_how_far_a_long_text_was_read()
    {
        const string Length = """
            async part => {
              const text = document.querySelector('.story > .body'), { top, height } = text.getBoundingClientRect();
              scrollTo({ top: top + scrollY + part * (height - innerHeight), behavior: 'instant' });
              await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
              return +getComputedStyle(text, '::after').scale.split(' ')[0];
            }
            """;
        var lengthy = Sample with { Body = string.Concat(Enumerable.Repeat("<p>Words and more words.</p>", 200)) };
        var page = await ShowAsync(lengthy, 390);
        Assert.Equal(0, await page.EvaluateAsync<double>(Length, -0.01));
        Assert.Equal(0.5, await page.EvaluateAsync<double>(Length, 0.5), 0.01);
        Assert.Equal(0.99, await page.EvaluateAsync<double>(Length, 0.99), 0.01);
        await page.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        Assert.Equal("none", Assert.Single(await GetStylesAsync(page, ".story > .body", "viewTimelineName")));
        await page.Context.CloseAsync();

        // The screen holds this one at once.
        page = await ShowAsync(Sample, 390);
        await page.AddStyleTagAsync(new() { Content = "body { padding-block: 100vh }" });
        foreach (var part in new[] { 0, 0.5, 1 })
            Assert.Equal(0, await page.EvaluateAsync<double>(Length, part));
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData("en")]
    [InlineData("fa")]
    public async Task The_first_column_and_the_caption_of_a_wide_table_stay_in_sight(string language)
    {
        var page = await ShowAsync(
            Sample with
            {
                Language = language,
                Body = """
                <table><caption>Votes</caption>
                <tr><th>Town</th><th>First round of elections</th><th>Second</th><th>Remarks</th></tr>
                <tr><td>Oster</td><td>10,250</td><td>11,002</td><td>Counted twice by candlelight</td></tr></table>
                """,
            },
            320
        );
        await page.EvaluateAsync(
            """
            () => {
              const isRightToLeft = document.querySelector('.story').dir === 'rtl';
              document.querySelector('.wide:not(.story)').scrollLeft = isRightToLeft ? -150 : 150;
            }
            """
        );
        var table = await page.Locator(".wide[role=region]").BoundingBoxAsync();
        foreach (var part in new[] { "caption", "th >> nth=0", "td >> nth=0" })
        {
            var box = await page.Locator(part).BoundingBoxAsync();
            if (language == "fa")
                Assert.Equal(table!.X + table.Width, box!.X + box.Width, 1f);
            else
                Assert.Equal(table!.X, box!.X, 1f);
        }
        Assert.Equal(["end", "end"], await GetStylesAsync(page, "td.number", "textAlign"));
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task The_current_section_is_in_sight_on_a_phone()
    {
        var page = await ShowAsync(FrontPageSamples.Create(11, 12, hasPicture: false), 390, script: true);
        var current = page.Locator(".sections > ul [aria-current]");
        await page.WaitForFunctionAsync("() => document.querySelector('.sections ul').scrollLeft > 0");
        var box = await current.BoundingBoxAsync();
        Assert.InRange(box!.X, 0, 390 - box.Width);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Sections_are_told_apart_by_colour_and_the_current_one_in_forced_colours()
    {
        var page = await ShowAsync(Sample, 1440);
        var hues = await page.EvaluateAsync<string[]>(
            """
            () => [...document.querySelectorAll('.sections > ul li')]
              .map(item => getComputedStyle(item).getPropertyValue('--hue'))
            """
        );
        Assert.Equal(12, hues.Distinct().Count());
        await page.EmulateMediaAsync(new() { ForcedColors = ForcedColors.Active });
        var lines = await GetStylesAsync(page, ".sections > ul a:not([aria-current])", "borderBottomColor");
        var current = await GetStylesAsync(page, ".sections > ul [aria-current]", "borderBottomColor");
        Assert.Single(lines.Distinct());
        Assert.DoesNotContain(Assert.Single(current), lines);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task Printed_lists_cut_no_card_and_printed_articles_name_their_address()
    {
        var page = await ShowAsync(Sample, 800);
        await page.EmulateMediaAsync(new() { Media = Media.Print });
        Assert.Contains(
            Sample.Path!,
            await page.Locator(".share summary")
                .EvaluateAsync<string>("element => getComputedStyle(element, '::before').content")
        );

        var articles = Enumerable.Range(1, 40).Select(number => FrontPageSamples.Create(number, 6, true)).ToList();
        var sections = FrontPageSamples.BySection(articles);
        var context = new PageContext(new SiteOptions(), [.. sections.Select(section => section.Section)]);
        await SetContentAsync(page, context, HomeView.Render(context, articles, sections, 24));
        Assert.Equal(["avoid"], (await GetStylesAsync(page, ".card", "breakInside")).Distinct());
        // When printing, browsers cut elements in grids and columns.
        Assert.Equal(
            ["block"],
            (await GetStylesAsync(page, ".front, .beside, .columns, .cards", "display")).Distinct()
        );
        await page.Context.CloseAsync();
    }

    private async Task<IPage> ShowAsync(Article article, int width, bool script = false)
    {
        var page = await browser.OpenAsync("/", width, anyStyle: true);
        await SetContentAsync(page, CreateContext(), article, script);
        return page;
    }

    private static PageContext CreateContext()
    {
        var articles = Enumerable
            .Range(0, 12)
            .Select(number => FrontPageSamples.Create(number, 12, hasPicture: false))
            .ToList();
        var sections = FrontPageSamples.BySection(articles).Select(section => section.Section).ToList();
        var site = new SiteOptions
        {
            Sections = [.. sections.Select(section => new SectionOptions { Name = section.Name })],
        };
        return new PageContext(site, sections);
    }

    private static Task SetContentAsync(IPage page, PageContext context, Article article, bool script) =>
        SetContentAsync(page, context, ArticleView.Render(context, article, RelatedContent.None), script);

    private static async Task SetContentAsync(IPage page, PageContext context, WebPage content, bool script = false)
    {
        await page.RouteAsync("**/media/**", route => route.AbortAsync());
        var html = Encoding.UTF8.GetString(PageLayout.Render(context, content));
        await page.SetContentAsync(
            script ? html : html.Replace("<script src", "<script data-src", StringComparison.Ordinal),
            new PageSetContentOptions { WaitUntil = WaitUntilState.DOMContentLoaded }
        );
    }

    private static Task<string[]> GetStylesAsync(IPage page, string selector, string property) =>
        page.EvaluateAsync<string[]>(
            """
            ([selector, property]) =>
              [...document.querySelectorAll(selector)].map(element => getComputedStyle(element)[property])
            """,
            new[] { selector, property }
        );
}
