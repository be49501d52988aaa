using Broadsheet.Formats.Archives;
using Xunit;
using static Broadsheet.Tests.Unit.Formats.Archives.ExportSample;

namespace Broadsheet.Tests.Unit.Formats.Archives;

/// <summary>Text that WordPress may have kept from the public is held whole, and ordinary posts are not.</summary>
public sealed class WordPressAccessTests
{
    [Theory]
    [InlineData("[restrict level=\"2\"]Closed[/restrict]", ArchiveState.Restricted)]
    [InlineData("[MEMBERS]Closed[/members]", ArchiveState.Restricted)]
    [InlineData("[s2If current_user_can(access_level1)]Closed[/s2If]", ArchiveState.Restricted)]
    [InlineData("Open.[paywall]Closed", ArchiveState.Restricted)]
    [InlineData("Open.\n\n[members_only]\n\nClosed", ArchiveState.Restricted)]
    [InlineData("[vc_row][su_private]Closed[/su_private][/vc_row]", ArchiveState.Restricted)]
    [InlineData("[code][private]Closed[/private][/code]", ArchiveState.Restricted)]
    [InlineData("<!-- wp:jetpack/paywall /--><p>Closed</p>", ArchiveState.Restricted)]
    [InlineData("[club]Closed[/club]", ArchiveState.Review)]
    [InlineData("[клуб]Closed[/клуб]", ArchiveState.Review)]
    [InlineData("[club for=\"[a]\"]Closed[/club]", ArchiveState.Review)]
    [InlineData("[video src=\"/a.mp4\"][club]Closed[/club][/video]", ArchiveState.Review)]
    [InlineData("[vc_row disable_element=\"yes\"]Closed[/vc_row]", ArchiveState.Review)]
    [InlineData("[row user_role=\"gold\"]Closed[/row]", ArchiveState.Review)]
    [InlineData("<!-- wp:acme/club --><p>Closed</p><!-- /wp:acme/club -->", ArchiveState.Review)]
    [InlineData("<!-- wp:acme/club --><p>Closed</p>", ArchiveState.Review)]
    [InlineData("<!-- wp:acme/subscriber-line /--><p>Closed</p>", ArchiveState.Review)]
    [InlineData(
        "<!-- wp:group {\"metadata\":{\"blockVisibility\":false}} -->Closed<!-- /wp:group -->",
        ArchiveState.Review
    )]
    [InlineData("<!-- wp:group {\"blockVisibility\":{\"sets\":[1]}} -->Closed<!-- /wp:group -->", ArchiveState.Review)]
    [InlineData("Open.<!--paywall-->Closed", ArchiveState.Review)]
    [InlineData("<div class=\"box members-only\">Closed</div>", ArchiveState.Review)]
    public void A_guard_in_the_text_holds_the_post_with_its_whole_text(string content, ArchiveState state)
    {
        var post = ReadPost(Wxr(Item(1, content)));
        Assert.Equal(state, post.State);
        Assert.Contains("Closed", post.Clean());
        Assert.DoesNotContain("Closed", Assert.Single(post.Draft.Doubts));
    }

    [Theory]
    [InlineData("They [members] met in [private] at the [access road].")]
    [InlineData("[Private] Ryan came home.")]
    [InlineData("See <a href=\"https://a.example/\">the Times</a> [paywall].")]
    [InlineData("[et_pb_section disabled_on=\"on|off|off\"][et_pb_text]Open[/et_pb_text][/et_pb_section]")]
    [InlineData("[fusion_text hide_on_mobile=\"small-visibility\"]Open[/fusion_text]")]
    [InlineData("[one_half]Open[/one_half][team_member id=\"3\"][poll id=\"2\"][/poll]")]
    [InlineData("Write [[restrict]so[/restrict]] to close text.")]
    [InlineData("<!-- wp:group {\"lock\":{\"move\":true}} --><p>Open</p><!-- /wp:group -->")]
    [InlineData("<!-- wp:kadence/rowlayout --><p>Open</p><!-- /wp:kadence/rowlayout --><!-- wp:acme/weather /-->")]
    [InlineData("<!-- wp:jetpack/subscriptions /--><p class=\"no-paywall\">A paywall for members only</p>")]
    public void Layout_and_prose_hold_nothing(string content) => Assert.Null(ReadPost(Wxr(Item(1, content))).Reason);

    [Theory]
    [InlineData("_jetpack_newsletter_access", "subscribers", ArchiveState.Restricted)]
    [InlineData("_members_access_role", "editor", ArchiveState.Restricted)]
    [InlineData("acmeMembershipLevel", "2", ArchiveState.Review)]
    [InlineData("article_visibility", "gold", ArchiveState.Review)]
    [InlineData("is_free", "no", ArchiveState.Review)]
    [InlineData("theme_options", "a:1:{s:16:\"tds_lock_content\";s:1:\"1\";}", ArchiveState.Review)]
    [InlineData("_jetpack_newsletter_access", "everybody", ArchiveState.Published)]
    [InlineData("_jetpack_memberships_contains_paid_content", "", ArchiveState.Published)]
    [InlineData("is_premium", "0", ArchiveState.Published)]
    [InlineData("_is_premium", "field_5a1b", ArchiveState.Published)]
    [InlineData("_edit_lock", "1700000000:1", ArchiveState.Published)]
    [InlineData("geo_public", "0", ArchiveState.Published)]
    [InlineData("_hide_featured_image", "1", ArchiveState.Published)]
    [InlineData("post_title_visibility", "hidden", ArchiveState.Published)]
    [InlineData("theme_options", "a:1:{s:6:\"layout\";s:4:\"wide\";}", ArchiveState.Published)]
    public void Custom_fields_close_a_post_only_if_they_speak_of_access(string key, string value, ArchiveState state) =>
        Assert.Equal(state, ReadPost(Wxr(Item(1, more: Meta(key, value)))).State);

