using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.CopySamples;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Articles that copies from several sources share.</summary>
public sealed class CopyRulesTests
{
    [Fact]
    public void A_joined_copy_is_named_as_a_source_and_its_id_finds_the_article()
    {
        var first = ApplyCopies(CreateCopy("one"));
        Assert.True(CopyRules.CanJoin(first, CreateCopy("two", headline: "City closes bridge").Article, Eight));
        var stored = ApplyCopies(CreateCopy("one"), CreateCopy("two", 1, headline: "City closes bridge"));
        Assert.Equal(
            ("oneaaaaaaaaaaaaa", "Bridge closed", 2, Eight),
            (stored.Id, stored.Article.Headline, stored.Article.Version, stored.Article.Updated)
        );
        Assert.Equal(["TWO"], GetOtherSources(stored));
        Assert.Equal(["twoaaaaaaaaaaaaa"], stored.Article.AlsoAs);
        Assert.Equal(first.Article.Path, stored.Article.Path);
        Assert.Null(
            Decisions.Receive(stored, CreateCopy("two", 1, headline: "City closes bridge"), DefaultSite, Eight)
        );
    }

    [Theory]
    [InlineData("two", CopySamples.Text, null, true)]
    [InlineData("one", CopySamples.Text, "n", false)]
    [InlineData("two", OtherText, null, false)]
    [InlineData("two", OtherText, "n", false)]
    [InlineData("two", "<p>The bridge over the Ell was closed on Tuesday.</p>", "n", false)]
    [InlineData("two", "", "n", false)]
    public void Only_the_same_text_from_another_source_joins_an_article(
        string source,
        string body,
        string? name,
        bool canJoin
    ) =>
        Assert.Equal(
            canJoin,
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one", name: "n")),
                CreateCopy(source, body: body, headline: "Another headline", name: name).Article,
                Eight
            )
        );

    [Fact]
    public void Withdrawn_and_embargoed_articles_do_not_join()
    {
        Assert.False(
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one"), CreateCopy("one", 1, status: ArticleStatus.Withdrawn)),
                CreateCopy("two").Article,
                Eight
            )
        );
        Assert.False(
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one", embargo: Eight.AddHours(1))),
                CreateCopy("two").Article,
                Eight
            )
        );
        Assert.True(
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one", embargo: Eight.AddHours(1))),
                CreateCopy("two").Article,
                Eight.AddHours(1)
            )
        );
        Assert.False(
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one")),
                CreateCopy("two", embargo: Eight.AddHours(1)).Article,
                Eight
            )
        );
    }

    [Fact]
    public void Another_copy_is_shown_when_the_leading_source_withdraws()
    {
        var stored = ApplyCopies(
            CreateCopy("one"),
            CreateCopy("two", 1, headline: "City closes bridge"),
            CreateCopy("one", 2, status: ArticleStatus.Withdrawn)
        );
        Assert.Equal(
            (ArticleStatus.Published, "City closes bridge", "TWO", "oneaaaaaaaaaaaaa"),
            (stored.Article.Status, stored.Article.Headline, stored.Article.Source.Name, stored.Id)
        );
        Assert.Empty(GetOtherSources(stored));
        Assert.Equal(["twoaaaaaaaaaaaaa"], stored.Article.AlsoAs);

        var withdrawn = ApplyCopies(
            CreateCopy("one"),
            CreateCopy("two", 1),
            CreateCopy("one", 2, status: ArticleStatus.Withdrawn),
            CreateCopy("two", 3, status: ArticleStatus.Withdrawn)
        );
        Assert.Equal(ArticleStatus.Withdrawn, withdrawn.Article.Status);
        var restored = ApplyCopies(
            CreateCopy("one"),
            CreateCopy("two", 1),
            CreateCopy("one", 2, status: ArticleStatus.Withdrawn),
            CreateCopy("two", 3, status: ArticleStatus.Withdrawn),
            CreateCopy("one", 4)
        );
        Assert.Equal((ArticleStatus.Published, "ONE"), (restored.Article.Status, restored.Article.Source.Name));
    }

    [Fact]
    public void A_withdrawn_copy_is_no_longer_named_as_a_source()
    {
        var stored = ApplyCopies(
            CreateCopy("one"),
            CreateCopy("two", 1),
            CreateCopy("two", 2, status: ArticleStatus.Withdrawn)
        );
        Assert.Equal((ArticleStatus.Published, "ONE"), (stored.Article.Status, stored.Article.Source.Name));
        Assert.Empty(GetOtherSources(stored));
        Assert.Null(Decisions.Receive(stored, CreateCopy("two", 1.5), DefaultSite, Eight));
    }

    [Fact]
    public void A_kill_applies_to_the_copies_of_all_sources()
    {
        var killed = Decisions.Order(
            ApplyCopies(CreateCopy("one"), CreateCopy("two", 1)),
            new ArticleOrdered
            {
                ReceiptId = Guid.Empty,
                OrderedAt = Eight.AddHours(2),
                ArticleId = "one",
                Kill = new KillNotice(),
            },
            Eight.AddHours(2)
        );
        foreach (var source in new[] { "one", "two" })
            killed = Decisions.Receive(killed, CreateCopy(source, 3), DefaultSite, Eight.AddHours(3));
        Assert.Equal(ArticleStatus.Withdrawn, killed!.Article.Status);
    }

    [Fact]
    public void A_copy_with_a_new_text_leaves_the_article()
    {
        var before = ApplyCopies(CreateCopy("one"), CreateCopy("two", 1));
        var next = Decisions.Receive(before, CreateCopy("two", 2, OtherText), DefaultSite, Eight)!;
        Assert.False(next.Has("twoaaaaaaaaaaaaa"));
        Assert.Empty(next.Article.AlsoFrom);
        Assert.Empty(next.Article.AlsoAs);
    }

    [Fact]
    public void A_slightly_edited_copy_stays_with_the_article()
    {
        var stored = ApplyCopies(
            CreateCopy("one"),
            CreateCopy("two", 1),
            CreateCopy("two", 2, CopySamples.Text.Replace("done", "over"))
        );
        Assert.Equal(["TWO"], GetOtherSources(stored));
        Assert.Contains("done", stored.Article.Body);
    }

    [Theory]
    [InlineData("Bridge closed", true)]
    [InlineData("Bridge open", false)]
    public void Short_texts_join_only_if_identical_and_of_the_same_item(string headline, bool canJoin)
    {
        const string ShortText = "<p>More soon.</p>";
        Assert.Equal(
            canJoin,
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one", body: ShortText, name: "n")),
                CreateCopy("two", body: ShortText, headline: headline, name: "n").Article,
                Eight
            )
        );
        Assert.False(
            CopyRules.CanJoin(
                ApplyCopies(CreateCopy("one", body: ShortText)),
                CreateCopy("two", body: ShortText).Article,
                Eight
            )
        );
    }

    [Fact]
    public void A_newer_edit_by_another_source_is_reported_but_not_shown()
    {
        var edited = CopySamples.Text.Replace(
            "until repairs are done",
            "until repairs are done, which may take the summer"
        );
        var before = ApplyCopies(CreateCopy("one", name: "n"), CreateCopy("two", 1, name: "n"));
        var edit = CreateCopy("two", 2, edited, name: "n");
        var after = Decisions.Receive(before, edit, DefaultSite, Eight)!;
        Assert.Equal((before.Article.Version, before.Article.Body), (after.Article.Version, after.Article.Body));
        Assert.Equal(["TWO"], GetOtherSources(after));
        var conflict = CopyConflictDetector.FindLeadConflict(before, edit, after)!;
        Assert.Equal(
            (CopyConflictKind.MayNotLead, "two", "oneaaaaaaaaaaaaa", "ONE"),
            (conflict.Kind, conflict.SourceId, conflict.OtherId, conflict.OtherSource)
        );
        Assert.Null(CopyConflictDetector.FindLeadConflict(null, CreateCopy("one"), ApplyCopies(CreateCopy("one"))));
        Assert.Null(
            CopyConflictDetector.FindLeadConflict(
                ApplyCopies(CreateCopy("one", name: "n")),
                CreateCopy("two", 1, name: "n"),
                before
            )
        );
    }
}
