using System.Globalization;
using System.Text;
using Broadsheet.Formats.Articles;
using Broadsheet.Formats.Pages;
using Broadsheet.Text.Html;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>The text of an article's web page is found, whatever the template is called.</summary>
public sealed class ArticleExtractorTests
{
    private const string Text = """
        <p>The council of Lowmere voted on Tuesday to reopen the old grain harbour, which has been closed since the flood of 1984, and the hall stood up.</p>
        <p>“We had to learn to wait,” said the harbour master, Oda Finnmark, after the vote in the town hall, where nobody had expected it, least of all she.</p>
        <p>Work will begin in autumn and is expected to cost nine million crowns, a third of which the province will pay, if its own council agrees in June.</p>
        <p>The first ship is to be the grain barge Halder, which has lain in the mud of the upper Selm for forty years and was towed free on Monday.</p>
        """;

    private static readonly Uri Address = new("https://paper.example/2026/05/03/harbour.html");

    private static ArticleDraft Read(
        string body,
        string head = "<title>Council votes to reopen the grain harbour</title>"
    ) => Read(Encoding.UTF8.GetBytes($"<!doctype html><html><head>{head}</head><body>{body}</body></html>"), null);

    private static ArticleDraft Read(byte[] page, string? contentType)
    {
        var result = HtmlPageReader.Read(page, contentType, Address);
        Assert.True(result.Ok, result.Problem?.Detail);
        return result.Value;
    }

    [Fact]
    public void The_linked_headings_of_a_list_stay()
    {
        var paragraphs = Text.Split('\n');
        var list = Enumerable
            .Range(0, 4)
            .Select(at => $"<h2>{at + 1}. <a href='https://b.example/{at}'>Boat called {at}</a></h2>{paragraphs[at]}");
        var body = Read($"<article><h1>Harbour</h1>{string.Concat(list)}</article>").Body!;
        Assert.All(Enumerable.Range(0, 4), at => Assert.Contains($"Boat called {at}", body));
    }

    [Theory]
    [InlineData("<dl><dt>Barge</dt><dd>A flat boat for goods.</dd></dl>", "Barge")]
    [InlineData("<p><strong>And now?</strong></p><p>Now I sleep.</p>", "And now?")]
    [InlineData(
        "<blockquote class='twitter-tweet'><p>x</p>— R <a href='https://x.com/r/status/1'>May 3, 2026</a></blockquote>",
        "https://x.com/r/status/1"
    )]
    public void Short_lines_that_belong_to_the_text_stay_at_its_end(string end, string words) =>
        Assert.Contains(words, Read($"<article><h1>Harbour</h1>{Text}{end}</article>").Body!);

    [Fact]
    public void The_title_of_a_drawing_is_no_text()
    {
        const string Link = "<a href='/l'>the list<svg><title>Opens outside</title></svg></a>";
        var body = Read(
            $"<article><h1>Harbour</h1>{Text}<p>See {Link} of ships that have come to Lowmere.</p></article>"
        ).Body!;
        Assert.Contains("See the list of ships", HtmlCleaner.Clean(body, null).Value!.Text);
    }

    [Fact]
    public void A_sentence_about_the_author_names_nobody() =>
        Assert.Empty(
            Read(
                $"<h1>Harbour</h1>{Text}<p class='author-bio'>Ida Holm writes about rivers and lives on one.</p>"
            ).Bylines
        );

    [Fact]
    public void The_text_of_a_declared_shadow_root_is_read() =>
        Assert.Contains(
            "grain barge Halder",
            Read($"<x-story><template shadowrootmode='open'><article>{Text}</article></template></x-story>").Body
        );

