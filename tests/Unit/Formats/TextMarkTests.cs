using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Marks without which a text says something else than its author wrote.</summary>
public sealed class TextMarkTests
{
    private static readonly Uri Page = new("https://paper.example/a/b.html");

    [Theory]
    [InlineData("<p>It costs <strike>9</strike> 7.</p>", "<p>It costs <s>9</s> 7.</p>")]
    [InlineData(
        "<p>It costs <span style='text-decoration: line-through'>9</span> 7.</p>",
        "<p>It costs <s>9</s> 7.</p>"
    )]
    [InlineData("<p>She <del>left</del><ins>came</ins>.</p>", "<p>She <del>left</del> <ins>came</ins>.</p>")]
    [InlineData("<p>colo<ins>u</ins>r</p>", "<p>colo<ins>u</ins>r</p>")]
    [InlineData("<ol reversed type=a><li value=4>x</ol>", "<ol reversed=\"\" type=\"a\"><li value=\"4\">x</li></ol>")]
    [InlineData("<p>so <math alttext='x^2'><mi>x</mi><mn>2</mn></math></p>", "<p>so x^2</p>")]
    public void Marks_that_change_the_meaning_stay(string html, string body) => Assert.Equal(body, Clean(html));

    // The code is "a@b.example" with the key 0x2a.
    [Theory]
    [InlineData("<a href='/cdn-cgi/l/email-protection' data-cfemail='2a4b6a48044f524b475a464f'>[email protected]</a>")]
    [InlineData(
        "<a href='/cdn-cgi/l/email-protection#2a4b'>"
            + "<span data-cfemail='2a4b6a48044f524b475a464f'>[email protected]</span></a>"
    )]
    public void A_mail_address_that_a_script_would_show_is_readable(string html) =>
        Assert.Equal("<p>Write to a@b.example now.</p>", Clean($"<p>Write to {html} now.</p>"));

    [Fact]
    public void A_picture_of_an_AMP_page_is_a_picture() =>
        Assert.Contains(
            "<img src=\"https://paper.example/a.jpg\"",
            Clean("<amp-img src='https://paper.example/a.jpg'></amp-img>")
        );

    [Theory]
    [InlineData("<p><ruby>漢<rt>かん</rt>字<rt>じ</rt></ruby>です</p>")]
    [InlineData("<p><ruby>漢<rp>（</rp><rt>かん</rt><rp>）</rp>字<rp>（</rp><rt>じ</rt><rp>）</rp></ruby>です</p>")]
    public void A_reading_is_set_apart_from_its_word(string html)
    {
        Assert.Equal(
            "<p><ruby>漢<rp>(</rp><rt>かん</rt><rp>)</rp>字<rp>(</rp><rt>じ</rt><rp>)</rp></ruby>です</p>",
            Clean(html)
        );
        Assert.Equal("漢字です", HtmlCleaner.Clean(html, Page).Value!.Text);
        Assert.Equal("漢字です", HtmlCleaner.ExtractText(html));
    }

    [Theory]
    [InlineData(
        "<p>True.<sup id=r1><a href='#f1'>1</a></sup></p><ol><li id=f1>Or not. <a href='https://paper.example/a/b.html#r1'>↩</a></li></ol>",
        "<p>True.<sup><a id=\"note-2\"></a><a href=\"#note-1\">1</a></sup></p>\n<ol><li><a id=\"note-1\"></a>Or not. <a href=\"#note-2\">↩</a></li></ol>"
    )]
    [InlineData(
        "<p>True.<a id=r href='#_n'>*</a></p><div id=_n><p>Or not.</p></div>",
        "<p>True.<a href=\"#note-1\">*</a></p>\n<p><a id=\"note-1\"></a>Or not.</p>"
    )]
    [InlineData("<p>See <a href='#elsewhere'>there</a>.</p>", "<p>See there.</p>")]
    public void Links_between_a_text_and_its_notes_work(string html, string body) => Assert.Equal(body, Clean(html));

    [Theory]
    [InlineData("<iframe src='//player.example/7' title='The fall'></iframe>", "https://player.example/7", "The fall")]
    [InlineData(
        "<video poster=x.jpg><source src='/v.webm'>Old browser</video>",
        "https://paper.example/v.webm",
        "paper.example"
    )]
    [InlineData("<audio src='https://s.example/a.mp3'></audio>", "https://s.example/a.mp3", "s.example")]
    [InlineData("<object><param name=movie value='https://f.example/f'></object>", "https://f.example/f", "f.example")]
    [InlineData(
        "<iframe data-src='https://www.maps.example/m'></iframe>",
        "https://www.maps.example/m",
        "maps.example"
    )]
    public void An_embedded_medium_leaves_a_link(string html, string address, string title) =>
        Assert.Equal(
            $"<p>a</p>\n<p><a href=\"{address}\">▶ {title}</a></p>\n<p>b</p>",
            Clean($"<p>a</p>{html}<p>b</p>")
        );

    [Theory]
    [InlineData("<iframe src='https://www.googletagmanager.com/ns.html?id=1'></iframe>")]
    [InlineData("<iframe src='https://x.example/count' width=1 height=1></iframe>")]
    [InlineData("<iframe src='https://x.example/count' style='display:none'></iframe>")]
    [InlineData("<iframe src='about:blank'></iframe>")]
    public void A_frame_that_shows_nothing_leaves_nothing(string html) =>
        Assert.Equal("<p>a</p>", Clean("<p>a</p>" + html));

    private static string Clean(string html) => HtmlCleaner.Clean(html, Page).Value!.Html;
}
