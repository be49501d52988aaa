using System.Text;
using Broadsheet.Formats.Archives;
using Broadsheet.Formats.Archives.Ghost;
using Broadsheet.Formats.Feeds;
using Broadsheet.Formats.Text;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>The words, films and fields of WordPress's plugins move, or are reported.</summary>
public sealed class PluginTests
{
    [Theory]
    [InlineData("[wpvideo Ab3dEf9h]", "https://videopress.com/v/Ab3dEf9h")]
    [InlineData("[slideshare id=771&amp;doc=bins-01]", "https://www.slideshare.net/slideshow/embed_code/771")]
    [InlineData("[youtube id=\"abcdefghijk\" w=\"640\"]", "https://www.youtube.com/watch?v=abcdefghijk")]
    [InlineData(
        "<div class=\"flourish-embed flourish-chart\" data-src=\"visualisation/77\"><script "
            + "src=\"https://public.flourish.studio/resources/embed.js\"></script></div>",
        "https://flo.uri.sh/visualisation/77/embed"
    )]
    [InlineData(
        "<script defer src=\"https://datawrapper.dwcdn.net/aB3de/embed.js?v=2\"></script>",
        "https://datawrapper.dwcdn.net/aB3de/"
    )]
    [InlineData("[vimeo 7712]", "https://vimeo.com/7712")]
    [InlineData("[flipbook url=\"https://books.example/a\"]", "https://books.example/a")]
    [InlineData("<!-- wp:maps/map {\"url\":\"https://maps.example/a\"} /-->", "https://maps.example/a")]
    public void A_film_or_document_becomes_a_link(string content, string url) =>
        Assert.Equal($"<p><a href=\"{url}\">{url}</a></p>", Read(content).Clean());

    [Theory]
    [InlineData(
        "[su_quote cite=\"Ada Lind\"]Never.[/su_quote]",
        "<blockquote><p>Never.</p><p>Ada Lind</p></blockquote>"
    )]
    [InlineData(
        "[et_pb_team_member name=\"Ada Lind\" position=\"Mayor\" admin_label=\"Team member\"]Rows.[/et_pb_team_member]",
        "<h3>Ada Lind</h3><p>Rows.</p><p>Mayor</p>"
    )]
    [InlineData("[et_pb_cta title=\"Join us\" /]", "<h3>Join us</h3>")]
    [InlineData("[et_pb_number_counter title=\"Boats\" number=\"471\" /]", "<h3>Boats</h3><p>471</p>")]
    [InlineData("Soon.[su_posts number=\"5\" /]", "<p>Soon.</p>")]
    [InlineData(
        "[pdf-embedder url=\"https://a.example/a.pdf\" title=\"Audit\"]",
        "<p><a href=\"https://a.example/a.pdf\">Audit</a></p>"
    )]
    [InlineData("<div data-src=\"story/7\">Words</div>", "<p>Words</p>")]
    [InlineData("[su_box name=\"fa-star\"]Words[/su_box]", "<p>Words</p>")]
    [InlineData("[php]\nif ($a &lt; 1) go();\n[/php]", "<pre>if ($a &lt; 1) go();</pre>")]
    [InlineData("Ring us.\n\n[contact-form][contact-field label=\"Name\"/][/contact-form]", "<p>Ring us.</p>")]
    [InlineData(
        "<!-- wp:divi/text "
            + "{\"content\":{\"innerContent\":{\"desktop\":{\"value\":\"\\u003cp\\u003eTide\\u003c/p\\u003e\"}}}} "
            + "/-->",
        "<p>Tide</p>"
    )]
    [InlineData("He said [youtube channel] twice.", "<p>He said [youtube channel] twice.</p>")]
    [InlineData("A [table of fares] follows.", "<p>A [table of fares] follows.</p>")]
    [InlineData("[laughter]", "<p>[laughter]</p>")]
    [InlineData(
        "[et_pb_button button_text=\"Read\" button_url=\"https://a.example/a.pdf\"][/et_pb_button]",
        "<p><a href=\"https://a.example/a.pdf\">Read</a></p>"
    )]
    [InlineData(
        "[et_pb_cta button_url=\"https://a.example/a.pdf\" button_text=\"Read\"]Now[/et_pb_cta]",
        "<p>Now</p><p><a href=\"https://a.example/a.pdf\">Read</a></p>"
    )]
    [InlineData(
        "[vc_btn title=\"Read\" link=\"url:https%3A%2F%2Fa.example%2Fa.pdf|title:x\"]",
        "<p><a href=\"https://a.example/a.pdf\">Read</a></p>"
    )]
    [InlineData(
        "[vc_btn title=\"Read\" link=\"https://a.example/a.pdf\"]",
        "<p><a href=\"https://a.example/a.pdf\">Read</a></p>"
    )]
    [InlineData("[et_pb_button button_text=\"Read\" button_url=\"#\" /]", "<p>Read</p>")]
    [InlineData("Soon.[et_pb_button button_url=\"https://a.example/a.pdf\" disabled=\"on\" /]", "<p>Soon.</p>")]
    [InlineData("[blockquote who=\"习近平\"]No.[/blockquote]", "<blockquote><p>No.</p><p>习近平</p></blockquote>")]
    [InlineData("[factbox source=\"Police\"]Three hurt[/factbox]", "<p>Three hurt</p><p>Police</p>")]
    [InlineData("Soon.[su_slider source=\"media: 1,2\"][/su_slider]", "<p>Soon.</p>")]
    public void Words_stay_and_the_post_is_public(string content, string expected)
    {
        var post = Read(content);

        Assert.Equal((ArchiveState.Published, expected), (post.State, post.Clean()));
    }

