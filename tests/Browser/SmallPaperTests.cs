using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace Broadsheet.Tests.Browser;

/// <summary>A paper with a handful of articles fills its pages.</summary>
public sealed class SmallPaperTests(BrowserFixture browser) : IClassFixture<BrowserFixture>
{
    // The width that the children of each row leave unused at its end, and the spread of the pictures' heights.
    private const string MeasureRows = """
        rows => rows.flatMap(row => {
          const ends = [...row.children].map(child => child.getBoundingClientRect().right);
          const heights = [...row.querySelectorAll('figure img')].map(image => image.getBoundingClientRect().height);
          const spread = heights.length ? Math.max(...heights) - Math.min(...heights) : 0;
          return [row.getBoundingClientRect().right - Math.max(...ends), spread];
        })
        """;

    private static readonly string[] Headlines =
    [
        "Bakery opens a second oven",
        "Under-twelves win the valley cup",
        "Bin day moves to Thursday",
        "Choir looks for tenors before its spring concert in the old corn hall",
        "Council puts off the vote on the harbour wall",
        "Library stays open later",
        "New bus stop for Mill Lane",
        "Owls are back in the church tower",
        "Market traders ask for a roof",
        "Chess club turns fifty",
        "School garden wins a prize",
        "Ferry timetable changes in March",
    ];

    [Fact]
    public async Task The_home_page_is_full_with_three_five_and_twelve_articles_and_points_to_the_newsroom_with_none()
    {
        await using var own = new BrowserFixture
        {
            Site = new()
            {
                Settings =
                {
                    ["Site__Name"] = "The Lowmere Bell",
                    ["Site__Description"] = "News from the valley since 1887",
                },
            },
        };
        await own.InitializeAsync();
        var page = await own.OpenAsync("/");
        await Expect(page.Locator("main a")).ToHaveAttributeAsync("href", "/newsroom");
        var posted = 0;
        foreach (var count in (int[])[3, 5, 12])
        {
            for (; posted < count; posted++)
                await PostAsync(own.Site, posted);
            await own.Site.SettleAsync();
            page = await own.OpenAsync("/");

            await Expect(page.Locator(".masthead")).ToContainTextAsync("News from the valley since 1887");
            await Expect(page.Locator(".dated")).ToContainTextAsync($"{own.Site.Now.Year}");
            await Expect(page.Locator("main .card .standfirst")).ToHaveCountAsync(count);
            await Expect(page.Locator("main .card .meta", new() { HasText = "By Mara Velde" })).ToHaveCountAsync(count);
            await CheckRowsAsync(page, ".tier", "small-" + count);
        }
    }

    [Theory]
    [InlineData("light-1 light-4 light-3")]
    [InlineData("light-4 light-1 light-2")]
    [InlineData("light-3 light-4 light-1 light-2 light-5")]
    public async Task A_gallery_of_mixed_shapes_has_no_hole(string names)
    {
        var images = "";
        foreach (var name in names.Split(' '))
            images += $"<img src=\"/media/{await UploadAsync(browser.Site, name)}\" alt=\"{name}\">";
        var story = new TestStory(browser.Site);
        await story.PostAsync(new { body = $"{story.Body}<figure>{images}</figure>" });

        var page = await browser.OpenAsync(await browser.Site.WaitForPathAsync(story.Id));

        await Expect(page.Locator(".shots img")).ToHaveCountAsync(names.Split(' ').Length);
        await CheckRowsAsync(page, ".shots", "gallery-" + names.Replace(' ', '-'));
    }

    private static async Task PostAsync(TestSite site, int number) =>
        await site.PostArticleAsync(
            new
            {
                headline = Headlines[number],
                standfirst = "The change follows a year of talks, and neighbours say that it is overdue.",
                body = $"<p>{Headlines[number]}.</p>",
                language = "en",
                section = number % 4 == 1 ? "Sport" : "News",
                bylines = "Mara Velde".Split(','),
                firstPublished = site.Now.AddHours(number - 12),
                pictures = number is 7 or 11
                    ? new[] { new { mediaId = await UploadAsync(site, number == 7 ? "owls" : "ferry") } }
                    : [],
            }
        );

    private static async Task<string> UploadAsync(TestSite site, string name)
    {
        var file = await File.ReadAllBytesAsync(TextEditorPage.GetPicturePath(name + ".webp"));
        return (await ApiCall.SendAsync(site, "POST /api/media", file))["id"]!;
    }

    private static async Task CheckRowsAsync(IPage page, string rows, string name)
    {
        foreach (var width in (int[])[1280, 390])
        {
            await page.SetViewportSizeAsync(width, 900);
            await page.AssertAccessibleAsync(name);
            var gaps = await page.Locator(rows).EvaluateAllAsync<double[]>(MeasureRows);
            Assert.NotEmpty(gaps);
            Assert.All(gaps, gap => Assert.InRange(gap, -2, 2));
        }
    }
}
