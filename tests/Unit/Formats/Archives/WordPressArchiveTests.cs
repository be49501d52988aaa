using Broadsheet.Formats.Archives;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>Identities, terms, authors, dates and old URLs of a WordPress export.</summary>
public sealed class WordPressArchiveTests
{
    [Fact]
    public void A_post_is_identified_as_in_the_sites_feed_and_a_copy_of_it_differently()
    {
        const string Shared = "<guid> https://tide.example/?post_type=post&#038;p=5 </guid>";
        var posts = Open(
                Wxr(
                    Item(1, more: Shared + Wp("status", "draft")),
                    Item(2, more: Shared),
                    Item(3).Replace($"{Home}/?p=3", "")
                )
            )
            .List<ArchivePost>();
        Assert.Equal(
            [$"{Home}/?post_type=post&p=5#1", $"{Home}/?post_type=post&p=5", null],
            posts.Select(post => post.Draft.Guid)
        );
        Assert.Equal($"{Home}/2020/03/04/post-3/", posts[2].Draft.Address);
    }

    [Fact]
    public void The_primary_category_is_the_section_and_other_terms_are_topics()
    {
        var both = Term("category", "arts", "Arts") + Term("category", "sailing", "Sailing");
        var archive = Open(
            Wxr(
                Category(2, "sailing", "Sailing", "sport"),
                Category(3, "sport", "Sport &amp; play", ""),
                Category(4, "arts", "Arts", "arts"),
                Item(1, more: both + Term("category", "sport", "Sport") + Term("category", "top", "Top")),
                Item(2, more: both + Meta("rank_math_primary_category", "4")),
                Item(
                    3,
                    more: Term("category", "uncategorized", "Uncategorized")
                        + Term("post_format", "x", "Aside")
                        + Term("post_tag", "12345", "12345")
                        + Term("town", "ebb", "Ebb")
                ),
                Item(4, more: Wp("status", "draft") + Term("post_tag", "plan", "Plan"))
            )
        );
        Assert.Equal(
            ["Sport & play/Sailing: Arts, Top", "Arts: Sailing", ": 12345, Ebb", ": Plan"],
            archive
                .List<ArchivePost>()
                .Select(post => $"{string.Join('/', post.Draft.Section)}: {string.Join(", ", post.Draft.Topics)}")
        );
        var terms = archive.List<ArchiveTerm>();
        Assert.Equal(
            ["Sport & play", "Arts", "Top", "Sailing", "12345", "Ebb", "Plan"],
            terms.Select(term => term.Name)
        );
        Assert.Equal(["/category/sport/sailing/", "/category/sailing/", "/?cat=2"], terms[3].OldUrls);
        Assert.Equal("/town/ebb/feed/", Assert.Single(terms[5].OldFeedUrls));
        Assert.Equal(["/category/uncategorized/"], archive.Site.UncategorizedUrls);
        Assert.Equal("Top", Assert.Single(terms, term => term.IsTopicOnly).Name);
        Assert.Equal("Plan", Assert.Single(terms, term => !term.IsInUse).Name);
    }

    [Fact]
    public void Terms_of_the_first_version_are_read()
    {
        var post = ReadPost(
            Wxr(
                Category(0, "sea-sport", "Sea sport", ""),
                Category(0, "sailing", "Sailing", "Sea sport"),
                Item(
                    1,
                    more: "<category>Sailing</category><category domain=\"tag\">Gale</category>"
                        + Term("category", "sailing", "Sailing")
                        + Term("tag", "gale", "Gale")
                )
            )
        );
        Assert.Equal(["Sea sport", "Sailing"], post.Draft.Section);
        Assert.Equal(["Gale"], post.Draft.Topics);
    }

    [Fact]
    public void Co_authors_and_guests_replace_the_account_that_saved_a_post()
    {
        const string Creator = "<dc:creator>i.berg</dc:creator>";
        var archive = Open(
            Wxr(
                Wp("author", Wp("author_id", 4) + Wp("author_login", "i.berg") + Wp("author_display_name", "Ida Berg")),
                Item(1, more: Creator),
                Item(2, more: Creator + Term("author", "cap-ole", "ole") + Term("author", "cap-i-berg", "i.berg")),
                Item(3, more: Creator + Meta("guest_author", "Una Moss")),
                Item(
                    4,
                    more: Wp("post_type", "guest-author")
                        + Wp("post_name", "cap-ole")
                        + Meta("cap-display_name", "Ole Strand")
                        + Meta("cap-description", "Pilot.")
                )
            )
        );
        Assert.Equal(
            ["Ida Berg", "Ole Strand, Ida Berg", "Una Moss"],
            archive.List<ArchivePost>().Select(post => string.Join(", ", post.Draft.Bylines))
        );
        Assert.Equal(
            ["/author/i-berg/ /?author=4 ", "/author/ole/ Pilot.", " "],
            archive.List<ArchiveTerm>().Select(author => $"{string.Join(' ', author.OldUrls)} {author.Description}")
        );
    }

