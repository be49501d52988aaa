using System.Text;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Pages;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Captions, quoted posts and other markup of pages.</summary>
public sealed class PageMarkupTests
{
    private const string Text = """
        <p>The council of Lowmere voted on Tuesday to reopen the old grain harbour, which has been closed since the flood of 1984, and the hall stood up.</p>
        <p>Work will begin in autumn and is expected to cost nine million crowns, a third of which the province will pay, if its own council agrees in June.</p>
        """;

    [Fact]
    public void The_next_article_below_the_first_is_another_one()
    {
        var body = Read(
            $"<div class=stream><h1 class=title>Harbour</h1>{Text}<h1 class=title>Otters are back</h1><p>A pair of otters has moved in below the third lock, and the lock keeper feeds them eels at noon.</p></div>"
        ).Body!;
        Assert.Contains("nine million", body, StringComparison.Ordinal);
        Assert.DoesNotContain("otters", body, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("<div><img src='b.jpg' width=900><div class='img_caption'>The barge Halder on Monday.</div></div>")]
    [InlineData(
        "<div><div><a href='b.jpg'><img src='b.jpg'></a></div><p class='caption'>The barge Halder on Monday.</p></div>"
    )]
    [InlineData("<img src='b.jpg'><figcaption>The barge Halder on Monday.</figcaption>")]
    public void A_caption_beside_its_picture_is_no_running_text(string picture) =>
        Assert.Contains(
            "<figcaption>The barge Halder on Monday.</figcaption></figure>",
            Read($"<article><h1>Harbour</h1>{Text}{picture}{Text}</article>").Body!,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("<div><img src='b.jpg'><p class='caption'>The barge. {0}</p></div>")]
    [InlineData("<img src='b.jpg'><p class='caption'>The barge.</p><p class='credit'>{0}</p>")]
    [InlineData("<figure><img src='b.jpg'><figcaption>The barge.<p class='credits'>{0}</p></figcaption></figure>")]
    [InlineData("<figure><img src='b.jpg'><p>The barge.</p><div class='copyright'>© {0}</div></figure>")]
    [InlineData("<figure><img src='b.jpg'><img src='c.jpg'><figcaption>The barge.</figcaption><p>{0}</p></figure>")]
    [InlineData("<p class='caption'>The barge. {0}</p>")]
    public void A_figure_keeps_its_words_and_links_also_if_its_picture_leads(string figure)
    {
        const string Link = "<a href=\"https://archive.example/7\">Town archive</a>";
        figure = figure.Replace("{0}", Link, StringComparison.Ordinal);
        foreach (var head in new[] { "", "<meta property='og:image' content='b.jpg'>" })
        {
            var body = Read($"<article><h1>Harbour</h1>{Text}{figure}{Text}</article>", head).Body;
            Assert.Contains("The barge.", body, StringComparison.Ordinal);
            Assert.Contains(Link, body, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_figure_that_the_lead_picture_has_whole_is_not_repeated_in_the_text()
    {
        var draft = Read($"<article>{Text}<figure><img src='b.jpg'><figcaption>The barge.</figcaption></figure>");
        Assert.Equal("The barge.", draft.Pictures[0].Caption);
        Assert.DoesNotContain("b.jpg", draft.Body, StringComparison.Ordinal);
    }

    [Fact]
    public void The_caption_of_a_table_is_no_caption_of_a_picture() =>
        Assert.Contains(
            ">Ships by month</caption>",
            Read(
                $"<article><h1>Harbour</h1>{Text}<table><caption class='table-caption'>Ships by month</caption>"
                    + $"<tr><th>March<th>April<tr><td>120<td>164</table>{Text}</article>"
            ).Body!,
            StringComparison.Ordinal
        );

    [Fact]
    public void A_paragraph_that_is_a_link_as_a_whole_belongs_to_the_text() =>
        Assert.Contains(
            "denied all of it",
            Read(
                $"<article><h1>Harbour</h1><div class='w'>{Text}</div><div><p><a href='/1'>The former "
                    + $"harbour master denied all of it in court on Friday, as before.</a></p></div>{Text}</article>"
            ).Body!,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(
        "<div class='social-embed'><blockquote class='twitter-tweet'><p>We had to learn to wait.</p>— Oda (@oda) <a href='https://twitter.com/oda/status/1'>May 3</a></blockquote></div>"
    )]
    [InlineData("<blockquote class='instagram-media'><p>We had to learn to wait.</p></blockquote>")]
    public void A_quoted_post_of_a_network_is_part_of_the_text(string post) =>
        Assert.Contains(
            "learn to wait",
            Read($"<article><h1>Harbour</h1>{Text}{post}{Text}</article>").Body!,
            StringComparison.Ordinal
        );

    [Fact]
    public void The_charset_of_the_meta_element_counts_and_not_that_of_a_script()
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var bytes = Encoding
            .GetEncoding("windows-1251")
            .GetBytes("<script>load({charset: 'iso-8859-2'})</script><meta charset='windows-1251'><p>Совет порта</p>");
        Assert.Contains("Совет порта", PageDecoder.Decode(bytes, null), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/* <![CDATA[ */ {0} /* ]]> */")]
    [InlineData("//<![CDATA[\n{0}\n//]]>")]
    [InlineData("<!-- {0} -->")]
    [InlineData("{0};")]
    public void JSON_LD_is_read_in_whatever_it_is_wrapped(string wrapper)
    {
        const string Json =
            "{\"@type\":\"NewsArticle\",\"headline\":\"Harbour\",\"description\":\"It\\'s\topen\nnow\",\"author\":{\"@type\":\"Person\",\"name\":\"Mara Velde\"}}";
        var script =
            $"<script type='application/ld+json'>{wrapper.Replace("{0}", Json, StringComparison.Ordinal)}</script>";
        Assert.Equal(["Mara Velde"], Read($"<article><h1>Harbour</h1>{Text}</article>", script).Bylines);
    }

    private static ArticleDraft Read(string body, string head = "")
    {
        var result = HtmlPageReader.Read(
            $"<!doctype html><html><head><title>Harbour</title>{head}</head><body>{body}</body></html>",
            new Uri("https://paper.example/harbour.html")
        );
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }
}
