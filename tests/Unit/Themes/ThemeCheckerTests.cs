using System.Text;
using System.Text.RegularExpressions;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Templates;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Tests.Unit.Rules;
using Broadsheet.Themes;
using Xunit;
using static Broadsheet.Tests.Unit.Themes.TestThemes;

namespace Broadsheet.Tests.Unit.Themes;

public sealed class ThemeCheckerTests
{
    private const string Footer = "partials/footer.liquid";
    private const string Long = "{% assign s = 'ab' %}{% for i in (1..20) %}{% assign s = s | append: s %}{% endfor %}";
    private const string NearMatch = "{% assign n = s | slice: 0, 20000 | append: 'ba' %}";

    [Theory]
    [InlineData("services/Shared/Themes/Shipped/broadsheet")]
    [InlineData("services/Shared/Themes/Shipped/channel")]
    [InlineData("services/Shared/Themes/Shipped/journal")]
    [InlineData("services/Shared/Themes/Shipped/starter")]
    public void It_has_every_required_part_and_keeps_markup_in_every_field_as_text(string folder) =>
        AssertClean(ThemeFolder.Read(Path.Combine(ProjectReferenceTests.RepositoryRoot, folder)).Value!);

    // Names every variable and partial of contract 1. It stands for the themes of sites, so it never changes.
    [Fact]
    public void A_theme_of_an_earlier_release_passes_and_learns_of_blocks()
    {
        var folder = Path.Combine(ProjectReferenceTests.RepositoryRoot, "tests/Unit/Themes/Contract1");
        var report = ThemeChecker.Check(ThemeFolder.Read(folder).Value!);
        Assert.Empty(report.Errors);
        Assert.Collection(
            report.Warnings,
            warning => Assert.Contains("site.footer_links", warning),
            warning => Assert.Contains("home.blocks", warning)
        );
    }

    [Fact]
    public void The_tutorials_theme_passes()
    {
        var page = File.ReadAllText(
            Path.Combine(ProjectReferenceTests.RepositoryRoot, "docs/get-started/make-a-theme.md")
        );
        var blocks = Regex
            .Matches(page, "(?s)```(\\w+)\n(.*?)```")
            .ToLookup(block => block.Groups[1].Value, block => block.Groups[2].Value);
        AssertClean(
            Create(
                ("theme.json", Encoding.UTF8.GetString(ShippedThemes.Starter.Files["theme.json"])),
                ("partials/masthead.liquid", blocks["liquid"].First()),
                ("templates/article.liquid", blocks["liquid"].ElementAt(1)),
                ("templates/home.liquid", blocks["liquid"].Last()),
                ("assets/theme.css", string.Concat(blocks["css"]) + "/* url(old.png) */ a { mask: url(#mask) }"),
                ("assets/headline.woff2", "")
            )
        );
    }

    [Theory]
    [InlineData("<p>\n  {% if %}\n", ":2: ")]
    [InlineData("\n{% if false %}\n{{ site.nmae }}{% endif %}", ":3: site has no “nmae”")]
    [InlineData("{% for one in home.top %}{{ one.section.titel }}{% endfor %}", ":1: one.section has no “titel”")]
    [InlineData("{{ home.top | map: 'headlin' }}", ":1: an item has no")]
    [InlineData("{{ home.top | sort: 'published' | size }}", ":1: sort by 'published.iso'")]
    [InlineData("{% if false %}<a href=/x/{{ search.query }}>{% endif %}", ": put quotation marks")]
    [InlineData("{{ article.authors }}", ":1: this value is not text. Loop over it")]
    [InlineData("{{ home.top.first.section }}", ":1: this value is not text. Print one of its fields")]
    [InlineData("{% if site.nmae contains 'a' %}{% endif %}", ":1: site has no “nmae”")]
    [InlineData("{{ sight.name }}", ":1: there is no variable “sight”")]
    [InlineData("{{ text.lastest }}", ":1: text has no")]
    [InlineData("{{ theme.settings.rule }}", ":1: theme.settings has no")]
    [InlineData("{{ site.name | raw }}", ":1: there is no filter “raw”")]
    [InlineData("{% render '../theme.json' %}", ":1: partials/../theme.json.liquid is missing")]
    [InlineData("{{ 'logo.svg' | asset_url }}", ":1: assets/logo.svg is missing")]
    [InlineData("{{ home.top.first.picture | picture_tag: 'huge' }}", ": give picture_tag a size")]
    public void A_mistake_is_named_with_its_file_and_line(string template, string message) =>
        Assert.StartsWith(Footer + message, Assert.Single(ThemeChecker.Check(Create((Footer, template))).Errors));

    [Fact]
    public void A_template_cannot_load_a_script_past_the_rules_for_scripts()
    {
        var theme = Create((Footer, "<script src=\"{{ 'a.js' | asset_url }}\"></script>"), ("assets/a.js", ""));
        Assert.Contains("import", Assert.Single(ThemeChecker.Check(theme).Errors));
    }

