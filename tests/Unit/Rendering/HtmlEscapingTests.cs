using System.Text;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Broadsheet.Rendering.Layout;
using Broadsheet.Rendering.Pages;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Rendering.Syndication;
using Broadsheet.Rendering.Views;
using Broadsheet.Site;
using Broadsheet.Web;
using Xunit;

namespace Broadsheet.Tests.Unit.Rendering;

/// <summary>No text becomes markup, wherever it stands.</summary>
public sealed partial class HtmlEscapingTests
{
    private static readonly Section Trap = new(
        "traps/inner",
        ["Traps" + ArticleSamples.Script, "Inner" + ArticleSamples.Script],
        "en",
        ArticleSamples.Noon
    );

    private static readonly PageContext Frame = new(
        new SiteOptions
        {
            Name = "Site" + ArticleSamples.Script,
            Address = "https://site.example",
            Links =
            {
                new() { Name = ArticleSamples.Script, Address = "https://letters.example/\"><script>" },
            },
        },
        [Trap]
    )
    {
        Breaking = ArticleSamples.Hostile() with { Id = "0000000000000009", Path = "/breaking" },
    };

    private static readonly SearchPageResults Found = new(
        new(
            "",
            Total: 30,
            Page: 1,
            Pages: 2,
            PageSize: 20,
            [
                new()
                {
                    Id = "x",
                    Path = "/x",
                    Headline = "",
                    HeadlineHtml = ArticleSamples.Script + "<mark>marked</mark>",
                    ExtractHtml = ArticleSamples.Script,
                    Section = [ArticleSamples.Script],
                    Language = "en",
                    FirstPublished = default,
                    Updated = default,
                    Source = ArticleSamples.Script,
                },
            ],
            [new(ArticleSamples.Script, ArticleSamples.Script, [], 3), new("b", ArticleSamples.Script, [], 2)]
        )
    );

    public static TheoryData<string> Pages => ["article", "home", "section", "search", "search down", "message"];

    [Theory, MemberData(nameof(Pages))]
    public void Hostile_text_in_every_field_is_escaped(string name)
    {
        var article = ArticleSamples.Hostile();
        var question = new SearchPageQuery(ArticleSamples.Script, ArticleSamples.Script, Sort: "newest");
        var page = name switch
        {
            "article" => ArticleView.Render(
                Frame,
                article,
                new RelatedContent { SameStory = [article with { Id = "0000000000000003" }], Related = [article] }
            ),
            "home" => HomeView.Render(Frame, [article], [(Trap, [article with { Id = "0000000000000002" }])]),
            "section" => ListView.Render(
                Frame,
                new ListPage(Trap.Name, "en", "/traps", "section:traps") { Section = Trap, Below = [Trap] },
                [article],
                PageRange.Create(80, 2)!.Value
            ),
            "search" => SearchView.Render(Frame, question, Found),
            "search down" => SearchView.RenderUnavailable(Frame, question),
            _ => MessageView.Render(Frame, ArticleSamples.Script, ArticleSamples.Script, []),
        };
        var html = PageLayout.Render(Frame, page).AsText();
        // The only scripts are data blocks with exactly this beginning, and no text in them can end them.
        html = Data()
            .Replace(html, "")
            .Replace(PageScript.ScriptElement(page.Strings, page.Subscription).ToString(), "")
            .Replace(BreakingView.ScriptElement.ToString(), "");
        Assert.DoesNotContain("<script", html);
        Assert.DoesNotContain("<svg onload", html);
        Assert.DoesNotContain("src=x", html.Replace("src=x onerror=&quot;", ""));
        Assert.DoesNotContain("\"javascript:", html);
        Assert.Contains("&lt;script&gt;", html);
        // No tag has an event handler, and all tags are known.
        foreach (Match tag in Tags().Matches(html))
            Assert.DoesNotMatch("(?i)\\son\\w+=", Quoted().Replace(tag.Value, ""));
        // Content-Security-Policy without unsafe-inline would drop these.
        Assert.DoesNotMatch("<[^>]*\\sstyle=", html);
        Assert.Single(Regex.Matches(html, "<h1[ >]"));
    }

    [Fact]
    public void Non_Latin_text_is_not_escaped()
    {
        const string Persian = "پل تازه‌ای «گشوده» شد — نامه";
        Assert.Equal($"<p>{Persian}</p>", SafeHtml.Format($"<p>{Persian}</p>").ToString());
    }

    [Fact]
    public void Interpolated_HTML_is_not_escaped_again()
    {
        var bold = SafeHtml.Format($"<b>{"<"}</b>");
        Assert.Equal(
            "<p><b>&lt;</b><b>&lt;</b>7</p>",
            SafeHtml.Format($"<p>{new[] { bold, bold }}{7}{(string?)null}{SafeHtml.None}</p>").ToString()
        );
        Assert.Equal(" poster=\"a&quot;b\"", SafeHtml.Attribute("poster", "a\"b").ToString());
        Assert.Equal("", SafeHtml.Attribute("poster", null).ToString());
    }

    [Theory]
    [InlineData("plain &amp; <mark>marked</mark> text", "plain &amp; <mark>marked</mark> text")]
    [InlineData("<mark>a</mark><mark>b</mark>", "<mark>a</mark><mark>b</mark>")]
    [InlineData("<mark>never closed", "never closed")]
    [InlineData("<mark><b>x</b></mark><i>", "<mark>&lt;b&gt;x&lt;/b&gt;</mark>&lt;i&gt;")]
    [InlineData(null, "")]
    public void Only_highlights_are_markup_in_search_results(string? from, string to) =>
        Assert.Equal(to, SearchView.RenderMarks(from).ToString());

    [Theory]
    [InlineData("https://example.org/a b", "https://example.org/a%20b")]
    [InlineData("http://example.org", "http://example.org/")]
    [InlineData("javascript:alert(1)", null)]
    [InlineData("jAvAscript:alert(1)", null)]
    [InlineData("data:text/html,x", null)]
    [InlineData("//example.org/x", null)]
    [InlineData("/x", null)]
    [InlineData(null, null)]
    public void Only_absolute_web_addresses_are_linked(string? address, string? linked) =>
        Assert.Equal(linked, SafeUrl.RequireHttp(address));

    [Fact]
    public void A_hostile_headline_in_a_feed_is_escaped()
    {
        var xml = Encoding.UTF8.GetString(
            RssFeedWriter.Write(
                new FeedContent
                {
                    Site = Frame.Site,
                    Syndication = new SyndicationOptions(),
                    Title = "T" + ArticleSamples.Script,
                    Path = "/",
                    Language = "en",
                    Articles = [ArticleSamples.Hostile()],
                }
            )
        );
        Assert.DoesNotContain("<script", xml);
        Assert.Equal(
            "Hostile" + ArticleSamples.Script,
            XDocument.Parse(xml).Descendants("item").Single().Element("title")!.Value
        );
    }

    [GeneratedRegex("<script type=\"application/ld\\+json\">[^<]*</script>")]
    private static partial Regex Data();

    [GeneratedRegex("<[a-z][^<>]*>")]
    private static partial Regex Tags();

    [GeneratedRegex("\"[^\"]*\"")]
    private static partial Regex Quoted();
}
