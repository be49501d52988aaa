using Broadsheet.Contracts;
using Xunit;

namespace Broadsheet.Tests.Unit.Search;

/// <summary>The newest version of an article is kept, whatever the order and number of its copies.</summary>
public abstract class ArticleIndexTests(Engine engine) : IDisposable
{
    private readonly TestIndex index = new(engine);

    public void Dispose()
    {
        index.Dispose();
        GC.SuppressFinalize(this);
    }

    [Theory]
    [InlineData(1, 2, 3)]
    [InlineData(3, 2, 1)]
    [InlineData(2, 3, 1)]
    [InlineData(3, 3, 3)]
    public void The_newest_version_wins_in_any_order(params int[] order)
    {
        foreach (var version in order)
            index.Write(TestIndex.Article("a", $"Number{version}", version: version));
        index.Refresh();
        Assert.Equal("Number3", index.Query("q=").Hits.Single().Headline);
        Assert.Equal("", index.FindIdsByText("Number1"));
    }

    [Fact]
    public void A_write_returns_the_stored_version_and_whether_it_is_new()
    {
        Assert.Equal((2, true), index.Write(TestIndex.Article("a", version: 2)));
        Assert.Equal((2, false), index.Write(TestIndex.Article("a", version: 2)));
        Assert.Equal((2, false), index.Write(TestIndex.Article("a", version: 1)));
        index.Refresh();
        Assert.Equal((2, false), index.Write(TestIndex.Article("a", version: 1)));
        Assert.Equal((3, true), index.Write(TestIndex.Article("a", version: 3)));
    }

    [Fact]
    public void A_rewrite_replaces_the_same_version_and_keeps_a_newer_one()
    {
        index.Add(TestIndex.Article("a", "Wrong", version: 2));
        index.Write(TestIndex.Article("a", "Right", version: 2), rewrite: true);
        index.Write(TestIndex.Article("a", "Older", version: 1), rewrite: true);
        index.Refresh();
        Assert.Equal("a", index.FindIdsByText("Right"));
        Assert.Equal("", index.FindIdsByText("Wrong") + index.FindIdsByText("Older"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_late_older_copy_does_not_restore_a_withdrawn_article(bool isRestarted)
    {
        index.Add(TestIndex.Article("a", "Rumour", version: 1), TestIndex.Article("b", "Truth"));
        index.Add(TestIndex.Article("a", "Rumour", version: 3) with { Status = ArticleStatus.Withdrawn });
        if (isRestarted)
            index.Restart();
        index.Add(TestIndex.Article("a", "Rumour", version: 2));
        Assert.Equal("", index.FindIdsByText("rumour"));
        Assert.Equal("b", index.FindIds("q="));
        Assert.Equal("b", index.FindIdsByText("-nothing"));
        Assert.Equal(1, index.Query("q=").Sections.Single().Count);

        index.Add(TestIndex.Article("a", "Rumour", version: 4));
        Assert.Equal("a", index.FindIdsByText("rumour"));
    }

    [Fact]
    public void A_withdrawal_that_arrives_before_its_article_wins()
    {
        index.Add(
            TestIndex.Article("a", version: 2) with
            {
                Status = ArticleStatus.Withdrawn,
            },
            TestIndex.Article("a", version: 1)
        );
        Assert.Equal(0, index.Query("q=").Total);
    }

    [Fact]
    public async Task Concurrent_writes_leave_each_article_once_in_its_newest_version()
    {
        var versions = Enumerable
            .Range(0, 2_000)
            .Select(number =>
                TestIndex.Article($"id{number % 50}", $"Version{number / 50}", version: 1 + number / 50 * 7 % 40)
            );
        // One request for each article would take long.
        await Parallel.ForEachAsync(versions.Chunk(engine == Engine.Lucene ? 1 : 25), async (batch, cancellation) =>
        {
            await index.SearchEngine.WriteAsync(batch, rewrite: false, cancellation);
            if (batch[0] is { Id: "id0", Version: var version } && version % 2 == 1)
                index.Refresh();
        });
        index.Refresh();
        var response = index.Query("q=");
        Assert.Equal(50, response.Total);
        for (var number = 0; number < 50; number++)
            Assert.Equal((40, false), index.Write(TestIndex.Article($"id{number}", version: 40)));
    }

    [Fact]
    public async Task An_article_that_cannot_be_indexed_stops_no_other()
    {
        // No engine takes a term of more than 32 KB.
        var results = await index.SearchEngine.WriteAsync(
            [TestIndex.Article("a") with { Story = new string('x', 40_000) }, TestIndex.Article("b")],
            rewrite: false,
            default
        );
        index.Refresh();
        Assert.Equal([true, false], results.Select(result => result.Error is not null));
        Assert.Equal("b", index.FindIds("q="));
    }

    public sealed class OnLucene() : ArticleIndexTests(Engine.Lucene)
    {
        [Fact]
        public async Task An_article_stays_searchable_while_it_is_corrected()
        {
            index.Add(TestIndex.Article("followed", headline: "Kestrel"));
            using var stopping = new CancellationTokenSource();
            var otherWrites = Task.Run(() =>
            {
                for (var number = 0; number < 1_000 && !stopping.IsCancellationRequested; number++)
                    index.Write(
                        TestIndex.Article("other-" + number % 500, headline: "Heron", version: 1 + number / 500)
                    );
            });
            var refreshes = Task.Run(() =>
            {
                while (!stopping.IsCancellationRequested)
                    index.Refresh();
            });
            var corrections = Task.Run(() =>
            {
                for (var version = 2; version < 300; version++)
                    index.Write(TestIndex.Article("followed", headline: "Kestrel", version: version));
            });
            var (searchCount, missCount) = (0, 0);
            for (; searchCount < 30 || !corrections.IsCompleted; searchCount++)
                if (index.FindIdsByText("kestrel") != "followed")
                    missCount++;
            await stopping.CancelAsync();
            await Task.WhenAll(otherWrites, refreshes, corrections);
            Assert.Equal(0, missCount);
        }

        [Fact]
        public async Task Waiting_for_visibility_requests_a_refresh_and_ends_with_it()
        {
            index.Index.Write(TestIndex.Article("a"));
            var visible = index.Index.WaitUntilVisibleAsync();
            var another = index.Index.WaitUntilVisibleAsync();
            Assert.False(visible.IsCompleted);
            await index.Index.WaitForChangeAsync(Timeout.InfiniteTimeSpan, default);
            Assert.Equal(0, index.Query("q=").Total);
            index.Index.Refresh();
            Assert.True(visible.IsCompletedSuccessfully);
            Assert.True(another.IsCompletedSuccessfully);
            Assert.Equal(1, index.Query("q=").Total);
        }
    }

    [Trait("level", "all")]
    public sealed class OnOpenSearch() : ArticleIndexTests(Engine.OpenSearch);
}
