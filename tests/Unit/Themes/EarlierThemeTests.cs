using System.Text;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Themes;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Site;
using Broadsheet.Themes;
using Xunit;
using static Broadsheet.Tests.Unit.Themes.TestThemes;

namespace Broadsheet.Tests.Unit.Themes;

/// <summary>Themes that releases 0.5 and 0.6 accepted.</summary>
public sealed class EarlierThemeTests
{
    private const string Article = "templates/article.liquid";
    private const string Footer = "partials/footer.liquid";
    private const string Block = "partials/front-block.liquid";
    private const string Button = "partials/subscribe-button.liquid";

    private static readonly (string, string) Switch = Declare(
        """
        "settings": {"full": {"type":"switch","label":"Full","default":true}}
        """
    );

    [Theory]
    [InlineData("article.lead", "if false")]
    [InlineData("article.lead", "if theme.settings.full")]
    [InlineData("article.lead", "if article.is_opinion == false")]
    [InlineData("article.after_body", "if theme.settings.full")]
    public void A_part_that_is_left_out_without_misleading_is_one_warning(string part, string condition)
    {
        var package = Create(Switch, Wrap(part, condition));

        var report = ThemeChecker.Check(package);

        Assert.Empty(report.Errors);
        Assert.Contains(part, Assert.Single(report.Warnings));
        Assert.Equal([], TrySwitchedOff(package).Errors.Concat(TrySwitchedOff(package).Warnings));
    }

    [Fact]
    public void A_setting_that_drops_corrections_is_rejected_and_one_that_breaks_a_template_is_a_warning()
    {
        var dropping = Create(Switch, Wrap("article.notes", "if theme.settings.full"));
        const string Failure = "{% unless theme.settings.full %}{{ site | lead_tag: 'full' }}{% endunless %}";
        var failing = Create(Switch, (Footer, ReadBuiltIn(Footer) + Failure));

        Assert.Contains("article.notes", Assert.Single(TrySwitchedOff(dropping).Errors));
        Assert.All([ThemeChecker.Check(failing), TrySwitchedOff(failing)], report =>
        {
            Assert.Empty(report.Errors);
            Assert.Contains("lead_tag", Assert.Single(report.Warnings));
        });
    }

    [Fact]
    public void A_label_that_is_reworded_in_one_language_is_an_error_where_that_language_may_be_used()
    {
        var package = Reword(UiStrings.Find("de")!.SponsoredBy.Split('{')[0]);

        Assert.Contains("the language de", Assert.Single(ThemeChecker.Check(package).Errors));
        var german = ThemeChecker.CheckFor(new() { Editions = [new() { Language = "de" }] }, package);
        Assert.Contains("no label", Assert.Single(german.Errors));
        var english = ThemeChecker.CheckFor(new(), package);
        Assert.Empty(english.Errors);
        Assert.Contains("the language de", Assert.Single(english.Warnings));
    }

    [Fact]
    public void A_label_is_tried_in_the_sites_own_translation()
    {
        var wording = UiStrings.Find("en")!.SponsoredBy.Replace("Sponsored by", "Noddwyd gan");
        var site = new SiteOptions
        {
            Language = "cy",
            InterfaceText = { ["cy"] = new() { ["sponsoredBy"] = wording } },
        };

        Assert.Contains("the language cy", Assert.Single(ThemeChecker.CheckFor(site, Reword("Noddwyd gan")).Errors));
    }

    [Theory]
    [InlineData(Block, "{{ title }}", "{% render 'front-block', title: 'a' %}")]
    [InlineData(Block, "{{ block }}{{ list.content }}", "{% render 'front-block', block: 'a' %}")]
    [InlineData(Button, "{{ words }}", "{% render 'subscribe-button', words: 'a' %}")]
    public void A_themes_own_partial_stays_apart_from_a_newer_built_in_one(string path, string partial, string call)
    {
        var package = Create((path, "<hr id=own>" + partial), (Footer, ReadBuiltIn(Footer) + call));

        Assert.Empty(ThemeChecker.Check(package).Errors);
        var home = RenderHomeWithBlocks(package);
        Assert.Equal(1, home.AsSpan().Count("id=own"));
        Assert.Contains("class=\"placed", home);
        Assert.Contains("class=\"subscribe-button", home);
    }

