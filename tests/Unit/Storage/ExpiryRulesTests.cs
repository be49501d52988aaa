using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.CopySamples;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Storage's own reasons to keep an old item.</summary>
public sealed class ExpiryRulesTests
{
    private static readonly DateTimeOffset Now = Eight.AddDays(40);

    [Fact]
    public void An_item_of_two_sources_expires_only_when_it_is_old_for_both()
    {
        var stored = ApplyCopies(CreateCopy("wire"), CreateCopy("other", 1));

        Assert.Null(Expire(stored, otherDays: null));
        Assert.Null(Expire(stored, otherDays: 60));
        var tombstone = Expire(stored, otherDays: 35)!;
        Assert.True(tombstone.Article.IsExpired());
        Assert.True(tombstone.Has(CreateCopy("other").Article.Id));
        Assert.Null(tombstone.Due);
    }

    [Fact]
    public void A_kill_an_embargo_and_a_recent_update_keep_an_item_but_a_withdrawal_does_not()
    {
        var first = CreateCopy("wire");
        var kill = new ArticleOrdered
        {
            ReceiptId = Guid.Empty,
            ArticleId = first.Article.Id,
            OrderedAt = Eight,
            Kill = new(),
        };

        Assert.Null(Expire(Decisions.Order(ApplyCopies(first), kill, Eight)!));
        Assert.Null(Expire(ApplyCopies(CreateCopy("wire", embargo: Now.AddDays(1)))));
        Assert.Null(Expire(ApplyCopies(first, CreateCopy("wire", 20 * 24, headline: "Updated"))));
        Assert.NotNull(Expire(ApplyCopies(first, CreateCopy("wire", 1, status: ArticleStatus.Withdrawn))));
    }

    private static StoredArticle? Expire(StoredArticle stored, int? otherDays = null)
    {
        var cutoffs = new Dictionary<string, DateTimeOffset> { ["wire"] = Now.AddDays(-30) };
        if (otherDays is { } days)
            cutoffs["other"] = Now.AddDays(-days);
        var command = new ArticleCommand.Erase(stored.Id, []) { Cutoffs = cutoffs };
        return ArticleDecision.Decide(stored, command, DefaultSite, Now).Value;
    }
}
