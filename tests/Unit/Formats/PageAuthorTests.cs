using Broadsheet.Formats.Pages;
using Xunit;

namespace Broadsheet.Tests.Unit.Formats;

/// <summary>Authors of article pages, in the forms that common news systems, themes and papers use.</summary>
public sealed class PageAuthorTests
{
    private const string Headline = "Council votes to reopen the harbour";

    private static readonly string Text = string.Concat(
        Enumerable.Repeat(
            "<p>The harbour was built in 1880 by the province, and its cranes moved grain until the flood "
                + "came and the ships left it.</p>",
            16
        )
    );

    private static string ReadAuthors(string top = "", string head = "", string end = "", string beside = "")
    {
        var result = HtmlPageReader.Read(
            $"<!doctype html><html><head><title>{Headline} | The Paper</title>"
                + $"<meta property='og:site_name' content='The Paper'>{head}</head><body>"
                + $"<article><h1>{Headline}</h1>{top}<div class='entry-content'>{Text}{end}</div></article>{beside}"
                + "<footer>© The Paper</footer></body></html>",
            new Uri("https://paper.example/local/harbour.html")
        );
        Assert.True(result.Ok, result.Problem?.Detail);
        return string.Join("; ", result.Value.Bylines);
    }

    [Theory]
    [InlineData("""{"@type":"NewsArticle","author":{"@type":"Person","name":["Mara Velde","Jonas Eick"]}}""")]
    [InlineData(
        """
            [
              {"@type":"NewsArticle","author":[{"@type":"Person","@id":"#a","url":"/a"},"#b"]},
              {"@id":"#a","name":"Mara Velde"},
              {"@id":"#b","name":"Jonas Eick"}
            ]
            """
    )]
    [InlineData("""[{"@type":"NewsArticle"},{"@type":"WebPage","author":["Mara Velde","Jonas Eick"]}]""")]
    [InlineData(
        """
            {
              "@type":"NewsArticle",
              "author":{"@type":"Organization","name":"Northlight"},
              "creator":["Mara Velde","Jonas Eick"]
            }
            """
    )]
    [InlineData("""{"@type":"NewsArticle","author":{"@type":"Role","author":["Mara Velde","Jonas Eick"]}}""")]
    [InlineData("""{"@type":"Recipe","author":[{"name":"Mara Velde"},{"name":"Jonas Eick"}]}""")]
    public void Authors_are_read_from_all_forms_of_JSON_LD(string json) =>
        Assert.Equal(
            "Mara Velde; Jonas Eick",
            ReadAuthors(head: $"<script type='application/ld+json'>{json}</script>")
        );

    [Theory]
    [InlineData("<meta name='author' content='Mara Velde'><meta name='author' content='Jonas Eick'>")]
    [InlineData(
        "<meta name='citation_author' content='Velde, Mara'><meta name='citation_author' content='Eick, Jonas'>"
    )]
    [InlineData(
        "<meta property='article:author' content='https://people.example/mara'>"
            + "<meta name='dcterms.creator' content='Mara Velde; Jonas Eick'>"
    )]
    [InlineData(
        "<meta name='author' content='The Paper'><meta name='parsely-author' content='Mara Velde, Jonas Eick'>"
    )]
    [InlineData("<meta property='dc:title dc:creator' content='Mara Velde (text), Jonas Eick (photography)'>")]
    [InlineData(
        "<meta name='twitter:label2' content='Written by'>"
            + "<meta name='twitter:data2' content='Mara Velde and Jonas Eick'>"
    )]
    public void Authors_are_read_from_the_first_meta_elements_that_name_persons(string head) =>
        Assert.Equal("Mara Velde; Jonas Eick", ReadAuthors(head: head));

    [Theory]
    [InlineData("<p itemprop='author' itemscope><meta itemprop='name' content='Mara Velde'></p>")]
    [InlineData(
        "<div itemprop='author' itemscope><b itemprop='name'>Mara Velde</b>"
            + "<i itemprop='affiliation' itemscope itemtype='https://schema.org/Organization'>"
            + "<b itemprop='name'>Northlight</b></i></div>"
    )]
    [InlineData("<p property='author' typeof='Person'><span property='name'>Mara Velde</span></p>")]
    [InlineData("<div class='p-author h-card'><b class='p-name'>Mara Velde</b><i class='p-note'>Likes ships</i></div>")]
    [InlineData(
        "<div class='author'><a href='/u/m'>Mara Velde</a><a href='/f'>Follow</a><a href='/p'>Profile</a></div>"
    )]
    [InlineData("<div class='byline'>By <a href='/m'>Mara Velde</a><span>May 3, 2026</span></div>")]
    [InlineData("<p class='byline'>by Mara Velde - May 3, 2026 8:02 pm UTC</p>")]
    [InlineData("<div class='Byline_x1'><span>Mara Velde</span><span>Harbour reporter</span></div>")]
    [InlineData("<div class='author'><span>Mara</span> <span>Velde</span></div>")]
    [InlineData("<div class='field-author'><div>Author</div><div>Mara Velde</div></div>")]
    [InlineData("<aside class='meta'><p class='authors'>By:<br><a href='/mara'>Mara Velde</a></p></aside>")]
    public void A_marked_author_is_read_without_the_buttons_dates_and_roles_beside_the_name(string top) =>
        Assert.Equal("Mara Velde", ReadAuthors(top));

