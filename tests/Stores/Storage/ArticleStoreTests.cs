using Broadsheet.Contracts;
using Broadsheet.Hosting.Metrics;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Requirements on every store of articles.</summary>
public abstract class ArticleStoreTests
{
    private protected static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, 125, TimeSpan.Zero);
    private readonly CancellationToken none = CancellationToken.None;

    internal abstract IArticleStore Store { get; }

    internal static StoredArticle Article(
        string id = "aaaaaaaaaaaaaaaa",
        int version = 1,
        int revision = 1,
        int minutes = 0,
        bool announced = false,
        string headline = "Headline"
    ) =>
        new()
        {
            Article = new Article
            {
                Id = id,
                Version = version,
                Language = "fa",
                Section = ["ایران", "جامعه"],
                Headline = headline,
                Body = "<p>پل تازه‌ای</p>",
                Bylines = [new Byline { Name = "Mara Velde" }],
                Topics = ["rivers"],
                Pictures =
                [
                    new Picture
                    {
                        Address = "https://example.org/a.jpg",
                        Caption = "A bridge",
                        Credit = "Northlight",
                        Width = 1200,
                    },
                ],
                Videos = [new Video { Address = "https://example.org/a.mp4", Duration = 12.5 }],
                FirstPublished = Noon,
                Updated = Noon.AddMinutes(1),
                Source = new Source { Name = "Gazette", AlternateAddresses = ["https://mirror.example"] },
                Path = "/a/2026/05/03/b-" + id,
            },
            StoredAt = Noon.AddMinutes(minutes),
            Newest = new CopyStamp(Noon, Noon.AddSeconds(3)),
            Announced = announced,
            Revision = revision,
        };

    private protected static void AssertEqual(StoredArticle expected, StoredArticle? actual) =>
        Assert.Equivalent(expected, actual, strict: true);

    [Fact]
    public async Task A_saved_article_is_read_back_unchanged()
    {
        Assert.Null(await Store.FindAsync("aaaaaaaaaaaaaaaa", none));
        Assert.True(await Store.SaveAsync(Article(), null, none));
        AssertEqual(Article(), await Store.FindAsync("aaaaaaaaaaaaaaaa", none));
    }

    [Fact]
    public async Task Articles_are_counted_by_whether_they_are_announced()
    {
        Assert.Equal(new ArticleCounts(0, 0, new Backlog(0, null)), await Store.CountArticlesAsync(Noon, none));
        await Store.SaveAsync(Article("aaaaaaaaaaaaaaaa", announced: true), null, none);
        await Store.SaveAsync(Article("bbbbbbbbbbbbbbbb", minutes: 3), null, none);
        await Store.SaveAsync(Article("cccccccccccccccc", minutes: 2), null, none);
        var held = Article("dddddddddddddddd");
        await Store.SaveAsync(held with { Article = held.Article with { Embargo = Noon.AddHours(1) } }, null, none);
        Assert.Equal(
            new ArticleCounts(4, 1, new Backlog(2, Noon.AddMinutes(2))),
            await Store.CountArticlesAsync(Noon, none)
        );
        Assert.Equal(
            new ArticleCounts(4, 0, new Backlog(3, Noon)),
            await Store.CountArticlesAsync(Noon.AddHours(2), none)
        );
    }

    [Fact]
    public async Task Only_one_of_two_first_versions_is_saved()
    {
        Assert.True(await Store.SaveAsync(Article(headline: "One"), null, none));
        Assert.False(await Store.SaveAsync(Article(headline: "Two"), null, none));
        Assert.Equal("One", (await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!.Article.Headline);
    }

    [Fact]
    public async Task Only_one_of_two_updates_is_saved_and_the_earlier_version_remains()
    {
        var first = Article();
        await Store.SaveAsync(first, null, none);
        Assert.True(await Store.SaveAsync(Article(version: 2, revision: 2, headline: "Second"), first, none));
        Assert.False(await Store.SaveAsync(Article(version: 2, revision: 2, headline: "Late"), first, none));
        var versions = await Store.FindVersionsAsync("aaaaaaaaaaaaaaaa", none);
        Assert.Equal(["Headline", "Second"], versions.Select(version => version.Article.Headline));
        Assert.Equal([1, 2], versions.Select(version => version.Article.Version));
        Assert.Empty(await Store.FindVersionsAsync("bbbbbbbbbbbbbbbb", none));
    }

    [Fact]
    public async Task Earlier_versions_are_listed_with_their_author_note_and_status()
    {
        var first = Article();
        var second = Article(version: 2, revision: 2, headline: "“Zweite” \"3\"") with
        {
            ChangedBy = "Ada",
            ChangeNote = "7",
        };
        second = second with { Article = second.Article with { Status = ArticleStatus.Withdrawn } };
        var third = Article(version: 3, revision: 3);
        await Store.SaveAsync(first, null, none);
        await Store.SaveAsync(second, first, none);
        await Store.SaveAsync(third, second, none);

        ListedVersion[] expected =
        [
            new(1, first.StoredAt, null, null, ArticleStatus.Published, "Headline"),
            new(2, second.StoredAt, "Ada", "7", ArticleStatus.Withdrawn, second.Article.Headline),
        ];
        Assert.Equal(expected, await Store.ListEarlierVersionsAsync(third, 0, int.MaxValue, none));
        Assert.Equal(expected[..1], await Store.ListEarlierVersionsAsync(third, 0, 1, none));
        Assert.Equal(expected[1..], await Store.ListEarlierVersionsAsync(third, 1, 5, none));
    }

    [Fact]
    public async Task Saving_the_same_version_again_keeps_it_announced_and_adds_no_history()
    {
        var first = Article();
        await Store.SaveAsync(first, null, none);
        await Store.MarkAnnouncedAsync(first.Id, 1, none);
        var read = (await Store.FindAsync(first.Id, none))!;
        Assert.True(read.Announced);
        Assert.True(
            await Store.SaveAsync(
                read with
                {
                    Newest = new CopyStamp(Noon.AddHours(1), Noon),
                    Revision = read.Revision + 1,
                },
                read,
                none
            )
        );
        var again = (await Store.FindAsync(first.Id, none))!;
        Assert.True(again.Announced);
        Assert.Equal(Noon.AddHours(1), again.Newest.Updated);
        Assert.Single(await Store.FindVersionsAsync(first.Id, none));
    }

    [Fact]
    public async Task Marking_an_older_version_leaves_the_newer_one_unannounced()
    {
        var first = Article();
        await Store.SaveAsync(first, null, none);
        await Store.SaveAsync(Article(version: 2, revision: 2), first, none);
        await Store.MarkAnnouncedAsync(first.Id, 1, none);
        Assert.False((await Store.FindAsync(first.Id, none))!.Announced);
    }

    [Fact]
    public async Task An_embargo_delays_publication_but_not_withdrawal()
    {
        var held = Article("aaaaaaaaaaaaaaaa");
        var killed = Article("bbbbbbbbbbbbbbbb", minutes: 1);
        await Store.SaveAsync(held with { Article = held.Article with { Embargo = Noon.AddHours(1) } }, null, none);
        await Store.SaveAsync(
            killed with
            {
                Article = killed.Article with { Embargo = Noon.AddHours(1), Status = ArticleStatus.Withdrawn },
            },
            null,
            none
        );
        Assert.Equal(
            ["bbbbbbbbbbbbbbbb"],
            (await Store.FindUnannouncedAsync(Noon.AddMinutes(5), Noon.AddMinutes(59), 10, none)).Select(article =>
                article.Id
            )
        );
        Assert.Equal(
            ["aaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbb"],
            (await Store.FindUnannouncedAsync(Noon.AddMinutes(5), Noon.AddHours(1), 10, none)).Select(article =>
                article.Id
            )
        );
    }

    [Fact]
    public async Task Unannounced_articles_are_returned_oldest_first_until_marked()
    {
        await Store.SaveAsync(Article("aaaaaaaaaaaaaaaa", minutes: 2), null, none);
        await Store.SaveAsync(Article("bbbbbbbbbbbbbbbb", minutes: 1), null, none);
        await Store.SaveAsync(Article("cccccccccccccccc", minutes: 0, announced: true), null, none);
        await Store.SaveAsync(Article("dddddddddddddddd", minutes: 9), null, none);
        Assert.Equal(
            ["bbbbbbbbbbbbbbbb", "aaaaaaaaaaaaaaaa"],
            (await Store.FindUnannouncedAsync(Noon.AddMinutes(5), Noon.AddMinutes(5), 10, none)).Select(article =>
                article.Id
            )
        );
        Assert.Equal(
            ["bbbbbbbbbbbbbbbb"],
            (await Store.FindUnannouncedAsync(Noon.AddMinutes(5), Noon.AddMinutes(5), 1, none)).Select(article =>
                article.Id
            )
        );
        await Store.MarkAnnouncedAsync("bbbbbbbbbbbbbbbb", 1, none);
        Assert.Equal(
            ["aaaaaaaaaaaaaaaa"],
            (await Store.FindUnannouncedAsync(Noon.AddMinutes(5), Noon.AddMinutes(5), 10, none)).Select(article =>
                article.Id
            )
        );
    }

    [Fact]
    public async Task All_articles_can_be_read_in_pages()
    {
        var ids = Enumerable.Range(0, 10).Select(number => new string((char)('a' + number), 16)).ToList();
        foreach (var id in ids.AsEnumerable().Reverse())
            await Store.SaveAsync(Article(id, minutes: (id[0] - 'a') / 4), null, none);
        var read = new List<string>();
        var (at, after) = (DateTimeOffset.UnixEpoch, "");
        while (await Store.FindStoredAfterAsync(at, after, 3, none) is { Count: > 0 } page)
        {
            read.AddRange(page.Select(article => article.Id));
            (at, after) = (page[^1].StoredAt, page[^1].Id);
        }
        Assert.Equal(ids, read);
        Assert.Equal(
            ids[4..],
            (await Store.FindStoredAfterAsync(Noon.AddMinutes(1), "", 100, none)).Select(article => article.Id)
        );
    }

    [Fact]
    public async Task An_article_is_found_by_the_ids_of_its_copies_while_it_has_them()
    {
        var alone = Article();
        await Store.SaveAsync(alone, null, none);
        var joined = Article(version: 2, revision: 2) with
        {
            Others = [new SourceCopy(Article("bbbbbbbbbbbbbbbb").Article, new CopyStamp(Noon, Noon), Named: true)],
            Names = ["n"],
        };
        Assert.True(await Store.SaveAsync(joined, alone, none));
        AssertEqual(joined, await Store.FindAsync("bbbbbbbbbbbbbbbb", none));
        // Also the copy that is shown instead.
        var led = joined with { Lead = "bbbbbbbbbbbbbbbb", Others = [], Revision = 3 };
        Assert.True(await Store.SaveAsync(led, joined, none));
        AssertEqual(led, await Store.FindAsync("bbbbbbbbbbbbbbbb", none));
        await Store.SaveAsync(Article(version: 3, revision: 4), led, none);
        Assert.Null(await Store.FindAsync("bbbbbbbbbbbbbbbb", none));
        Assert.Empty((await Store.FindVersionsAsync("aaaaaaaaaaaaaaaa", none))[1].Others);
    }

    [Fact]
    public async Task A_claimed_key_belongs_to_its_first_holder_until_it_expires()
    {
        Task<CopyClaim?> ClaimAsync(string id, int minutes, string? over, params string[] keys) =>
            Store.CopyIndex.ClaimKeysAsync(
                keys,
                id,
                Noon.AddMinutes(minutes - 10),
                Noon.AddMinutes(minutes),
                over,
                none
            );
        Assert.Null(await ClaimAsync("a", 0, null, "one", "two"));
        Assert.Null(await ClaimAsync("a", 1, null, "one", "two"));
        Assert.Equal(new CopyClaim("two", "a"), await ClaimAsync("b", 5, null, "three", "two", "one"));
        Assert.Equal(new CopyClaim("three", "b"), await ClaimAsync("a", 5, null, "three"));
        Assert.Equal(new CopyClaim("two", "a"), await ClaimAsync("c", 14, null, "two"));
        Assert.Null(await ClaimAsync("c", 14, null, "one"));
        Assert.Null(await ClaimAsync("c", 14, "a", "two"));
        Assert.Equal(new CopyClaim("two", "c"), await ClaimAsync("b", 14, "a", "two"));
        await Store.CopyIndex.DeleteAsync(Noon.AddMinutes(15), none);
        Assert.Null(await ClaimAsync("d", 15, null, "one", "two", "three"));
    }

    [Theory]
    [InlineData(true, "a")]
    [InlineData(false, null)]
    public async Task Deleting_a_history_frees_only_its_own_claims_unless_they_are_kept(
        bool keepsClaims,
        string? holder
    )
    {
        await ClaimAsync("a", "one");
        await ClaimAsync("b", "two");

        await Store.DeleteHistoryAsync("a", keepsClaims, none);

        Assert.Equal(holder, (await ClaimAsync("c", "one"))?.Holder);
        Assert.Equal("b", (await ClaimAsync("c", "two"))?.Holder);

        Task<CopyClaim?> ClaimAsync(string id, string key) =>
            Store.CopyIndex.ClaimKeysAsync([key], id, Noon, Noon, null, none);
    }

    [Fact]
    public async Task Only_one_of_many_concurrent_claims_succeeds()
    {
        var holders = await Task.WhenAll(
            Enumerable
                .Range(0, 20)
                .Select(async number =>
                    (
                        Id: $"{number}",
                        Claim: await Task.Run(() =>
                            Store.CopyIndex.ClaimKeysAsync(["key"], $"{number}", Noon, Noon, null, none)
                        )
                    )
                )
        );
        var winner = Assert.Single(holders, one => one.Claim is null).Id;
        Assert.All(holders, one => Assert.True(one.Claim is null || one.Claim.Holder == winner));
    }

    [Fact]
    public async Task Concurrent_saves_write_each_article_once()
    {
        var ids = Enumerable.Range(0, 200).Select(number => number.ToString("x16")).ToList();
        var saved = await Task.WhenAll(
            ids.Concat(ids).Select(id => Task.Run(() => Store.SaveAsync(Article(id), null, none)))
        );
        Assert.Equal(200, saved.Count(first => first));
        await Task.WhenAll(
            ids.Take(100)
                .Select(id => Store.MarkAnnouncedAsync(id, 1, none))
                .Append(Store.MarkAnnouncedAsync(ids[150], 2, none))
        );
        var found = await Task.WhenAll(ids.Append("nobody").Select(id => Task.Run(() => Store.FindAsync(id, none))));
        Assert.Equal([.. ids, null], found.Select(article => article?.Id));
        Assert.All(found.SkipLast(1).Index(), article => Assert.Equal(article.Index < 100, article.Item!.Announced));
    }

    [Fact]
    public async Task Similar_recent_articles_are_found_by_their_bands()
    {
        await Store.SaveAsync(Article("aaaaaaaaaaaaaaaa", minutes: 1) with { Bands = [1, 2, -3] }, null, none);
        await Store.SaveAsync(Article("bbbbbbbbbbbbbbbb", minutes: 2) with { Bands = [4, 2, 6] }, null, none);
        await Store.SaveAsync(Article("cccccccccccccccc", minutes: 3) with { Bands = [7, 8, 9] }, null, none);
        await Store.SaveAsync(Article("dddddddddddddddd", minutes: 3), null, none);
        async Task<string> AlikeAsync(int minutes, params long[] bands) =>
            string.Concat(
                (await Store.CopyIndex.FindSimilarAsync(bands, "none", Noon.AddMinutes(minutes), 10, none)).Select(id =>
                    id[0]
                )
            );
        Assert.Equal("ba", await AlikeAsync(0, 2, -3));
        Assert.Equal("b", await AlikeAsync(2, 2, -3));
        Assert.Equal("", await AlikeAsync(0, 5));
        Assert.Equal(
            "b",
            string.Concat(
                (await Store.CopyIndex.FindSimilarAsync([1, 2], "aaaaaaaaaaaaaaaa", Noon, 10, none)).Select(id => id[0])
            )
        );
        // Concurrent requests each get their own result, with the newest first.
        Assert.Equal(
            ["ba", "b", "c", ""],
            await Task.WhenAll(AlikeAsync(0, 2), AlikeAsync(2, 2, -3), AlikeAsync(0, 9), AlikeAsync(0, 5))
        );
        var first = (await Store.FindAsync("aaaaaaaaaaaaaaaa", none))!;
        await Store.SaveAsync(
            Article("aaaaaaaaaaaaaaaa", version: 2, revision: 2, minutes: 4) with
            {
                Bands = [7],
            },
            first,
            none
        );
        Assert.Equal("ac", await AlikeAsync(0, 7, -3));
        await Store.CopyIndex.DeleteAsync(Noon.AddMinutes(4), none);
        Assert.Equal("a", await AlikeAsync(0, 7, 2, 8));
        // Expired bands are stored again with a newer version.
        var second = (await Store.FindAsync("bbbbbbbbbbbbbbbb", none))!;
        await Store.SaveAsync(
            Article("bbbbbbbbbbbbbbbb", version: 2, revision: 2, minutes: 5) with
            {
                Bands = [4, 2, 6],
            },
            second,
            none
        );
        Assert.Equal("ba", await AlikeAsync(0, 7, 2, 8));
    }

    [Fact]
    public async Task Existing_articles_are_found_among_many_ids()
    {
        foreach (var id in new[] { "aaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbb", "cccccccccccccccc" })
            await Store.SaveAsync(Article(id), null, none);
        Assert.Equal(
            ["aaaaaaaaaaaaaaaa", "cccccccccccccccc"],
            (await Store.FindAllAsync(["cccccccccccccccc", "dddddddddddddddd", "aaaaaaaaaaaaaaaa"], none))
                .Select(article => article.Id)
                .Order()
        );
        Assert.Empty(await Store.FindAllAsync([], none));
    }

    [Fact]
    public async Task Articles_of_a_story_are_found_by_its_name()
    {
        foreach (var id in new[] { "aaaaaaaaaaaaaaaa", "bbbbbbbbbbbbbbbb", "cccccccccccccccc" })
            await Store.SaveAsync(
                Article(id) is var article && id[0] != 'b'
                    ? article with
                    {
                        Article = article.Article with { Story = "s" },
                    }
                    : article,
                null,
                none
            );
        Assert.Equal(
            ["aaaaaaaaaaaaaaaa", "cccccccccccccccc"],
            (await Store.FindByStoryAsync("s", 10, none)).Select(article => article.Id).Order()
        );
        Assert.Empty(await Store.FindByStoryAsync("t", 10, none));
    }

    [Fact]
    public async Task The_lists_of_the_desk_read_no_tombstones()
    {
        const string Id = "aaaaaaaaaaaaaaaa";
        await Store.SaveAsync(Tombstones.Create(null, new(Id, []), Noon).Value!, null, none);
        var start = new ListPosition(default, "", IsNewestFirst: false);

        Assert.Empty(await Store.ListAsync(ArticleSubset.All, start, 1, Noon, none));
        Assert.Empty(await Store.ListAsync(ArticleSubset.WithdrawnUnkilled, start, 1, Noon, none));
        Assert.Single(await Store.ListAsync(ArticleSubset.Withdrawn, start, 1, Noon, none));
    }

    [Fact]
    public async Task Each_subset_lists_its_own_articles_in_both_directions()
    {
        foreach (var stored in CreateSubsetSamples())
            await Store.SaveAsync(stored, null, none);
        foreach (
            var (subset, letters) in new[]
            {
                (ArticleSubset.All, "abcdefghijkl"),
                (ArticleSubset.Embargoed, "b"),
                (ArticleSubset.Withdrawn, "def"),
                (ArticleSubset.WithdrawnUnkilled, "df"),
                (ArticleSubset.Killed, "e"),
                (ArticleSubset.Unmigrated, "f"),
                (ArticleSubset.WithProposals, "g"),
                (ArticleSubset.WithPlans, "i"),
                (ArticleSubset.Pinned, "j"),
                (ArticleSubset.Live, "k"),
                (ArticleSubset.WithDroppedEmbargo, "l"),
            }
        )
        foreach (var isNewestFirst in (bool[])[false, true])
        {
            var position = new ListPosition(isNewestFirst ? DateTimeOffset.MaxValue : default, "", isNewestFirst);
            var listed = new List<char>();
            while (listed.Count < 20 && await Store.ListAsync(subset, position, 1, Noon, none) is [var next])
            {
                listed.Add(next.Id[0]);
                position = position with { StoredAt = next.StoredAt, Id = next.Id };
            }
            Assert.Equal(
                $"{subset}: {string.Concat(isNewestFirst ? letters.Reverse() : letters)}",
                $"{subset}: {string.Concat(listed)}"
            );
        }
    }

    [Fact]
    public async Task The_stories_of_a_period_leave_out_the_wire_unless_the_desk_keeps_it()
    {
        StoredArticle[] articles =
        [
            Dated('a', 0),
            Dated('b', 0) with
            {
                IsFromSource = true,
            },
            Dated('c', 1) with
            {
                IsFromSource = true,
                IsKeptByDesk = true,
            },
            Dated('d', -1),
            Dated('e', 3),
        ];
        foreach (var stored in articles)
            await Store.SaveAsync(stored, null, none);

        var start = new ListPosition(default, "", IsNewestFirst: false);
        var first = Assert.Single(await Store.ListDeskStoriesAsync(Noon, Noon.AddDays(2), start, 1, none));
        var next = start with { StoredAt = first.StoredAt, Id = first.Id };
        var second = Assert.Single(await Store.ListDeskStoriesAsync(Noon, Noon.AddDays(2), next, 9, none));
        Assert.Equal("ac", $"{first.Id[0]}{second.Id[0]}");
        var always = await Store.ListDeskStoriesAsync(DateTimeOffset.MinValue, DateTimeOffset.MaxValue, start, 9, none);
        Assert.Equal(4, always.Count);

        static StoredArticle Dated(char letter, int days)
        {
            var stored = Article(new string(letter, 16));
            return stored with { Article = stored.Article with { FirstPublished = Noon.AddDays(days) } };
        }
    }

    /// <summary>
    /// Articles of each subset and some near misses, with ids from a to k. Every two share their time.
    /// </summary>
    internal static IEnumerable<StoredArticle> CreateSubsetSamples()
    {
        var plain = Article() with { FirstPublicVersion = 1 };
        var (text, withdrawn) = (plain.Article, plain.Article with { Status = ArticleStatus.Withdrawn });
        var copy = new SourceCopy(text with { Id = "copy", Body = "\"isProposal\":true" }, plain.Newest, Named: true);
        StoredArticle[] samples =
        [
            plain,
            plain with
            {
                Article = text with { Embargo = Noon.AddDays(1) },
            },
            plain with
            {
                Article = text with { Embargo = Noon.AddDays(-1) },
            },
            plain with
            {
                Article = withdrawn,
            },
            plain with
            {
                Article = withdrawn with { Kill = new KillNotice() },
            },
            plain with
            {
                Article = withdrawn,
                FirstPublicVersion = null,
            },
            plain with
            {
                Others = [copy, copy with { IsProposal = true }],
            },
            plain with
            {
                Others = [copy],
            },
            plain with
            {
                Plans =
                [
                    new PlannedChange
                    {
                        Id = "plan",
                        Time = Noon,
                        From = text,
                        To = text,
                    },
                ],
            },
            plain with
            {
                Article = text with { Pin = 1 },
            },
            plain with
            {
                Article = text with { Kind = ArticleKind.Live },
            },
            plain with
            {
                DroppedEmbargo = new(Noon, IsAnswered: false),
            },
        ];
        return samples.Select(
            (stored, index) =>
                stored with
                {
                    Article = stored.Article with { Id = new string((char)('a' + index), 16) },
                    StoredAt = Noon.AddMinutes(index / 2),
                }
        );
    }

    [Fact]
    public async Task The_article_store_is_ready() => Assert.Null(await Store.GetUnavailableReasonAsync(none));
}
