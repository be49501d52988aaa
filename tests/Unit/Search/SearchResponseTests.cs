using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Search.Queries;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Filters, order, pages and section counts of a response, and errors for invalid parameters.</summary>
public abstract class SearchResponseTests(Engine engine) : IDisposable
{
    private readonly TestIndex index = new(engine);

    public void Dispose()
    {
        index.Dispose();
        GC.SuppressFinalize(this);
    }

    private static Article CreateInSection(string id, string path, params string[] section) =>
        TestIndex.Article(id) with
        {
            Section = section,
            Path = $"/{path}/2026/05/03/{id}",
        };

    private static Article CreateAtTime(string id, string time) =>
        TestIndex.Article(id) with
        {
            FirstPublished = DateTimeOffset.Parse(time, CultureInfo.InvariantCulture),
        };

    [Fact]
    public void A_section_filter_includes_subsections_but_not_similar_names()
    {
        index.Add(
            CreateInSection("news", "news", "News"),
            CreateInSection("politics", "news/politics", "News", "Politics"),
            CreateInSection("room", "newsroom", "Newsroom"),
            CreateInSection("elsewhere", "sport/news", "Sport", "News")
        );
        Assert.Equal("news politics", index.FindIds("q=&section=news"));
        Assert.Equal("news politics", index.FindIds("section=/news/"));
        Assert.Equal("politics", index.FindIds("section=news/politics"));
        Assert.Equal("", index.FindIds("section=news/pol"));
        Assert.Equal("", index.FindIds("section=politics"));
    }

    [Fact]
    public void Section_counts_cover_all_levels_largest_first()
    {
        index.Add(
            CreateInSection("a", "news", "News"),
            CreateInSection("b", "news/politics", "News", "Politics"),
            CreateInSection("b2", "news/politics", "News", "Politics"),
            CreateInSection("c", "news/politics", "NEWS", "POLITICS"),
            CreateInSection("d", "%D8%A7%DB%8C%D8%B1%D8%A7%D9%86", "ایران")
        );
        index.Add(CreateInSection("e", "sport", "Sport"));
        var sections = index.Query("q=").Sections;
        Assert.Equal(
            ["news 4 News", "news/politics 3 Politics", "%D8%A7%DB%8C%D8%B1%D8%A7%D9%86 1 ایران", "sport 1 Sport"],
            sections.Select(section => $"{section.Address} {section.Count} {section.Name}")
        );
        Assert.Equal(["News", "Politics"], sections[1].Section);
        // The section path is accepted percent-encoded, as in the response, and decoded, as readers write it.
        Assert.Equal("d", index.FindIds("section=" + Uri.EscapeDataString(sections[2].Address)));
        Assert.Equal("d", index.FindIds("section=" + Uri.EscapeDataString("ایران")));
    }

    [Fact]
    public void Section_counts_cover_all_matches_and_not_only_the_page()
    {
        for (var number = 0; number < 45; number++)
            index.Queue(
                CreateInSection($"a{number:00}", number % 3 == 0 ? "sport" : "news", number % 3 == 0 ? "Sport" : "News")
            );
        index.Add(TestIndex.Article("other", "Unlike"));
        var response = index.Query("q=headline&page=3");
        Assert.Equal(
            (45, 3, 3, 20, 5),
            (response.Total, response.Page, response.Pages, response.PageSize, response.Hits.Count)
        );
        Assert.Equal([30, 15], response.Sections.Select(section => section.Count));
    }

    [Fact]
    public void Date_filters_include_the_last_day()
    {
        index.Add(
            CreateAtTime("a", "2026-05-01T23:59:59.999Z"),
            CreateAtTime("b", "2026-05-02T00:00:00Z"),
            CreateAtTime("c", "2026-05-03T23:59:59.999Z"),
            CreateAtTime("d", "2026-05-04T00:00:00Z")
        );
        Assert.Equal("c b", index.FindIds("from=2026-05-02&to=2026-05-03"));
        Assert.Equal("d c b", index.FindIds("from=2026-05-02"));
        Assert.Equal("b a", index.FindIds("to=2026-05-02"));
        Assert.Equal("b", index.FindIds("from=2026-05-02T00:00:00Z&to=2026-05-03T01:00:00.5+02:00"));
        Assert.Equal("b", index.FindIds("from=2026-05-02T02:00:00%2B02:00&to=2026-05-03t01:00:00z"));
        Assert.Equal("", index.FindIds("from=9999-12-31&to=9999-12-31"));
    }

    [Fact]
    public void Results_without_words_are_sorted_by_time_and_others_as_requested()
    {
        index.Add(
            CreateAtTime("old", "2026-05-01T08:00:00Z") with
            {
                Headline = "Bridge bridge bridge",
            },
            CreateAtTime("new", "2026-05-03T08:00:00Z") with
            {
                Body = "<p>A bridge among other words of a text.</p>",
            },
            CreateAtTime("middle", "2026-05-02T08:00:00Z")
        );
        Assert.Equal("new middle old", index.FindIds("q="));
        Assert.Equal("new middle old", index.FindIds("sort=relevance"));
        Assert.Equal("old middle new", index.FindIds("sort=oldest"));
        Assert.Equal("old new", index.FindIds("q=bridge"));
        Assert.Equal("new old", index.FindIds("q=bridge&sort=newest"));
    }