    [Theory]
    [InlineData("[su_box motto=\"Fair winds to all\"]Words[/su_box]", "Fair winds to all")]
    [InlineData("[newsletter]", "[newsletter] stays as text")]
    [InlineData("[table id=9 /]", "table 9")]
    [InlineData("<script src=\"https://charts.example/a.js\"></script>", "charts.example")]
    [InlineData("[pullquote person=\"Obama\"]Words[/pullquote]", "Obama")]
    [InlineData("[pullquote person=\"习近平\"]Words[/pullquote]", "习近平")]
    public void The_report_has_what_cannot_be_converted(string content, string words) =>
        Assert.Contains(Read(content).Notes, note =>
            note.Text.Contains(words, StringComparison.Ordinal) && !note.IsRoutine
        );

    [Fact]
    public void The_words_of_a_hidden_element_do_not_become_public() =>
        Assert.Equal("", Read("[et_pb_cta title=\"Closed offer\" disabled=\"on\" /]").Clean());

    [Fact]
    public void Technical_and_secret_settings_are_not_reported_as_names() =>
        Assert.Empty(Read("[box align='left' bg='#FFF' font='Arial' api_key='Abc' to='Ada@a.example']A[/box]").Notes);

    [Theory]
    [InlineData("JTNDcCUzRVJhdyUyMHclQzMlQjZyZHMlM0MlMkZwJTNF", "<p>Raw wörds</p>")]
    [InlineData("Tide", "<p>Tide</p>")]
    [InlineData("<p>Up 5%25</p>", "<p>Up 5%25</p>")]
    public void Raw_HTML_is_decoded_if_it_is_encoded(string content, string expected) =>
        Assert.Equal(expected, ReadPost(Wxr(Item(1, $"[vc_raw_html]{content}[/vc_raw_html]")), "vc_raw_html").Clean());

    [Theory]
    [InlineData("[restrict]Paid[/restrict]", ArchiveState.Restricted)]
    [InlineData("<p class='members-only'>Paid</p>", ArchiveState.Review)]
    public void A_guard_in_raw_HTML_holds_the_post(string html, ArchiveState state)
    {
        var content = Convert.ToBase64String(Encoding.ASCII.GetBytes(Uri.EscapeDataString(html)));

        Assert.Equal(state, ReadPost(Wxr(Item(1, $"[vc_raw_html]{content}[/vc_raw_html]")), "vc_raw_html").State);
    }

