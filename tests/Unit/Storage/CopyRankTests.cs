using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Storage.Copies;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.CopySamples;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The copy of an article that is shown, by the ranks of its sources.</summary>
public sealed class CopyRankTests
{
    private static CopyRank CreateRank(string host = "gazette.example", int priority = 0, params string[] names) =>
        new()
        {
            Host = host,
            Priority = priority,
            OwnNames = names,
        };

    [Fact]
    public void The_copy_with_the_highest_priority_is_shown_in_any_order()
    {
        var (one, two) = (
            CreateCopy("one", name: "n", rank: CreateRank(names: "n")),
            CreateCopy(
                "two",
                1,
                headline: "City closes bridge",
                name: "n",
                rank: CreateRank("wire.example", priority: 1)
            )
        );
        foreach (var stored in new[] { ApplyCopies(one, two), ApplyCopies(two, one) })
            Assert.Equal(("City closes bridge", "TWO"), (stored.Article.Headline, stored.Article.Source.Name));
        var edited = ApplyCopies(
            one,
            two,
            CreateCopy("one", 3, headline: "Bridge shut", name: "n", rank: CreateRank(names: "n"))
        );
        Assert.Equal("City closes bridge", edited.Article.Headline);
        var withoutPriority = ApplyCopies(
            one,
            two,
            CreateCopy("two", 4, headline: "City closes bridge", name: "n", rank: CreateRank("wire.example")),
            CreateCopy("one", 5, name: "n", rank: CreateRank(names: "n"))
        );
        Assert.Equal("ONE", withoutPriority.Article.Source.Name);
    }

    [Fact]
    public void The_copy_of_the_owner_is_shown_in_any_order()
    {
        var (owner, other) = (
            CreateCopy("one", 1, headline: "Bridge closed", name: "n", rank: CreateRank(names: "n")),
            CreateCopy("two", headline: "City closes bridge", name: "n", rank: CreateRank("wire.example"))
        );
        Assert.Equal(
            ("Bridge closed", "twoaaaaaaaaaaaaa"),
            ApplyCopies(other, owner) is var ownerSecond ? (ownerSecond.Article.Headline, ownerSecond.Id) : default
        );
        Assert.Equal(
            ("Bridge closed", "oneaaaaaaaaaaaaa"),
            ApplyCopies(owner, other) is var ownerFirst ? (ownerFirst.Article.Headline, ownerFirst.Id) : default
        );
        // Both sources own the name, as two feeds of one site do: the first one stays.
        Assert.Equal("TWO", ApplyCopies(other with { Rank = CreateRank(names: "n") }, owner).Article.Source.Name);
        // The owner has a name that the other copy does not give.
        Assert.Equal("TWO", ApplyCopies(other, owner with { Rank = CreateRank(names: "m") }).Article.Source.Name);
    }

    [Fact]
    public void The_owner_determines_the_date_of_first_publication()
    {
        var claimed = CreateCopy("two", name: "n") is var copy
            ? copy with
            {
                Article = copy.Article with { FirstPublished = Eight.AddYears(-100) },
            }
            : copy;
        Assert.Equal(
            Eight,
            ApplyCopies(claimed, CreateCopy("one", 1, name: "n", rank: CreateRank(names: "n"))).Article.FirstPublished
        );
    }

    [Fact]
    public void The_first_source_cannot_replace_the_text_of_the_owner()
    {
        var before = ApplyCopies(
            CreateCopy("two", name: "n"),
            CreateCopy("one", 1, name: "n", rank: CreateRank(names: "n"))
        );
        var forged = CreateCopy("two", 2, OtherText, "Mayor arrested", name: "n");
        var after = Decisions.Receive(before, forged, DefaultSite, Eight)!;
        Assert.Equal(
            ("Bridge closed", "ONE", "twoaaaaaaaaaaaaa"),
            (after.Article.Headline, after.Article.Source.Name, after.Id)
        );
        Assert.Empty(after.Article.AlsoFrom);
        Assert.Equal(CopyConflictKind.OtherText, CopyConflictDetector.FindLeadConflict(before, forged, after)!.Kind);
        var withdrawn = Decisions.Receive(
            after,
            CreateCopy("one", 3, status: ArticleStatus.Withdrawn),
            DefaultSite,
            Eight
        )!;
        Assert.Equal(
            (ArticleStatus.Withdrawn, "Bridge closed"),
            (withdrawn.Article.Status, withdrawn.Article.Headline)
        );
    }

