using Broadsheet.Formats.Archives;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>Exports of Ghost, in today's layout and in older ones.</summary>
public sealed class GhostArchiveTests
{
    [Fact]
    public void Tables_are_joined_in_their_order_without_secrets_and_internal_tags()
    {
        var archive = Open(
            """
            {"db":[{"meta":{"exported_on":1},"data":{
            "posts":[{"id":"p","uuid":"u","title":"A <b> & c","slug":"gale","status":"published","html":"<p>x</p>",
              "published_at":"2021-02-03 04:05:06","custom_excerpt":"Wind.","auto_excerpt":"SECRET",
              "feature_image":"__GHOST_URL__/content/images/size/w600/a.jpg"}],
            "posts_meta":[{"post_id":"p","feature_image_alt":"Waves",
              "feature_image_caption":"<b>Pier.</b> Photo: Ida"}],
            "posts_tags":[{"post_id":"p","tag_id":"a","sort_order":2},{"post_id":"p","tag_id":"b","sort_order":1},
              {"post_id":"p","tag_id":"c","sort_order":0}],
            "posts_authors":[{"post_id":"p","author_id":"a","sort_order":1},{"post_id":"p","author_id":"b"}],
            "tags":[{"id":"a","name":"Sea","slug":"sea"},{"id":"b","name":"Weather","slug":"weather"},
              {"id":"c","name":"#SECRET","visibility":"internal"}],
            "users":[{"id":"a","name":"Ida","slug":"ida","email":"SECRET@tide.example","password":"SECRET",
              "profile_image":"https://www.gravatar.com/avatar/SECRET"},{"id":"b","name":"Ole","slug":"ole"}],
            "members":[{"email":"SECRET@tide.example"}],
            "settings":[{"key":"title","value":"The Tide"},{"key":"mailgun_api_key","value":"SECRET"}]}}]}
            """
        );
        var draft = Assert.Single(archive.List<ArchivePost>()).Draft;
        Assert.Equal(("urn:uuid:u", "A <b> & c", "Wind."), (draft.Guid, draft.Headline, draft.Standfirst));
        Assert.Equal("2021-02-03 04:05:06Z", $"{draft.FirstPublished:u}");
        Assert.Equal(
            ["Weather", "Weather", "Sea", "Ole", "Ida"],
            [.. draft.Section, .. draft.Topics, .. draft.Bylines]
        );
        var (picture, file) = (Assert.Single(draft.Pictures), Assert.Single(archive.List<ArchiveAttachment>()));
        Assert.Equal(
            (file.Url, "Pier.", "Ida", "Waves"),
            (picture.Address, picture.Caption, picture.Credit, picture.Alt)
        );
        Assert.Equal([Home + "/content/images/a_o.jpg", Home + "/content/images/a.jpg"], archive.ListSources(file.Url));
        Assert.Contains("/content/images/size/w600/a.jpg", file.OldUrls);
        Assert.Equal("urn:uuid:u", archive.FindPost(Home + "/gale")?.Id);
        Assert.Null(archive.FindPost(Home + "/tag/gale/") ?? archive.FindPost("https://b.example/gale/"));
        Assert.Equal("The Tide", archive.Site.Title);
        Assert.Contains(archive.Notes, note => note.Subject == "members");
        Assert.DoesNotContain("SECRET", archive.Dump());
    }

    [Theory]
    [InlineData("published", "public", ArchiveState.Published)]
    [InlineData("published", "members", ArchiveState.Restricted)]
    [InlineData("published", "label:vip", ArchiveState.Restricted)]
    [InlineData("scheduled", "public", ArchiveState.Scheduled)]
    [InlineData("scheduled", "paid", ArchiveState.Restricted)]
    [InlineData("sent", "public", ArchiveState.Restricted)]
    [InlineData("draft", "public", ArchiveState.Draft)]
    [InlineData(null, null, ArchiveState.Draft)]
    public void Status_and_visibility_decide_who_reads_the_whole_text(
        string? status,
        string? visibility,
        ArchiveState state
    )
    {
        const string Html = "<p>a</p><!--members-only--><p>b</p>";
        var post = Read(
            new
            {
                status,
                visibility,
                html = Html,
                published_at = "2040-01-01T00:00:00.000Z",
            }
        );
        Assert.Equal((state, "<p>a</p><p>b</p>"), (post.State, post.Clean()));
        Assert.Equal(status == "scheduled", post.Draft.Embargo is not null);
    }

