using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.CopySamples;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Copies of one text that name different readers.</summary>
public sealed class RestrictionConflictTests
{
    private static readonly string[] Paid = [AccessLevels.Paid];
    private static readonly DateTimeOffset Now = Eight.AddHours(6);

    [Theory]
    [InlineData(0, false)]
    [InlineData(5, false)]
    [InlineData(0, true)]
    public void A_source_does_not_restrict_another_s_article_but_proposes_it(int priority, bool isKeptByDesk)
    {
        var stored = ApplyCopies(CreateCopy("wire"));
        if (isKeptByDesk)
            stored = ArticleEdits.KeepByDesk(stored, Eight);

        stored = Receive(stored, CreateRival(1, Paid, priority));

        Assert.Null(stored.Article.RestrictedTo);
        Assert.Equal("WIRE", stored.Article.Source.Name);
        Assert.Equal([Assert.Single(stored.Others, other => other.IsProposal).Article.Id], stored.Article.AlsoAs);
    }

    [Theory]
    [InlineData("")]
    [InlineData(AccessLevels.Members)]
    public void A_source_of_higher_rank_does_not_open_another_s_restricted_article(string levels)
    {
        var own = CreateCopy("wire");
        var stored = ApplyCopies(own with { Article = own.Article with { RestrictedTo = Paid } });

        stored = Receive(stored, CreateRival(1, levels.Split(' ', StringSplitOptions.RemoveEmptyEntries), 5));

        Assert.Equal(Paid, stored.Article.RestrictedTo);
        Assert.Single(stored.Others, other => other.IsProposal);
    }

    [Fact]
    public void The_url_of_a_copy_without_a_conflict_leads_to_an_article_that_the_desk_keeps()
    {
        var rival = CreateRival(1, null);

        var stored = Receive(ArticleEdits.KeepByDesk(ApplyCopies(CreateCopy("wire")), Eight), rival);

        Assert.Equal([rival.Article.Id], stored.Article.AlsoAs);
    }

    [Fact]
    public void An_update_that_leaves_the_restriction_out_does_not_end_the_conflict()
    {
        var stored = ApplyCopies(CreateCopy("wire"), CreateRival(1, Paid, 5), CreateRival(2, null, 5));

        Assert.Equal("WIRE", stored.Article.Source.Name);
        Assert.Equal(Paid, Assert.Single(stored.Others, other => other.IsProposal).Article.RestrictedTo);
    }

    [Fact]
    public void An_accepted_restriction_keeps_its_marker_when_the_free_source_updates()
    {
        var stored = ApplyCopies(CreateCopy("wire"), CreateRival(1, Paid));

        stored = Decide(stored, new ArticleCommand.TakeProposal(stored.Others[0].ProposalId, "Ada"));
        stored = Receive(stored, CreateCopy("wire", 5, headline: "Bridge stays closed"));

        Assert.Equal(Paid, stored.Article.RestrictedTo);
        Assert.Contains(Paywall.Marker, stored.Article.Body);
    }

    [Fact]
    public void A_declined_restriction_is_proposed_again_only_if_it_changes()
    {
        var stored = ApplyCopies(CreateCopy("wire"), CreateRival(1, Paid));
        stored = Decide(stored, new ArticleCommand.IgnoreProposal(stored.Others[0].ProposalId));

        stored = Receive(stored, CreateRival(2, Paid));
        Assert.DoesNotContain(stored.Others, other => other.IsProposal);

        stored = Receive(stored, CreateRival(3, [AccessLevels.Members]));
        Assert.Single(stored.Others, other => other.IsProposal);
    }

    [Fact]
    public void A_restricted_copy_that_replaces_a_withdrawn_one_stays_restricted()
    {
        var withdrawal = CreateCopy("wire", 2, status: ArticleStatus.Withdrawn);

        var stored = ApplyCopies(CreateCopy("wire"), CreateRival(1, Paid), withdrawal);

        Assert.Equal("RIVAL", stored.Article.Source.Name);
        Assert.Equal(Paid, stored.Article.RestrictedTo);
        Assert.DoesNotContain(stored.Others, other => other.IsProposal);
    }

    private static ArticleReceived CreateRival(double received, string[]? levels, int priority = 0)
    {
        var copy = CreateCopy(
            "rival",
            received,
            Paywall.Marker + CopySamples.Text,
            rank: new CopyRank { Priority = priority }
        );
        return copy with { Article = copy.Article with { RestrictedTo = levels } };
    }

    private static StoredArticle Receive(StoredArticle stored, ArticleReceived copy) =>
        Decide(stored, new ArticleCommand.Receive(copy));

    private static StoredArticle Decide(StoredArticle stored, ArticleCommand command) =>
        Decisions.Decide(stored, command, DefaultSite, Now)!;
}
