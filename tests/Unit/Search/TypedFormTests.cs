using Broadsheet.Contracts;
using Broadsheet.Search.Queries;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>Readers find a word however they type it, and no word that only looks like it.</summary>
public abstract class TypedFormTests(Engine engine, TypedFormTests.Articles articles)
    : IClassFixture<TypedFormTests.Articles>
{
    [Theory]
    [InlineData("COP 29", "apart joined")]
    [InlineData("COP-29", "apart joined")]
    [InlineData("COP29", "apart joined")]
    [InlineData("Covid-19", "apart joined")]
    [InlineData("covid", "apart joined")]
    [InlineData("covid19", "apart joined")]
    [InlineData("\"COP 29\"", "apart joined")]
    [InlineData("\"COP29 begins\"", "apart")]
    [InlineData("M 25", "road")]
    [InlineData("\"queens park\"", "club possessive")]
    [InlineData("\"Queen’s Park\"", "club possessive")]
    [InlineData("O´Dowd", "name")]
    [InlineData("O`Dowd", "name")]
    [InlineData("\"O´Dowd resigns\"", "name")]
    [InlineData("\"odowd resigns\"", "name")]
    [InlineData("bus", "plural singular")]
    [InlineData("buses", "plural singular")]
    [InlineData("virus", "viruses")]
    [InlineData("gas", "viruses")]
    [InlineData("Mueller", "digraph umlaut")]
    [InlineData("Müller", "digraph umlaut")]
    // These must stay apart.
    [InlineData("COP28", "earlier")]
    [InlineData("COP 28", "earlier")]
    [InlineData("new", "clock")]
    [InlineData("poet", "poet")]
    [InlineData("pot", "pot")]
    [InlineData("Muller", "umlaut")]
    [InlineData("roses", "poet")]
    [InlineData("\"cats eat\"", "")]
    [InlineData("\"ill wind\"", "")]
    public void A_query_finds_exactly_these_articles(string query, string ids)
    {
        var found = articles.GetIndex(engine).Query("correct=no&q=" + Uri.EscapeDataString(query));

        Assert.Equal(ids, string.Join(' ', found.Hits.Select(hit => hit.Id).Order()));
        Assert.All(found.Hits, hit => Assert.Contains("<mark>", hit.HeadlineHtml, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("Newest", 1)]
    [InlineData("Oldest", 3)]
    [InlineData("Relevance", 1)]
    public async Task The_next_page_skips_nothing_after_withdrawals_and_new_articles(string order, int withdrawn)
    {
        using var index = new TestIndex(engine).Add([.. Enumerable.Range(10, 9).Select(number => Create(number))]);
        var request = new SearchRequest("ferry", Order: Enum.Parse<SearchOrder>(order));
        var seen = new List<string>();
        do
        {
            using var view = index.SearchEngine.OpenView(TestContext.Current.CancellationToken);
            var (page, next) = await view.FindPageAsync(request, TestIndex.Now, pageSize: 3);
            var isFirst = seen is [];
            seen.AddRange(page.Hits.Select(hit => hit.Id));
            var after = next is null ? null : SearchCursor.Parse(next.Format());
            request = request with { After = after, Skipped = after?.Skipped };
            if (isFirst)
                index.Add([.. seen.TakeLast(withdrawn).Select(Withdraw)]);
            else if (seen.Count == 6)
                index.Add([.. Enumerable.Range(30, 8).Select(number => Create(number, order == "Oldest" ? -99 : 99))]);
        } while (request.After is not null);

        Assert.Equal(Enumerable.Range(10, 9).Select(number => $"a{number}"), seen.Order());

        // Two articles share each time.
        static Article Create(int number, int days = 0) =>
            TestIndex.Article($"a{number}", "Ferry news") with
            {
                FirstPublished = TestIndex.Now.AddDays(days - 200 + number / 2),
            };

        static Article Withdraw(string id) =>
            TestIndex.Article(id, "Ferry news") with
            {
                Version = 2,
                Status = ArticleStatus.Withdrawn,
            };
    }

    public sealed class Articles : IndexFixture
    {
        private protected override void Fill(TestIndex index) =>
            index.Add([
                .. from article in new[]
                {
                    ("joined", "COP29 ends, and the ward for COVID19 closes"),
                    ("apart", "COP 29 begins without rules for Covid-19"),
                    ("earlier", "COP28 is old news"),
                    ("road", "The M25 is closed"),
                    ("possessive", "Queen’s Park reopens"),
                    ("club", "Queens Park Rangers win"),
                    ("name", "Councillor O’Dowd resigns"),
                    ("singular", "Bus fares rise"),
                    ("plural", "Night buses return"),
                    ("viruses", "Viruses and gases"),
                    ("umlaut", "Striker Müller signs"),
                    ("digraph", "Mueller scores twice"),
                    ("poet", "A poet and a rose"),
                    ("pot", "Ros saw the cat eat from the pot"),
                    ("clock", "I’ll wind the new clock for the cat’s sake"),
                }
                select TestIndex.Article(article.Item1, article.Item2, language: "en"),
            ]);
    }

    public sealed class OnLucene(Articles articles) : TypedFormTests(Engine.Lucene, articles);

    [Trait("level", "all")]
    public sealed class OnOpenSearch(Articles articles) : TypedFormTests(Engine.OpenSearch, articles);
}
