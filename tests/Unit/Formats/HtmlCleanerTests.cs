using Broadsheet.Formats.Archives;
using Broadsheet.Tests.Unit.Formats.Archives;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Any HTML becomes the contract's subset.</summary>
public sealed class HtmlCleanerTests
{
    private static readonly Uri Page = new("https://paper.example/a/b.html");

    private static string Clean(string html)
    {
        var result = HtmlCleaner.Clean(html, Page);
        Assert.True(result.Ok, result.Problem?.Detail);
        // Found on the way, it is what a reader sees of the HTML.
        Assert.Equal(HtmlCleaner.ExtractText(result.Value.Html), result.Value.Text);
        return result.Value.Html;
    }

    [Theory]
    [InlineData("Open:\n- the pool\n- the rink", "<p>Open:</p>\n<ul><li>the pool</li><li>the rink</li></ul>")]
    [InlineData(
        "Open are\n\n• the pool,\n  from six\n\n• the rink\n\nAnd so\non.",
        "<p>Open are</p>\n<ul><li>the pool, from six</li><li>the rink</li></ul>\n<p>And so on.</p>"
    )]
    [InlineData("•One\n•Two", "<ul><li>One</li><li>Two</li></ul>")]
    [InlineData("– Who is it?\n– The post.", "<p>– Who is it?</p>\n<p>– The post.</p>")]
    [InlineData("* The name was changed.", "<p>* The name was changed.</p>")]
    [InlineData("It was\n- he said -\n- or not -\n\nlate.", "<p>It was - he said - - or not -</p>\n<p>late.</p>")]
    public void Lists_in_plain_text_become_lists(string text, string html) => Assert.Equal(html, Clean(text));

