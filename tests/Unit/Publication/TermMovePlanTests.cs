using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Publication.Terms;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Unit.Formats;
using Broadsheet.Tests.Unit.Rendering;
using Broadsheet.Tests.Unit.Storage;
using Xunit;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>Renames and merges of sections, and the names and articles that result.</summary>
public sealed class TermMovePlanTests
{
    private static readonly DateTimeOffset Now = ArticleSamples.Noon.AddDays(1);

    private readonly Dictionary<string, Term> records = [];
    private readonly SiteOptions site = new()
    {
        Sections =
        [
            new()
            {
                Name = "A",
                Colour = new() { Light = "#112233" },
            },
        ],
    };

    public TermMovePlanTests() => site.UseTermRecords(kind => kind == TermKind.Section ? records : []);

    private Taxonomy Taxonomy => site.GetTaxonomy();

    // > is a rename and + a merge.
    [Theory]
    [InlineData("A>B", "A/K", "B/K")]
    [InlineData("A>B B>C", "A", "C")]
    [InlineData("A>B B>A", "A", "A")]
    [InlineData("A>B B>A", "B/K", "A/K")]
    [InlineData("A+B B>A", "B", "A")]
    [InlineData("A/K+M A>B", "A/K/X", "M/X")]
    [InlineData("A/K>A/J A>B", "B/K", "B/J")]
    [InlineData("A/K+A", "A/K/X", "A/X")]
    [InlineData("A/K>B/K B+A", "B/K", "A/K")]
    [InlineData("A/K>B/K B+A", "A/K", "A/K")]
    [InlineData("A>a", "A/K", "a/K")]
    [InlineData("A>B", "AB/A", "AB/A")]
    public void Names_lead_to_the_last_name_after_any_moves(string moves, string name, string expected)
    {
        foreach (var move in moves.Split(' '))
            Assert.Null(Move(move));
        Assert.Equal(expected.Split('/'), Taxonomy.Resolve(TermKind.Section, name.Split('/')));
        Assert.DoesNotContain(records.Values, record => Taxonomy.IsInLoop(TermKind.Section, record.Names));
    }

    [Theory]
    [InlineData("A+A")]
    [InlineData("A+A/K")]
    [InlineData("A>A/K")]
    public void A_section_cannot_move_into_itself(string move) => Assert.Equal(409, Move(move)?.Status);

    [Fact]
    public void Records_in_a_loop_move_nothing()
    {
        records["a"] = new() { Names = ["A"], MovedTo = ["B"] };
        records["b"] = new() { Names = ["B"], MovedTo = ["A"] };
        Assert.Equal("a/k", TermAddress.ResolveSection(site, "a/k"));
        Assert.Equal("b", TermAddress.ResolveSection(site, "b"));
    }

    [Fact]
    public void A_renamed_section_keeps_its_entry_in_the_file()
    {
        Move("A>B");
        Move("B>C");
        var (key, section) = Assert.Single(Taxonomy.ListSections());
        Assert.Equal(("c", 1, "#112233"), (key, section.Position, section.Colour?.Light));
    }

    [Fact]
    public void The_address_of_a_section_with_a_reserved_name_follows_it()
    {
        Move("Health>Search");
        Assert.Equal("search-section/k", TermAddress.ResolveSection(site, "health-section/k"));
        Move("A>Z");
        Assert.Equal("a-section", TermAddress.ResolveSection(site, "a-section"));
    }

    [Fact]
    public void A_limit_follows_a_rename_but_not_a_merge()
    {
        Move("A>B");
        Move("B+C");
        Assert.Equal("a/k b/k", Taxonomy.FollowRenames("a/k"));
    }

    [Fact]
    public void A_moved_article_keeps_its_dates_and_its_source_has_changed_nothing()
    {
        var copy = new ArticleReceived
        {
            ReceiptId = Guid.Empty,
            ReceivedAt = Now,
            Article = ArticleSamples.Plain() with { Section = ["A"] },
        };
        var stored = Decisions.Receive(null, copy, site, Now)! with { Announced = true };
        Move("A>B");

        var moved = Decisions.Decide(stored, new ArticleCommand.Refile(), site, Now.AddDays(1))!;

        Assert.Equal(
            ("b", 2, stored.Article.Updated),
            (moved.Article.SectionPath, moved.RefiledVersion, moved.Article.Updated)
        );
        Assert.True(moved.HasContentOf(1));
        Assert.Null(Decisions.Decide(moved, new ArticleCommand.Refile(), site, Now.AddDays(1)));
        // The source's copy may also arrive before the job has reached the article.
        foreach (var current in new[] { stored, moved })
        {
            var again = Decisions.Receive(current, copy with { ReceivedAt = Now.AddDays(2) }, site, Now.AddDays(2))!;
            Assert.Equal((2, stored.Article.Updated), (again.Article.Version, again.Article.Updated));
        }
        // Subscribers have not had a version that was not announced.
        Assert.Null(
            Decisions.Decide(stored with { Announced = false }, new ArticleCommand.Refile(), site, Now)!.RefiledVersion
        );
    }

    private Problem? Move(string move)
    {
        var names = move.Split('>', '+').Select(path => path.Split('/')).ToList();
        var from = Taxonomy.Find(TermKind.Section, SectionLimit.ToPath(names[0])) ?? new() { Names = names[0] };
        var plan = TermMovePlan.Create(
            Taxonomy,
            TermKind.Section,
            from,
            names[1],
            move.Contains('+', StringComparison.Ordinal)
        );
        foreach (var (key, record) in plan.Value?.Writes ?? [])
            if (record is null)
                records.Remove(key);
            else
                records[key] = record;
        return plan.Problem;
    }
}
