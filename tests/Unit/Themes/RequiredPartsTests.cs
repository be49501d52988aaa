using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Models;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.Themes;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Rendering.Views;
using Broadsheet.Tests.Unit.Rendering;
using Broadsheet.Web;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Themes;

public sealed class RequiredPartsTests
{
    private const string Label = "{{ article.label.text }}";
    private const string Text = "{{ article.body }}{{ article.after_body }}";
    private const string Lead = "{{ article.lead }}";
    private const string Notes = "{{ article.notes }}";
    private const string Link = "<a href='{{ card.url }}'>";

    private static readonly PageContext Context = new(new(), []);
    private static readonly Article Paid = CreatePaid(1);

    [Theory]
    [InlineData(Label + Lead, "article.notes")]
    [InlineData(Label + Lead + "{% capture n %}" + Notes + "{% endcapture %}", "article.notes")]
    [InlineData(Label + Lead + "<!-- " + Notes + " -->", "article.notes")]
    [InlineData(Label + Notes, null)]
    [InlineData(Label + Notes + "{{ article.picture | picture_tag: 'full' }}", null)]
    [InlineData(Lead + Notes + "<i title='" + Label + "'></i>{% render 'other-stories' %}", "no label")]
    [InlineData(Label + Lead + "{% capture n %} " + Notes + "{% endcapture %}<!-- a -->{{ n | strip }}", null)]
    [InlineData(Label + Lead + "<!-- " + Notes + " -->" + Notes, null)]
    [InlineData("{{ article.label.text | upcase }}{{ article | lead_tag: 'full' }}" + Notes, null)]
    [InlineData("{{ article.label.text | downcase }}{% render 'other-stories' %}" + Lead + Notes, null)]
    public void An_article_is_built_in_unless_its_notes_and_label_are_printed(string template, string? fault) =>
        AssertOutcome(
            ArticleView.Render(Context with { MostRead = [Paid] }, Paid, new()),
            "templates/article.liquid",
            Text + template,
            fault
        );

    [Theory]
    [InlineData(Link + "{{ card.headline }}</a>", "no label")]
    [InlineData(Link + "{{ card.headline | truncate: 20 }}</a>", "no label")]
    [InlineData("{{ card.headline }}" + Link + "Read</a>", "no label")]
    [InlineData(
        "{% if forloop.first %}{{ card.label.text }}{% endif %}" + Link + "{{ card.headline }}</a>",
        "no label"
    )]
    [InlineData(Link + "{{ card.labelled_headline }}</a>", null)]
    [InlineData(Link + "{{ card.headline }}</a>{{ card.label.text }}" + Link + "Read {{ card.headline }}</a>", null)]
    [InlineData("<a href={{ card.url }}>{{ card.headline }}</a>", "no label")]
    [InlineData("<a title='a > b' href = '{{ card.url }}#top'>{{ card.headline }}</a>", "no label")]
    [InlineData("<i title='> {{ card.label.text }}'></i>" + Link + "{{ card.headline }}</a>", "no label")]
    [InlineData("<script>'<i>{{ card.label.text }}'</script>" + Link + "{{ card.headline }}</a>", "no label")]
    [InlineData(
        "<template><template></template>{{ card.label.text }}</template>" + Link + "{{ card.headline }}</a>",
        "no label"
    )]
    [InlineData("<a data-href='{{ card.url }}' href='/share'>{{ card.headline }}</a>", null)]
    [InlineData("<template>" + Link + "{{ card.headline }}</a></template>", null)]
    [InlineData(Link + "{{ card.headline }}</a><i title='<!-- <script>'>{{ card.label.text }}</i>", null)]
    [InlineData("<script>if (a<b) '<!--'</script>" + Link + "{{ card.labelled_headline }}</a>", null)]
    [InlineData("<A HREF='{{ card.url }}'>{{ card.headline }}</A > 1 < 2 {{ card.label.text }} > 0", null)]
    [InlineData(Link + "Next</a>", null)]
    [InlineData("", null)]
    public void Each_sponsored_card_that_is_shown_needs_its_label(string card, string? fault) =>
        AssertOutcome(
            HomeView.Render(Context, [Paid, CreatePaid(2)], []),
            "templates/home.liquid",
            "{% for card in home.top %}" + card + "{% endfor %}",
            fault
        );

    [Fact]
    public void An_article_without_its_notice_above_the_text_is_built_in()
    {
        var page = ArticleView.Render(Context, ArticleSamples.Plain(), new());
        var model = (ArticleModel)page.Model! with { BeforeBody = SafeHtml.Format($"<p>Retracted</p>") };
        AssertOutcome(page with { Model = model }, "templates/article.liquid", Text, "article.before_body");
    }

    [Fact]
    public void A_link_in_the_text_and_the_word_Opinion_are_not_the_themes_to_label()
    {
        var article = ArticleSamples.Plain() with
        {
            Kind = ArticleKind.Opinion,
            Body = $"<p><a href=\"{Paid.Path}\">{Paid.Headline}</a></p>",
        };
        AssertOutcome(
            ArticleView.Render(Context, article, new() { Related = [Paid] }),
            "templates/article.liquid",
            Text,
            null
        );
    }

    [Theory]
    [InlineData(410, "{{ message.title }}", "message.text")]
    [InlineData(451, "{{ message.title }}", "message.text")]
    [InlineData(410, "{{ message.text | newline_to_br }}", null)]
    [InlineData(400, "{{ message.title }}", null)]
    public void A_withdrawal_keeps_its_note(int status, string template, string? fault) =>
        AssertOutcome(
            MessageView.Render(Context, "Gone", "It's wrong.\r\nSorry <3", [], status),
            "templates/message.liquid",
            template,
            fault
        );

    [Fact]
    public void A_trial_value_of_a_setting_reaches_the_lists_and_styles_as_well_as_the_templates()
    {
        var manifest = TestThemes.Declare(
            """
            "settings":{"allow_dark_mode":{"type":"switch","label":"Dark","default":true}}
            """
        );
        var package = Broadsheet.Themes.ThemeZip.Read(TestThemes.Zip(manifest)).Value!;
        var theme = new Theme(package.Version, package.Files)
        {
            TrialSettings = new() { ["allow_dark_mode"] = "false" },
        };

        Assert.Equal("false", (Context with { Theme = theme }).FindThemeSetting("allow_dark_mode"));
    }

    private static Article CreatePaid(int number) =>
        SampleContent.CreateFull(number, "en") with
        {
            Headline = $"Five ways to save money, part {number}",
            SponsoredBy = "Weiß & İş Bankası",
        };

    private static void AssertOutcome(WebPage page, string path, string template, string? fault)
    {
        var package = TestThemes.Create((path, template + "<hr id=themed>"));
        var health = new ThemeHealth(TimeProvider.System, NullLogger.Instance);
        var theme = new Theme(package.Version, package.Files) { Health = health, TimeLimit = TimeSpan.FromMinutes(1) };

        var response = PageResponse.FromPage(Context with { Theme = theme }, page);

        Assert.Contains(fault ?? "none", health.Problem ?? "none");
        Assert.Equal(fault is null, response.Content.AsText().Contains("id=themed"));
    }
}
