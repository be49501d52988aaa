using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Readers get the final text of a word processor's HTML, and the sender learns what was left out.</summary>
public sealed class WordProcessorTests
{
    private const string Gap = "<span style='font:7.0pt \"Times New Roman\"'>&nbsp;&nbsp; </span>";

    [Theory]
    [InlineData("1 · a|2 o b|2 o c|1 · d", "<ul><li>a<ul><li>b</li><li>c</li></ul></li><li>d</li></ul>")]
    [InlineData("1 1. a|2 a) b|1 2. c", "<ol><li>a<ol type=\"a\"><li>b</li></ol></li><li>c</li></ol>")]
    [InlineData("1 4. a|2 4.1 b|1 1. c", "<ol start=\"4\"><li>a<ol><li>b</li></ol></li></ol><ol><li>c</li></ol>")]
    [InlineData("1 h. a|1 i. b", "<ol start=\"8\" type=\"a\"><li>a</li><li>b</li></ol>")]
    [InlineData("1 I. a|1 II. b|1 - c", "<ol type=\"I\"><li>a</li><li>b</li></ol><ul><li>c</li></ul>")]
    [InlineData("1 §12 a", "<p>§12&nbsp;&nbsp; a</p>")]
    public void List_paragraphs_of_Word_become_lists(string items, string expected)
    {
        var paragraphs = items
            .Split('|')
            .Select(item => item.Split(' '))
            .Select(item =>
                $"<p class=MsoListParagraph style='mso-list:\nl3 level{item[0]} lfo2'><![if !supportLists]>"
                + $"<span style='mso-list:Ignore'>{item[1]}{Gap}</span><![endif]>{item[2]}<o:p></o:p></p>\n"
            );
        Assert.Equal(expected, CleanHtml(string.Concat(paragraphs)));
    }

    [Theory]
    [InlineData(
        "<p class=MsoListParagraph><span>·"
            + Gap
            + "</span>a</p><p class=MsoListParagraph style='margin-left:1.0in'>1."
            + Gap
            + "b</p>"
            + "<p>c</p><p class=MsoListParagraph>·"
            + Gap
            + "d</p>",
        "<ul><li>a<ol><li>b</li></ol></li></ul><p>c</p><ul><li>d</li></ul>"
    )]
    [InlineData(
        "<div><ol start=1><li data-listid=2 data-aria-level=1><p>a</p></li></ol></div>"
            + "<div><ul><li data-listid=2 data-aria-level=2><p>b</p></li></ul></div>"
            + "<div><ol start=2><li data-listid=2 data-aria-level=1><p>c</p></li></ol></div>",
        "<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>"
    )]
    [InlineData(
        "<ol class='c1 lst-kix_q-0' start=1><li>a</ol><ul class=lst-kix_q-1><li>b</ul>"
            + "<ol class=lst-kix_q-0 start=2><li>c</ol>",
        "<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>"
    )]
    [InlineData("<ol><li>a</li><ul><li>b</li></ul><li>c</li></ol>", "<ol><li>a<ul><li>b</li></ul></li><li>c</li></ol>")]
    public void Flat_lists_are_nested_and_joined(string html, string expected) =>
        Assert.Equal(expected, CleanHtml(html));

    [Theory]
    [InlineData(
        "<b style='font-weight:normal' id=docs-internal-guid-1><span style='font-weight:400'>a </span>"
            + "<span style='font-weight:700;font-style:italic'>b</span></b>",
        "<p>a <strong><em>b</em></strong></p>"
    )]
    [InlineData(
        "<style>@import url(x);.c1{font-weight:700}span.s2, .c9{text-decoration:line-through}</style>"
            + "<p><span class='c0 c1'>a</span> <span class=s2>b</span></p>",
        "<p><strong>a</strong> <s>b</s></p>"
    )]
    [InlineData("<p style='font: italic 12px Times'>a <i>b</i></p>", "<p><em>a <em>b</em></em></p>")]
    [InlineData(
        "<ul><li style='font-weight:700'><p><span style='font-weight:700'>a</span> b</p></ul>",
        "<ul><li><strong>a</strong> b</li></ul>"
    )]
    [InlineData(
        "<p>a<span style='font-weight:bold;text-decoration:line-through'> b</span></p>",
        "<p>a <s><strong>b</strong></s></p>"
    )]
    public void Emphasis_in_styles_is_kept(string html, string expected) => Assert.Equal(expected, CleanHtml(html));

