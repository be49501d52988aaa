using Broadsheet.Formats.Archives;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>Classic text, shortcodes and blocks become HTML that survives the sanitiser.</summary>
public sealed class WordPressBodyTests
{
    private const string Dune = "<figure><img src=\"dune.jpg\" alt=\"Sand\"><figcaption>The dune</figcaption></figure>";
    private const string Pier = "<figure><img src=\"pier.jpg\" alt=\"\"></figure>";

    [Theory]
    [InlineData("One\ntwo\r\n\r\nThree", "<p>One<br>two</p><p>Three</p>")]
    [InlineData("One<br />\ntwo\n\n<p>Three</p>\nFour\n\nFive", "<p>One<br>two</p><p>Three</p><p>Four</p><p>Five</p>")]
    [InlineData("<ul>\n<li>a</li>\n\n<li>b</li>\n</ul>", "<ul><li>a</li><li>b</li></ul>")]
    [InlineData("<pre>a\n\nb</pre>", "<pre>a\n\nb</pre>")]
    [InlineData("One<!--more-->Two<!--nextpage-->1 < 2", "<p>One</p><p>Two</p><p>1 &lt; 2</p>")]
    [InlineData("<!-- wp:paragraph -->\n<p>One\ntwo</p>\n<!-- /wp:paragraph -->", "<p>One two</p>")]
    [InlineData(
        "A\nhttps://a.example/v\nB",
        "<p>A</p><p><a href=\"https://a.example/v\">https://a.example/v</a></p><p>B</p>"
    )]
    [InlineData("[embed]https://a.example/v[/embed]", "<p><a href=\"https://a.example/v\">https://a.example/v</a></p>")]
    [InlineData("[youtube=https://a.example/v]", "<p><a href=\"https://a.example/v\">https://a.example/v</a></p>")]
    [InlineData("[gallery]", Pier + Dune)]
    [InlineData("[gallery ids=\"7, 8\"]", Dune + Pier)]
    [InlineData("[gallery exclude=8]", Dune)]
    [InlineData("[vc_single_image image=\"7\"]", Dune)]
    [InlineData($"[caption width=\"9\"]<img src=\"{Uploads}dune-300x200.jpg\" /> The dune[/caption]", Dune)]
    [InlineData($"[caption caption=\"The dune\"]<img src=\"{Uploads}dune.jpg?w=300\">[/caption]", Dune)]
    [InlineData("[row][col]a[/col][col]b[/col][/row]", "<p>a</p><p>b</p>")]
    [InlineData("[dropcap]T[/dropcap]ide", "<p>Tide</p>")]
    [InlineData("[toggle title=\"Why?\"]So.[/toggle]", "<details><summary>Why?</summary><p>So.</p></details>")]
    [InlineData("[code]<b>\n\na[i][/code]", "<pre>&lt;b&gt;\n\na[i]</pre>")]
    [InlineData("High[mfn]At noon.[/mfn]", "<p>High (At noon.)</p>")]
    [InlineData(
        $$"""<!-- wp:cover {"url":"{{Uploads}}dune.jpg"} --><p>Hi</p><!-- /wp:cover -->""",
        "<figure><img src=\"dune.jpg\" alt=\"Sand\"></figure><p>Hi</p>"
    )]
    [InlineData("Write [[gallery]].", "<p>Write [gallery].</p>")]
    public void Markup_is_converted(string content, string expected)
    {
        var post = Read(content);
        Assert.Equal(expected, post.Clean());
        Assert.Null(post.Reason);
        Assert.Empty(post.Notes);
    }

    [Theory]
    [InlineData("It were [sic] fair, [the judges] said [1] […].")]
    [InlineData("The [video assistant referee] saw the [video] in the [gallery] with [audio].")]
    [InlineData("[Laughter]")]
    [InlineData("[inaudible]")]
    [InlineData("[Video]")]
    [InlineData("It holds [where n=30] and [p=0.05] for a[i_max] [and/or] b.")]
    [InlineData("See https://a.example/v for more.")]
    public void Prose_stays(string text) => Assert.Equal($"<p>{text}</p>", Read(text).Clean());

    [Theory]
    [InlineData("[poll id=\"4\"]", "[poll id=\"4\"]")]
    [InlineData("[related_posts]", "[related_posts]")]
    [InlineData("[gallery ids=\"99\"]", "attachment 99")]
    [InlineData("<!-- wp:acme/weather {\"town\":\"x\"} /-->", "acme/weather")]
    [InlineData("<!-- wp:block {\"ref\":99} /-->", "reusable block 99")]
    [InlineData("<script src=\"https://a.example/chart.js\"></script>", "script")]
    public void Markup_that_cannot_move_is_reported(string content, string words)
    {
        var post = Read("Text.\n\n" + content);
        Assert.Equal("<p>Text.</p>", post.Clean());
        Assert.Contains(words, Assert.Single(post.Notes, note => note.IsLoss).Text);
    }