    [Theory]
    [InlineData("status", "private", ArchiveState.Restricted)]
    [InlineData("status", "pitch", ArchiveState.Draft)]
    [InlineData("status", "trash", ArchiveState.Trashed)]
    [InlineData("status", "future", ArchiveState.Draft)]
    [InlineData("post_password", "gull", ArchiveState.Restricted)]
    [InlineData("post_type", "recipe", ArchiveState.Review)]
    public void Only_a_published_post_is_public(string name, string value, ArchiveState state) =>
        Assert.Equal(state, ReadPost(Wxr(Item(1, more: Wp(name, value)))).State);

    [Theory]
    [InlineData("2030-01-01 08:00:00", "Open", ArchiveState.Scheduled)]
    [InlineData("2030-01-01 08:00:00", "[club]Closed[/club]", ArchiveState.Review)]
    [InlineData("2015-01-01 08:00:00", "Overdue", ArchiveState.Review)]
    public void A_scheduled_post_keeps_its_time(string time, string content, ArchiveState state)
    {
        var post = ReadPost(Wxr(Item(1, content, Wp("status", "future") + Wp("post_date_gmt", time))));
        Assert.Equal((state, time + "Z"), (post.State, $"{post.Draft.Embargo:u}"));
    }

    [Fact]
    public void Guards_count_in_excerpts_footnotes_reusable_blocks_terms_and_rules_of_the_site()
    {
        const string Guard = "[club]Closed[/club]";
        string[] exports =
        [
            Wxr(Item(1, more: $"<excerpt:encoded>{Guard}</excerpt:encoded>")),
            Wxr(Item(1, more: Meta("footnotes", $$"""[{"id":"a","content":"{{Guard}}"}]"""))),
            Wxr(Item(1, "<!-- wp:block {\"ref\":2} /-->"), Item(2, Guard, Wp("post_type", "wp_block"))),
            Wxr(Item(1, more: Term("category", "members-only", "Members only"))),
            Wxr(Item(1, more: Term("access_level", "gold", "Gold"))),
            Wxr(Item(1), Item(2, more: Wp("post_type", "memberpressrule"))),
        ];
        Assert.All(exports, export => Assert.Equal(ArchiveState.Review, ReadPost(export).State));
        Assert.Null(ReadPost(Wxr(Item(1, more: Term("category", "council-members", "Council members")))).Reason);
    }

    [Fact]
    public void An_editor_can_declare_the_unknown_harmless_but_no_known_guard()
    {
        var post = ReadPost(Wxr(Item(1, "[fancy]Open[/fancy]", Wp("post_type", "recipe"))), "[fancy]", "recipe");
        Assert.Equal((ArchiveState.Published, "<p>Open</p>"), (post.State, post.Clean()));
        Assert.Equal(ArchiveState.Restricted, ReadPost(Wxr(Item(1, "[private]No[/private]")), "private").State);
    }

    [Fact]
    public void Secrets_and_personal_data_stay_in_the_file()
    {
        var archive = Open(
            Wxr(
                Wp(
                    "author",
                    Wp("author_login", "SECRET@tide.example")
                        + Wp("author_display_name", "SECRET@tide.example")
                        + Wp("author_first_name", "Ida")
                        + Wp("author_email", "SECRET@tide.example")
                ),
                Wp("term", Wp("term_taxonomy", "author") + Wp("term_name", "ida") + Wp("term_description", "SECRET")),
                Item(
                    1,
                    "[locker password=\"SECRET\"]Closed[/locker] "
                        + "[contact_form to=\"SECRET@tide.example\" key=\"SECRET\"]",
                    "<dc:creator>SECRET@tide.example</dc:creator>"
                        + Wp("post_password", "SECRET")
                        + Wp("comment", Wp("comment_author", "SECRET") + Wp("comment_content", "SECRET"))
                ),
                Item(2, "SECRET", "<title>SECRET</title>" + Wp("post_type", "feedback"))
            )
        );
        Assert.DoesNotContain("secret", archive.Dump(), StringComparison.OrdinalIgnoreCase);
        Assert.Equal(["Ida"], Assert.Single(archive.List<ArchivePost>()).Draft.Bylines);
        Assert.Equal(["comments", "type feedback"], archive.Notes.Select(note => note.Subject));
    }

    [Fact]
    public void Closed_text_becomes_no_headline_and_its_files_get_no_short_link()
    {
        var archive = Open(
            Wxr(
                Item(1, "Closed", Wp("status", "private")).Replace("Post 1", ""),
                Attachment(2, "report.pdf", Wp("post_parent", 1))
            )
        );
        Assert.Equal("Untitled", archive.List<ArchivePost>()[0].Draft.Headline);
        Assert.Equal(["/wp-content/uploads/report.pdf"], archive.List<ArchiveAttachment>()[0].OldUrls);
    }
}
