using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <summary>Long lists in every store of the read model: exact pages, without a walk through the list.</summary>
public abstract class LongListTests
{
    private protected const int Count = 3_000;
    private protected const int PerDay = 100;
    private protected static readonly DateTimeOffset Now = new(2026, 5, 3, 23, 59, 0, TimeSpan.Zero);

    private readonly Dictionary<string, Article> expected = [];

    private protected abstract IReadModel Model { get; }

    /// <summary>The most work that an operation may take: that of a walk past a third of the articles.</summary>
    private protected abstract int MaxWork { get; }

    private protected abstract Task<int> CountWorkAsync(Func<Task> action);

    /// <summary>Stores a version as a release without counts of days does.</summary>
    private protected abstract Task StoreAsEarlierReleaseAsync(ArticlePublished version);

    // Pairs have the same time, and some are at midnight.
    private protected static Article Create(int number) =>
        new()
        {
            Id = $"{number:D16}",
            Version = 1,
            Language = "en",
            Section = [number % 10 == 0 ? "Sport" : "News"],
            Headline = $"Headline {number}",
            Body = "",
            Notes =
                number % 2 == 0
                    ?
                    [
                        new()
                        {
                            Text = "Wrong",
                            Language = "en",
                            Time = Now.AddSeconds(number),
                        },
                    ]
                    : [],
            FirstPublished = new DateTimeOffset(Now.Date, TimeSpan.Zero)
                .AddDays(-number / PerDay)
                .AddMinutes(number % PerDay / 2),
            Updated = Now,
            Source = new Source { Name = "The Gazette" },
            Path = $"/{(number % 10 == 0 ? "sport" : "news")}/2026/05/03/h-{number:D16}",
        };

    private protected ArticlePublished Expect(Article article)
    {
        expected[article.Id] = article;
        return new() { Article = article, StoredAt = Now };
    }

    private protected Task StoreAsync(params IEnumerable<Article> articles) =>
        Model.StoreAsync([.. articles.Select(Expect)], default);

    private protected async Task SeedAsync()
    {
        await Model.GetCheckpointAsync(default);
        await StoreAsync(Enumerable.Range(0, Count).Select(Create));
        await AssertExactAsync();
    }

    private protected async Task AssertExactAsync()
    {
        var all = expected
            .Values.Where(article => article.Status == ArticleStatus.Published)
            .OrderByDescending(article => article.FirstPublished)
            .ThenBy(article => article.Id, StringComparer.Ordinal)
            .ToList();
        var news = all.Where(article => article.Section[0] == "News").Select(article => article.Id).ToList();
        // The first count may have to renew the stored days, which the second then uses.
        string[] lists = ["news", "none", "sport"];
        Assert.Equal([news.Count, 0, all.Count - news.Count], await Model.CountArticlesAsync(lists, default));
        Assert.Equal([news.Count, 0, all.Count - news.Count], await Model.CountArticlesAsync(lists, default));
        Assert.Equal(news.Count, await Model.CountArticlesAsync("news", default));
        Assert.Equal(all.Count - news.Count, await Model.CountArticlesAsync("sport", default));
        var listed = new List<Article>();
        for (var skip = 0; skip < news.Count + 270; skip += 270)
            listed.AddRange(await Model.ListArticlesAsync("news", skip, 270, bodies: false, default));
        Assert.Equal(news, listed.Select(article => article.Id));
        Assert.Equal(
            all.CountBy(article => (article.FirstPublished.Year, article.FirstPublished.Month)),
            (await Model.ListMonthsAsync(default)).Select(month =>
                KeyValuePair.Create((month.Start.Year, month.Start.Month), month.Count)
            )
        );
    }

    [Fact(Timeout = 120_000)]
    public async Task Pages_and_months_stay_exact_when_old_articles_come_go_and_move()
    {
        await SeedAsync();
        await StoreAsync(Create(1_501) with { Version = 2, Status = ArticleStatus.Withdrawn, FirstPublished = Now });
        await AssertExactAsync();
        await StoreAsync(
            Create(2_001) with
            {
                Version = 2,
                FirstPublished = Now.AddYears(-60),
            },
            Create(2_101) with
            {
                Version = 2,
                Section = ["Sport"],
                Path = Create(0).Path,
            },
            Create(9_001),
            Create(9_003) with
            {
                FirstPublished = Now.AddDays(2),
            }
        );
        await AssertExactAsync();
        await Model.StoreAsync([Expect(Create(1_701) with { FirstPublished = Now })], default, rewrite: true);
        await AssertExactAsync();
        await StoreAsEarlierReleaseAsync(Expect(Create(2_501) with { Version = 2, Status = ArticleStatus.Withdrawn }));
        await AssertExactAsync();
    }

    [Fact(Timeout = 120_000)]
    public async Task No_page_and_no_sitemap_walks_through_the_archive()
    {
        await SeedAsync();
        var operations = new Dictionary<string, Func<Task>>
        {
            ["count"] = () => Model.CountArticlesAsync("news", default),
            ["first page"] = () => Model.ListArticlesAsync("news", 0, 24, bodies: false, default),
            ["last page"] = () => Model.ListArticlesAsync("news", 2_650, 24, bodies: false, default),
            ["last page of a feed"] = () => Model.ListArticlesAsync("news", 2_650, 24, bodies: true, default),
            ["corrections"] = () => Model.ListCorrectedAsync(ListNames.Corrections(""), 0, 24, default),
            ["sitemap index"] = () => Model.ListMonthsAsync(default),
            ["sitemap"] = () => Model.ListPublishedAsync(Now.AddDays(-25), Now.AddDays(-20), 0, 100, default),
        };
        var version = 1;
        foreach (var (name, operation) in operations)
        {
            await StoreAsync(Create(1) with { Version = ++version }, Create(1_501) with { Version = version });
            var work = await CountWorkAsync(operation);
            Assert.True(work > 0 && work < MaxWork, $"{name}: {work}");
        }
    }
}