    [Fact]
    public void A_missing_UTC_time_takes_the_offset_of_the_nearest_day()
    {
        var posts = Open(
                Wxr(
                    Item(1, more: Dates("2020-07-03 12:00:00", "0000-00-00 00:00:00")),
                    Item(2, more: Dates("2020-01-01 12:00:00", "2020-01-01 11:00:00")),
                    Item(3, more: Dates("2020-07-01 12:00:00", "2020-07-01 10:00:00")),
                    Item(4, more: Dates("2019-12-01 12:00:00", "")),
                    Item(5, more: "<pubDate>Wed, 30 Nov -0001 00:00:00 +0000</pubDate>")
                )
            )
            .List<ArchivePost>();
        Assert.Equal([10, 11, 10, 11, null], posts.Select(post => post.Draft.FirstPublished?.UtcDateTime.Hour));

        static string Dates(string local, string utc) => Wp("post_date", local) + Wp("post_date_gmt", utc);
    }

    [Fact]
    public void Every_old_URL_is_listed_and_finds_its_post()
    {
        var archive = Open(Wxr(Item(1, more: Meta("_wp_old_slug", "%d0%b0") + Meta("_wp_old_date", "2019-12-31"))));
        var urls = archive.List<ArchivePost>()[0].OldUrls;
        Assert.Equal(
            ["/2020/03/04/post-1/", "/2020/03/04/%D0%B0/", "/2019/12/31/post-1/", "/2019/12/31/%D0%B0/", "/?p=1"],
            urls
        );
        Assert.All(urls, url => Assert.Equal($"{Home}/?p=1", archive.FindPost($"http://www.tide.example{url}#a")?.Id));
        Assert.All([Home, "https://b.example/?p=1", Home + "/?p=2"], url => Assert.Null(archive.FindPost(url)));
    }

    [Fact]
    public void A_link_with_a_damaged_host_does_not_stop_the_reading()
    {
        const string Damaged = "http://tide\uFFFD.example/a/";
        var archive = Open(Wxr(Item(1, $"<img src=\"{Damaged}b.jpg\">", $"<link>{Damaged}</link>")));
        Assert.Equal("/a/", Assert.Single(archive.List<ArchivePost>()).OldUrls[0]);
    }

    [Fact]
    public void Pages_keep_their_parents_and_the_menu_leads_to_them()
    {
        var page = Wp("post_type", "page");
        var archive = Open(
            Wxr(
                Item(1, more: page + Wp("post_parent", 2)),
                Item(2, more: page),
                Item(
                    3,
                    more: Wp("post_type", "nav_menu_item")
                        + Meta("_menu_item_type", "post_type")
                        + Meta("_menu_item_object_id", "2")
                )
            )
        );
        Assert.Equal(["post-2", "post-1"], archive.List<ArchivePost>()[0].PagePath);
        Assert.Contains("/?page_id=1", archive.List<ArchivePost>()[0].OldUrls);
        Assert.Equal($"{Home}/2020/03/04/post-2/", Assert.Single(archive.Site.Navigation).Url);
    }

    [Theory]
    [InlineData(9, "/about/team/post-1/", "about/team/post-1")]
    [InlineData(9, "/index.php/about/post-1", "about/post-1")]
    [InlineData(9, "/de/%c3%bcber/post-1/", "über/post-1")]
    [InlineData(9, "/about/post-1.html", "about/post-1")]
    [InlineData(9, "/?page_id=1", "post-1")]
    [InlineData(0, "/pages/post-1/", "post-1")]
    public void A_page_whose_parent_is_in_another_file_has_the_ancestors_of_its_permalink(
        int parent,
        string link,
        string path
    )
    {
        var more = Wp("post_type", "page") + Wp("post_parent", parent) + Term("language", "de", "Deutsch");

        var page = ReadPost(Wxr(Item(1, more: $"{more}<link>{Home}{link}</link>")));

        Assert.Equal(path, string.Join('/', page.PagePath));
    }