    [Theory]
    [InlineData("<div class='share-buttons'>Send this to a friend by mail or by carrier pigeon</div>", "pigeon")]
    [InlineData(
        "<section id='comments'><p>I was there, and I can tell you that nobody stood up at all, not even the mayor.</p></section>",
        "not even the mayor"
    )]
    [InlineData("<div class='c-newsletterBox'>Our letter of the morning, every day at six.</div>", "every day at six")]
    [InlineData(
        "<ul class='x1'><li><a href='/a'>Another harbour</a></li><li><a href='/b'>A third harbour</a></li></ul>",
        "Another harbour"
    )]
    [InlineData("<div><h3>Related articles</h3><p>Ships that never sailed</p></div>", "never sailed")]
    [InlineData("<div><h3>Das könnte Sie auch interessieren</h3><p>Schiffe ohne Hafen</p></div>", "ohne Hafen")]
    [InlineData("<div style='display: none'>Shown to nobody at any time, whatever they do.</div>", "Shown to nobody")]
    [InlineData(
        "<p>Nine million <span class='sr-only'>for ears alone</span> crowns are a lot of money for a town of this size.</p>",
        "for ears alone"
    )]
    [InlineData(
        "<aside>In other news, a bridge was opened in another town on the same day.</aside>",
        "a bridge was opened"
    )]
    [InlineData("<script>var leaked = 'this is a script';</script>", "this is a script")]
    [InlineData("<p><a href='javascript:history.back()'>Zurück</a></p>", "Zurück")]
    [InlineData(
        "<div class='wp-block-lowmere-newsletter'><p>Every morning at six we write to you about boats.</p></div>",
        "every morning at six"
    )]
    public void Boilerplate_beside_the_article_text_is_left_out(string beside, string words)
    {
        var body = Read(
            $"<main><h1>Council votes to reopen the grain harbour</h1><div class='article-body'>{Text}{beside}</div></main>"
        ).Body;
        Assert.Contains("grain barge Halder", body);
        Assert.DoesNotContain(words, body, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("<div class='ArticleBody_root__x7a'>", "</div>")]
    [InlineData("<div itemprop='articleBody'>", "</div>")]
    [InlineData("<article class='post hentry tag-comments category-newsletter'>", "</article>")]
    [InlineData("<section class='post hentry harbour-comments'>", "</section>")]
    [InlineData(
        "<p>It has rained for nine days in Lowmere, and the forecast has nothing but rain for the coming week.</p>"
            + "<div class='modal popup'><h1>Council votes to reopen the grain harbour</h1>",
        "</div>"
    )]
    [InlineData("<div class='has-sidebar'><div class='xyz'>", "</div></div>")]
    [InlineData("<table><tr><td>", "</td></tr></table>")]
    [InlineData("<form id='aspnetForm'>", "</form>")]
    [InlineData("<div class='field field--label-hidden'>", "</div>")]
    public void The_article_text_is_found_whatever_its_element_is_called(string open, string close)
    {
        var body = Read(
            $"<div class='nav'><a href='/'>Home</a></div>{open}{Text}{close}<div class='footer'>© Paper of Lowmere</div>"
        ).Body;
        Assert.Contains("which has been closed since the flood", body);
        Assert.Contains("grain barge Halder", body);
        Assert.DoesNotContain("Paper of Lowmere", body);
    }

    [Fact]
    public void An_opening_paragraph_above_the_body_belongs_to_it_but_the_headline_does_not()
    {
        var body = Read(
            $"<article><header><h1>Council votes to reopen the grain harbour</h1><p class='lead'>After forty years of mud the ships may come back</p><p class='byline'>By Mara Velde</p></header><div class='article-body'>{Text}</div></article>"
        ).Body!;
        Assert.InRange(
            body.IndexOf("After forty years of mud", StringComparison.Ordinal),
            0,
            body.IndexOf("The council of Lowmere", StringComparison.Ordinal)
        );
        Assert.DoesNotContain("votes to reopen the grain harbour<", body);
        Assert.DoesNotContain("Mara Velde", body);
    }

    [Fact]
    public void An_opening_paragraph_in_the_header_of_the_page_belongs_to_the_text() =>
        Assert.Contains(
            "After forty years of mud",
            Read(
                "<header><h1>Council votes to reopen the grain harbour</h1>"
                    + "<p>After forty years of mud the ships may come back to the town.</p></header>"
                    + $"<div><div class='article-body'>{Text}</div></div>"
            ).Body
        );

    [Fact]
    public void A_text_that_only_a_script_shows_is_read_from_the_metadata()
    {
        var text = string.Concat(Enumerable.Repeat("The barge Halder was towed free on Monday. ", 40));
        var body = Read(
            "<h1>Council votes to reopen the grain harbour</h1><div class='about'>"
                + "<p>Mara Velde has written about boats for nine years, and she owns none.</p></div>",
            $$"""<script type="application/ld+json">{"@type":"NewsArticle","articleBody":"{{text}}"}</script>"""
        ).Body;
        Assert.Contains("towed free on Monday", body);
        Assert.DoesNotContain("owns none", body);
    }

    [Theory]
    [InlineData(
        "<h1>Council votes to reopen the grain harbour</h1>",
        "<title>Harbour - Paper</title><meta property='og:title' content='Harbour reopens, council says'>",
        "Council votes to reopen the grain harbour"
    )]
    [InlineData(
        "<h1><span>Lowmere</span> Council votes to reopen the harbour</h1>",
        "<title>Council votes to reopen the harbour | Paper</title>",
        "Council votes to reopen the harbour"
    )]
    [InlineData(
        "<h1>Paper of Lowmere</h1><h2>Council votes to reopen the harbour</h2>",
        "<title>Council votes to reopen the harbour - Paper of Lowmere</title>",
        "Council votes to reopen the harbour"
    )]
    [InlineData(
        "",
        "<title>Council votes to reopen the harbour | Paper</title><meta property='og:site_name' content='Paper'>",
        "Council votes to reopen the harbour"
    )]
    public void The_visible_headline_is_preferred_to_the_page_title(string top, string head, string headline) =>
        Assert.Equal(headline, Read($"{top}<div class='article-body'>{Text}</div>", head).Headline);

    [Theory]
    [InlineData("<p>3. Mai 2026, 14:05 Uhr</p>", "2026-05-03")]
    [InlineData("<span class='entry-date'>May 2, 2026</span>", "2026-05-02")]
    [InlineData("<time datetime='2026-05-01T10:00:00+02:00'>on Friday</time>", "2026-05-01")]
    [InlineData("", "2026-05-03")]
    public void The_publication_date_is_read_from_the_small_print_or_the_address(string print, string day)
    {
        var draft = Read(
            $"<h1>Council votes to reopen the grain harbour</h1>{print}<div class='article-body'>{Text}</div>"
        );
        Assert.Equal(day, draft.FirstPublished?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
    }

    [Fact]
    public void An_author_defined_elsewhere_in_JSON_LD_is_found()
    {
        var draft = Read(
            $"<h1>Council votes to reopen the grain harbour</h1><div class='article-body'>{Text}</div>",
            """
            <script type="application/ld+json">{"@graph":[{"@type":"NewsArticle","headline":"x","author":{"@id":"#p1"}},{"@type":"Person","@id":"#p1","name":"Mara Velde"},
            {"@type":"VideoObject","name":"The vote","contentUrl":"/v.mp4","thumbnailUrl":"/v.jpg"}]}</script>
            """
        );
        Assert.Equal(["Mara Velde"], draft.Bylines);
        Assert.Equal(("https://paper.example/v.mp4", "The vote"), (draft.Videos[0].Address, draft.Videos[0].Title));
    }

    [Fact]
    public void An_author_whose_name_is_in_parts_is_found() =>
        Assert.Equal(
            ["Mara van Velde"],
            Read(
                $"<h1>Council votes to reopen the grain harbour</h1><div class='article-body'>{Text}</div>",
                """
                <script type="application/ld+json">{"@type":"NewsArticle","headline":"x",
                "author":{"@type":"Person","givenName":"Mara","additionalName":null,"familyName":"van Velde"}}</script>
                """
            ).Bylines
        );

    [Theory]
    [InlineData("windows-1251", "text/html; charset=windows-1251", "", "Совет порта")]
    [InlineData("iso-8859-2", null, "<meta charset='iso-8859-2'>", "Žluťoučký kůň")]
    [InlineData(
        "shift_jis",
        null,
        "<meta http-equiv='Content-Type' content='text/html; charset=Shift_JIS'>",
        "港の評議会"
    )]
    [InlineData("utf-8", "text/html; charset=iso-8859-1", "", "Rådet på øya")]
    [InlineData("windows-1252", null, "", "Café à Nîmes")]
    [InlineData("utf-16", "text/html; charset=utf-16", "", "Conseil")]
    public void The_page_encoding_is_detected_from_its_bytes_and_declarations(
        string encoding,
        string? contentType,
        string meta,
        string words
    )
    {
        Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);
        var page = Encoding
            .GetEncoding(encoding)
            .GetBytes(
                $"<html><head>{meta}<title>{words}</title></head><body><h1>{words}</h1><article><p>{words}, {words}, {words}, {words}, {words}, {words}, {words}.</p></article></body></html>"
            );
        Assert.Equal(words, Read(page, contentType).Headline);
    }

    public static TheoryData<string, string> HostilePages =>
        new()
        {
            { string.Concat(Enumerable.Repeat("<div>", 10_000)) + "x", "nested" },
            { string.Concat(Enumerable.Repeat("<b><i>", 10_000)) + "x", "nested" },
            { "<p " + string.Concat(Enumerable.Range(0, 400_000).Select(at => $"a{at}=1 ")) + ">x</p>", "attributes" },
            { string.Concat(Enumerable.Repeat("<p>x</p>", 200_000)), "tags" },
            { new string('x', HtmlPageReader.MaxBytes + 1), "at most" },
            { string.Concat(Enumerable.Repeat("<a", 200_000)), "article text" },
            { string.Concat(Enumerable.Repeat("<a", 200_000)) + ">", "article text" },
        };

    [Theory, MemberData(nameof(HostilePages))]
    public void A_hostile_page_is_refused_with_a_reason(string body, string word)
    {
        var result = HtmlPageReader.Read(
            Encoding.UTF8.GetBytes("<html><head><title>Title</title></head><body>" + body),
            null,
            Address
        );
        Assert.False(result.Ok);
        Assert.Contains(word, result.Problem.Detail);
    }

    [Theory]
    [InlineData(
        "<p>And so it went on, day after day, with nobody to end it, and no end in sight for anybody at all.</p>"
    )]
    [InlineData("<li class='c{0}'><a href='/{0}'>Link</a> and text, of which there is no end.</li>")]
    [InlineData("<h2>{0}</h2>")]
    [InlineData("<div class='date meta{0}'>x</div>")]
    [InlineData(
        "<article class='post'><p>Some prose, which is read and is quite long enough to be taken for prose.</p></article>"
    )]
    public void A_page_with_four_thousand_elements_of_any_kind_is_read(string part)
    {
        var page = new StringBuilder("<html><head><title>Title of it all</title></head><body><h1>Title of it all</h1>");
        for (var at = 0; at < 4_000; at++)
            page.AppendFormat(CultureInfo.InvariantCulture, part, at);
        var result = HtmlPageReader.Read(Encoding.UTF8.GetBytes(page.ToString()), null, Address);
        Assert.True(
            result.Ok
                ? result.Value.Headline == "Title of it all"
                : result.Problem.Detail.Contains("article text", StringComparison.Ordinal)
        );
    }
}
