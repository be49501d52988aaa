using Broadsheet.Publication.Terms;
using Broadsheet.Rendering.Branding;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Site;
using Broadsheet.Site.Terms;
using Broadsheet.Site.Urls;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>The sections that a navigation shows.</summary>
public sealed class SectionTermsTests
{
    private readonly Dictionary<string, Term> records = [];

    [Fact]
    public void The_first_change_of_the_order_keeps_all_shown_sections_and_admits_no_further_one()
    {
        string[] used = ["Zoo", "Sport", "Arts", "News"];
        Assert.Equal(["news", "sport", "arts", "zoo"], Show("", used));
        var usage = used.Select(name => new TermUsage(Slug.Create(name), "", 1, [name]));
        var set = new TermSet(CreateSite(), TermKind.Section, usage);

        foreach (var (entry, position) in TermOrder.Place(set, set.Find("zoo")!, 2).ToList())
            records[entry.Key] = entry.Term with { Position = position };

        Assert.Equal(["news", "zoo", "sport", "arts"], Show("", [.. used, "Wire"]));
    }

    [Fact]
    public void Describing_or_hiding_a_section_leaves_the_navigation_open()
    {
        records["zoo"] = new()
        {
            Names = ["Zoo"],
            Colour = new() { Light = "#112233" },
        };
        records["sport"] = new() { Names = ["Sport"], IsHidden = true };
        Assert.Equal(["news", "arts", "zoo"], Show("", "Zoo", "Sport", "Arts", "News"));
    }

    [Fact]
    public void Another_edition_shows_its_own_sections_until_a_listed_one_has_an_article_there()
    {
        records["world"] = new()
        {
            Names = ["World"],
            Position = 1,
            EditionNames = new Dictionary<string, string> { ["fr"] = "Monde" },
        };
        Assert.Equal(["fr/marais"], Show("fr", "Marais"));
        Assert.Equal(["fr/monde"], Show("fr", "Marais", "Monde"));
        Assert.Empty(Show("", "Monde"));
    }

    [Fact]
    public void Subsections_below_a_translated_name_are_listed_with_their_section()
    {
        records["world"] = new()
        {
            Names = ["World"],
            Position = 1,
            EditionNames = new Dictionary<string, string> { ["fr"] = "Monde" },
        };
        TermUsage[] usage =
        [
            new("arts", "", 1, ["Arts"]),
            new("world", "", 1, ["World"]),
            new("monde", "fr", 2, ["Monde"]),
            new("monde/asie", "fr", 2, ["Monde", "Asie"]),
        ];
        var set = new TermSet(CreateSite(), TermKind.Section, usage);
        Assert.Equal(
            [("world", null, 3), ("monde~asie", "world", 2), ("arts", null, 1)],
            set.Entries.Select(set.ToReport).Select(term => (term.Id, term.TopLevel, term.Articles))
        );
    }

    private SiteOptions CreateSite()
    {
        var site = new SiteOptions { Editions = [new() { Language = "fr" }] };
        site.UseTermRecords(kind => kind == TermKind.Section ? records : []);
        return site;
    }

    private IEnumerable<string> Show(string edition, params string[] names)
    {
        var sections = names.Select(name => new Section(
            SectionAddresses.ForPath(edition, Slug.Create(name)),
            [name],
            "en",
            ArticleSamples.Noon
        )
        {
            Edition = edition,
        });
        return PublicationProfile.For(CreateSite()).OrderSections([.. sections], 9).Select(section => section.Address);
    }
}
