using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Themes;
using Xunit;
using static Broadsheet.Tests.Unit.Themes.TestThemes;

namespace Broadsheet.Tests.Unit.Themes;

/// <summary>The check of what a theme declares.</summary>
public sealed class ThemeVariantTests
{
    private const string Article = "templates/article.liquid";
    private const string Fields = """
        "settings": {
          "layout": {"type":"choice","label":"L","options":["classic","wide"]},
          "bare": {"type":"switch","label":"B"}, "n": {"type":"number","label":"N","default":2,"min":1,"max":4}},
        "lists": {"more": {"source":"author","on":["article"]}}
        """;

    [Theory]
    [InlineData("theme.settings.layout == 'wide'", "layout was wide")]
    [InlineData("theme.settings.bare and article.is_opinion", "bare was true")]
    [InlineData("theme.settings.n > 3", "n was 4")]
    [InlineData("article.is_opinion", "an opinion piece")]
    [InlineData("article.label.class contains 'film'", "a video")]
    [InlineData("theme.lists.more", "article.notes")]
    [InlineData("theme.lists.more == nil", "article.notes")]
    public void A_branch_that_drops_corrections_is_rejected(string condition, string message)
    {
        var template = ReadBuiltIn(Article)
            .Replace("{{ article.notes }}", "{% unless " + condition + " %}{{ article.notes }}{% endunless %}");
        Assert.Contains(message, Assert.Single(Check(Declare(Fields), (Article, template)).Errors));
    }

    [Theory]
    [InlineData(
        "partials/front-block.liquid",
        "{{ block.content }}{% if block.layout == 'strip' %}{{ block.cards.first.headline }}{% endif %}",
        "no label"
    )]
    [InlineData("partials/footer.liquid", "{{ theme.lists.more.cards.first.headline }}", "no label")]
    public void Blocks_and_lists_need_their_labels(string path, string template, string message) =>
        Assert.Contains(Check(Declare(Fields), (path, template)).Errors, error => error.Contains(message));

    [Fact]
    public void A_declared_template_must_exist_and_be_complete()
    {
        const string Wide = "templates/article-wide.liquid";
        const string Complete = """
            <article data-story><h1>{{ article.label.text }}</h1>{{ article | lead_tag: 'full' }}{% increment n %}
            {{ n }}{{ article.before_body }}{{ article.body }}{{ article.notes }}{{ article.after_body }}</article>
            """;
        var manifest = Declare(Fields + """, "templates": {"article": {"wide": "Wide"}}""");

        Assert.Contains(Wide, Assert.Single(Check(manifest).Errors));
        Assert.Contains(Wide + ": {{ article.notes }} is missing.", Check(manifest, (Wide, "x")).Errors);
        var report = Check(manifest, (Wide, Complete));
        Assert.Empty(report.Errors.Concat(report.Warnings));
    }

    [Fact]
    public void Settings_that_would_do_nothing_are_warnings()
    {
        var report = Check(
            ("templates/layout.liquid", "<head>{{ page.head }}</head><main>{{ content }}</main>{{ page.scripts }}"),
            ("templates/list.liquid", "{{ list.content }}{{ list.pagination }}")
        );
        Assert.Empty(report.Errors);
        Assert.All(["site.footer_links", "site.menu", "page.signup", "list.blocks"], name =>
            Assert.Contains(name, string.Concat(report.Warnings))
        );
    }

    [Theory]
    [InlineData(":root { --paper: #fff }", "auto", true)]
    [InlineData("html { --paper: #fff; } @media (prefers-color-scheme: dark) { html { --ink: #fff } }", "auto", true)]
    [InlineData(":root { --paper: #fff }", "light", false)]
    [InlineData(":root { --paper: #fff; @media (prefers-color-scheme: dark) { --paper: #000 } }", "auto", false)]
    [InlineData(":root { --paper: light-dark(#fff, #000); /* --ink: red */ } .box { --ink: #fff }", "auto", false)]
    [InlineData("@media (prefers-color-scheme: light) { :root { --paper: #fff } }", "auto", false)]
    public void A_colour_without_a_dark_variant_is_a_warning(string css, string scheme, bool isWarned) =>
        Assert.Equal(
            isWarned,
            DarkColourChecker
                .ListWarnings(Create(Declare($"\"colourScheme\":\"{scheme}\""), ("assets/theme.css", css)))
                .Any()
        );

    [Theory]
    [InlineData("'type':'range'", "number, url, section, topic, author")]
    [InlineData("'type':'number'", "a whole number")]
    [InlineData("'type':'number','default':0,'min':1", "at least 1")]
    [InlineData("'type':'number','default':5,'max':4", "at most 4")]
    [InlineData("'type':'url','default':'javascript:alert(1)'", "give a URL")]
    [InlineData("'type':'url','default':'/about'", "none")]
    [InlineData("'type':'url','default':'https://example.org/?a=1'", "none")]
    [InlineData("'type':'section','help':'H'", "none")]
    public void A_setting_is_checked_by_its_type(string fields, string message)
    {
        var json = Declare(("'settings':{'a':{'label':'A'," + fields + "}}").Replace('\'', '"')).Item2;
        Assert.Contains(message, ThemeManifest.Parse(json).Problem?.Detail ?? "none");
    }

    [Fact]
    public void A_number_is_stored_with_a_type_that_the_last_release_knows()
    {
        var json = JsonSerializer.Serialize(
            Create(Declare(Fields)).Version.Manifest.Settings["n"],
            JsonDefaults.Options
        );
        Assert.Contains("\"type\":\"Text\"", json);
        Assert.Equal(
            ThemeSettingType.Number,
            JsonSerializer.Deserialize<ThemeSetting>(json, JsonDefaults.Options)!.Type
        );
    }

    private static ThemeReport Check(params (string, string)[] files) => ThemeChecker.Check(Create(files));
}
