using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>The filtered lists of the API in every store: complete, and without a walk through the archive.</summary>
public abstract class FilterIndexTests
{
    private protected const int Count = 600;

    private static readonly string[] Filters =
    [
        "author=jürgen müller",
        "topic=выборы",
        "by=NIGHT desk",
        "source=wire",
        "kind=opinion",
        "language=DE",
        "language=de-at",
        "section=de/kultur",
        "section=Kultur / Neue Musik",
        "section=de/kultur/neue-musik&state=published",
    ];

    private protected abstract IArticleStore Store { get; }

    private protected abstract Task<int> CountWorkAsync(Func<Task> action);

    /// <summary>Replaces an article as a release without filter keys does.</summary>
    private protected abstract Task ReplaceAsEarlierReleaseAsync(StoredArticle next);

    private static StoredArticle CreateCommon(int number) =>
        ArticleStoreTests.Article($"{number:D16}", minutes: number, announced: true) with
        {
            FirstPublicVersion = 1,
        };

    private static StoredArticle CreateRare(int number) =>
        CreateCommon(number) with
        {
            Article = CreateCommon(number).Article with
            {
                Bylines = [new() { Name = "Mara Velde" }, new() { Name = "JÜRGEN Müller" }],
                Topics = ["Выборы"],
                Source = new() { Name = "Wire" },
                Kind = ArticleKind.Opinion,
                Language = "de-AT",
                Section = ["Kultur", "Neue Musik"],
                Path = $"/de/kultur/neue-musik/2026/05/03/b-{number:D16}",
            },
            ChangedBy = "Night desk",
            StoredAt = CreateCommon(number).StoredAt.AddSeconds(1),
            Revision = 2,
        };

    private Task SeedAsync() =>
        Task.WhenAll(Enumerable.Range(0, Count).Select(number => Store.SaveAsync(CreateCommon(number), null, default)));

    // No article needs an upgrade, so the editor announces nothing.
    private async Task<ArticleListPage> ListAsync(string query, string? after = null, string? sections = null)
    {
        var request = new DefaultHttpContext().Request;
        request.Query = new QueryCollection(QueryHelpers.ParseQuery(query));
        request.Headers[SectionLimit.Header] = sections;
        var (time, site) = (TimeProvider.System, Options.Create(new SiteOptions()));
        var editor = new ArticleEditor(Store, null!, null!, site, time, NullLogger<ArticleEditor>.Instance);
        var result = await ArticleListing.ListAsync(
            request,
            Store,
            time,
            editor,
            site,
            default,
            request.Query["state"],
            null,
            after,
            2
        );
        return Assert.IsType<Ok<ArticleListPage>>(result).Value!;
    }

    private async Task AssertListedAsync(params int[] numbers)
    {
        foreach (var filter in Filters)
        foreach (var order in new[] { "oldest", "newest" })
        {
            var (ids, after) = (new List<string>(), (string?)null);
            do
            {
                var page = await ListAsync($"{filter}&order={order}", after);
                ids.AddRange(page.Articles.Select(article => article.Id));
                after = page.Next;
            } while (after is not null);
            var expected = order == "oldest" ? numbers.Order() : numbers.OrderDescending();
            Assert.Equal(
                $"{filter}: {string.Join(' ', expected.Select(number => $"{number:D16}"))}",
                $"{filter}: {string.Join(' ', ids)}"
            );
        }
    }

    [Fact(Timeout = 120_000)]
    public async Task Lists_are_complete_before_and_after_the_articles_of_an_earlier_release_get_their_keys()
    {
        await SeedAsync();
        foreach (var number in new[] { 100, 300, 500 })
            await Store.SaveAsync(CreateRare(number), CreateCommon(number), default);
        await AssertListedAsync(100, 300, 500);

        await ReplaceAsEarlierReleaseAsync(CreateRare(200));
        await ReplaceAsEarlierReleaseAsync(CreateRare(400));
        await ReplaceAsEarlierReleaseAsync(CreateCommon(300) with { Revision = 3 });
        await AssertListedAsync(100, 200, 400, 500);

        // Keys of an outdated revision are not written.
        await Store.FilterIndex.AddKeysAsync([CreateCommon(200)], default);
        var backfill = new FilterKeyBackfill(Store, NullLogger<FilterKeyBackfill>.Instance);
        Assert.Equal(3, await backfill.RunAsync(default));
        Assert.Equal(0, await backfill.RunAsync(default));
        await AssertListedAsync(100, 200, 400, 500);
    }

    [Fact(Timeout = 120_000)]
    public async Task No_filter_but_text_walks_through_the_archive()
    {
        await SeedAsync();
        await Store.SaveAsync(CreateRare(Count / 2), CreateCommon(Count / 2), default);
        foreach (var stored in Enumerable.Range(100, 100).Select(CreateCommon))
        {
            var killed = stored.Article with { Status = ArticleStatus.Withdrawn, Kill = new() };
            await Store.SaveAsync(stored with { Article = killed, Revision = 2 }, stored, default);
        }
        await WaitForIndexesAsync();
        string[] others =
        [
            "",
            "author=Mara Velde",
            "author=nobody",
            "has=pin",
            "has=plans",
            "has=proposals",
            "kind=live",
        ];
        string[] states = ["published", "embargoed", "scheduled", "withdrawn", "killed"];
        var max = await CountWorkAsync(() => ListAsync("text=nowhere")) / 20;
        foreach (var filter in Filters.Concat(others).Concat(states.Select(state => "state=" + state)))
        foreach (var order in new[] { "oldest", "newest" })
        {
            var work = await CountWorkAsync(() => ListAsync($"{filter}&order={order}"));
            Assert.True(work < max, $"{filter}, {order} first: {work}, and at most {max} are allowed");
        }
        Assert.Single((await ListAsync("", sections: "kultur sport")).Articles);
        Assert.InRange(await CountWorkAsync(() => ListAsync("", sections: "kultur sport")), 1, max);
    }

    private protected virtual Task WaitForIndexesAsync() => Task.CompletedTask;
}