    [Fact]
    public void A_featured_image_moves_with_its_texts_and_sizes_or_is_reported()
    {
        var archive = Open(
            Wxr(
                Item(
                    1,
                    more: Meta("_thumbnail_id", "3") + "<excerpt:encoded><![CDATA[<b>High</b> tide]]></excerpt:encoded>"
                ),
                Item(2, more: Meta("_thumbnail_id", "4")),
                Attachment(
                    3,
                    "dune.jpg",
                    "<excerpt:encoded>The dune</excerpt:encoded>"
                        + Meta("_wp_attachment_image_alt", "Sand")
                        + Meta(
                            "_wp_attachment_metadata",
                            "a:2:{s:4:\"file\";s:12:\"dune-9x9.jpg\";s:6:\"credit\";s:3:\"Ida\";}"
                        )
                )
            )
        );
        var posts = archive.List<ArchivePost>();
        var picture = Assert.Single(posts[0].Draft.Pictures);
        Assert.Equal(("The dune", "Sand", "Ida"), (picture.Caption, picture.Alt, picture.Credit));
        Assert.Equal("High tide", posts[0].Draft.Standfirst);
        Assert.Contains("featured image", Assert.Single(posts[1].Notes).Text);
        Assert.Contains("/wp-content/uploads/dune-9x9.jpg", archive.List<ArchiveAttachment>()[0].OldUrls);
        Assert.Equal([Uploads + "x.png", Uploads + "x-9x9.png"], archive.ListSources(Uploads + "x-9x9.png"));
    }

    [Theory]
    [InlineData("The dune (Ida)", "The dune")]
    [InlineData("(Ida)", null)]
    [InlineData("The dune (left)", "The dune (left)")]
    [InlineData("A guide (Ida) and Ida", "A guide (Ida) and Ida")]
    public void A_caption_does_not_repeat_its_credit(string written, string? caption)
    {
        var words = $"<excerpt:encoded>{written}</excerpt:encoded>" + Meta("_media_credit", "Ida");

        Assert.Equal(caption, Open(Wxr(Attachment(3, "dune.jpg", words))).List<ArchiveAttachment>()[0].Caption);
    }

    [Fact]
    public void A_subtitle_and_an_episode_move_and_other_custom_fields_are_reported()
    {
        var fields =
            Meta("subtitle", "Low water") + Meta("enclosure", $"{Uploads}1.mp3\n9\naudio/mpeg") + Meta("mood", "Calm");
        var archive = Open(Wxr(Item(1, more: fields + Meta("_edit_last", "1") + "<dc:creator>admin</dc:creator>")));
        var draft = Assert.Single(archive.List<ArchivePost>()).Draft;
        Assert.Equal(("Low water", Uploads + "1.mp3"), (draft.Standfirst, Assert.Single(draft.Audio).Address));
        Assert.Empty(draft.Bylines);
        Assert.Equal("Custom fields do not move: mood.", Assert.Single(archive.Notes).Text);
    }

    [Fact]
    public void Sticky_posts_and_fields_of_plugins_are_reported_but_not_fields_that_move_or_keep_books()
    {
        var known =
            Meta("_wp_old_slug", "a")
            + Meta("_oembed_1f", "b")
            + Meta("_subtitle", "c")
            + Meta("_yoast_wpseo_primary_category", "1")
            + Meta("_yoast_wpseo_metadesc", "");
        var archive = Open(
            Wxr(
                Item(1, more: Wp("is_sticky", 1) + Meta("_yoast_wpseo_focuskw", "Tides")),
                Item(2, more: Wp("is_sticky", 0) + known)
            )
        );
        var posts = archive.List<ArchivePost>();
        Assert.Equal(("sticky", true), (Assert.Single(posts[0].Notes).Subject, posts[0].Notes[0].IsLoss));
        Assert.Empty(posts[1].Notes);
        Assert.EndsWith("do not move: _yoast_wpseo_focuskw.", Assert.Single(archive.Notes).Text);
    }

    [Theory]
    [InlineData("_yoast_wpseo_meta-robots-noindex", "1", true)]
    [InlineData("_yoast_wpseo_meta-robots-noindex", "2", false)]
    [InlineData("rank_math_robots", """a:1:{i:0;s:7:"noindex";}""", true)]
    [InlineData("rank_math_robots", """a:1:{i:0;s:12:"noimageindex";}""", false)]
    public void A_post_that_was_hidden_from_search_engines_stays_hidden(string key, string value, bool isHidden) =>
        Assert.Equal(isHidden, ReadPost(Wxr(Item(1, more: Meta(key, value)))).Draft.NoIndex is true);

    private static string Category(int id, string slug, string name, string parent) =>
        Wp(
            "category",
            Wp("term_id", id) + Wp("category_nicename", slug) + Wp("cat_name", name) + Wp("category_parent", parent)
        );
}
