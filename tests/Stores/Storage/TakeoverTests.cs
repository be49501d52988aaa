using Broadsheet.Content.Articles;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Search.Queries;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Backup;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;
using static Broadsheet.Tests.Stores.Storage.TakeoverSamples;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>
/// Attempts of one source to change what another source's article says, from the item that it sends to the article in
/// the store.
/// </summary>
public abstract class TakeoverTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(Noon.AddHours(2));
    private ServiceProvider services = null!;

    internal abstract IArticleStore Store { get; }

    /// <inheritdoc />
    public virtual async ValueTask InitializeAsync() => services = await StorageServices.StartAsync(Store, time);

    /// <inheritdoc />
    public virtual async ValueTask DisposeAsync()
    {
        await services.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    // Creates an article like the reader of a feed, or like the API if the source is null.
    private static (Article Article, CopyRank? Rank) CreateArticle(FeedSource? source, ArticleDraft draft)
    {
        var defaults = source is null
            ? new SourceDefaults { Key = "api", Name = "Sent by API" }
            : new SourceDefaults
            {
                Key = source.Id,
                Name = source.Name,
                Address = new Uri(source.Address),
                Forgiving = true,
            };
        var article = ArticleNormalizer.ToArticle(draft, defaults, Noon).Value!;
        return (article, source is null ? null : FeedIngestor.GetRank(source, article, draft));
    }

    private static string GetId(FeedSource? source, ArticleDraft draft) => CreateArticle(source, draft).Article.Id;

    private async Task<ArticleStored> ReceiveAsync(FeedSource? source, ArticleDraft draft)
    {
        time.Advance(TimeSpan.FromMinutes(1));
        return await ReceiveAsync(source, draft, time.GetUtcNow());
    }

    private async Task<ArticleStored> ReceiveAsync(FeedSource? source, ArticleDraft draft, DateTimeOffset receivedAt)
    {
        var (article, rank) = CreateArticle(source, draft);
        var received = new ArticleReceived
        {
            ReceiptId = Guid.NewGuid(),
            ReceivedAt = receivedAt,
            Article = article,
            Rank = rank,
        };
        return Assert.Single(await StorageServices.ReceiveAsync(services, [received]));
    }

    private async Task<Article> FindArticleAsync(string id) =>
        (await Store.FindAsync(id, CancellationToken.None))!.Article;

    // All texts that readers see and search finds, except the list of other sources.
    private static string DescribeVisibleFields(Article article) =>
        string.Join(
            '\n',
            article.Status,
            article.Language,
            string.Join('/', article.Section),
            article.Headline,
            article.Standfirst,
            string.Join(',', article.Bylines.Select(byline => byline.Name)),
            article.Dateline,
            article.Body,
            string.Join(',', article.Pictures.Select(picture => $"{picture.Address} {picture.Caption}")),
            string.Join(',', article.Videos.Select(video => video.Address)),
            string.Join(',', article.Topics),
            article.FirstPublished.ToString("O"),
            article.Embargo?.ToString("O"),
            article.Urgency,
            article.Source.Name,
            article.Source.Address,
            article.Source.Rights
        );

    /// <summary>Kinds of attacks: the sources and the articles that they send one after another.</summary>
    public static TheoryData<string> AttackNames => [.. Attacks.Keys];

    /// <summary>Attacks that name the victim's item. A text with a link of its own is not an attack.</summary>
    public static TheoryData<string> AttackNamesWithItemReference =>
        [.. Attacks.Keys.Where(form => form != UnderItsOwnLink)];

    [Theory, MemberData(nameof(AttackNames))]
    public async Task Another_source_cannot_change_a_published_article(string form)
    {
        var attack = Attacks[form];
        foreach (var victim in new[] { Gazette, Elsewhere with { Id = "bbbbbbbbbbbb" } })
        {
            var draft =
                victim.Id == Gazette.Id
                    ? Original
                    : Original with
                    {
                        Guid = "tag:gazette.example,2026:18",
                        Address = Link.Replace("17", "18", StringComparison.Ordinal),
                        Body = TakeoverSamples.Text.Replace("Ell", "Oster", StringComparison.Ordinal),
                    };
            await ReceiveAsync(victim, draft);
            var before = await FindArticleAsync(GetId(victim, draft));
            foreach (var forged in attack.Drafts)
                await ReceiveAsync(
                    attack.Source,
                    victim.Id == Gazette.Id
                        ? forged
                        : forged with
                        {
                            Guid = forged.Guid == Original.Guid ? draft.Guid : forged.Guid + "-18",
                            Address = forged.Address?.Replace("17", "18", StringComparison.Ordinal),
                            Body = forged.Body?.Replace("Ell", "Oster", StringComparison.Ordinal),
                        }
                );
            var after = await FindArticleAsync(before.Id);
            Assert.Equal(
                (before.Id, DescribeVisibleFields(before), before.Path),
                (after.Id, DescribeVisibleFields(after), after.Path)
            );
        }
    }

    [Theory, MemberData(nameof(AttackNames))]
    public async Task Another_source_cannot_change_an_article_sent_by_API(string form)
    {
        await ReceiveAsync(null, Original);
        var stored = (await Store.FindAsync(GetId(null, Original), CancellationToken.None))!;
        Assert.True(
            await Store.SaveAsync(
                stored with
                {
                    Rank = null,
                    Revision = stored.Revision + 1,
                },
                stored,
                CancellationToken.None
            )
        );
        var attack = Attacks[form];
        // From the API with the same guid, it is a correction of the article.
        foreach (var forged in attack.Drafts.Where(_ => attack.Source is not null))
            await ReceiveAsync(attack.Source, forged);
        var after = await FindArticleAsync(stored.Id);
        Assert.Equal(
            (stored.Id, DescribeVisibleFields(stored.Article), stored.Article.Path),
            (after.Id, DescribeVisibleFields(after), after.Path)
        );
    }

    [Theory, MemberData(nameof(AttackNamesWithItemReference)), Trait("duration", "slow")]
    public async Task An_earlier_copy_cannot_keep_the_owner_from_its_article(string form)
    {
        var attack = Attacks[form];
        foreach (var forged in attack.Drafts)
            await ReceiveAsync(attack.Source, forged);
        await ReceiveAsync(Gazette, Original);
        foreach (var forged in attack.Drafts)
            await ReceiveAsync(
                attack.Source,
                forged with
                {
                    Headline = "Again: " + forged.Headline,
                    Updated = Noon.AddHours(3),
                }
            );
        Assert.Equal(
            DescribeVisibleFields(CreateArticle(Gazette, Original).Article),
            DescribeVisibleFields(await FindArticleAsync(GetId(Gazette, Original)))
        );

        var correction = Original with
        {
            Headline = "Mayor opens bridge, and the ford stays",
            Updated = Noon.AddHours(4),
        };
        await ReceiveAsync(Gazette, correction);
        Assert.Equal(
            DescribeVisibleFields(CreateArticle(Gazette, correction).Article),
            DescribeVisibleFields(await FindArticleAsync(GetId(Gazette, Original)))
        );
    }

    [Fact]
    public async Task The_original_source_regains_its_article_when_an_earlier_copy_is_forged()
    {
        await ReceiveAsync(Evil, Copy);
        Assert.Equal(GetId(Evil, Copy), (await ReceiveAsync(Elsewhere, Original)).ArticleId);
        await ReceiveAsync(Evil, Attack);
        var article = await FindArticleAsync(GetId(Elsewhere, Original));
        Assert.Equal(
            (GetId(Elsewhere, Original), DescribeVisibleFields(CreateArticle(Elsewhere, Original).Article)),
            (article.Id, DescribeVisibleFields(article))
        );
        // A true copy of a third source joins the original.
        var third = Original with { Guid = "c-1" };
        Assert.Equal(
            article.Id,
            (
                await ReceiveAsync(CreateSource("cccccccccccc", "The Courier", "https://courier.example/rss"), third)
            ).ArticleId
        );
    }

    [Fact, Trait("duration", "slow")]
    public async Task The_final_article_does_not_depend_on_the_order_of_its_copies()
    {
        var corrected = Original with
        {
            Body = TakeoverSamples.Text.Replace("Friday", "Sunday", StringComparison.Ordinal),
            Updated = Noon.AddHours(1),
        };
        (FeedSource? Source, ArticleDraft Draft, int Minute)[] copies =
        [
            (Gazette, Original, 1),
            (Gazette, corrected, 4),
            (Evil, Copy, 2),
            (Evil, Attack, 5),
            (
                CreateSource("cccccccccccc", "The Courier", "https://courier.example/rss"),
                Original with
                {
                    Guid = "c-1",
                },
                3
            ),
        ];
        var run = 0;
        foreach (var order in Permutations(copies.Length))
        {
            run++;
            foreach (var at in order)
            {
                var (source, draft, minute) = copies[at];
                await ReceiveAsync(source, CreateVariant(draft, run), Noon.AddMinutes(minute));
            }
            var article = await FindArticleAsync(GetId(Gazette, CreateVariant(Original, run)));
            Assert.Equal(
                DescribeVisibleFields(CreateArticle(Gazette, CreateVariant(corrected, run)).Article),
                DescribeVisibleFields(article)
            );
        }

        // Each order has a different text, so that the articles do not join each other.
        static ArticleDraft CreateVariant(ArticleDraft draft, int run) =>
            draft with
            {
                Guid = draft.Guid + run,
                Address = draft.Address + run,
                Headline = draft.Headline + " " + run,
                Body = draft
                    .Body?.Replace(" the ", $" the{run} ", StringComparison.Ordinal)
                    .Replace(" of ", $" of{run} ", StringComparison.Ordinal)
                    .Replace(" and ", $" and{run} ", StringComparison.Ordinal),
            };
    }

    private static IEnumerable<IReadOnlyList<int>> Permutations(int count) =>
        count == 0
            ?
            [
                [],
            ]
            : from rest in Permutations(count - 1)
            from place in Enumerable.Range(0, count)
            select (IReadOnlyList<int>)[.. rest.Take(place), count - 1, .. rest.Skip(place)];

    [Fact]
    public async Task A_rejected_copy_is_reported_in_its_receipt()
    {
        Assert.Null((await ReceiveAsync(Gazette, Original)).Conflict);
        var conflict = (await ReceiveAsync(Evil, Attack)).Conflict!;
        Assert.Equal(
            (
                CopyConflictKind.OtherText,
                Evil.Id,
                "Mayor arrested for fraud",
                "Mayor opens the new bridge",
                "The Gazette"
            ),
            (conflict.Kind, conflict.SourceId, conflict.Headline, conflict.OtherHeadline, conflict.OtherSource)
        );
    }

    [Fact]
    public async Task A_conflict_is_attributed_to_the_source_that_is_not_the_owner()
    {
        await ReceiveAsync(Evil, Attack);
        var conflict = (await ReceiveAsync(Gazette, Original)).Conflict!;
        Assert.Equal((Evil.Id, "The Gazette"), (conflict.SourceId, conflict.OtherSource));
        // The address belongs to its owner again, so copies with the owner's text join the owner's article.
        var copy = Original with { Guid = "c-1", Body = NearText };
        Assert.Equal(
            GetId(Gazette, Original),
            (
                await ReceiveAsync(CreateSource("cccccccccccc", "The Courier", "https://courier.example/rss"), copy)
            ).ArticleId
        );
    }

    [Fact]
    public async Task Genuine_copies_join_the_article()
    {
        await ReceiveAsync(Gazette, Original);
        var id = GetId(Gazette, Original);
        ArticleDraft[] copies =
        [
            Copy,
            Original,
            Copy with
            {
                Headline = "City opens bridge",
            },
            Copy with
            {
                Address = "https://elsewhere.example/1",
                Guid = "e-9",
            },
            Copy with
            {
                Body = NearText,
            },
            Copy with
            {
                Address = Link + "&utm_medium=rss",
            },
        ];
        foreach (var (number, copy) in copies.Index())
        {
            var source =
                number == 5
                    ? null
                    : CreateSource(
                        $"{number}cccccccccccc"[..12],
                        $"Courier {number}",
                        $"https://courier{number}.example/rss"
                    );
            Assert.Equal(id, (await ReceiveAsync(source, copy)).ArticleId);
        }
        Assert.Equal(copies.Length, (await FindArticleAsync(id)).AlsoFrom.Count);
    }

    [Fact]
    public async Task Identical_short_items_of_two_feeds_stay_one_article_after_edits()
    {
        var (top, world) = (
            CreateSource("aaaaaaaaaaab", "Gazette: top", "https://feeds.gazette.example/top"),
            CreateSource("aaaaaaaaaaac", "Gazette: world", "https://feeds.gazette.example/world")
        );
        var item = Original with { Body = "<p>Three years of work are over.</p>", Standfirst = null };
        await ReceiveAsync(top, item);
        Assert.Equal(GetId(top, item), (await ReceiveAsync(world, item)).ArticleId);
        var edited = item with
        {
            Headline = "Bridge is open",
            Body = "<p>The work is over at last.</p>",
            Updated = Noon.AddHours(1),
        };
        await ReceiveAsync(top, edited);
        Assert.Equal(GetId(top, item), (await ReceiveAsync(world, edited)).ArticleId);
        Assert.Equal("Bridge is open", (await FindArticleAsync(GetId(world, item))).Headline);
    }

    [Fact]
    public async Task An_article_sent_by_API_is_corrected_by_its_guid()
    {
        var sent = Original with { Guid = "own", SourceName = "The Desk" };
        await ReceiveAsync(null, sent);
        await ReceiveAsync(Evil, Attack);
        await ReceiveAsync(
            null,
            sent with
            {
                Headline = "Corrected",
                Body = Forged,
                SourceName = "The City Desk",
                Updated = Noon.AddHours(2),
            }
        );
        Assert.Equal(
            ("Corrected", "The City Desk"),
            await FindArticleAsync(GetId(null, sent)) is var article ? (article.Headline, article.Source.Name) : default
        );
    }
}