    [Fact]
    public void A_copy_leaves_when_the_article_gets_a_new_text()
    {
        var before = ApplyCopies(CreateCopy("one", name: "n"), CreateCopy("two", 1, name: "n"));
        var after = Decisions.Receive(
            before,
            CreateCopy("one", 2, OtherText, "Wheat rises", name: "n"),
            DefaultSite,
            Eight
        )!;
        Assert.Equal("Wheat rises", after.Article.Headline);
        Assert.False(after.Has("twoaaaaaaaaaaaaa"));
        Assert.Equal("twoaaaaaaaaaaaaa", Assert.Single(after.Parted).Article.Id);
        // An edit that keeps most of the text also keeps its copies.
        Assert.Empty(
            Decisions
                .Receive(
                    before,
                    CreateCopy(
                        "one",
                        2,
                        CopySamples.Text + "<p>The mayor spoke of the better part of a summer.</p>",
                        name: "n"
                    ),
                    DefaultSite,
                    Eight
                )!
                .Parted
        );
    }

    [Fact]
    public void Edited_short_items_stay_joined_only_within_one_publisher()
    {
        const string ShortText = "<p>The bridge over the Ell was closed.</p>";
        ArticleReceived[] joined =
        [
            CreateCopy("one", body: ShortText, name: "n", rank: CreateRank()),
            CreateCopy("two", 1, ShortText, name: "n", rank: CreateRank()),
        ];
        Assert.Equal(
            ["TWO"],
            GetOtherSources(
                ApplyCopies([
                    .. joined,
                    CreateCopy("one", 2, "<p>The bridge over the Ell is shut.</p>", name: "n", rank: CreateRank()),
                ])
            )
        );
        Assert.Empty(
            GetOtherSources(
                ApplyCopies([
                    .. joined,
                    CreateCopy(
                        "one",
                        2,
                        "<p>The bridge over the Ell is shut.</p>",
                        name: "n",
                        rank: CreateRank("other.example")
                    ),
                ])
            )
        );
    }

    [Fact]
    public void The_named_sources_do_not_depend_on_the_order_of_copies()
    {
        ArticleReceived[] copies =
        [
            CreateCopy("one"),
            CreateCopy("two", 1),
            CreateCopy("six", 2),
            CreateCopy("two", 3, status: ArticleStatus.Withdrawn),
        ];
        foreach (var order in new[] { new[] { 0, 1, 2, 3 }, [2, 3, 0, 1], [0, 3, 2, 1], [2, 0, 1, 3] })
        {
            var stored = ApplyCopies([.. order.Select(index => copies[index])]);
            Assert.Equal(["ONE", "SIX"], GetOtherSources(stored).Append(stored.Article.Source.Name).Order());
        }
    }

    [Fact]
    public void The_shown_text_does_not_depend_on_the_order_of_ranked_copies()
    {
        ArticleReceived[] copies =
        [
            CreateCopy("one", name: "n", rank: CreateRank(names: "n")),
            CreateCopy(
                "one",
                2,
                CopySamples.Text.Replace("done", "over"),
                "Bridge shut",
                name: "n",
                rank: CreateRank(names: "n")
            ),
            CreateCopy("two", 1, name: "n", rank: CreateRank("b.example")),
            CreateCopy("six", 1.5, headline: "City closes bridge", name: "n", rank: CreateRank("c.example")),
            CreateCopy("six", 3, status: ArticleStatus.Withdrawn),
        ];
        foreach (var order in Permutations(copies.Length))
        {
            var stored = ApplyCopies([.. order.Select(index => copies[index])]);
            Assert.Equal(
                ("Bridge shut", "ONE", "TWO"),
                (stored.Article.Headline, stored.Article.Source.Name, Assert.Single(GetOtherSources(stored)))
            );
            Assert.Contains("are over", stored.Article.Body);
        }
    }

    private static IEnumerable<IEnumerable<int>> Permutations(int count) =>
        count == 0
            ?
            [
                [],
            ]
            : from rest in Permutations(count - 1).Select(order => order.ToList())
            from place in Enumerable.Range(0, count)
            select rest.Take(place).Append(count - 1).Concat(rest.Skip(place));

    [Fact]
    public void A_story_named_by_its_source_takes_precedence()
    {
        Article[] articles = [CreateCopy("one").Article, CreateCopy("two").Article];
        Assert.Equal("copies-oneaaaaaaaaaaaaa", StoryNames.ChooseName(articles));
        Assert.Equal("copies-two", StoryNames.ChooseName([articles[0], articles[1] with { Story = "copies-two" }]));
        Assert.Equal(
            "flood",
            StoryNames.ChooseName([articles[0] with { Story = "copies-two" }, articles[1] with { Story = "flood" }])
        );
    }
}
