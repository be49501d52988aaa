using System.Text;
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
/// Checks front pages with few and many articles, rendered without a site: no large empty areas, pictures of the right
/// size, and no break within the site's name.
/// </summary>
public sealed class FrontPageTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    // Empty room below the articles of a row, and beside the last row, in the areas of the band's median article.
    private const string FindHoles = """
        () => [...document.querySelectorAll('.front, .cards')].flatMap(band => {
          const isShown = element => element.checkVisibility(), getBox = element => element.getBoundingClientRect();
          const items = [...band.children]
            .filter(item => isShown(item) && getBox(item).height > 1 && !item.matches('.unseen'))
            .map(item => {
              const { left, right, top } = getBox(item);
              const content = item.matches('.beside, .latest') ? item.lastElementChild : item;
              const parts = [...content.querySelectorAll('*')].filter(isShown);
              const bottom = Math.max(...parts.map(part => getBox(part).bottom));
              return { left, right, top, bottom, area: (right - left) * (bottom - top) };
            });
          if (!items.length) return [];
          const areas = items.map(item => item.area).sort((a, b) => a - b);
          const card = Math.max(areas[Math.floor(areas.length / 2)], 280 * 240);
          const lowest = Math.max(...items.map(item => item.bottom));
          let most = 0;
          // The largest empty rectangle that begins at some height and goes down to the end of the band.
          for (const item of items) {
            const isBelow = other =>
              other.top >= item.bottom - 1 && other.left < item.right - 1 && other.right > item.left + 1;
            const end = Math.min(lowest, ...items.filter(isBelow).map(other => other.top));
            most = Math.max(most, (end - item.bottom) * (item.right - item.left));
          }
          const last = Math.max(...items.map(item => item.top));
          const row = items.filter(item => item.bottom > last + 20);
          const edge = Math.max(...row.map(item => item.right));
          most = Math.max(most, (getBox(band).right - edge) * (Math.max(...row.map(item => item.bottom)) - last));
          return most > card
            ? [`${band.className}: ${Math.round(most)} px² are empty, a card has ${Math.round(card)}`]
            : [];
        })
        """;

    // Width of the loaded rendition, divided by the pixels that show it.
    private const string FindWrongRenditions = """
        () => [...document.querySelectorAll('main picture img')]
          .filter(image => image.checkVisibility() && image.currentSrc)
          .flatMap(image => {
            const loaded = +/\/(\d+)(-16x9)?\.\w+$/.exec(image.currentSrc)[1];
            const shown = image.getBoundingClientRect().width * Math.min(devicePixelRatio, 2);
            const card = image.closest('.card, figure').className;
            const band = image.closest('.cards, .front, .few, .story').className;
            return shown > 0 && (loaded < .9 * shown || loaded > 1.6 * shown)
              ? [`${band} ${card}: ${loaded} for ${Math.round(shown)}`]
              : [];
          })
        """;

    private readonly HashSet<IPage> routedPages = [];

    [Fact]
    public async Task Front_pages_of_every_size_have_no_hole_larger_than_a_card()
    {
        var page = await browser.OpenAsync("/", 1440, javaScript: true);
        var holes = new List<string>();
        foreach (
            var (count, sections) in new[]
            {
                (1, 1),
                (2, 1),
                (3, 1),
                (4, 2),
                (9, 1),
                (9, 5),
                (40, 3),
                (40, 12),
                (300, 12),
                (10_000, 12),
            }
        )
        foreach (var picturesInTen in new[] { 0, 4, 10 })
        {
            await ShowAsync(page, Render(count, sections, picturesInTen));
            foreach (var width in new[] { 1440, 820, 390 })
            {
                await page.SetViewportSizeAsync(width, 900);
                var found = await page.EvaluateAsync<string[]>(FindHoles);
                holes.AddRange(
                    found.Select(hole =>
                        $"{count} articles, {sections} sections, {picturesInTen}0 % pictures, {width} px: {hole}"
                    )
                );
                if (found.Length > 0)
                    await Screenshots.SaveAsync(page, $"front-{count}-{sections}-{picturesInTen}");
                Assert.True(
                    await page.EvaluateAsync<bool>("() => document.documentElement.scrollWidth <= innerWidth"),
                    $"{count} articles are wider than {width} px"
                );
            }
        }
        Assert.True(holes.Count == 0, string.Join('\n', holes));
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData(390, 3)]
    [InlineData(820, 2)]
    [InlineData(1440, 1)]
    [InlineData(1440, 2)]
    public async Task Browsers_load_renditions_of_the_size_that_is_shown(int width, int density)
    {
        var wrong = new List<string>();
        foreach (var html in RenderOtherPages().Concat([Render(3, 1, 10), Render(9, 2, 10), Render(60, 8, 10)]))
        {
            var page = await browser.OpenAsync("/", width, density: density, anyStyle: true);
            await ShowAsync(page, html.Replace(" loading=\"lazy\"", "", StringComparison.Ordinal));
            wrong.AddRange(await page.EvaluateAsync<string[]>(FindWrongRenditions));
            await page.Context.CloseAsync();
        }
        Assert.True(wrong.Count == 0, string.Join('\n', wrong.Distinct()));
    }

    [Theory]
    [InlineData("Meridian", 8)]
    [InlineData("The Meridian", 4)]
    [InlineData("The International Meridian Post", 8)]
    [InlineData("Südwestdeutsche Rundschau", 1)]
    public async Task The_name_is_never_broken_within_a_word(string name, int editions)
    {
        var site = new SiteOptions { Name = name };
        foreach (var language in new[] { "fa", "ar", "fr", "ru", "tr", "he", "zh", "de" }.Take(editions))
            site.Editions.Add(new EditionOptions { Language = language });
        var page = await browser.OpenAsync("/", 320);
        await ShowAsync(page, Render(3, 1, 10, site));
        foreach (var width in new[] { 320, 360, 390 })
        {
            await page.SetViewportSizeAsync(width, 800);
            // A word with a line break in it has more than one box.
            var (lines, broken) = (
                await page.EvaluateAsync<int>(
                    """
                    () => {
                      const range = document.createRange();
                      range.selectNodeContents(document.querySelector('h1.name a'));
                      return new Set([...range.getClientRects()].map(box => Math.round(box.top))).size;
                    }
                    """
                ),
                await page.EvaluateAsync<bool>(
                    """
                    () => {
                      const text = document.querySelector('h1.name a').firstChild, range = document.createRange();
                      return [...text.data.matchAll(/\S+/g)].some(word => {
                        range.setStart(text, word.index);
                        range.setEnd(text, word.index + word[0].length);
                        return range.getClientRects().length > 1;
                      });
                    }
                    """
                )
            );
            Assert.False(broken, $"{name} is broken within a word at {width} px");
            Assert.InRange(lines, 1, 2);
            Assert.True(
                await page.EvaluateAsync<bool>("() => document.documentElement.scrollWidth <= innerWidth"),
                $"{name} is wider than {width} px"
            );
        }
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task A_full_front_page_shows_many_headlines_at_once()
    {
        var page = await browser.OpenAsync("/", 1440);
        await ShowAsync(page, Render(300, 9, 8));
        const string Count = """
            () => [...document.querySelectorAll('main :is(h3, li) > a')]
              .filter(link => link.checkVisibility() && link.getBoundingClientRect().bottom <= innerHeight)
              .length
            """;
        Assert.InRange(await page.EvaluateAsync<int>(Count), 14, 40);
        await page.SetViewportSizeAsync(390, 844);
        Assert.InRange(await page.EvaluateAsync<int>(Count), 5, 20);
        await page.Context.CloseAsync();
    }

    [Fact]
    public async Task A_phone_shows_each_story_of_the_automatic_front_once()
    {
        var page = await browser.OpenAsync("/", 390);
        await ShowAsync(page, Render(40, 3, 10));
        const string ListUrls = "links => links.map(link => link.href)";
        var all = await page.Locator(".front :is(h3, li) > a").EvaluateAllAsync<string[]>(ListUrls);
        var shown = await page.Locator(".front :is(h3, li) > a:visible").EvaluateAllAsync<string[]>(ListUrls);
        Assert.NotEmpty(await page.Locator(".latest li:visible").AllAsync());
        Assert.Distinct(all);
        Assert.Equal(all, shown);
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData("0123", "short")]
    [InlineData("0", "long")]
    [InlineData("", "long")]
    [InlineData("03", "none")]
    [InlineData("12345", "short")]
    public async Task The_columns_of_the_front_are_about_equally_high(string withPicture, string standfirsts)
    {
        var standfirst = standfirsts switch
        {
            "long" => string.Join(
                ' ',
                Enumerable.Repeat("Two regions have already said that they will go to court.", 3)
            ),
            "short" => "It is the third time.",
            _ => null,
        };
        var articles = Enumerable
            .Range(0, 40)
            .Select(number =>
                FrontPageSamples.Create(
                    number,
                    6,
                    number == 0 || withPicture.Contains($"{number}", StringComparison.Ordinal)
                ) with
                {
                    Standfirst = standfirst,
                }
            )
            .ToList();
        var sections = FrontPageSamples.BySection(articles);
        var context = new PageContext(new SiteOptions(), [.. sections.Select(section => section.Section)])
        {
            Now = articles[0].FirstPublished.AddMinutes(5),
            LinksStylesheet = true,
        };
        var page = await browser.OpenAsync("/", 1440, javaScript: false);
        await ShowAsync(
            page,
            Encoding.UTF8.GetString(PageLayout.Render(context, HomeView.Render(context, articles, sections, 24)))
        );
        var heights = await page.EvaluateAsync<double[]>(
            """
            () => [...document.querySelectorAll('.front > :is(.lead, .beside, .latest)')].map(column => {
              const parts = [...column.querySelectorAll('a, p, img')].map(part => part.getBoundingClientRect());
              return Math.max(...parts.map(part => part.bottom)) - column.getBoundingClientRect().top;
            })
            """
        );
        Assert.Equal(3, heights.Length);
        Assert.True(heights.Min() >= 0.65 * heights.Max(), $"The columns are {string.Join(", ", heights)} px high");
        await page.Context.CloseAsync();
    }

    [Theory]
    [InlineData(820)]
    [InlineData(1440)]
    public async Task The_picture_of_a_gallery_is_as_high_as_what_stands_beside_it(int width)
    {
        var articles = Enumerable
            .Range(0, 30)
            .Select(number => FrontPageSamples.Create(number, 3, hasPicture: true))
            .Select(article =>
                article.Id.EndsWith("07", StringComparison.Ordinal)
                    ? article with
                    {
                        Pictures = [.. Enumerable.Repeat(article.Pictures[0], 6)],
                    }
                    : article
            )
            .ToList();
        var sections = FrontPageSamples.BySection(articles);
        var context = new PageContext(new SiteOptions(), [.. sections.Select(section => section.Section)])
        {
            Now = articles[0].FirstPublished.AddMinutes(5),
            LinksStylesheet = true,
        };
        var page = await browser.OpenAsync("/", width, javaScript: false);
        await ShowAsync(
            page,
            Encoding.UTF8.GetString(PageLayout.Render(context, HomeView.Render(context, articles, sections, 24)))
        );
        var (picture, thumbnails) = (
            await page.Locator(".gallery .card > picture img").BoundingBoxAsync(),
            await page.Locator(".gallery .thumbs").BoundingBoxAsync()
        );
        Assert.Equal(thumbnails!.Y + thumbnails.Height, picture!.Y + picture.Height, 2f);
        await page.Context.CloseAsync();
    }

    // The pictures do not exist, but browsers still choose their files. The script is off, because each new page would
    // leave a connection for live updates open, and browsers allow only six.
    private async Task ShowAsync(IPage page, string html)
    {
        // Only once, because a request that is under way while the routes change may never get an answer.
        if (routedPages.Add(page))
        {
            await page.UnrouteAllAsync();
            await page.RouteAsync("**/media/**", route => route.AbortAsync());
            await page.RouteAsync("**/live?**", route => route.AbortAsync());
        }
        await page.SetContentAsync(html);
    }

    // A list, and articles with a landscape and a portrait picture in both places.
    private static IEnumerable<string> RenderOtherPages()
    {
        var context = new PageContext(new SiteOptions(), []) { LinksStylesheet = true };
        var articles = Enumerable.Range(1, 12).Select(number => FrontPageSamples.Create(number, 1, true)).ToList();
        var (wide, tall) = (articles[0].Pictures[0], articles[1].Pictures[0] with { Height = 3_600 });
        var related = new RelatedContent { Related = articles[2..6] };
        WebPage[] pages =
        [
            ListView.Render(context, new ListPage("News", "en", "/news", "section:news"), articles, new PageRange()),
            ArticleView.Render(context, articles[0] with { Pictures = [wide, tall] }, related),
            ArticleView.Render(context, articles[0] with { Pictures = [tall, wide] }, related),
        ];
        return pages.Select(page => Encoding.UTF8.GetString(PageLayout.Render(context, page)));
    }

    private static string Render(int count, int sections, int picturesInTen, SiteOptions? site = null)
    {
        var articles = Enumerable
            .Range(1, count)
            .Select(number => FrontPageSamples.Create(number, sections, number * 7 % 10 < picturesInTen))
            .ToList();
        var bySection = FrontPageSamples.BySection(articles);
        var context = new PageContext(site ?? new SiteOptions(), [.. bySection.Select(section => section.Section)])
        {
            Now = articles[0].FirstPublished.AddMinutes(5),
            LinksStylesheet = true,
        };
        return Encoding.UTF8.GetString(
            PageLayout.Render(context, HomeView.Render(context, [.. articles.Take(60)], bySection, 24))
        );
    }
}
