using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Syndication.Tv;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <summary>Requirements on every store of the read model.</summary>
public abstract class ReadModelTests : IAsyncLifetime
{
    private protected static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private static readonly CancellationToken None = CancellationToken.None;

    private IReadModel model = null!;

    private protected abstract IReadModel Open();

    /// <inheritdoc />
    public virtual async ValueTask InitializeAsync()
    {
        model = Open();
        await model.GetCheckpointAsync(None);
    }

    /// <inheritdoc />
    public virtual ValueTask DisposeAsync()
    {
        (model as IDisposable)?.Dispose();
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    private protected static Article Article(
        int number,
        int version = 1,
        string section = "News/Politics",
        ArticleStatus status = ArticleStatus.Published,
        string? headline = null
    ) =>
        new()
        {
            Id = number.ToString("D16", CultureInfo.InvariantCulture),
            Version = version,
            Status = status,
            Language = "en",
            Section = section.Split('/'),
            Headline = headline ?? $"Headline {number}",
            Body = $"<p>Body {number} “quoted” پل ‌— 😀</p>",
            Bylines = [new Byline { Name = "Mara Velde" }],
            Pictures = [new Picture { Address = "https://example.org/a.jpg", Width = 3 }],
            FirstPublished = Noon.AddMinutes(-number),
            Updated = Noon,
            Source = new Source { Name = "The Gazette" },
            Path = $"/{section.ToLowerInvariant()}/2026/05/03/h-{number:D16}",
        };

    private protected static ArticlePublished Published(Article article, DateTimeOffset? storedAt = null) =>
        new() { Article = article, StoredAt = storedAt ?? Noon };

    private async Task<StoredVersion> AddVersionAsync(Article article) =>
        Assert.Single(await model.StoreAsync([Published(article)], None));

    private async Task<IEnumerable<string>> ListIdsAsync(string section, int skip = 0, int take = 100) =>
        (await model.ListArticlesAsync(section, skip, take, bodies: false, None)).Select(article =>
            article.Id.TrimStart('0')
        );

    private async Task<IEnumerable<string>> SectionsBelowAsync(string address) =>
        (await model.ListSubsectionsAsync(address, 100, None)).Select(section => section.Address);

    private static void AssertSame(Article expected, Article? actual) =>
        Assert.Equal(
            JsonSerializer.Serialize(expected, JsonDefaults.Options),
            JsonSerializer.Serialize(actual, JsonDefaults.Options)
        );

    [Fact]
    public async Task The_lists_of_one_kind_are_counted_without_withdrawn_articles()
    {
        await AddVersionAsync(Article(1) with { Topics = ["Owls", "Öl"] });
        await AddVersionAsync(Article(2_000) with { Topics = ["owls"] });
        await AddVersionAsync(Article(3, status: ArticleStatus.Withdrawn) with { Topics = ["Owls", "Gone"] });
        Assert.Equal(
            [("topic:owls", 2), ("topic:öl", 1)],
            (await model.CountListsAsync(ListNames.TopicPrefix, None)).OrderByDescending(list => list.Count)
        );
    }

    [Fact]
    public async Task A_stored_article_is_read_back_unchanged()
    {
        var article = Article(1);
        var held = await AddVersionAsync(article);
        AssertSame(article, held.Article);
        Assert.Empty(held.ListsBefore);
        AssertSame(article, await model.FindAsync(article.Id, None));
        AssertSame(article, Assert.Single(await model.ListArticlesAsync("news/politics", 0, 9, bodies: true, None)));
        AssertSame(
            article with
            {
                Body = "",
            },
            Assert.Single(await model.ListArticlesAsync("news", 0, 9, bodies: false, None))
        );
        Assert.Null(await model.FindAsync("0000000000000009", None));
    }

    [Fact]
    public async Task A_live_blog_has_its_newest_posts_first_and_the_pinned_one_apart()
    {
        var blog = Article(1).Id;
        await model.StorePostsAsync(
            [
                .. Enumerable.Range(1, 6).Select(number => Post(number) with { IsKeyEvent = number is 2 or 5 }),
                Post(7) with
                {
                    IsPinned = true,
                },
                Post(8) with
                {
                    ArticleId = Article(2).Id,
                },
            ],
            None
        );
        // Late, repeated and withdrawn.
        await model.StorePostsAsync([Post(4) with { Revision = 2, Status = ArticleStatus.Withdrawn }, Post(4)], None);

        var first = await model.ListPostsAsync(blog, null, take: 3, keyEvents: 1, None);
        Assert.Equal("7", GetNumber(first.Pinned!));
        Assert.Equal(["5"], first.KeyEvents.Select(GetNumber));
        Assert.Equal(["6", "5", "3"], first.Posts.Select(GetNumber));
        Assert.Equal("2", GetNumber(first.Next!));
        var second = await model.ListPostsAsync(blog, first.Next, take: 3, keyEvents: 9, None);
        Assert.Equal(["2", "1"], second.Posts.Select(GetNumber));
        Assert.Equal((false, null, 2), (second.IsFirstPage, second.Next, second.KeyEvents.Count));
        Assert.Equal(ArticleStatus.Withdrawn, (await model.FindPostAsync(Post(4).Id, None))!.Status);
        Assert.Null(await model.FindPostAsync("unknown", None));

        LivePost Post(int number) =>
            new()
            {
                Id = $"post{number:D12}",
                ArticleId = blog,
                Revision = 1,
                Body = "<p>پل</p>",
                Published = Noon.AddMinutes(number),
                Updated = Noon,
            };

        static string GetNumber(LivePost post) => post.Id[4..].TrimStart('0');
    }

    [Fact]
    public async Task An_older_or_repeated_version_changes_nothing()
    {
        await AddVersionAsync(Article(1, version: 1, section: "Sport"));
        await AddVersionAsync(Article(1, version: 3, headline: "Third"));
        foreach (
            var late in new[]
            {
                Article(1, version: 3, headline: "Other"),
                Article(1, version: 2, section: "Late"),
                Article(1, version: 1, section: "Sport"),
            }
        )
        {
            var held = await AddVersionAsync(late);
            Assert.Equal((3, "Third"), (held.Article.Version, held.Article.Headline));
            Assert.Contains("sport", held.ListsBefore);
        }
        Assert.Equal("Third", (await model.FindAsync(Article(1).Id, None))!.Headline);
        Assert.Equal(["news"], await SectionsBelowAsync(SectionAddresses.All));
    }

    [Fact]
    public async Task A_moved_article_leaves_its_old_lists_and_empty_sections_are_gone()
    {
        await AddVersionAsync(Article(1, section: "News/Politics"));
        await AddVersionAsync(Article(2, section: "News/Local"));
        var held = await AddVersionAsync(
            Article(1, version: 2, section: "Sport") with
            {
                FirstPublished = Noon.AddHours(5),
            }
        );
        Assert.Contains("news/politics", held.ListsBefore);
        Assert.Equal(["1"], await ListIdsAsync("sport"));
        Assert.Equal(["2"], await ListIdsAsync("news"));
        Assert.Empty(await ListIdsAsync("news/politics"));
        Assert.Equal(["1", "2"], await ListIdsAsync(SectionAddresses.All));
        Assert.Null(await model.FindSectionAsync("news/politics", None));
        Assert.Equal(["news/local"], await SectionsBelowAsync("news"));
        Assert.Equal(["sport", "news"], await SectionsBelowAsync(SectionAddresses.All));
    }

    [Fact]
    public async Task A_withdrawn_article_is_on_no_list_until_a_newer_version_arrives()
    {
        await AddVersionAsync(Article(1, version: 1));
        await AddVersionAsync(Article(1, version: 2, status: ArticleStatus.Withdrawn));
        await AddVersionAsync(Article(1, version: 1));
        Assert.Equal(ArticleStatus.Withdrawn, (await model.FindAsync(Article(1).Id, None))!.Status);
        Assert.Empty(await ListIdsAsync(SectionAddresses.All));
        Assert.Empty(await ListIdsAsync("news/politics"));
        Assert.Null(await model.FindSectionAsync("news", None));

        await AddVersionAsync(Article(1, version: 3));
        Assert.Equal(["1"], await ListIdsAsync("news"));
        Assert.NotNull(await model.FindSectionAsync("news", None));
    }

    [Fact]
    public async Task A_withdrawal_that_arrives_before_its_article_wins()
    {
        await AddVersionAsync(Article(1, version: 2, status: ArticleStatus.Withdrawn));
        var held = await AddVersionAsync(Article(1, version: 1));
        Assert.Equal(ArticleStatus.Withdrawn, held.Article.Status);
        Assert.Empty(await ListIdsAsync(SectionAddresses.All));
    }

    [Fact]
    public async Task Lists_are_paged_and_sorted_newest_first()
    {
        var articles = Enumerable.Range(1, 65).Select(number => Article(number)).ToList();
        // The last three have the same time and arrive in no order.
        articles[^1] = articles[^1] with { FirstPublished = articles[^3].FirstPublished };
        articles[^2] = articles[^2] with { FirstPublished = articles[^3].FirstPublished };
        await model.StoreAsync([.. articles.AsEnumerable().Reverse().Select(article => Published(article))], None);
        var pages = new List<string>();
        foreach (var skip in new[] { 0, 30, 60, 90 })
            pages.AddRange(await ListIdsAsync("news/politics", skip, 30));
        Assert.Equal(Enumerable.Range(1, 65).Select(number => number.ToString(CultureInfo.InvariantCulture)), pages);
    }

    [Fact]
    public async Task Topics_authors_stories_pins_and_editions_have_lists_of_their_own()
    {
        var article = Article(1) with { Topics = ["Night owls", "night  owls!"], Story = "s1", Pin = 2 };
        var persian = Article(2) with
        {
            Language = "fa",
            Topics = ["Night owls", "Été", "$5"],
            Story = "s1",
            Path = "/fa/news/politics/2026/05/03/h-0000000000000002",
        };
        await model.StoreAsync([Published(article), Published(persian)], None);
        foreach (
            var (list, ids) in new[]
            {
                ("topic:night-owls", "1"),
                ("topic:fa/night-owls", "2"),
                ("topic:fa/été", "2"),
                ("topic:fa/ete", ""),
                ("slug:topic:fa/ete", "2"),
                ("topic:fa/$-5", "2"),
                ("author:mara-velde", "1"),
                ("author:fa/mara-velde", "2"),
                ("story:s1", "1 2"),
                ("pins:", "1"),
                ("pins:fa", ""),
                ("edition:first", "1"),
                ("edition:fa", "2"),
                ("", "1 2"),
                ("fa/news", "2"),
                ("news", "1"),
            }
        )
        {
            Assert.Equal(ids, string.Join(' ', await ListIdsAsync(list)));
            Assert.Equal(ids.Length == 0 ? 0 : ids.Split(' ').Length, await model.CountArticlesAsync(list, None));
            var newest = await model.FindNewestAsync(["none", list], None);
            Assert.Equal(["", ids.Split(' ')[0]], newest.Select(article => article?.Id.TrimStart('0') ?? ""));
        }
        var section = (await model.FindSectionAsync("fa/news/politics", None))!;
        Assert.Equal(("fa", "Politics"), (section.Edition, section.Name));
        Assert.Equal(["fa/news"], await SectionsBelowAsync("fa"));
        Assert.Equal(["news"], await SectionsBelowAsync(SectionAddresses.All));

        var held = await AddVersionAsync(article with { Version = 2, Topics = [], Pin = null });
        Assert.Contains("topic:night-owls", held.ListsBefore);
        Assert.Empty(await ListIdsAsync("topic:night-owls"));
        Assert.Empty(await ListIdsAsync("pins:"));
    }

    [Fact]
    public async Task A_batch_may_contain_several_versions_of_an_article()
    {
        var held = await model.StoreAsync(
            [
                Published(Article(1, 2, headline: "Two")),
                Published(Article(1, 1, headline: "One")),
                Published(Article(1, 3, "Sport", headline: "Three")),
            ],
            None
        );
        Assert.Equal([2, 2, 3], held.Select(one => one.Article.Version));
        Assert.Equal("Three", (await model.FindAsync(Article(1).Id, None))!.Headline);
        Assert.Equal(["sport"], await SectionsBelowAsync(SectionAddresses.All));
    }

    [Fact]
    public async Task Publishing_and_withdrawing_in_one_batch_leaves_no_section()
    {
        await model.StoreAsync(
            [
                Published(Article(1)),
                Published(Article(2, section: "Sport")),
                Published(Article(1, 2, status: ArticleStatus.Withdrawn)),
            ],
            None
        );
        Assert.Equal(["sport"], await SectionsBelowAsync(SectionAddresses.All));
    }

    [Fact]
    public async Task A_section_is_described_by_its_newest_article()
    {
        await AddVersionAsync(Article(2, section: "News/Politics") with { Language = "fr" });
        await AddVersionAsync(Article(1, section: "NEWS/Politics") with { Language = "de" });
        await AddVersionAsync(Article(3, section: "news/Politics"));
        var section = (await model.FindSectionAsync("news", None))!;
        Assert.Equal(
            ("news", "NEWS", "de", Noon.AddMinutes(-1)),
            (section.Address, section.Name, section.Language, section.Latest)
        );
        Assert.Equal(["NEWS", "Politics"], (await model.FindSectionAsync("news/politics", None))!.Names);
        Assert.Single(await model.ListSubsectionsAsync(SectionAddresses.All, 1, None));
        // Also for a newer version with the same lists and the same position.
        await AddVersionAsync(Article(1, version: 2, section: "NEWS/Politics") with { Language = "nl" });
        Assert.Equal("nl", (await model.FindSectionAsync("news/politics", None))!.Language);
        await AddVersionAsync(Article(1, version: 3, section: "NewS/POLITICS") with { Language = "nl" });
        Assert.Equal(["NewS", "POLITICS"], (await model.FindSectionAsync("news/politics", None))!.Names);
        await AddVersionAsync(
            Article(1, version: 4, section: "NewS/POLITICS") with
            {
                Language = "nl",
                Headline = "Another",
            }
        );
        Assert.Equal(["NewS", "POLITICS"], (await model.FindSectionAsync("news/politics", None))!.Names);
    }

    [Fact]
    public async Task Monthly_summaries_have_a_count_and_a_last_change()
    {
        Assert.Empty(await model.ListMonthsAsync(None));
        var may = new DateTimeOffset(2026, 5, 1, 0, 0, 0, TimeSpan.Zero);
        var before = new DateTimeOffset(1969, 7, 20, 20, 17, 40, 999, TimeSpan.Zero);
        await model.StoreAsync(
            [
                Published(Article(1) with { FirstPublished = may }),
                Published(Article(2) with { FirstPublished = may.AddMonths(1).AddMilliseconds(-1) }, Noon.AddDays(9)),
                Published(Article(3) with { FirstPublished = may.AddMilliseconds(-1) }),
                Published(Article(4) with { FirstPublished = before }),
                Published(Article(5, status: ArticleStatus.Withdrawn)),
            ],
            None
        );
        Assert.Equal(
            [
                new MonthSummary(may, 2, Noon.AddDays(9)),
                new MonthSummary(may.AddMonths(-1), 1, Noon),
                new MonthSummary(new DateTimeOffset(1969, 7, 1, 0, 0, 0, TimeSpan.Zero), 1, Noon),
            ],
            await model.ListMonthsAsync(None)
        );
        await AddVersionAsync(Article(3, version: 2, status: ArticleStatus.Withdrawn));
        Assert.Equal([2, 1], (await model.ListMonthsAsync(None)).Select(month => month.Count));
    }

    [Fact]
    public async Task Articles_of_a_time_range_are_paged_and_sorted_newest_first()
    {
        await model.StoreAsync(
            [
                .. Enumerable
                    .Range(1, 9)
                    .Select(number =>
                        Published(
                            Article(number, status: number == 4 ? ArticleStatus.Withdrawn : ArticleStatus.Published)
                        )
                    ),
            ],
            None
        );
        async Task<string> FindNumbersAsync(int from, int to, int skip = 0, int take = 9) =>
            string.Join(
                ' ',
                (await model.ListPublishedAsync(Noon.AddMinutes(-from), Noon.AddMinutes(-to), skip, take, None)).Select(
                    article => article.Id.TrimStart('0')
                )
            );
        // The range includes its start, but not its end.
        Assert.Equal("3 5 6 7", await FindNumbersAsync(7, 2));
        Assert.Equal("5 6", await FindNumbersAsync(7, 2, skip: 1, take: 2));
        Assert.Equal("", await FindNumbersAsync(4, 3));
        Assert.Equal("1 2 3 5 6 7 8 9", await FindNumbersAsync(100, -100));
        AssertSame(
            Article(3) with
            {
                Body = "",
            },
            Assert.Single(await model.ListPublishedAsync(Noon.AddMinutes(-3), Noon.AddMinutes(-2), 0, 9, None))
        );
    }

    [Fact]
    public async Task The_list_of_articles_with_videos_is_not_a_section()
    {
        var video = new Video { Address = "https://example.org/a.mp4" };
        await AddVersionAsync(Article(1) with { Videos = [video] });
        await AddVersionAsync(Article(2));
        await AddVersionAsync(Article(3) with { Videos = [video] });
        Assert.Equal(["1", "3"], await ListIdsAsync(TvVideo.List));
        await AddVersionAsync(Article(1, version: 2));
        await AddVersionAsync(Article(3, version: 2, status: ArticleStatus.Withdrawn) with { Videos = [video] });
        Assert.Empty(await ListIdsAsync(TvVideo.List));
        Assert.Equal(["news"], await SectionsBelowAsync(SectionAddresses.All));
    }

    [Fact]
    public async Task Cached_lists_are_refreshed_after_each_change()
    {
        await AddVersionAsync(Article(1));
        await AssertListsAsync("1", "news");
        await AddVersionAsync(Article(2, section: "Sport"));
        await AssertListsAsync("1", "news", "sport");
        await AddVersionAsync(Article(3));
        await AssertListsAsync("1 3", "news", "sport");
        await AddVersionAsync(Article(1, version: 2, headline: "Corrected"));
        await AssertListsAsync("1 3", "news", "sport");
        Assert.Equal("Corrected", (await model.ListArticlesAsync("news", 0, 1, bodies: false, None))[0].Headline);
        await AddVersionAsync(Article(2, version: 2, section: "News/Local"));
        await AssertListsAsync("1 2 3", "news");
        await AddVersionAsync(Article(1, version: 3, status: ArticleStatus.Withdrawn));
        await AssertListsAsync("2 3", "news");

        async Task AssertListsAsync(string news, params string[] outermost)
        {
            // Twice, because the second call may return cached rows.
            for (var time = 0; time < 2; time++)
            {
                Assert.Equal(news, string.Join(' ', await ListIdsAsync("news")));
                Assert.Equal(news.Split(' ').Length, await model.CountArticlesAsync("news", None));
                Assert.Equal(outermost, (await SectionsBelowAsync(SectionAddresses.All)).Order());
            }
        }
    }

    [Fact]
    public async Task Lists_show_a_new_version_at_once_despite_concurrent_readers()
    {
        using var ended = new CancellationTokenSource();
        var readers = Enumerable
            .Range(0, 3)
            .Select(_ =>
                Task.Run(async () =>
                {
                    while (!ended.IsCancellationRequested)
                    {
                        await model.ListArticlesAsync("news", 0, 50, bodies: false, None);
                        await model.CountArticlesAsync("news", None);
                    }
                })
            )
            .ToList();
        for (var number = 1; number <= 60; number++)
        {
            await AddVersionAsync(Article(1, version: number));
            await AddVersionAsync(Article(1 + number));
            Assert.Equal(number, (await model.ListArticlesAsync("news", 0, 50, bodies: false, None))[0].Version);
            Assert.Equal(number + 1, await model.CountArticlesAsync("news", None));
        }
        await ended.CancelAsync();
        await Task.WhenAll(readers);
    }

    [Fact]
    public async Task Several_articles_are_found_in_the_requested_order_without_bodies()
    {
        await AddVersionAsync(Article(1));
        await AddVersionAsync(Article(2));
        await AddVersionAsync(Article(2, version: 2, status: ArticleStatus.Withdrawn));
        var found = await model.FindAsync([Article(2).Id, Article(9).Id, Article(1).Id], None);
        Assert.Equal(
            [(2, ArticleStatus.Withdrawn, ""), (1, ArticleStatus.Published, "")],
            found.Select(article => (article.Version, article.Status, article.Body))
        );
        Assert.Equal([Article(2).Id, Article(1).Id], found.Select(article => article.Id));
        Assert.Empty(await model.FindAsync([], None));
    }

    [Fact]
    public async Task An_article_and_summaries_of_others_are_found_together()
    {
        await AddVersionAsync(Article(1));
        await AddVersionAsync(Article(2));
        await AddVersionAsync(Article(3, version: 2, status: ArticleStatus.Withdrawn));
        var (article, others) = await model.FindAsync(
            Article(1).Id,
            [Article(3).Id, Article(9).Id, Article(1).Id, Article(2).Id],
            None
        );
        AssertSame(Article(1), article);
        Assert.Equal(
            [(Article(3).Id, 2, ""), (Article(1).Id, 1, ""), (Article(2).Id, 1, "")],
            others.Select(other => (other.Id, other.Version, other.Body))
        );
        (article, others) = await model.FindAsync(Article(9).Id, [Article(2).Id], None);
        Assert.Null(article);
        Assert.Equal([Article(2).Id], others.Select(other => other.Id));
        (article, others) = await model.FindAsync(Article(2).Id, [], None);
        AssertSame(Article(2), article);
        Assert.Empty(others);
    }

    [Fact]
    public async Task Concurrent_queries_each_return_the_requested_articles()
    {
        for (var number = 1; number <= 40; number++)
            await AddVersionAsync(Article(number));
        int[] Companions(int number) => [.. Enumerable.Range(number + 1, 3).Select(other => other % 41)];
        var asked = Enumerable.Range(1, 60).ToList();
        var found = await Task.WhenAll(
            asked.Select(number =>
                model.FindAsync(Article(number).Id, [.. Companions(number).Select(other => Article(other).Id)], None)
            )
        );
        foreach (var (number, (article, others)) in asked.Zip(found))
        {
            if (number <= 40)
                AssertSame(Article(number), article);
            else
                Assert.Null(article);
            Assert.Equal(
                Companions(number).Where(other => other > 0).Select(other => (Article(other).Id, "")),
                others.Select(other => (other.Id, other.Body))
            );
        }
    }

    [Fact]
    public async Task Adjacent_articles_follow_the_order_of_the_list_also_at_equal_times()
    {
        var all = Enumerable
            .Range(0, 7)
            .Select(number => Article(number) with { FirstPublished = Noon.AddDays(-number / 3) })
            .ToList();
        foreach (var article in all)
            await AddVersionAsync(article);
        await AddVersionAsync(Article(8, section: "Sport"));
        await AddVersionAsync(Article(9, status: ArticleStatus.Withdrawn));

        var ids = all.ConvertAll(article => article.Id);
        foreach (var (index, article) in all.Index())
        {
            var older = await model.ListAdjacentAsync("news", article, isNewer: false, 2, None);
            var newer = await model.ListAdjacentAsync("news", article, isNewer: true, 2, None);
            Assert.Equal(ids.Skip(index + 1).Take(2), older.Select(one => one.Id));
            Assert.Equal(ids.Take(index).Reverse().Take(2), newer.Select(one => one.Id));
        }
    }

    [Fact]
    public async Task Home_content_has_the_sections_and_the_start_of_each_requested_list()
    {
        for (var number = 1; number <= 9; number++)
            await AddVersionAsync(Article(number, section: number % 3 == 0 ? "Sport" : "News/Politics"));
        await AddVersionAsync(Article(5, version: 2, headline: "Corrected"));
        var front = await model.GetHomeContentAsync(
            SectionAddresses.All,
            100,
            below =>
                [
                    .. below.Select(section => (section.Address, 4)),
                    ("sport", 2),
                    ("nowhere", 5),
                    (ListNames.All, 100),
                    ("sport", 2),
                ],
            None
        );
        Assert.Equal(["news", "sport"], front.Subsections.Select(section => section.Address));
        Assert.Equal(
            ["1 2 4 5", "3 6 9", "3 6", "", "1 2 3 4 5 6 7 8 9", "3 6"],
            front.Lists.Select(list => string.Join(' ', list.Select(article => article.Id.TrimStart('0'))))
        );
        Assert.Equal(("Corrected", ""), (front.Lists[0][3].Headline, front.Lists[0][3].Body));
        Assert.Equal(
            ["", ""],
            (await model.GetHomeContentAsync("news", 1, _ => [("nowhere", 5), ("pins:", 1)], None)).Lists.Select(list =>
                string.Concat(list.Select(article => article.Id))
            )
        );
    }

    /// <summary>
    /// A second store on the same data, like that of another process. For SQLite it is the same store, because only one
    /// process writes.
    /// </summary>
    private protected virtual IReadModel OpenSecond(IReadModel model) => model;

    [Fact]
    public async Task Breaking_news_reaches_the_home_content_at_once_and_leaves_it_with_its_withdrawal()
    {
        Assert.Empty(await ReadBreakingAsync());
        await AddVersionAsync(Article(1) with { Urgency = 1 });
        Assert.Single(await ReadBreakingAsync());
        await AddVersionAsync(Article(1, version: 2, status: ArticleStatus.Withdrawn) with { Urgency = 1 });
        Assert.Empty(await ReadBreakingAsync());

        async Task<IReadOnlyList<Article>> ReadBreakingAsync()
        {
            // MongoDB caches lists only once something has written their versions.
            await AddVersionAsync(Article(2));
            return (
                await model.GetHomeContentAsync(SectionAddresses.All, 100, _ => [(ListNames.Breaking(""), 1)], None)
            ).Lists[0];
        }
    }

    [Fact]
    public async Task Home_content_is_refreshed_after_a_change_by_any_process()
    {
        var other = OpenSecond(model);
        await ApplyAndAssertFrontAsync("1", "news", Published(Article(1)));
        await ApplyAndAssertFrontAsync("1", "news sport", Published(Article(2, section: "Sport")));
        await ApplyAndAssertFrontAsync(
            "1 3",
            "news sport",
            Published(Article(3)),
            Published(Article(1, version: 2, headline: "Corrected"))
        );
        Assert.Equal("Corrected", (await FrontAsync()).Lists[0][0].Headline);
        await ApplyAndAssertFrontAsync("1 2 3", "news", Published(Article(2, version: 2, section: "News/Local")));
        await ApplyAndAssertFrontAsync("1 2 3 pin 3", "news", Published(Article(3, version: 2) with { Pin = 1 }));
        await ApplyAndAssertFrontAsync(
            "2 3 pin 3",
            "news",
            Published(Article(1, version: 3, status: ArticleStatus.Withdrawn))
        );
        await ApplyAndAssertFrontAsync("2 3", "news", Published(Article(3, version: 3)));
        if (other != model)
            (other as IDisposable)?.Dispose();

        Task<HomeContent> FrontAsync() =>
            model.GetHomeContentAsync(
                SectionAddresses.All,
                100,
                below =>
                    [
                        ("news", 9),
                        (ListNames.Edition(""), 9),
                        (ListNames.Pins(""), 9),
                        .. below.Select(section => (section.Address, 9)),
                    ],
                None
            );

        async Task ApplyAndAssertFrontAsync(string news, string outermost, params ArticlePublished[] editions)
        {
            await other.StoreAsync(editions, None);
            // Twice, because the second call may return cached rows.
            for (var time = 0; time < 2; time++)
            {
                var front = await FrontAsync();
                Assert.Equal(
                    news,
                    Numbers(front.Lists[0]) + (front.Lists[2].Count > 0 ? " pin " : "") + Numbers(front.Lists[2])
                );
                Assert.Equal(outermost.Split(' '), front.Subsections.Select(section => section.Address).Order());
                Assert.Equal(
                    (await ListIdsAsync(ListNames.Edition(""))).ToList(),
                    front.Lists[1].Select(article => article.Id.TrimStart('0'))
                );
                Assert.Equal(front.Subsections.Count, front.Lists.Count - 3);
            }
        }

        static string Numbers(IReadOnlyList<Article> list) =>
            string.Join(' ', list.Select(article => article.Id.TrimStart('0')));
    }

    [Fact]
    public async Task Home_content_shows_a_new_version_at_once_despite_concurrent_readers()
    {
        var other = OpenSecond(model);
        using var ended = new CancellationTokenSource();
        var readers = Enumerable
            .Range(0, 3)
            .Select(_ =>
                Task.Run(async () =>
                {
                    while (!ended.IsCancellationRequested)
                        await FrontAsync();
                })
            )
            .ToList();
        for (var number = 1; number <= 60; number++)
        {
            await other.StoreAsync([Published(Article(1, version: number))], None);
            await other.StoreAsync([Published(Article(1 + number))], None);
            var news = (await FrontAsync()).Lists[0];
            Assert.Equal(number, news[0].Version);
            Assert.Equal(number + 1, news.Count);
        }
        await ended.CancelAsync();
        await Task.WhenAll(readers);
        if (other != model)
            (other as IDisposable)?.Dispose();

        Task<HomeContent> FrontAsync() =>
            model.GetHomeContentAsync(SectionAddresses.All, 100, below => [("news", 100)], None);
    }

    [Fact]
    public async Task A_checkpoint_can_be_saved_and_replaced()
    {
        Assert.Null(await model.GetCheckpointAsync(None));
        await model.SaveCheckpointAsync(Noon, None);
        await model.SaveCheckpointAsync(Noon.AddMilliseconds(1), None);
        Assert.Equal(Noon.AddMilliseconds(1), await model.GetCheckpointAsync(None));
    }

    [Fact]
    public async Task The_progress_of_a_read_is_kept_apart_from_the_checkpoint()
    {
        Assert.Null(await model.GetProgressAsync(None));
        await model.SaveProgressAsync("first", None);
        await model.SaveProgressAsync("second", None);
        Assert.Equal(("second", null), (await model.GetProgressAsync(None), await model.GetCheckpointAsync(None)));
        await model.SaveProgressAsync(null, None);
        Assert.Null(await model.GetProgressAsync(None));
    }

    [Fact]
    public async Task Concurrent_versions_end_with_the_newest()
    {
        var versions = Enumerable
            .Range(1, 20)
            .Select(version => Article(1, version, version % 2 == 0 ? "News" : "Sport"))
            .Reverse()
            .ToList();
        await Parallel.ForEachAsync(versions, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (version, _) =>
            await AddVersionAsync(version)
        );
        Assert.Equal(20, (await model.FindAsync(Article(1).Id, None))!.Version);
        Assert.Equal(["1"], await ListIdsAsync(SectionAddresses.All));
        Assert.Equal(["1"], await ListIdsAsync("news"));
        Assert.Empty(await ListIdsAsync("sport"));
        Assert.Equal(["news"], await SectionsBelowAsync(SectionAddresses.All));
    }
}
