using Broadsheet.Formats.Archives.Comments;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>The HTML of an imported comment becomes plain text.</summary>
public sealed class CommentHtmlTests
{
    private static readonly Uri Page = new("https://tide.example/post/");

    [Theory]
    [InlineData("<p>One</p>\n<p>two<br>three<br />\nfour</p>", "One\n\ntwo\nthree\nfour")]
    [InlineData("One\r\ntwo\r\n\r\n\r\n<EM>three</EM>", "One\ntwo\n\nthree")]
    [InlineData("List:<ul>\n<li>a</li>\n<li>b</li>\n</ul>End", "List:\n\n- a\n- b\n\nEnd")]
    [InlineData("<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>", "1. a\n  - b\n2. c")]
    [InlineData("It is <del>not</del> 10<sup>2</sup>", "It is ~~not~~ 10^2")]
    [InlineData("<blockquote><p>Yes</p><p>no</p></blockquote>Why?", "> Yes\n>\n> no\n\nWhy?")]
    [InlineData("<a title=\"a > b\" href='/map?a=1&amp;b=2'>Map</a>.", "Map (https://tide.example/map?a=1&b=2).")]
    [InlineData("<a href=\"https://a.example/long/path\">https://a.example/lo...</a>", "https://a.example/long/path")]
    [InlineData("<a href=\"https://a.example/map\">map</a>", "map (https://a.example/map)")]
    [InlineData("<a href=\"https://a.example/\">b.example", "b.example (https://a.example/)")]
    [InlineData("<a href=\"javascript:run()\">Run</a>", "Run")]
    [InlineData("<img src=\"a.png\" alt=\"Quay\">", "Quay (https://tide.example/post/a.png)")]
    [InlineData("Hi <img class=\"wp-smiley\" src=\"a.png\" alt=\":)\" />", "Hi :)")]
    [InlineData("A<script>run()</script><!-- note -->B", "AB")]
    [InlineData("<code>&lt;b&gt; &amp;amp;</code> &#8217;", "<b> &amp; ’")]
    public void Markup_becomes_text_with_its_breaks_and_link_targets(string html, string text) =>
        Assert.Equal(text, CommentHtml.ToText(html, Page));

    [Theory]
    [InlineData("a < b and c > d")]
    [InlineData("if a<b and c>d")]
    [InlineData("I <3 this, x<y")]
    [InlineData("Sure <grin> </sarcasm>")]
    [InlineData("See <https://a.example/?a=1>, AT&T")]
    [InlineData("می‌خواهم")]
    public void Typed_text_stays(string text) => Assert.Equal(text, CommentHtml.ToText(text, Page));

    [Fact]
    public void A_long_and_deeply_nested_comment_stays_whole() =>
        Assert.Equal(
            new string('x', 30_000),
            CommentHtml.ToText(string.Concat(Enumerable.Repeat("<b>x", 30_000)), Page)
        );
}