    [Theory]
    [InlineData("One.\n\nTwo\nlines.", "<p>One.</p>\n<p>Two lines.</p>")]
    [InlineData("One.\nTwo.", "<p>One.</p>\n<p>Two.</p>")]
    [InlineData("5 < 6 & 7", "<p>5 &lt; 6 &amp; 7</p>")]
    [InlineData("AT&amp;T", "<p>AT&amp;T</p>")]
    [InlineData(
        "Watch.\n\nhttps://film.example/?v=1&t=2\n\nSee https://film.example/",
        "<p>Watch.</p>\n<p><a href=\"https://film.example/?v=1&amp;t=2\">https://film.example/?v=1&amp;t=2</a></p>\n"
            + "<p>See https://film.example/</p>"
    )]
    [InlineData(
        "<p> https://film.example/a </p>",
        "<p><a href=\"https://film.example/a\">https://film.example/a</a></p>"
    )]
    [InlineData("<p>https://</p>", "<p>https://</p>")]
    [InlineData("<h1>a</h1><h2>b</h2><h3>c</h3><h5>d</h5>", "<h2>a</h2>\n<h2>b</h2>\n<h3>c</h3>\n<h4>d</h4>")]
    [InlineData("<div>one<div>two</div>three</div>", "<p>one</p>\n<p>two</p>\n<p>three</p>")]
    [InlineData("one<br><br>two<br>three", "<p>one</p>\n<p>two<br>three</p>")]
    [InlineData("<p>one</p><p>&nbsp;</p><p></p><p><br></p><p>two</p>", "<p>one</p>\n<p>two</p>")]
    [InlineData("<p>  a \n b  </p>", "<p>a b</p>")]
    [InlineData("<span style='display: block'>a.</span><span style='display:block'>b</span>", "<p>a.</p>\n<p>b</p>")]
    [InlineData("<p>«\u00A0a\u00A0»</p>", "<p>«&nbsp;a&nbsp;»</p>")]
    [InlineData(
        "<p>a <b>b</b> <i>c</i> <u>d</u> <font color=red>e</font></p>",
        "<p>a <strong>b</strong> <em>c</em> d e</p>"
    )]
    [InlineData(
        "<ul><li>a<li><p>b</p></ul><ol start=3><li>c<ul><li>d</ul></ol>",
        "<ul><li>a</li><li>b</li></ul>\n<ol start=\"3\"><li>c<ul><li>d</li></ul></li></ol>"
    )]
    [InlineData("<aside onclick=x><h3>a</h3>b</aside>", "<aside><h3>a</h3>\n<p>b</p></aside>")]
    [InlineData("<div class='story-factbox'><aside>a</aside></div>", "<aside><p>a</p></aside>")]
    [InlineData("<aside> </aside><div class='factbox-list'>a</div>", "<p>a</p>")]
    [InlineData("<p class=pullquote>a</p>", "<aside><blockquote><p>a</p></blockquote></aside>")]
    [InlineData("<blockquote class=pull-quote>a</blockquote>", "<aside><blockquote><p>a</p></blockquote></aside>")]
    [InlineData(
        "<figure class=wp-block-pullquote><blockquote>a</blockquote></figure>",
        "<aside><blockquote><p>a</p></blockquote></aside>"
    )]
    [InlineData("<del><p>a</p> <ul><li>b</li></ul></del>", "<p><del>a</del></p>\n<ul><li><del>b</del></li></ul>")]
    [InlineData("<ul><li style='text-decoration: line-through'>a<li>b</ul>", "<ul><li><s>a</s></li><li>b</li></ul>")]
    [InlineData("<p>10<span style='vertical-align: super'>6</span></p>", "<p>10<sup>6</sup></p>")]
    [InlineData("<p hidden>x</p><p>a<b><span style='display:none'>x</span>b</b></p>", "<p>a<strong>b</strong></p>")]
    [InlineData(
        "<p><math><mn>1</mn><mfrac><mn>3</mn><msup><mi>x</mi><mn>2</mn></msup></mfrac></math>",
        "<p>1 3/(x^2)</p>"
    )]
    [InlineData("<p><input type=checkbox disabled checked> a <input type=checkbox disabled> b", "<p>☑ a ☐ b</p>")]
    [InlineData("<p>I <img class=emoji alt=❤ src='https://a.example/e.png'> it</p>", "<p>I ❤ it</p>")]
    [InlineData("<ul>a<li>b</li> | </ul>", "<ul><li>a</li><li>b</li></ul>")]
    [InlineData("<pre>1<br>2</pre>", "<pre>1\n2</pre>")]
    [InlineData(
        "<div class=fb-post data-href='https://a.example/1'></div>",
        "<p><a href=\"https://a.example/1\">▶ a.example</a></p>"
    )]
    [InlineData(
        "<figure><img src='https://a.example/1'><p>a</p><video src='https://a.example/2'></video></figure>",
        "<figure><img src=\"https://a.example/1\" alt=\"\"><figcaption>a</figcaption></figure>\n"
            + "<p><a href=\"https://a.example/2\">▶ a.example</a></p>"
    )]
    [InlineData(
        "The mayor said on Monday that the bridge over the river would\nopen.\n   It is late.",
        "<p>The mayor said on Monday that the bridge over the river would open.</p>\n<p>It is late.</p>"
    )]
    [InlineData("<blockquote>a<p>b</p></blockquote>", "<blockquote><p>a</p>\n<p>b</p></blockquote>")]
    [InlineData("<pre>a\n  b &lt;</pre>", "<pre>a\n  b &lt;</pre>")]
    [InlineData(
        "<figure><img src='/i.jpg' alt='x' width=640 height=480><figcaption>c</figcaption></figure>",
        "<figure><img src=\"https://paper.example/i.jpg\" alt=\"x\" width=\"640\" height=\"480\"><figcaption>c</figcaption></figure>"
    )]
    [InlineData("<p>a<img src='https://t.example/t.gif' width=1 height=1></p>", "<p>a</p>")]
    [InlineData("<img src='data:image/png;base64,AA'>", "")]
    [InlineData(
        "<table><tr><th>a<th>b<tr><td>1<td colspan=2>2</table>",
        "<table><tbody><tr><th>a</th><th>b</th></tr><tr><td>1</td><td colspan=\"2\">2</td></tr></tbody></table>"
    )]
    [InlineData(
        "<table><caption class='table-caption'><p>c</p></caption><tr><th>a<th>b<tr><td>1<td>2</table>",
        "<table><caption>c</caption><tbody><tr><th>a</th><th>b</th></tr><tr><td>1</td><td>2</td></tr></tbody></table>"
    )]
    [InlineData("<table><tr><td><p>layout</p></td></tr></table>", "<p>layout</p>")]
    [InlineData(
        "<dl class='x'><dt>Barge<dd><p>A <mark>flat</mark> boat.</p><dt>Lock<dd>A gate.</dl>",
        "<dl><dt>Barge</dt>\n<dd>A <mark>flat</mark> boat.</dd>\n<dt>Lock</dt>\n<dd>A gate.</dd></dl>"
    )]
    [InlineData(
        "<dl><dt><img src='https://paper.example/i.jpg' alt=''><dd>The barge.</dl>",
        "<p><img src=\"https://paper.example/i.jpg\" alt=\"\"></p>\n<p>The barge.</p>"
    )]
    [InlineData(
        "<details open><summary><h3>Transcript</h3></summary>Ahoy.<summary>b</summary></details>",
        "<details open=\"\"><summary>Transcript</summary>\n<p>Ahoy.</p>\n<p>b</p></details>"
    )]
    [InlineData("<details><summary></summary><p>Ahoy.</p></details>", "<p>Ahoy.</p>")]
    [InlineData(
        "<p><a href='c.html' target=_blank onclick=x()>a</a></p>",
        "<p><a href=\"https://paper.example/a/c.html\">a</a></p>"
    )]
    [InlineData(
        "<p><a href='mailto:a@b.example'>a</a> <a href='#x'>b</a> <a name=y>c</a></p>",
        "<p><a href=\"mailto:a@b.example\">a</a> b c</p>"
    )]
    [InlineData(
        "<p><a href='tel:+44 20 7946-0000'>a</a> <a href='tel:alert(1)'>b</a></p>",
        "<p><a href=\"tel:+44207946-0000\">a</a> b</p>"
    )]
    [InlineData("<p><a href='#n'>1</a> <a name=n></a>b</p>", "<p><a href=\"#note-1\">1</a> <a id=\"note-1\"></a>b</p>")]
    [InlineData("<a href='https://x.example/'><p>block</p></a>", "<p>block</p>")]
    [InlineData("<p dir=rtl lang=FA>متن</p>", "<p dir=\"rtl\" lang=\"fa\">متن</p>")]
    [InlineData(
        "<p>H<sub>2</sub>O <time datetime='2026-05-03'>3 May</time> <abbr title='World'>W</abbr></p>",
        "<p>H<sub>2</sub>O <time datetime=\"2026-05-03\">3 May</time> <abbr title=\"World\">W</abbr></p>"
    )]
    [InlineData("<p>a</p><hr><hr><p>b</p>", "<p>a</p>\n<hr>\n<p>b</p>")]
    [InlineData("<p>می\u200Cشود \u202Eabc</p>", "<p>می\u200Cشود abc</p>")]
    [InlineData("<nav>menu</nav><form>text<input value=x><button>b</button></form>", "<p>text</p>")]
    public void Markup_is_reduced_to_the_allowed_elements(string html, string body) => Assert.Equal(body, Clean(html));