    [Fact]
    public void A_private_site_and_a_post_for_mails_are_not_public()
    {
        var posts = new[] { new { id = 1, status = "published" } };
        var site = Ghost(new { posts, settings = new[] { new { key = "is_private", value = "true" } } });
        Assert.Equal(ArchiveState.Review, ReadPost(site).State);
        Assert.Equal(ArchiveState.Published, ReadPost(site, "is_private").State);
        var mail = Ghost(new { posts, posts_meta = new[] { new { post_id = 1, email_only = true } } });
        Assert.Equal(ArchiveState.Restricted, ReadPost(mail).State);
    }

    [Fact]
    public void Cards_for_members_and_mails_are_kept_apart_from_a_public_text()
    {
        var post = Read(
            new
            {
                status = "published",
                html = "<!--kg-gated-block:begin nonMember:true memberSegment:\"\" -->"
                    + "<p>Open</p><!--kg-gated-block:end-->"
                    + "<!--kg-gated-block:begin nonMember:false --><p>Paid</p><!--kg-gated-block:end--><p>End</p>"
                    + "<!--kg-gated-block:begin --><p>Unclosed</p>",
                lexical = """{"root":{"children":[{"type":"email","html":"<p>Mail</p>"}]}}""",
            }
        );
        Assert.Equal((ArchiveState.Published, "<p>Open</p><p>End</p>"), (post.State, post.Clean()));
        Assert.Equal("<p>Mail</p>\n<p>Paid</p>\n<p>Unclosed</p>\n", post.WithheldHtml);
    }

    [Theory]
    [InlineData(
        "bookmark",
        "<a href='/x'><div class='kg-bookmark-title'>T</div>"
            + "<div class='kg-bookmark-description'>D</div><img src='/i.png'></a>",
        $"<aside><p><a href=\"{Home}/x\">T</a></p><p>D</p></aside>"
    )]
    [InlineData(
        "callout",
        "<div class='kg-callout-emoji'>!</div><div class='kg-callout-text'>T</div>",
        "<aside><p>! T</p></aside>"
    )]
    [InlineData(
        "toggle",
        "<h4 class='kg-toggle-heading-text'>Q</h4><div class='kg-toggle-content'><p>A</p></div>",
        "<details><summary>Q</summary><p>A</p></details>"
    )]
    [InlineData(
        "audio",
        "<audio src='/a.mp3'></audio><div class='kg-audio-title'>T</div>0:00",
        $"<p><a href=\"{Home}/a.mp3\">▶ T</a></p>"
    )]
    [InlineData(
        "video",
        "<video src='/a.mp4'></video>0:00<figcaption>C</figcaption>",
        $"<p><a href=\"{Home}/a.mp4\">▶ a.mp4</a></p><p>C</p>"
    )]
    [InlineData(
        "file",
        "<a href='/a.pdf'><div class='kg-file-card-title'>T</div>9 KB</a>",
        $"<p><a href=\"{Home}/a.pdf\">T</a></p>"
    )]
    [InlineData("button", "<a href='__GHOST_URL__/x/'>Go</a>", $"<p><a href=\"{Home}/x/\">Go</a></p>")]
    [InlineData("novel", "<p>About the kg-audio-card</p>", "<p>About the kg-audio-card</p>")]
    public void Cards_become_plain_HTML(string kind, string content, string expected) =>
        Assert.Equal(expected, Read(new { html = $"<div class='kg-card kg-{kind}-card'>{content}</div>" }).Clean());