    [Fact]
    public void Equal_results_keep_their_order_across_pages()
    {
        for (var number = 99; number >= 0; number--)
        {
            index.Queue(TestIndex.Article($"a{number:00}"));
            if (number % 7 == 0)
                index.Refresh();
        }
        foreach (var query in new[] { "q=", "q=headline", "sort=oldest" })
            Assert.Equal(
                Enumerable.Range(0, 100).Select(number => $"a{number:00}"),
                Enumerable
                    .Range(1, 5)
                    .SelectMany(page => index.Query($"{query}&page={page}").Hits)
                    .Select(hit => hit.Id)
            );
        Assert.Empty(index.Query("q=&page=6").Hits);
        Assert.Empty(index.Query($"q=&page={SearchRequest.LastPage}").Hits);
    }

    [Fact]
    public void Adjacent_words_rank_first_across_all_pages()
    {
        // Equal results are sorted by id, which would put the adjacent words last.
        for (var number = 0; number < 300; number++)
            index.Queue(
                number switch
                {
                    < 15 => TestIndex.Article(
                        $"near{number:000}",
                        "Report",
                        "<p>Over there the harbour bridge is seen.</p>"
                    ),
                    < 115 => TestIndex.Article(
                        $"apart{number:000}",
                        "Report",
                        "<p>Over there the bridge is harbour seen.</p>"
                    ),
                    _ => TestIndex.Article(
                        $"long{number:000}",
                        "Report",
                        "<p>Over there the bridge is harbour seen by all who came to this town.</p>"
                    ),
                }
            );
        index.Refresh();
        var pages = Enumerable
            .Range(1, 16)
            .Select(page => index.Query($"q=harbour+bridge&page={page}").Hits.Select(hit => hit.Id).ToList())
            .ToList();
        string[] expected =
        [
            .. CreateIds("near", 0, 15),
            .. CreateIds("apart", 15, 100),
            .. CreateIds("long", 115, 185),
        ];
        Assert.Equal(expected, pages.SelectMany(page => page));
        Assert.Equal((20, 20, 0), (pages[9].Count, pages[14].Count, pages[15].Count));

        static IEnumerable<string> CreateIds(string name, int from, int count) =>
            Enumerable.Range(from, count).Select(number => $"{name}{number:000}");
    }

    [Fact]
    public void A_hit_has_all_fields_that_a_list_shows()
    {
        index.Add(
            CreateInSection("a", "news/politics", "News", "Politics") with
            {
                Headline = "Mayor & sons",
                Language = "en-GB",
            }
        );
        var hit = index.Query("q=mayor").Hits.Single();
        Assert.Equal(
            (
                "a",
                "/news/politics/2026/05/03/a",
                "Mayor & sons",
                "<mark>Mayor</mark> &amp; sons",
                "Body.",
                "en-GB",
                "The Gazette"
            ),
            (hit.Id, hit.Path, hit.Headline, hit.HeadlineHtml, hit.ExtractHtml, hit.Language, hit.Source)
        );
        Assert.Equal(["News", "Politics"], hit.Section);
        Assert.Equal(TestIndex.Article("a").FirstPublished, hit.FirstPublished);
        Assert.Equal(TestIndex.Article("a").Updated, hit.Updated);
    }

    [Fact]
    public void An_empty_index_returns_an_empty_result() =>
        Assert.Equal((0, 0), (index.Query("q=x").Total, index.Query("q=").Pages));

    [Theory]
    [InlineData("page=0", "page")]
    [InlineData("page=-1", "page")]
    [InlineData("page=501", "page")]
    [InlineData("page=99999999999999999999", "page")]
    [InlineData("page=1.5", "page")]
    [InlineData("page=%201", "page")]
    [InlineData("page=x", "page")]
    [InlineData("from=yesterday", "from")]
    [InlineData("to=2026-02-31", "to")]
    [InlineData("to=2026-05-03T08:00:00", "to")]
    [InlineData("from=03/05/2026", "from")]
    [InlineData("from=2026-05-04&to=2026-05-03", "from")]
    [InlineData("sort=best", "sort")]
    [InlineData("sort=Newest", "sort")]
    [InlineData("q=a&q=b", "q")]
    public void An_invalid_parameter_is_named_in_the_error(string query, string parameter)
    {
        var problem = SearchRequest.Parse(new QueryCollection(QueryHelpers.ParseQuery(query))).Problem;
        Assert.StartsWith($"'{parameter}' ", problem?.Detail);
        Assert.EndsWith(".", problem?.Detail);
    }

    [Fact]
    public void An_overlong_query_is_rejected()
    {
        foreach (var parameter in new[] { "q", "section" })
        {
            Assert.NotNull(
                SearchRequest
                    .Parse(new QueryCollection(QueryHelpers.ParseQuery($"{parameter}={new string('x', 400)}")))
                    .Value
            );
            Assert.StartsWith(
                $"'{parameter}' has 401",
                SearchRequest
                    .Parse(new QueryCollection(QueryHelpers.ParseQuery($"{parameter}={new string('x', 401)}")))
                    .Problem?.Detail
            );
        }
    }

    public sealed class OnLucene() : SearchResponseTests(Engine.Lucene);

    [Trait("level", "all")]
    public sealed class OnOpenSearch() : SearchResponseTests(Engine.OpenSearch);
}