    [Theory]
    [InlineData(
        "<p>Text<span class=MsoCommentReference><a class=msocomanchor href='#_msocom_1'>[AB1]</a></span>.</p>"
            + "<div style='mso-element:comment-list'><hr><div style='mso-element:comment'><p>Secret</p></div>"
            + "<div style='mso-element:comment'><p>Secret</p></div></div>",
        "2 comments of a word processor were"
    )]
    [InlineData(
        "<p>Text<a href='#_msocom_1'>[AB1]</a>.</p><p class=x_MsoCommentText>Secret</p>",
        "1 comment of a word processor was"
    )]
    [InlineData(
        "<p>Text<sup><a href='#cmnt1' id=cmnt_ref1>[a]</a></sup>.</p>"
            + "<div><p><a href='#cmnt_ref1' id=cmnt1>[a]</a>Secret</p><p>More</p></div>",
        "1 comment of a word processor was"
    )]
    [InlineData(
        "<meta name=generator content='LibreOffice 25.2'><p>Text<!-- Secret -->.</p>",
        "1 comment of a word processor was"
    )]
    [InlineData(
        "<p><del cite='mailto:Ada'>Secret</del><ins cite='mailto:Ada'>Text</ins>.</p>",
        "1 passage deleted with tracked changes was"
    )]
    [InlineData(
        "<p>Text.<span class='TextRun TrackChangeTextDeletion'>Secret</span></p>",
        "1 passage deleted with tracked changes was"
    )]
    [InlineData(
        "<meta name=generator content='LibreOffice 25.2'><p><del>Secret</del><ins>Text</ins>.</p>",
        "1 passage deleted with tracked changes was"
    )]
    [InlineData(
        "<p>Text.</p><p class=MsoListParagraph>·" + Gap + "<span class=msoDel>Secret</span></p>",
        "1 passage deleted with tracked changes was"
    )]
    [InlineData("<p>Text.<span style='display:none;mso-hide:all'>Secret</span></p>", "1 passage of hidden text was")]
    [InlineData(
        "<style>span.Hid{display:none;mso-hide:all}</style><p>Text.<span class=Hid>Secret</span></p>",
        "1 passage of hidden text was"
    )]
    public void Comments_and_tracked_deletions_are_counted_and_not_published(string html, string change)
    {
        Assert.Equal("<p>Text.</p>", CleanHtml(html));
        Assert.Equal([change + " left out."], Clean(html).Changes);
    }

    [Theory]
    [InlineData("<p class=MsoNormal><del datetime=2026-05-04>9</del> <s>8</s> 7</p>", "<p><del>9</del> <s>8</s> 7</p>")]
    [InlineData("<p class=MsoCommentText><span class=MsoCommentReference>a</span> b</p>", "<p>a b</p>")]
    [InlineData("<p><a href='#cmnt1'>a</a> <span class=comment>b</span><!-- c --></p>", "<p>a b</p>")]
    [InlineData("<p style='mso-hide:all'>a</p>", "<p>a</p>")]
    [InlineData("<style>span.Hid{display:none;mso-hide:all}</style><p class=Hid>a</p>", "<p>a</p>")]
    [InlineData("<p class=MsoListParagraph>1. FC Kiel won.</p>", "<p>1. FC Kiel won.</p>")]
    [InlineData(
        "<p class=MsoNormal style='mso-list:none'><b>A</b>&nbsp;&nbsp;<i>b</i></p>",
        "<p><strong>A</strong>&nbsp;&nbsp;<em>b</em></p>"
    )]
    [InlineData(
        "<p><span style='mso-bidi-font-weight:bold'>a</span> <b style='mso-bidi-font-weight:normal'>b</b></p>",
        "<p>a <strong>b</strong></p>"
    )]
    [InlineData("<style>@media print{.a{font-weight:700}}</style><p class=a>a</p>", "<p>a</p>")]
    [InlineData("<h2><span style='font-weight:700'>a</span></h2>", "<h2>a</h2>")]
    [InlineData("<p style='font-weight:700'><span style='font-weight:400'>a</span></p>", "<p>a</p>")]
    [InlineData("<p>a<img src='data:image/gif;base64,R0lG'><iframe src='about:blank'></iframe></p>", "<p>a</p>")]
    [InlineData(
        "<p>a<img src='file:///x.png' width=1><iframe src='https://ads.example/' hidden></iframe></p>",
        "<p>a</p>"
    )]
    public void Similar_markup_is_published_as_it_was_sent(string html, string expected)
    {
        Assert.Equal(expected, CleanHtml(html));
        Assert.Empty(Clean(html).Changes);
    }

    [Theory]
    [InlineData("<img alt=Map src='data:image/png;base64,AAAA'>", "The picture “Map” was left out: it is pasted")]
    [InlineData("<img src='file:///C:/Temp/clip_image002.png'>", "The picture “clip_image002.png” was left out")]
    [InlineData("<figure><img src='blob:https://a.example/7'></figure>", "The picture “7” was left out")]
    [InlineData(
        "<iframe title=Poll srcdoc='<p>Vote</p>'></iframe>",
        "The embedded frame or player “Poll” was left out"
    )]
    [InlineData(
        "<iframe src='https://a.example/ads/7'></iframe>",
        "The embedded frame or player “https://a.example/ads/7”"
    )]
    public void Pictures_and_frames_that_cannot_be_kept_are_named(string html, string change) =>
        Assert.StartsWith(change, Assert.Single(Clean(html).Changes));

    [Fact]
    public void The_text_for_an_id_is_that_of_the_markup_as_it_was_sent() =>
        Assert.Equal(
            "·a old new",
            HtmlCleaner
                .Clean(
                    "<p style='mso-list:l0 level1'><span style='mso-list:Ignore'>·</span>a "
                        + "<span class=msoDel>old</span>"
                        + "<span style='font-weight:700'> new</span></p>",
                    null,
                    needsId: true
                )
                .Value!.ForId!.Text
        );

    private static CleanBody Clean(string html) => HtmlCleaner.Clean(html, null).Value!;

    private static string CleanHtml(string html) => Clean(html).Html.Replace("\n", "");
}
