using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.CopySamples;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The clock was a day ahead, and is right again.</summary>
public sealed class ClockJumpTests
{
    private static readonly DateTimeOffset Tomorrow = Eight.AddDays(1);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_correction_replaces_a_text_from_the_future(bool isDesk)
    {
        var origin = isDesk
            ? new CopyOrigin
            {
                IsDesk = true,
                IsUndated = true,
                By = "Ann",
            }
            : null;
        var correction = CreateCopy("wire", 1, headline: "Corrected") with { Origin = origin };

        var ahead = ApplyCopies(CreateCopy("wire", 24) with { Origin = origin });
        var stored = Decisions.Receive(ahead, correction, DefaultSite, correction.ReceivedAt)!;

        Assert.Equal("Corrected", stored.Article.Headline);
        Assert.Equal(correction.ReceivedAt, stored.Article.Updated);
        Assert.Null(Decisions.Receive(stored, CreateCopy("wire", 0.5), DefaultSite, correction.ReceivedAt));
    }

    [Fact]
    public void Copies_keep_their_order_if_only_the_clock_of_Storage_is_behind() =>
        Assert.Null(Decisions.Receive(ApplyCopies(CreateCopy("wire", 24)), CreateCopy("wire", 23), DefaultSite, Eight));

    [Fact]
    public void A_date_that_the_sender_put_ahead_outranks_its_older_date_but_no_undated_correction()
    {
        var ahead = CreateCopy("wire", 5) with { ReceivedAt = Eight };
        var next = CreateCopy("wire", 1, headline: "Next");

        Assert.Equal("Bridge closed", ApplyCopies(ahead, next).Article.Headline);
        Assert.Equal("Next", ApplyCopies(ahead, next with { Origin = new() { IsUndated = true } }).Article.Headline);
    }

    [Fact]
    public void A_kill_and_a_pin_outrank_orders_from_the_future()
    {
        var stored = ApplyCopies(CreateCopy("wire")) with { KillOrdered = Tomorrow, PinOrdered = Tomorrow };
        var order = new ArticleOrdered
        {
            ReceiptId = Guid.Empty,
            ArticleId = stored.Id,
            OrderedAt = Eight,
        };

        Assert.NotNull(Decisions.Order(stored, order with { Kill = new() }, Eight)?.Article.Kill);
        Assert.Null(Decisions.Order(stored, order with { Kill = new() }, Tomorrow));
        var pinned = Decisions.Order(stored, order with { Pin = new() { Place = 1 } }, Eight)!;
        var earlier = pinned with { PinOrdered = Tomorrow };
        Assert.Same(earlier, Assert.Single(ArticleOrders.FindDisplaced([earlier, pinned], Eight)));
    }
}