    [Theory]
    [InlineData("page")]
    [InlineData("post")]
    public void Pages_and_posts_keep_the_group_of_their_translations(string type)
    {
        var post = Read("Text", Wp("post_type", type) + Term("post_translations", "pll_1", "pll_1"));

        Assert.Equal("tide.example/pll_1", post.Draft.Story);
        Assert.DoesNotContain(post.Notes, note => note.Text.Contains("translations", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("<p>[su_quote cite='Ada']No.[/su_quote]</p>", "<p>No.</p>")]
    [InlineData("<p>[wpvideo Ab3dEf9h]</p>", "<p>[wpvideo Ab3dEf9h]</p>")]
    [InlineData("<div class=\"kg-card kg-audio-card\"><audio src=\"/a.mp3\"></audio><span>0:00</span></div>", "0:00")]
    public void A_feed_item_whose_id_is_made_of_its_text_keeps_that_text(string html, string kept)
    {
        var feed =
            "<rss version='2.0'><channel><item><title>A</title><description>"
            + $"<![CDATA[{html}]]></description></item></channel></rss>";

        Assert.Contains(
            kept,
            Assert.Single(FeedReader.Read(Encoding.UTF8.GetBytes(feed), null, new Uri(Home)).Value!.Items).Body
        );
    }

    [Fact]
    public void A_credit_joins_its_caption() =>
        Assert.Matches(
            "^<figure><img [^>]*><figcaption>Sails \\(Ada Lind\\)</figcaption></figure>$",
            Read(
                    "[caption width=\"9\"][media-credit name=\"Ada Lind\"]<img "
                        + $"src=\"{Uploads}a.jpg\">[/media-credit] Sails[/caption]"
                )
                .Clean()
        );

    [Theory]
    [InlineData("", ArchiveState.Published)]
    [InlineData(",\"e_display_conditions\":[\"logged_in\"]", ArchiveState.Review)]
    [InlineData(",\"hide_desktop\":\"hidden-desktop\",\"hide_tablet\":\"hidden-tablet\"", ArchiveState.Published)]
    [InlineData(",\"hide_desktop\":\"a\",\"hide_tablet\":\"b\",\"hide_mobile\":\"c\"", ArchiveState.Review)]
    public void A_text_that_only_Elementor_has_moves(string more, ArchiveState state)
    {
        var data =
            """[{"elements":[{"widgetType":"heading","settings":{"title":"Ice"}},"""
            + """{"settings":{"editor":"<p>Shut.</p>" """
            + more
            + "}}]}]";

        var post = Read("", Meta("_elementor_edit_mode", "builder") + Meta("_elementor_data", data));

        Assert.Equal((state, "<h3>Ice</h3><p>Shut.</p>"), (post.State, post.Clean()));
    }

    [Fact]
    public void A_table_stands_in_its_post_without_its_hidden_rows_and_records_are_no_posts()
    {
        var table = Item(
            2,
            """[["Ward","Votes"],["Test","0"],["Quay","41"]]""",
            Wp("post_type", "tablepress_table")
                + Meta("_tablepress_export_table_id", "3")
                + Meta("_tablepress_table_visibility", """{"rows":[1,0,1]}""")
        );

        var post = ReadPost(Wxr(Item(1, "[table id=3 /]"), table, Item(3, "{}", Wp("post_type", "ap_outbox"))));

        Assert.Matches("^<table>.*<th>Ward</th><th>Votes</th></tr>.*<td>Quay</td><td>41</td>", post.Clean());
        Assert.DoesNotContain("Test", post.Clean());
    }

    [Theory]
    [InlineData("_yoast_wpseo_title", "Bins: %%title%% %%page%% %%sep%% %%sitename%%", "Bins: Post 1")]
    [InlineData("rank_math_title", "%title% %sep% %sitename%", null)]
    [InlineData("_seopress_titles_title", "Up 5% or 10% in #news", "Up 5% or 10% in #news")]
    [InlineData("_yoast_wpseo_title", "News of %%currentyear%%", null)]
    public void A_title_for_search_engines_has_no_variables(string field, string value, string? title) =>
        Assert.Equal(title, Read("Text", Meta(field, value)).Draft.MetaTitle);

    [Theory]
    [InlineData("1", "https://first.example/a", true, "https://first.example/a")]
    [InlineData("2", Home + "/2020/03/04/post-1/", null, null)]
    public void Noindex_and_a_foreign_canonical_URL_move(string robots, string url, bool? noIndex, string? canonical)
    {
        var draft = Read(
            "Text",
            Meta("_yoast_wpseo_meta-robots-noindex", robots) + Meta("_yoast_wpseo_canonical", url)
        ).Draft;

        Assert.Equal((noIndex, canonical), (draft.NoIndex, draft.CanonicalUrl));
    }

    [Fact]
    public void Translations_share_a_story() =>
        Assert.Equal(
            ["tide.example/pll_1", "tide.example/pll_1", null],
            Open(
                    Wxr(
                        Item(1, more: Term("post_translations", "pll_1", "pll_1")),
                        Item(2, more: Term("post_translations", "pll_1", "pll_1")),
                        Item(3)
                    )
                )
                .List<ArchivePost>()
                .Select(post => post.Draft.Story)
        );

    [Fact]
    public void A_known_guard_is_not_among_the_names_that_can_be_declared_harmless() =>
        Assert.Null(Read("[club]Odd[/club] [restrict]Paid[/restrict]").IfHarmless);

    [Theory]
    [InlineData("/blog/{slug}/", "/blog/eels/")]
    [InlineData(
        "collections:\n  /:\n    permalink: /{year}/{primary_tag}/{slug}/\n    data:\n      - tag.a",
        "/2022/all/eels/"
    )]
    [InlineData("", "/stories/2022/03/eels/")]
    public void Ghost_posts_get_the_URLs_of_their_routes_or_of_their_links(string routes, string url)
    {
        var posts = new[]
        {
            new
            {
                id = "1",
                slug = "eels",
                title = "Eels",
                status = "published",
                published_at = "2022-03-02T08:00:00Z",
                html = "<a href=\"__GHOST_URL__/stories/2022/03/eels/\">a</a><a href=\"/tag/eels/\">b</a>",
            },
        };
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(Ghost(new { posts })));

        var archive = Archive
            .Open(file, new() { SiteUrl = new(Home), Routes = GhostRoutes.Parse(routes).Value! })
            .Value!;

        Assert.Equal([url, "/eels/"], Assert.Single(archive.List<ArchivePost>()).OldUrls);
    }

    [Fact]
    public void A_route_of_Ghost_leads_to_its_page_or_is_reported()
    {
        var posts = new[]
        {
            new
            {
                id = "1",
                slug = "team",
                title = "Team",
                type = "page",
                status = "published",
                html = "Four",
            },
        };
        using var file = new MemoryStream(Encoding.UTF8.GetBytes(Ghost(new { posts })));
        var routes = GhostRoutes.Parse(
            "routes:\n  /who/we-are/:\n    data: page.team\n  /radio/rss/: radio\ncollections:\n  /:\n    "
                + "permalink: /{slug}/"
        );

        var archive = Archive.Open(file, new() { SiteUrl = new(Home), Routes = routes.Value! }).Value!;

        Assert.Equal(["/team/", "/who/we-are/"], Assert.Single(archive.List<ArchivePost>()).OldUrls);
        Assert.Contains("/radio/rss/", Assert.Single(archive.Notes).Text);
    }

    [Theory]
    [InlineData("/blog/", "needs {slug}")]
    [InlineData("/{colour}/{slug}/", "{colour}")]
    [InlineData("routes:\n  /a/: a", "collections")]
    public void Routes_that_cannot_work_are_rejected(string routes, string words) =>
        Assert.Contains(words, GhostRoutes.Parse(routes).Problem?.Detail);

    [Theory]
    [InlineData("<p>[wpvideo Ab3dEf9h]</p>", "videopress.com/v/Ab3dEf9h", "[wpvideo")]
    [InlineData(
        "<div class=\"kg-card kg-audio-card\"><audio src=\"https://a.example/a.mp3\"></audio><span>0:00</span></div>",
        "a.mp3",
        "0:00"
    )]
    [InlineData("[su_quote cite=\"Ada\"]No.[/su_quote]", "<blockquote>No.<p>Ada</p>", "su_quote")]
    [InlineData("[vc_btn title=\"Read\" link=\"url:%2Fa.pdf\"]", "<a href=\"/a.pdf\">Read</a>", "vc_btn")]
    [InlineData("[et_pb_cta title=\"Closed offer\" disabled=\"on\" /]", "Text.", "Closed")]
    [InlineData("A [quote from Ada] stays.", "[quote from Ada]", "blockquote")]
    [InlineData("[vc_raw_html]JTNDcCUzRVJhdyUyMHdvcmRzJTNDJTJGcCUzRQ==[/vc_raw_html]", "<p>Raw words</p>", "vc_raw")]
    public void A_feed_uses_the_same_converters(string html, string kept, string removed)
    {
        var feed =
            $"<rss version=\"2.0\"><channel><title>T</title><item><title>A</title><link>{Home}/a</link>"
            + $"<description><![CDATA[<p>Text.</p>{html}]]></description></item></channel></rss>";

        var body = Assert.Single(FeedReader.Read(Encoding.UTF8.GetBytes(feed), null, new Uri(Home)).Value!.Items).Body;

        Assert.Contains(kept, body);
        Assert.DoesNotContain(removed, body);
    }

    [Theory]
    [InlineData("By Tom Ashby, Jr. and Ada Lind", "Tom Ashby, Jr.|Ada Lind")]
    [InlineData("By Tom Ashby, Ada Lind", "Tom Ashby|Ada Lind")]
    public void A_byline_keeps_its_suffix(string line, string names) =>
        Assert.Equal(names.Split('|'), BylineParser.ParseNames(line));

    private static ArchivePost Read(string content, string more = "") => ReadPost(Wxr(Item(1, content, more)));
}