    [Theory]
    [InlineData("templates/layout.liquid", "{{ page.head }}", "", "page.head")]
    [InlineData("templates/article.liquid", "{{ article.body }}", "", "article.body")]
    [InlineData("templates/article.liquid", "{{ article.notes }}", "<!-- {{ article.notes }} -->", "article.notes")]
    [InlineData(
        "templates/article.liquid",
        "{{ article.notes }}",
        "<div hidden>{{ article.notes }}</div>",
        "article.notes"
    )]
    [InlineData(
        "templates/article.liquid",
        "{{ article.notes }}",
        "<noscript>{{ article.notes }}</noscript>",
        "article.notes"
    )]
    [InlineData("templates/article.liquid", "{{ article.before_body }}", "", "article.before_body")]
    [InlineData("templates/article.liquid", "{% render 'breadcrumb' %}", "", "no label")]
    [InlineData("partials/card.liquid", "{% render 'label', label: card.label %}", "", "no label")]
    [InlineData("partials/card.liquid", "<h3>", "<h3 title={{ card.headline }}>", "text became markup")]
    public void A_theme_that_spoils_a_page_is_rejected(string path, string part, string replacement, string message)
    {
        var template = Encoding.UTF8.GetString(ShippedThemes.BuiltIn.Files[path]).Replace(part, replacement);
        Assert.Contains(ThemeChecker.Check(Create((path, template))).Errors, error => error.Contains(message));
    }

    [Fact]
    public void A_repeated_headline_and_a_value_within_quotation_marks_pass() =>
        AssertClean(
            Create(
                (
                    Footer,
                    ReadBuiltIn(Footer)
                        + """<a href="/search?q={{ page.title | append: "=" }}">x={{ article.headline }}</a>"""
                )
            )
        );

    [Fact]
    public void References_that_browsers_cannot_load_are_reported()
    {
        var report = ThemeChecker.Check(
            Create(
                ("assets/theme.css", "@import 'https://fonts.example/a';\na { background: url(lost.png?v=1) }"),
                (Footer, ReadBuiltIn(Footer) + "<p style='color: red'>"),
                ("templates/post.liquid", ""),
                ("templates/post.hbs", "")
            )
        );

        Assert.Equal(["assets/theme.css:2: assets/lost.png is missing."], report.Errors);
        Assert.Equal(
            ["assets/theme.css", Footer, "templates/post.hbs", "templates/post.liquid"],
            report.Warnings.Select(warning => warning.Split(':')[0]).Order()
        );
    }

    [Theory]
    [InlineData("{% for i in (1..999999999) %}{% endfor %}")]
    [InlineData("{% for i in (1..9999) %}{% for j in (1..9999) %}{% endfor %}{% endfor %}")]
    [InlineData("{% render 'footer' %}")]
    [InlineData("{% assign s = 'a' %}{% for i in (1..99) %}{% capture s %}{{ s }}{{ s }}{% endcapture %}{% endfor %}")]
    [InlineData("{% assign n = 9 %}{% for i in (1..99) %}{% assign n = n | times: n %}{% endfor %}")]
    [InlineData(Long + "{% for i in (1..3000) %}{{ s | upcase | size }}{% endfor %}")]
    [InlineData(Long + "{% for i in (1..20000) %}{% if s contains 'abbb' %}x{% endif %}{% endfor %}")]
    [InlineData(Long + "{{ s | replace: 'a', s }}")]
    [InlineData(Long + "{{ s | split: '' | size }}")]
    [InlineData(Long + NearMatch + "{% if s contains n %}{% endif %}")]
    [InlineData(Long + NearMatch + "{{ s | remove: n | size }}")]
    [InlineData(Long + "{% assign a = s | split: ' ' %}{{ a | concat: a | concat: a | concat: a | uniq | size }}")]
    [InlineData("{{ 'now' | date: '%999999999Y' }}{% render 'footer' %}")]
    public void Endless_or_slow_work_is_stopped_in_bounded_memory(string template)
    {
        var theme = Parse((Footer, template)) with { TimeLimit = TimeSpan.FromSeconds(1) };
        var sample = SamplePages.List().Last();
        PageLayout.Render(sample.Context, sample.Page);
        var before = GC.GetAllocatedBytesForCurrentThread();

        var failure = Assert.Throws<TemplateException>(() =>
            PageLayout.Render(sample.Context with { Theme = theme }, sample.Page)
        );

        Assert.StartsWith(Footer + ": ", failure.Message);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 128_000_000);
    }

    [Theory]
    [InlineData("", "{% if a %}", "")]
    [InlineData("{{ a", "[a", " }}")]
    [InlineData("{{ a", "|size", " }}")]
    [InlineData("{% if a", " or a", " %}x{% endif %}")]
    public void Deep_nesting_does_not_overflow_the_stack(string start, string repeated, string end) =>
        Assert.StartsWith(
            Footer,
            ThemeChecker
                .Check(Create((Footer, start + string.Concat(Enumerable.Repeat(repeated, 90_000)) + end)))
                .Errors[0]
        );

    private static void AssertClean(ThemePackage package)
    {
        var report = ThemeChecker.Check(package);
        Assert.True(report is { Errors: [], Warnings: [] }, string.Join('\n', report.Errors.Concat(report.Warnings)));
    }
}