    [Theory]
    [InlineData("<p><span>3. Mai 2026</span> <span>Mara Velde</span> <span>4 Kommentare</span></p>")]
    [InlineData("<p>Von unserer Mitarbeiterin Mara Velde</p>")]
    [InlineData("<p>TEXT Mara Velde FOTOS Jonas Eick</p>")]
    [InlineData("<p>Text: Mara Velde / Foto: Jonas Eick</p>")]
    [InlineData("<p>By Mara Velde<br>Special to The Paper</p>")]
    [InlineData("<dl><dt>Author</dt><dd>Mara Velde</dd><dt>Date</dt><dd>3 May 2026</dd></dl>")]
    [InlineData("<p>Von Ma&shy;ra Vel&shy;de</p>")]
    public void A_byline_near_the_headline_is_read_in_all_common_forms(string top) =>
        Assert.Equal("Mara Velde", ReadAuthors(top));

    [Theory]
    [InlineData("<p>Eingestellt von Mara Velde um 12:05</p>")]
    [InlineData("<p>Publicado por Mara Velde en 12:05</p>")]
    [InlineData("<p>(Reporting by Mara Velde; Editing by Jonas Eick)</p>")]
    [InlineData("<p>Das Gespräch führte Mara Velde.</p>")]
    [InlineData("<p>– Mara Velde</p>")]
    public void An_author_below_a_long_text_is_found(string end) => Assert.Equal("Mara Velde", ReadAuthors(end: end));

    [Theory]
    [InlineData("Автор: Мария Иванова", "Мария Иванова")]
    [InlineData("Szerző: Kovács Anna", "Kovács Anna")]
    [InlineData("Kirjoittaja: Aino Laine", "Aino Laine")]
    [InlineData("लेखक: राम कुमार", "राम कुमार")]
    [InlineData("김민수 기자", "김민수")]
    [InlineData("文・山田太郎", "山田太郎")]
    public void Labels_of_authors_are_known_in_many_languages(string line, string name) =>
        Assert.Equal(name, ReadAuthors($"<p>{line}</p>"));

    [Fact]
    public void A_byline_in_the_text_is_preferred_to_the_account_that_saved_the_page() =>
        Assert.Equal(
            "Ida Holm",
            ReadAuthors(
                "<p>3 May 2026 by <a rel='author' href='/author/mara'>Mara Velde</a></p><div><p><b>By Ida Holm</b></p>"
                    + Text
                    + Text
                    + "</div>",
                "<meta name='author' content='Mara Velde'>"
            )
        );

    [Theory]
    [InlineData("<div style='display: none'><span class='author-menu'>Dismiss</span></div>", "")]
    [InlineData("<button class='authorFollow'>Unfollow</button>", "")]
    [InlineData("", "<meta name='author' content='Unknown author'>")]
    [InlineData("", "<meta name='author' content='Illustration: Northlight Pictures'>")]
    public void Buttons_placeholders_and_credits_are_no_authors(string top, string head) =>
        Assert.Empty(ReadAuthors(top, head));

    [Theory]
    [InlineData("Institut für Seefahrt", "Institut für Seefahrt")]
    [InlineData("Autor: Mara Velde", "Mara Velde")]
    [InlineData("Noa Author", "Noa Author")]
    public void A_name_in_the_metadata_stays_whole(string value, string name) =>
        Assert.Equal(name, ReadAuthors(head: $"<meta name='author' content='{value}'>"));

    [Theory]
    [InlineData(
        "<figure><img src='/p.jpg'><figcaption><b class='byline'>Jonas Eick / Agency</b></figcaption></figure>"
    )]
    [InlineData("<p>Foto: Jonas Eick</p>")]
    [InlineData("<p>Von Montag bis Freitag geöffnet</p>")]
    [InlineData("<ul><li><a href='/1'>A ship came in</a> <span class='byline'>By Jonas Eick</span></li></ul>")]
    [InlineData("<div class='comments'><p itemprop='comment'><b itemprop='author'>Jonas Eick</b> First!</p></div>")]
    [InlineData("<div class='review'><b itemprop='author'>Jonas Eick</b> gave five stars</div>")]
    [InlineData("""<script>var teasers=[{"author":"Jonas Eick"},{"author":"Ida Holm"}]</script>""")]
    public void Photographers_commenters_and_authors_of_other_articles_are_not_taken(string beside) =>
        Assert.Empty(ReadAuthors(beside: $"<section>{beside}</section>"));
}