    [Theory]
    [InlineData(
        "lexical",
        """
            {"root":{"children":[{"type":"paragraph","children":[{"type":"link","url":"/x","children":[
            {"type":"text","text":"a<","format":1}]}]},{"type":"image","src":"/content/images/a.png","alt":"A"},
            {"type":"html","html":"Paid","visibility":{"web":{"nonMember":false,"memberSegment":"status:-free"}}}]}}
            """
    )]
    [InlineData(
        "mobiledoc",
        """
            {"markups":[["a",["href","/x"]],["strong"]],"cards":[["image",{"src":"/content/images/a.png","alt":"A"}],
            ["email",{"html":"Paid"}]],"sections":[[1,"p",[[0,[0,1],2,"a<"]]],[10,0],[10,1]]}
            """
    )]
    public void A_post_without_HTML_is_written_from_its_editors_format(string format, string source)
    {
        var post = Read(new Dictionary<string, string> { ["status"] = "published", [format] = source });
        Assert.Equal(
            $"<p><a href=\"{Home}/x\"><strong>a&lt;</strong></a></p>"
                + $"<figure><img src=\"{Home}/content/images/a.png\" alt=\"A\"></figure>",
            post.Clean()
        );
        Assert.Equal((ArchiveState.Published, "Paid\n"), (post.State, post.WithheldHtml));
    }

    [Theory]
    [InlineData("lexical", """{"root":{"children":[{"type":"novel","words":"Kept"}]}}""")]
    [InlineData("mobiledoc", "{Kept")]
    [InlineData("markdown", "# Kept")]
    public void A_source_that_cannot_be_converted_is_kept_for_review(string format, string source)
    {
        var post = Read(new Dictionary<string, string> { ["status"] = "published", [format] = source });
        Assert.Equal(ArchiveState.Review, post.State);
        Assert.Contains("Kept", post.Clean());
    }

    [Fact]
    public void The_first_layout_has_numbers_for_ids_and_times_and_dates_in_permalinks()
    {
        var posts = Open(
                """
                {"meta":{"exported_on":1,"version":"003"},"data":{"users":[{"id":1,"name":"Ida"}],
                "posts":[{"id":1,"title":"Cut \ud83d","slug":"a","status":"published","author_id":1,
                "published_at":1388532600000},
                {"id":2,"title":"About","slug":"about","page":1}],
                "settings":[{"key":"activeTimezone","value":"Europe/Oslo"},
                {"key":"permalinks","value":"/:year/:month/:day/:slug/"}]}}
                """
            )
            .List<ArchivePost>();
        Assert.Equal(["about"], posts[0].PagePath);
        Assert.Equal(["/2014/01/01/a/", "/a/"], posts[1].OldUrls);
        Assert.Equal(("Cut", "Ida"), (posts[1].Draft.Headline, Assert.Single(posts[1].Draft.Bylines)));
    }

    [Fact]
    public void Featured_posts_and_texts_for_link_previews_are_reported_and_those_for_search_engines_move()
    {
        var archive = Open(
            """
            {"db":[{"meta":{"exported_on":1},"data":{"posts":[
            {"id":"a","title":"A","slug":"a","status":"published","html":"<p>a</p>","featured":1,"og_title":"Old"},
            {"id":"b","title":"B","slug":"b","status":"published","html":"<p>b</p>","featured":0,"og_title":null},
            {"id":"c","title":"C","slug":"c","status":"published","html":"<p>c</p>"}],
            "posts_meta":[{"post_id":"b","meta_title":"New"},{"post_id":"c","meta_title":"","email_only":0}]}}]}
            """
        );
        var posts = archive.List<ArchivePost>();
        Assert.Equal([true, false, false], posts.Select(post => post.Notes.Any(note => note.Subject == "featured")));
        Assert.Contains(posts, post => (post.Draft.MetaTitle ?? post.Draft.MetaDescription) is not null);
        Assert.EndsWith("for link previews do not move (1).", Assert.Single(archive.Notes).Text);
    }

    private static ArchivePost Read(object post) => ReadPost(Ghost(new { posts = new[] { post } }));
}