    [Theory]
    [InlineData("[claim id=\"1\" text=\"The tide is higher than ever.\"]")]
    [InlineData("""<!-- wp:acf/claim {"id":"1","data":{"text":"The tide is higher than ever."}} /-->""")]
    public void Sentences_in_unknown_settings_are_kept_for_editors(string content) =>
        Assert.Equal("<div>The tide is higher than ever.</div>\n", Read(content).WithheldHtml);

    [Fact]
    public void A_posts_own_text_replaces_that_of_a_reusable_block()
    {
        const string Block = """<!-- wp:paragraph {"metadata":{"name":"a"}} --><p>Sample</p><!-- /wp:paragraph -->""";
        var post = Item(
            1,
            """<!-- wp:block {"ref":2,"content":{"a":{"content":"Own"}}} /--><!-- wp:block {"ref":2} /-->"""
        );
        Assert.Equal(
            "<p>Own</p><p>Sample</p>",
            ReadPost(Wxr(post, Item(2, Block, Wp("post_type", "wp_block")))).Clean()
        );
    }

    [Fact]
    public void Videos_and_audio_get_players_in_their_place()
    {
        var post = Read(
            $"[video mp4=\"{Uploads}gale.mp4\" poster=\"{Uploads}pier.jpg\"][/video]\n\n[playlist ids=\"9\"]\n\n"
                + $"<!-- wp:audio --><figure><audio src=\"{Uploads}horn.mp3\"></audio>"
                + "<figcaption>Fog</figcaption></figure><!-- /wp:audio -->"
        );
        var video = Assert.Single(post.Draft.Videos);
        Assert.Equal(
            (Uploads + "gale.mp4", "video/mp4", Uploads + "pier.jpg"),
            (video.Address, video.Type, video.Poster)
        );
        Assert.Equal([Uploads + "bell.mp3", Uploads + "horn.mp3"], post.Draft.Audio.Select(file => file.Address));
        Assert.EndsWith("<p><a href=\"horn.mp3\">▶ horn.mp3</a></p><p>Fog</p>", post.Clean());
    }

    [Fact]
    public void Reusable_blocks_footnotes_and_files_are_written()
    {
        const string Reference = "<!-- wp:block {\"ref\":2} /-->";
        var post = ReadPost(
            Wxr(
                Item(
                    1,
                    $"<p>A<sup><a href=\"#n\" id=\"n-link\">1</a></sup></p>{Reference}<!-- wp:block {{\"ref\":3}} /-->"
                        + "<!-- wp:file --><div><a href=\"/a.pdf\">Plan</a>"
                        + "<a href=\"/a.pdf\" class=\"wp-block-file__button\">Download</a></div><!-- /wp:file -->",
                    Meta("footnotes", """[{"id":"n","content":"Source."}]""")
                ),
                Item(2, "<p>Tips</p>" + Reference, Wp("post_type", "wp_block")),
                Item(3, "<p>Closed</p>", Wp("post_type", "wp_block") + Wp("status", "draft"))
            )
        );
        Assert.Contains($"<p>Tips</p><p><a href=\"{Home}/a.pdf\">Plan</a></p><hr>", post.Clean());
        Assert.Contains("<a href=\"#note-1\" id=\"note-2\">1</a>", post.Clean());
        Assert.Contains("<li><a id=\"note-1\"></a>Source.", post.Clean());
        Assert.DoesNotContain("Closed", post.Draft.Body);
        Assert.Contains("Closed", post.WithheldHtml);
    }

    [Theory]
    [InlineData(Uploads + "pier-scaled.jpg", "pier.jpg")]
    [InlineData(Uploads + "pier-1024x576.jpg", "pier.jpg")]
    [InlineData("https://i0.wp.com/tide.example/wp-content/uploads/dune-9x9.jpg?ssl=1", "dune.jpg")]
    [InlineData(Uploads + "dune-800x600.jpg", "dune-800x600.jpg")]
    [InlineData(
        "https://b.example/wp-content/uploads/dune-9x9.jpg",
        "https://b.example/wp-content/uploads/dune-9x9.jpg"
    )]
    public void A_reduced_picture_becomes_its_original(string source, string expected) =>
        Assert.Contains($"src=\"{expected}\"", Read($"<img src=\"{source}\" srcset=\"{source} 300w\">").Clean());

    private static ArchivePost Read(string content) =>
        ReadPost(
            Wxr(
                Item(1, content),
                Attachment(
                    7,
                    "dune.jpg",
                    Wp("post_parent", 1)
                        + Wp("menu_order", 2)
                        + "<excerpt:encoded>The dune</excerpt:encoded>"
                        + Meta("_wp_attachment_image_alt", "Sand")
                ),
                Attachment(
                    8,
                    "pier-scaled.jpg",
                    Wp("post_parent", 1)
                        + Meta("_wp_attachment_metadata", "a:1:{s:14:\"original_image\";s:8:\"pier.jpg\";}")
                ),
                Attachment(9, "bell.mp3", Wp("post_parent", 1)),
                Attachment(10, "dune-800x600.jpg")
            )
        );
}