    [Theory]
    [InlineData("<script>alert(1)</script>")]
    [InlineData("<p><a href=\"javascript:alert(1)\">x</a></p>")]
    [InlineData("<p><a href=\" jAvA&#10;script:alert(1)\">x</a></p>")]
    [InlineData("<p><a href=\"java\tscript:alert(1)\">x</a></p>")]
    [InlineData("<p><a href=\"vbscript:x\">x</a><a href=\"data:text/html,<script>alert(1)</script>\">y</a></p>")]
    [InlineData("<img src=x onerror=alert(1)>")]
    [InlineData("<svg onload=alert(1)><script>alert(1)</script></svg>")]
    [InlineData(
        "<math><mtext><table><mglyph><style><!--</style><img title=\"--&gt;&lt;img src=1 onerror=alert(1)&gt;\">"
    )]
    [InlineData("<noscript><p title=\"</noscript><img src=x onerror=alert(1)>\"></noscript>")]
    [InlineData("<form><math><mtext></form><form><mglyph><style></math><img src onerror=alert(1)>")]
    [InlineData("<p style=\"background:url(javascript:alert(1))\" onmouseover=alert(1)>x</p>")]
    [InlineData("<iframe srcdoc=\"<script>alert(1)</script>\"></iframe><object data=x></object><embed src=x>")]
    [InlineData("<textarea><p></textarea><img src=x onerror=alert(1)>")]
    [InlineData("<template><script>alert(1)</script></template>")]
    [InlineData("<p>x<a href='https://a.example/\" onclick=\"alert(1)'>y</a></p>")]
    [InlineData(
        "<base href=\"https://evil.example/\"><meta http-equiv=refresh content=\"0;url=javascript:alert(1)\"><link rel=stylesheet href=x>"
    )]
    public void Scripts_and_event_handlers_are_removed(string html)
    {
        var body = Clean(html);
        var tree = HtmlCleaner.Parse(body);
        Assert.True(tree.Ok);
        var elements = tree.Value.Body!.QuerySelectorAll("*");
        Assert.All(elements, element => Assert.Contains(element.LocalName, HtmlCleaner.AllowedElements));
        Assert.All(elements.SelectMany(element => element.Attributes), attribute =>
        {
            Assert.DoesNotContain("on", attribute.Name[..Math.Min(2, attribute.Name.Length)]);
            if (attribute.Name is "href" or "src")
                Assert.Matches("^(https?:|mailto:)", attribute.Value);
        });
        Assert.Equal(body, Clean(body));
    }