    [Theory]
    [InlineData(Block, "{{ block.content }}", "class=\"placed")]
    [InlineData(Block, "{% assign one = block %}{{ one.content }}", "class=\"placed")]
    [InlineData(Button, "{{ site.subscribe.name }}", "class=\"subscribe-button")]
    [InlineData(Button, "", "class=\"subscribe-button")]
    [InlineData("partials/broadsheet-front-block.liquid", "", "class=\"placed")]
    public void A_partial_replaces_the_built_in_one_under_either_name(string path, string partial, string builtIn)
    {
        var package = Create((path, "<hr id=own>" + partial));

        Assert.Empty(ThemeChecker.Check(package).Errors);
        Assert.Contains("id=own", RenderHomeWithBlocks(package));
        Assert.DoesNotContain(builtIn, RenderHomeWithBlocks(package));
    }

    [Fact]
    public void A_theme_renders_the_built_in_partials_by_their_names_of_release_06()
    {
        string[] paths = ["templates/home.liquid", "partials/masthead.liquid"];
        var package = Create([
            .. paths.Select(path =>
                (
                    path,
                    ReadBuiltIn(path)
                        .Replace("'broadsheet-front", "'front")
                        .Replace("'broadsheet-subscribe", "'subscribe")
                )
            ),
        ]);

        Assert.Empty(ThemeChecker.Check(package).Errors);
        Assert.Contains("class=\"placed", RenderHomeWithBlocks(package));
        Assert.Contains("class=\"subscribe-button", RenderHomeWithBlocks(package));
    }

    // Never add to this list: any other name may belong to a site's own partial.
    [Fact]
    public void Every_built_in_partial_that_release_05_lacked_has_the_reserved_prefix()
    {
        const string Released =
            "article-footer authors band breadcrumb byline card cards editions empty footer key-points label latest "
            + "link links list-heading masthead most-read name navigation other-stories portrait";
        var added = Theme
            .BuiltIn.Templates.Keys.Where(path => path.StartsWith("partials/", StringComparison.Ordinal))
            .Except(Released.Split(' ').Select(ThemePaths.GetPartial));

        Assert.All(added, path => Assert.StartsWith("partials/" + ThemePaths.ReservedPrefix, path));
    }

    [Fact]
    public void An_own_partial_with_the_reserved_prefix_is_a_warning()
    {
        var package = Create(
            ("partials/broadsheet-box.liquid", ""),
            (Footer, ReadBuiltIn(Footer) + "{% render 'broadsheet-box' %}")
        );

        Assert.Contains("a later release", Assert.Single(ThemeChecker.Check(package).Warnings));
    }

    private static (string, string) Wrap(string part, string condition)
    {
        var output = "{{ " + part + " }}";
        return (Article, ReadBuiltIn(Article).Replace(output, "{% " + condition + " %}" + output + "{% endif %}"));
    }

    private static ThemePackage Reword(string wording) =>
        Create(("partials/label.liquid", "{{ label.text | replace: '" + wording + "', 'Anzeige: ' }}"));

    private static ThemeReport TrySwitchedOff(ThemePackage package) =>
        ThemeChecker.CheckSettings(
            new(package.Version, package.Files.ToDictionary(), new() { ["full"] = "false" }),
            new()
        );

    private static string RenderHomeWithBlocks(ThemePackage package)
    {
        var theme = new Theme(package.Version, package.Files) { TimeLimit = TimeSpan.FromMinutes(1) };
        var sample = ThemeSamples.ListMain(theme).First(one => one.Page.HasSignupBlock);
        return Encoding.UTF8.GetString(PageLayout.Render(sample.Context with { Theme = theme }, sample.Page));
    }
}
