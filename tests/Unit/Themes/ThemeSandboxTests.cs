using Broadsheet.Contracts;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Themes;
using Broadsheet.Rendering.Themes.Checks;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Tests.Unit.Rendering;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Themes;

/// <summary>The things that no theme can do.</summary>
public sealed class ThemeSandboxTests
{
    private const string Layout = "templates/layout.liquid";
    private const string Secret = "xyzzy";

    private static readonly SiteOptions Site = new()
    {
        Tiers =
        [
            new()
            {
                Id = "friend",
                Name = "Friend",
                StripeProducts = [Secret],
            },
        ],
        Files = [new() { Name = "key.txt", Content = Secret }],
        NewsroomAddress = $"https://{Secret}.example",
    };

    [Fact]
    public void Models_lead_only_to_other_models_and_plain_values() =>
        Assert.All(ThemeReference.ListModels().SelectMany(model => model.GetProperties()), property =>
            Assert.NotNull(ThemeReference.Describe(property.PropertyType))
        );

    [Fact]
    public void A_theme_that_prints_all_that_it_can_reach_shows_nothing_restricted()
    {
        var hidden = new Picture
        {
            MediaId = new('b', 32),
            Width = 900,
            Height = 600,
            Caption = Secret,
            Credit = Secret,
        };
        var whole = SampleContent.CreateFull(1, "en") with
        {
            RestrictedTo = ["friend"],
            Standfirst = null,
            Body = $"<p>Open words.</p>{Paywall.Marker}<p>{Secret}</p>",
            Pictures = [new(), hidden],
            Videos = [new() { Address = $"https://video.example/{Secret}.mp4" }],
        };
        var teaser = Paywall.Split(whole);
        var context = new PageContext(Site, [])
        {
            Theme = TestThemes.Parse((Layout, ThemeReference.PrintEverything())),
            MostRead = [teaser],
            Breaking = teaser,
        };
        WebPage[] pages =
        [
            ArticleView.Render(context, teaser, new() { Related = [teaser], SameStory = [teaser] }),
            HomeView.Render(context, [teaser], []),
            ListView.Render(context, new("News", "en", "/news", "news"), [teaser], new()),
            MessageView.Render(context, "Gone", "Gone", [teaser]),
        ];

        var output = string.Concat(pages.Select(page => PageLayout.Render(context, page).AsText()));

        Assert.Contains("Open words.", output);
        Assert.DoesNotMatch($"{Secret}|{hidden.MediaId}", output);
        Assert.Contains(
            Secret,
            PageLayout.Render(context, ArticleView.Render(context, whole, new(), PageVariant.Whole)).AsText()
        );
    }

    [Fact]
    public void A_page_has_no_part_of_another_article_whose_change_would_leave_it_cached()
    {
        var before = SampleContent.CreateFull(1, "en");
        var after = before with
        {
            Standfirst = Secret,
            Topics = [Secret],
            Bylines = [new() { Name = Secret }],
            Pictures = [before.Pictures[0] with { Credit = Secret }],
        };
        var context = new PageContext(Site, [])
        {
            Theme = TestThemes.Parse((Layout, ThemeReference.PrintEverything())),
            MostRead = [after],
            Breaking = after,
        };

        var page = ArticleView.Render(context, ArticleSamples.Plain(2), new() { Newest = [after] });

        Assert.DoesNotContain(Secret, PageLayout.Render(context, page).AsText());
        Assert.True(StoredVersion.Replacing(before, [], before with { Bylines = after.Bylines }).IsCardChanged);
    }

    [Theory]
    [InlineData("{{ h | escape | escape }}", "&lt;i&gt;é")]
    [InlineData("{{ '' | escape | append: h }}", "&lt;i&gt;é")]
    [InlineData("{% capture b %}<b>{{ h }}</b>{% endcapture %}{{ b | strip }}", "<b>&lt;i&gt;é</b>")]
    [InlineData("{% capture b %}<b>x</b>{% endcapture %}{{ b | replace: 'x', h }}", "&lt;i&gt;é")]
    [InlineData("{% capture b %}{{ h }}{% endcapture %}{{ b | upcase }}", "&lt;I&gt;É")]
    [InlineData("{{ text.by | fill: names: h | newline_to_br }}", "By &lt;i&gt;é")]
    [InlineData("{{ article.body | strip_html | strip }}", "Words.")]
    [InlineData("{% capture b %}1 < 2<!-- a > b --><STYLE>p>i{}</STYLE> > 0{% endcapture %}{{ b | size }}", "9")]
    [InlineData("{% capture b %}a<b>b</b><script>c{% endcapture %}{{ b | strip_html }}", "ab")]
    [InlineData("{% if article.body contains 'Words' and h contains '<i>' %}yes{% endif %}", "yes")]
    [InlineData("{{ article.published | date: '%Y %H:%M' }}", "2026 11:59")]
    [InlineData("{{ '<b>a</b> x<y' | strip_html }}", "a x&lt;y")]
    [InlineData("{{ '1 < 2 > 0' | strip_html }}", "1 &lt; 2 &gt; 0")]
    [InlineData("{{ '&lt;p&gt; & <' | escape_once }}", "&lt;p&gt; &amp; &lt;")]
    [InlineData("{{ 'a' | base64_encode }} {{ 'PGk-' | base64_url_safe_decode }}", "YQ== &lt;i&gt;")]
    [InlineData("{% increment n %}{{ n }}", "01")]
    public void Filters_encode_text_exactly_once(string template, string expected)
    {
        var context = new PageContext(Site, [])
        {
            Theme = TestThemes.Parse((Layout, "{% assign h = article.headline %}" + template)),
        };
        var page = ArticleView.Render(context, ArticleSamples.Plain() with { Headline = "<i>é" }, new());
        Assert.Equal(expected, PageLayout.Render(context, page).AsText());
    }

    [Fact]
    public void A_list_is_filtered_and_sorted_by_nested_fields()
    {
        const string Template =
            "{{ home.top | where: 'section.name', 'Politics' | sort: 'published.iso' | map: 'headline' | join: ',' }}";
        var context = new PageContext(Site, []) { Theme = TestThemes.Parse((Layout, Template)) };
        var page = HomeView.Render(context, [ArticleSamples.Plain(1), ArticleSamples.Plain(2)], []);
        Assert.Equal("Headline 2,Headline 1", PageLayout.Render(context, page).AsText());
    }

    [Fact]
    public void After_three_time_outs_a_theme_rests_until_it_is_resumed()
    {
        var health = new ThemeHealth(TimeProvider.System, NullLogger.Instance);
        var theme = TestThemes.Parse((Layout, "Themed")) with { Health = health };
        for (var count = 0; count < 3; count++)
        {
            Assert.Equal("Themed", Render(theme).Content.AsText());
            Assert.Contains("masthead", Render(theme with { TimeLimit = TimeSpan.Zero }).Content.AsText());
        }

        Assert.Contains(PageTags.Fallback, Render(theme).FrameTags);
        Assert.True(health.Resume());
        Assert.Equal("Themed", Render(theme).Content.AsText());

        static PageResponse Render(Theme theme) =>
            PageResponse.FromPage(new(Site, []) { Theme = theme }, PageScript.SavedPage(UiStrings.FindOrEnglish("en")));
    }
}