    [Theory]
    [InlineData("<div>")]
    [InlineData("<b>")]
    [InlineData("<ul><li>")]
    [InlineData("<table><tr><td>")]
    [InlineData("<div></x>")]
    [InlineData("<span><i></span>")]
    public void Markup_nested_thousands_deep_is_refused(string tags)
    {
        var result = HtmlCleaner.Clean(string.Concat(Enumerable.Repeat(tags, 6_000)) + "x", null);
        Assert.False(result.Ok);
        Assert.Contains("nested", result.Problem.Detail);
    }

    [Fact]
    public void Long_flat_markup_does_not_count_as_deeply_nested()
    {
        foreach (
            var tags in new[]
            {
                "<p>a",
                "<li>a",
                "<br>",
                "<div>a</div>",
                "<a name=x>",
                "<img src=x>",
                "<!-- <div> -->",
                "<script>'<div>'</script>",
            }
        )
            Assert.True(HtmlLimits.FindViolation(string.Concat(Enumerable.Repeat(tags, 10_000))) is null, tags);
    }

    [Theory]
    [InlineData("A &lt;b&gt;", "A <b>")]
    [InlineData("<b>Bold</b> &amp; brave", "Bold & brave")]
    [InlineData("<p>One.</p><p>Two.</p>", "One. Two.")]
    [InlineData("5 < 6", "5 < 6")]
    [InlineData("a<script>b</script>", "a")]
    [InlineData(" ", null)]
    public void HTML_is_converted_to_a_line_of_plain_text(string html, string? text) =>
        Assert.Equal(text, HtmlCleaner.ExtractText(html));
}
