using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Effects of operators' orders on a stored article.</summary>
public sealed class ArticleOrdersTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly SiteOptions Site = new();

    private static ArticleReceived CreateCopy(int minute, string headline = "Bridge closed", string id = "a") =>
        new()
        {
            ReceiptId = Guid.Empty,
            ReceivedAt = Noon.AddMinutes(minute),
            Article = new Article
            {
                Id = id,
                Language = "en",
                Section = ["News"],
                Headline = headline,
                Body = "<p>x</p>",
                FirstPublished = Noon,
                Updated = Noon.AddMinutes(minute),
                Source = new Source { Name = "Gazette" },
            },
        };

    private static ArticleOrdered CreateOrder(int minute, PinOrder? pin = null, KillNotice? kill = null) =>
        new()
        {
            ReceiptId = Guid.NewGuid(),
            OrderedAt = Noon.AddMinutes(minute),
            ArticleId = "a",
            By = "Mara",
            Reason = "Court order",
            Pin = pin,
            Kill = kill,
            Revive = pin is null && kill is null,
        };

    private static StoredArticle Receive(StoredArticle? current, ArticleReceived copy) =>
        Decisions.Receive(current, copy, Site, copy.ReceivedAt) ?? current!;

    private static StoredArticle Execute(StoredArticle current, ArticleOrdered order) =>
        Decisions.Order(
            current,
            order,
            current.KillOrdered > order.OrderedAt ? current.KillOrdered.Value : order.OrderedAt
        ) ?? current;

    [Fact]
    public void A_kill_survives_every_copy_until_it_is_revived()
    {
        var notice = new KillNotice { Kind = KillKind.Legal, Note = "Removed after a court order." };
        var killed = Execute(Receive(null, CreateCopy(0)), CreateOrder(1, kill: notice));
        Assert.Equal(
            (ArticleStatus.Withdrawn, notice, 2, "Mara", "Court order"),
            (killed.Article.Status, killed.Article.Kill, killed.Article.Version, killed.ChangedBy, killed.ChangeNote)
        );
        var edited = Receive(killed, CreateCopy(2, "Edited by its source"));
        Assert.Equal((killed.Article, killed.Revision + 1), (edited.Article, edited.Revision));
        Assert.Null(Decisions.Receive(edited, CreateCopy(2, "Again"), Site, Noon));

        var revived = Execute(edited, CreateOrder(3));
        Assert.True(revived.Article.Updated > killed.StoredAt);
        Assert.Equal(
            (ArticleStatus.Published, null, "Bridge closed", 3),
            (revived.Article.Status, revived.Article.Kill, revived.Article.Headline, revived.Article.Version)
        );
        Assert.Equal("Open again", Receive(revived, CreateCopy(4, "Open again")).Article.Headline);
    }

    [Fact]
    public void Of_two_orders_the_later_one_counts_whichever_comes_first()
    {
        var stored = Receive(null, CreateCopy(0));
        var (kill, revival) = (CreateOrder(1, kill: new KillNotice()), CreateOrder(2));
        Assert.Null(Execute(Execute(stored, kill), revival).Article.Kill);
        Assert.Null(Execute(Execute(stored, revival), kill).Article.Kill);
        Assert.Null(Decisions.Order(Execute(stored, kill), kill, Noon));
    }

    [Fact]
    public void A_pin_creates_a_version_and_survives_corrections()
    {
        var pinned = Execute(Receive(null, CreateCopy(0)), CreateOrder(5, new PinOrder { Place = 1 }));
        Assert.Equal((2, 1, false), (pinned.Article.Version, pinned.Article.Pin, pinned.Announced));
        Assert.Equal(Noon, pinned.Article.Updated);
        // This copy was accepted before the pin, but is newer than the stored one.
        var corrected = Receive(pinned, CreateCopy(2, "Correction"));
        Assert.Equal(
            (3, 1, "Correction"),
            (corrected.Article.Version, corrected.Article.Pin, corrected.Article.Headline)
        );
        Assert.Null(Decisions.Order(corrected, CreateOrder(4, new PinOrder()), Noon));
        var repeated = Execute(corrected, CreateOrder(6, new PinOrder { Place = 1 }));
        Assert.Equal(3, repeated.Article.Version);
        Assert.Null(Execute(repeated, CreateOrder(7, new PinOrder())).Article.Pin);
    }

    [Fact]
    public void An_article_moves_down_when_another_one_is_pinned_at_its_place()
    {
        var articles = "abc"
            .Select(
                (id, minute) =>
                    Execute(
                        Receive(null, CreateCopy(0, id: id.ToString())),
                        CreateOrder(minute, new PinOrder { Place = 1 })
                    )
            )
            .ToList();
        while (ArticleOrders.FindDisplaced(articles, DateTimeOffset.MaxValue) is { Count: > 0 } moved)
            articles =
            [
                .. articles.Select(stored =>
                    moved.Contains(stored)
                        ? Decisions.Decide(
                            stored,
                            new ArticleCommand.DisplacePin(stored.Article.Pin!.Value),
                            Site,
                            Noon
                        )!
                        : stored
                ),
            ];
        Assert.Equal([3, 2, 1], articles.Select(stored => stored.Article.Pin));
    }

    [Fact]
    public void Orders_of_earlier_releases_are_recognised()
    {
        var copy = CreateCopy(1);
        Assert.Null(
            ArticleOrders.FromEarlierRelease(
                copy with
                {
                    Article = copy.Article with
                    {
                        Source = new() { Id = "api", Name = "x" },
                    },
                }
            )
        );
        Assert.Equal(3, ArticleOrders.FromEarlierRelease(copy with { Pin = new PinOrder { Place = 3 } })!.Pin!.Place);
        Assert.NotNull(
            ArticleOrders
                .FromEarlierRelease(copy with { Article = copy.Article with { Status = ArticleStatus.Withdrawn } })!
                .Kill
        );
    }
}
