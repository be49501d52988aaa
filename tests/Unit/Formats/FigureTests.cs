using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>A figure keeps all its words and links, in their order.</summary>
public sealed class FigureTests
{
    private const string Site = "https://paper.example";

    [Theory]
    [InlineData(
        "[1]<figcaption>Left</figcaption>[2]<figcaption>Right</figcaption>",
        "<figure>[1]<figcaption>Left</figcaption></figure><figure>[2]<figcaption>Right</figcaption></figure>"
    )]
    [InlineData(
        "<div>[1]<p>Then</p></div><div>[2]<p>Now</p></div>",
        "<figure>[1]<figcaption>Then</figcaption></figure><figure>[2]<figcaption>Now</figcaption></figure>"
    )]
    [InlineData(
        "<figure>[1]<figcaption>One</figcaption></figure><figure>[2]</figure><figcaption>Both</figcaption>",
        "<figure>[1]<figcaption>One</figcaption></figure><figure>[2]</figure><p>Both</p>"
    )]
    [InlineData("<figcaption>Above</figcaption>[1][2]", "<figure>[1][2]<figcaption>Above</figcaption></figure>")]
    [InlineData(
        "[1]<figcaption>Quay</figcaption><small>By <a href=\"/ada\">Ada</a></small>",
        "<figure>[1]<figcaption>Quay<p>By <a href=\"/ada\">Ada</a></p></figcaption></figure>"
    )]
    [InlineData("<div>[1]by</div>Ada", "<figure>[1]<figcaption>by Ada</figcaption></figure>")]
    [InlineData(
        "<p>Before</p>[1]<ul><li>Key</li></ul><figcaption>Map</figcaption>",
        "<p>Before</p><figure>[1]</figure><ul><li>Key</li></ul><p>Map</p>"
    )]
    [InlineData(
        "[1]<figcaption>Plot</figcaption><pre><span class=comment># why</span> x</pre><blockquote>Q</blockquote>",
        "<figure>[1]<figcaption>Plot</figcaption></figure><pre># why x</pre><blockquote><p>Q</p></blockquote>"
    )]
    [InlineData(
        "[1]<table><tr><td>a<td>b</table>",
        "<figure>[1]</figure><table><tbody><tr><td>a</td><td>b</td></tr></tbody></table>"
    )]
    [InlineData("<a href=\"/big\"><div>[1]</div></a>", "<figure><a href=\"/big\">[1]</a></figure>")]
    [InlineData(
        "<a href=\"/next\"><div>Title</div><div>Teaser</div></a>",
        "<p><a href=\"/next\">Title Teaser </a></p>"
    )]
    [InlineData(
        "[1]<audio src=\"/a\"></audio><audio src=\"/b\"></audio>",
        "<figure>[1]</figure><p><a href=\"/a\">▶ paper.example</a> <a href=\"/b\">▶ paper.example</a></p>"
    )]
    [InlineData("<img src=\"/t.gif\" width=1><figcaption>Words</figcaption>", "<p>Words</p>")]
    [InlineData(
        "<noscript>[1]</noscript><figcaption>Lazy</figcaption>",
        "<figure>[1]<figcaption>Lazy</figcaption></figure>"
    )]
    public void A_figure_keeps_its_words_and_links(string content, string expected) =>
        Assert.Equal(expected, Clean($"<figure>{content}</figure>"));

    [Theory]
    [InlineData("<button>[1]Enlarge</button>")]
    [InlineData("<noscript>[1]</noscript><div>[1]</div>")]
    [InlineData("[1]<span hidden>Close</span>")]
    public void Controls_and_fallbacks_of_a_picture_are_not_shown(string content) =>
        Assert.Equal("<figure>[1]</figure>", Clean($"<figure>{content}</figure>"));

    [Fact]
    public void The_text_after_a_figure_that_is_never_closed_is_no_caption()
    {
        var text = $"<p>{string.Join(' ', Enumerable.Repeat("word", 120))}</p><p>End.</p>";
        Assert.Equal(
            "<figure>[1]<figcaption>Quay</figcaption></figure>" + text,
            Clean("<figure>[1]<figcaption>Quay</figcaption>" + text)
        );
    }

    [Fact]
    public void Only_the_first_caption_counts_for_an_id() =>
        Assert.Equal(
            "Quay",
            HtmlCleaner
                .Clean("<figure><img src=/1><figcaption>Quay</figcaption>By Ada</figure>", new Uri(Site), needsId: true)
                .Value!.ForId!.Text
        );

    // [1] and [2] stand for pictures.
    private static string Clean(string html)
    {
        const string First = "<img src=\"/1\" alt=\"\">";
        const string Second = "<img src=\"/2\" alt=\"\">";
        var clean = HtmlCleaner.Clean(html.Replace("[1]", First).Replace("[2]", Second), new Uri(Site)).Value!.Html;
        return clean.Replace(Site, "").Replace(First, "[1]").Replace(Second, "[2]").Replace("\n", "");
    }
}
