using System.Text;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Search.Queries;
using Broadsheet.Storage;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Broadsheet.Storage.LivePosts;
using MassTransit.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>
/// Storage's handling of received articles, on a bus in memory and by a clock of the test's: embargoes, copies, near
/// copies.
/// </summary>
public abstract class StoreArticleTests : IAsyncLifetime
{
    private const string Text =
        "<p>The bridge over the Ell was closed on Tuesday after engineers found a crack in its northern pier, the city said. Traffic is led over the old ford until repairs are done.</p>";

    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private readonly FakeTimeProvider time = new(Noon);
    private readonly TemporaryFolder folder = new();
    private readonly SqliteArticleStore posts;
    private ServiceProvider services = null!;
    private ITestHarness bus = null!;

    protected StoreArticleTests() => posts = new SqliteArticleStore(folder.GetFilePath("posts.db"));

    internal abstract IArticleStore Store { get; }

    /// <inheritdoc />
    public virtual async ValueTask InitializeAsync()
    {
        services = await StorageServices.StartAsync(Store, time);
        bus = services.GetRequiredService<ITestHarness>();
    }

    /// <inheritdoc />
    public virtual async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        posts.Dispose();
        folder.Dispose();
        GC.SuppressFinalize(this);
    }

    private static ArticleReceived CreateCopy(
        char source,
        string body = Text,
        DateTimeOffset? embargo = null,
        ArticleStatus status = ArticleStatus.Published,
        int minutes = 0
    ) =>
        new()
        {
            ReceiptId = Guid.NewGuid(),
            ReceivedAt = Noon.AddMinutes(minutes),
            Article = new Article
            {
                Id = new string(source, 16),
                Language = "en",
                Section = ["News"],
                Headline = "Bridge closed",
                Body = body,
                Embargo = embargo,
                Status = status,
                FirstPublished = Noon,
                Updated = Noon,
                Source = new Source { Id = "api", Name = $"Source {source}" },
            },
        };

    // Each copy is a message of its own, on a thread of its own.
    private async Task<IReadOnlyList<ArticleStored>> ReceiveAsync(params IReadOnlyList<ArticleReceived> copies)
    {
        var batches = copies.Select(copy => Task.Run(() => StorageServices.ReceiveAsync(services, [copy])));
        return [.. (await Task.WhenAll(batches)).SelectMany(receipts => receipts)];
    }

    private async Task<string> SweepAndListAnnouncedAsync()
    {
        var sweep = new AnnouncementSweep(
            Store,
            services.GetRequiredService<ArticleAnnouncer>(),
            services.GetRequiredService<ArticleEditor>(),
            services.GetRequiredService<ReleaseGuard>(),
            Options.Create(new StorageOptions()),
            time,
            NullLogger<AnnouncementSweep>.Instance
        );
        await sweep.SweepAsync(CancellationToken.None);
        return string.Join(
            ' ',
            bus.Published.Select<ArticlePublished>().Select(message => message.Context.Message.Article.Id[..1])
        );
    }

    private async Task<IReadOnlyList<ArticlePublished>> ReadExportAsync(DateTimeOffset since)
    {
        var context = new DefaultHttpContext();
        context.Request.QueryString = QueryString.Create("since", since.ToString("O"));
        context.Response.Body = new MemoryStream();
        await ArticleExport.StreamArticlesAsync(
            context,
            Store,
            posts.Posts,
            services.GetRequiredService<ArticleEditor>(),
            Options.Create(new Site.SiteOptions()),
            time
        );
        return
        [
            .. Encoding
                .UTF8.GetString(((MemoryStream)context.Response.Body).ToArray())
                .Split('\n', StringSplitOptions.RemoveEmptyEntries)
                .Select(line => JsonSerializer.Deserialize<ArticlePublished>(line, JsonDefaults.Options)!),
        ];
    }

    [Fact]
    public async Task The_export_has_the_posts_of_live_blogs_with_their_articles()
    {
        await ReceiveAsync(CreateCopy('a'));
        await ReceiveAsync(CreateCopy('b', embargo: Noon.AddHours(1)));
        foreach (var (number, article) in new[] { 'a', 'a', 'b' }.Index())
            await posts.Posts.SaveAsync(
                new StoredLivePost
                {
                    Post = new LivePost
                    {
                        Id = $"post{number}",
                        ArticleId = new string(article, 16),
                        Revision = 1,
                        Body = $"<p>{number}</p>",
                        Status = number == 1 ? ArticleStatus.Withdrawn : ArticleStatus.Published,
                        Published = Noon,
                        Updated = Noon,
                    },
                    StoredAt = Noon.AddMinutes(number),
                },
                0,
                CancellationToken.None
            );
        var lines = await ReadExportAsync(DateTimeOffset.UnixEpoch);
        Assert.Equal([0, 2], lines.Select(line => line.Posts?.Count ?? 0));
        Assert.Equal(["<p>0</p>", ""], lines[1].Posts!.Select(post => post.Body));
        Assert.Equal("post1", Assert.Single((await ReadExportAsync(Noon.AddSeconds(30)))[0].Posts!).Id);
    }

    [Fact]
    public async Task An_embargoed_article_is_announced_only_at_its_release_time()
    {
        var receipt = Assert.Single(await ReceiveAsync(CreateCopy('a', embargo: Noon.AddHours(1))));
        Assert.Equal((1, "aaaaaaaaaaaaaaaa"), (receipt.Version, receipt.ArticleId));
        time.Advance(TimeSpan.FromMinutes(59));
        Assert.Equal("", await SweepAndListAnnouncedAsync());
        Assert.Empty(await ReadExportAsync(DateTimeOffset.UnixEpoch));

        var asked = time.GetUtcNow();
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("a", await SweepAndListAnnouncedAsync());
        Assert.Equal("a", await SweepAndListAnnouncedAsync());
        // A client that has read the export before gets the article with its next request.
        Assert.Equal(Noon.AddHours(1), Assert.Single(await ReadExportAsync(asked)).StoredAt);
        Assert.Equal(1, (await Store.FindAsync("aaaaaaaaaaaaaaaa", CancellationToken.None))!.Article.Version);
    }

    [Fact]
    public async Task An_article_that_is_withdrawn_under_embargo_is_told_to_nobody()
    {
        await ReceiveAsync(CreateCopy('a', embargo: Noon.AddHours(1)));
        await ReceiveAsync(CreateCopy('a', Text.Replace("Tuesday", "Wednesday"), Noon.AddHours(2), minutes: 1));
        time.Advance(TimeSpan.FromMinutes(90));
        Assert.Equal("", await SweepAndListAnnouncedAsync());
        Assert.Empty(await ReadExportAsync(DateTimeOffset.UnixEpoch));
        await ReceiveAsync(CreateCopy('a', "", Noon.AddHours(2), ArticleStatus.Withdrawn, minutes: 2));
        time.Advance(TimeSpan.FromHours(1));
        Assert.Equal("", await SweepAndListAnnouncedAsync());
        Assert.Empty(bus.Published.Select<ArticleWithdrawn>());
        Assert.Empty(await ReadExportAsync(DateTimeOffset.UnixEpoch));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Concurrent_copies_become_one_article_with_a_receipt_each(bool isOneBatch)
    {
        var copies = "abcdefghij".Select(source => CreateCopy(source)).ToList();
        Task<IReadOnlyList<ArticleStored>> ReceiveAllAsync() =>
            isOneBatch ? StorageServices.ReceiveAsync(services, copies) : ReceiveAsync(copies);
        var receipts = await ReceiveAllAsync();
        var article = Assert.Single(await ReadExportAsync(DateTimeOffset.UnixEpoch)).Article;
        Assert.Equal(9, article.AlsoFrom.Count);
        Assert.All(receipts, receipt => Assert.Equal(article.Id, receipt.ArticleId));
        Assert.Equal(
            copies.Select(copy => copy.Article.Id).Where(id => id != article.Id),
            receipts.Select(receipt => receipt.ReceivedAs).OfType<string>()
        );
        // Repeated, as after a crash. Nothing changes.
        Assert.All(await ReceiveAllAsync(), receipt =>
            Assert.Equal((article.Id, article.Version), (receipt.ArticleId, receipt.Version))
        );
        Assert.Single(await ReadExportAsync(DateTimeOffset.UnixEpoch));
    }

    [Fact]
    public async Task Concurrent_near_copies_are_linked_into_one_story()
    {
        // Each has one word more than the one before; only neighbours are near copies of each other.
        var words = Enumerable.Range(0, 80).Select(number => $"word{number}").ToList();
        var steps = Enumerable
            .Range(0, 4)
            .Select(more =>
                $"<p>{string.Join(' ', words.Select((word, at) => at > 0 && at % 20 == 0 && at / 20 <= more ? word + " more" : word))}</p>"
            )
            .ToList();
        await ReceiveAsync(CreateCopy('a', steps[0]), CreateCopy('d', steps[3]));
        await ReceiveAsync(CreateCopy('b', steps[1]), CreateCopy('c', steps[2]));
        await ReceiveAsync(
            CreateCopy('b', steps[1]),
            CreateCopy(
                'z',
                "<p>Wheat prices rose for the third day running as buyers in three ports waited for ships that storms off the cape had held up since the weekend.</p>"
            )
        );
        var articles = (await ReadExportAsync(DateTimeOffset.UnixEpoch))
            .Select(line => line.Article)
            .OrderBy(article => article.Id)
            .ToList();
        Assert.Equal("abcdz", string.Concat(articles.Select(article => article.Id[0])));
        Assert.Null(articles[4].Story);
        Assert.StartsWith("copies-", Assert.Single(articles.Take(4).Select(article => article.Story).Distinct()));
    }

    [Fact]
    public async Task A_near_copy_is_found_behind_many_other_articles_of_its_story()
    {
        var words = Enumerable.Range(0, 132).Select(number => $"word{number}").ToList();
        await ReceiveAsync(CreateCopy('a', ToHtml(words.Append("more"))));
        time.Advance(TimeSpan.FromMinutes(1));
        // Alike enough to be compared, but no near copies.
        foreach (var block in Enumerable.Range(1, 10))
            await ReceiveAsync(
                InStory((char)('b' + block), words.Select((word, at) => at / 12 == block ? $"{word}of{block}" : word))
            );
        time.Advance(TimeSpan.FromMinutes(1));
        await ReceiveAsync(InStory('z', words));
        Assert.Equal("strike", (await Store.FindAsync("aaaaaaaaaaaaaaaa", CancellationToken.None))!.Article.Story);

        static string ToHtml(IEnumerable<string> words) => $"<p>{string.Join(' ', words)}</p>";

        static ArticleReceived InStory(char source, IEnumerable<string> words)
        {
            var copy = CreateCopy(source, ToHtml(words));
            return copy with { Article = copy.Article with { Story = "strike" } };
        }
    }

    [Fact]
    public async Task A_copy_with_a_new_text_becomes_its_own_article()
    {
        await ReceiveAsync(CreateCopy('a'));
        Assert.Equal("aaaaaaaaaaaaaaaa", Assert.Single(await ReceiveAsync(CreateCopy('b'))).ArticleId);
        var other =
            "<p>Wheat prices rose for the third day running as buyers in three ports waited for ships that storms off the cape had held up since the weekend.</p>";
        var receipt = Assert.Single(await ReceiveAsync(CreateCopy('b', other, minutes: 1)));
        Assert.Equal(("bbbbbbbbbbbbbbbb", null, 1), (receipt.ArticleId, receipt.ReceivedAs, receipt.Version));
        Assert.Empty((await Store.FindAsync("aaaaaaaaaaaaaaaa", CancellationToken.None))!.Article.AlsoFrom);
    }

    private Task<ArticleStored?> ExecuteAsync(char article, int minutes, PinOrder? pin = null, bool revive = false) =>
        services
            .GetRequiredService<ExecuteOrder>()
            .ExecuteAndAnnounceAsync(
                new ArticleOrdered
                {
                    ReceiptId = Guid.NewGuid(),
                    OrderedAt = Noon.AddMinutes(minutes),
                    ArticleId = new string(article, 16),
                    Kill = pin is null && !revive ? new KillNotice() : null,
                    Revive = revive,
                    Pin = pin,
                },
                CancellationToken.None
            );

    [Fact]
    public async Task No_source_brings_a_killed_article_back_even_months_later()
    {
        await ReceiveAsync(CreateCopy('a'));
        await ExecuteAsync('a', 1);
        Assert.Single(bus.Published.Select<ArticleWithdrawn>());
        await ReceiveAsync(CreateCopy('a', Text.Replace("Tuesday", "Wednesday"), minutes: 2));
        time.Advance(TimeSpan.FromDays(100));
        await Store.CopyIndex.DeleteAsync(time.GetUtcNow().AddDays(-14), CancellationToken.None);
        Assert.Equal("aaaaaaaaaaaaaaaa", Assert.Single(await ReceiveAsync(CreateCopy('b'))).ArticleId);
        var killed = Assert.Single(await ReadExportAsync(DateTimeOffset.UnixEpoch)).Article;
        Assert.Equal((ArticleStatus.Withdrawn, new KillNotice()), (killed.Status, killed.Kill));
        Assert.Single(bus.Published.Select<ArticlePublished>());

        await ExecuteAsync('a', 3, revive: true);
        Assert.Equal(Text, Assert.Single(await ReadExportAsync(DateTimeOffset.UnixEpoch)).Article.Body);
    }

    [Fact]
    public async Task Each_place_on_the_home_page_has_one_pinned_article()
    {
        foreach (var (minute, id) in "abc".Index())
        {
            await ReceiveAsync(CreateCopy(id, $"<p>{id}</p>"));
            await ExecuteAsync(id, minute, new PinOrder { Place = 1 });
            time.Advance(TimeSpan.FromMinutes(1));
        }
        Assert.Equal(
            "c1 b2 a3",
            string.Join(
                ' ',
                (await Store.FindPinnedAsync(CancellationToken.None))
                    .OrderBy(stored => stored.Article.Pin)
                    .Select(stored => $"{stored.Id[0]}{stored.Article.Pin}")
            )
        );
    }

    [Fact]
    public async Task A_correction_under_embargo_leaves_the_public_version_in_the_export()
    {
        await ReceiveAsync(CreateCopy('a'));
        await ReceiveAsync(CreateCopy('a', "<p>Planned.</p>", Noon.AddHours(2), minutes: 1));
        Assert.Equal(Text, Assert.Single(await ReadExportAsync(DateTimeOffset.UnixEpoch)).Article.Body);
        time.Advance(TimeSpan.FromHours(2));
        Assert.Equal("a a", await SweepAndListAnnouncedAsync());
        Assert.Equal("<p>Planned.</p>", Assert.Single(await ReadExportAsync(DateTimeOffset.UnixEpoch)).Article.Body);
    }

    [Fact]
    public async Task A_planned_change_that_meets_an_urgent_one_stops_and_says_so()
    {
        await ReceiveAsync(CreateCopy('a'));
        await ReceiveAsync(CreateCopy('a', "<p>Planned.</p>", Noon.AddHours(2), minutes: 1));
        await ReceiveAsync(
            CreateCopy('a', "<p>Urgent.</p>", minutes: 2) with
            {
                Origin = new() { LiftsEmbargo = true },
            }
        );
        time.Advance(TimeSpan.FromHours(2));
        await SweepAndListAnnouncedAsync();
        var stored = (await Store.FindAsync("aaaaaaaaaaaaaaaa", CancellationToken.None))!;
        Assert.Equal("<p>Urgent.</p>", stored.Article.Body);
        Assert.Contains("body", Assert.Single(stored.Plans).Problem);
        Assert.Empty(await Store.FindDueAsync(DateTimeOffset.MaxValue, 10, CancellationToken.None));
    }

    [Fact]
    public async Task A_pin_ends_at_its_time()
    {
        await ReceiveAsync(CreateCopy('a'));
        await ExecuteAsync('a', 1, new PinOrder { Place = 1, Until = Noon.AddHours(1) });
        Assert.Single(await Store.FindDueAsync(Noon.AddHours(1), 10, CancellationToken.None));
        time.Advance(TimeSpan.FromHours(1));
        await SweepAndListAnnouncedAsync();
        Assert.Empty(await Store.FindPinnedAsync(CancellationToken.None));
    }
}
