using System.Text.Json;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Newsletters;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

public sealed class RestrictedArticleTests(MemberSite site) : MemberTestBase(site)
{
    [Fact, Trait("level", "gate"), Trait("guards", "paywall")]
    public async Task Nothing_behind_the_paywall_is_on_a_public_URL_after_restricting_correcting_and_rebuilding()
    {
        var paid = await PaidStory.PublishAsync(Site, level: null);
        var open = await PublicCrawl.FindLeaksAsync(Site, Site.Address, paid);
        string[] expected =
        [
            paid.Path,
            "/feed.xml",
            "/podcast.xml",
            "/api/search?q=doors",
            $"/api/search?q={paid.Word[..^1]}z",
        ];
        Assert.Empty(expected.Except(open));

        await paid.Story.SendAsync("PATCH", new { restrictedTo = "paid" });
        Assert.Empty(await PublicCrawl.FindLeaksAsync(Site, Site.Address, paid));

        var note = new
        {
            kind = "Correction",
            text = "The result was wrong.",
            showChanges = true,
        };
        await paid.Story.SendAsync("PATCH", new { body = paid.Body.Replace("won", "lost"), notes = new[] { note } });
        foreach (var part in new[] { "pages", "search" })
            Assert.Equal(0, (await CommandLine.RunAsync(Site, "rebuild", part)).Item1);
        Assert.Empty(await PublicCrawl.FindLeaksAsync(Site, Site.Address, paid));
        Assert.Empty(await PublicCrawl.FindLeaksAsync(Site, Site.Mirror, paid));

        var whole = await (await JoinAsync()).Browser.GetPageAsync(paid.Path);
        Assert.All(paid.Secrets.Append("<ins>"), secret => Assert.Contains(secret, whole));
        Assert.Equal(1, (int)(await Site.SearchAsync("q=" + paid.Word))["total"]!);
    }

    [Fact, Trait("level", "quick"), Trait("guards", "paywall")]
    public async Task A_correction_and_a_kill_reach_all_cached_variants()
    {
        var (paid, member, free) = (await PaidStory.PublishAsync(Site), await JoinAsync(), await SignInAsync());
        // The gateway may have fetched the first version before Search could name its related articles.
        await Site.SettleAsync();
        await paid.Story.SendAsync("PATCH", new { dateline = "Oster" });
        await Site.SettleAsync();
        var teaser = await free.Browser.GetPageAsync(paid.Path);
        const string Box = "(?s)<section class=\"paywall\".*?</section>";
        Assert.Equal(Regex.Replace(await Site.GetTextAsync(paid.Path), Box, ""), Regex.Replace(teaser, Box, ""));
        Assert.Equal(teaser, await (await SignInAsync()).Browser.GetPageAsync(paid.Path));
        Assert.Matches("(?s)\"isAccessibleForFree\":false.*\"cssSelector\":\".paywall\".*class=\"paywall\"", teaser);
        Assert.Contains(PaidStory.Offer, await Site.GetTextAsync("/feed.xml"));
        Assert.DoesNotMatch("data-save=\"/|" + PaidStory.Offer, await member.Browser.GetPageAsync(paid.Path));

        await paid.Story.SendAsync("PATCH", new { body = paid.Body.Replace("Monday", "Quarter Day") });
        await Site.SettleAsync();
        foreach (var reader in new[] { member, free, CreateReader() })
            Assert.Contains("Quarter Day", await reader.Browser.GetPageAsync(paid.Path));

        await paid.Story.SendAsync("POST /kill", new { reason = "Wrong" });
        Assert.Equal(410, await ApiCall.GetStatusAsync(Site, paid.Path));
        using var gone = await member.Browser.Http.GetAsync(paid.Path);
        Assert.Equal(410, (int)gone.StatusCode);
        Assert.Equal(410, (int)(await free.Browser.Http.GetAsync(paid.Path)).StatusCode);
    }

    [Fact]
    public async Task A_mirror_takes_gift_links_and_no_session_and_signing_out_ends_access_at_once()
    {
        var (paid, member) = (await PaidStory.PublishAsync(Site), await JoinAsync());
        var cookie = "Cookie: reader=" + member.Session;
        using var link = await Site.Reader.GetAsync(new Uri(Site.Mirror, await member.GiveAsync(paid.Story.Id)));
        Assert.Contains(paid.Word, await Site.Reader.GetStringAsync(new Uri(Site.Mirror, link.Headers.Location!)));
        Assert.Contains(
            PaidStory.Offer,
            (await ApiCall.SendAsync(Site, $"GET {new Uri(Site.Mirror, paid.Path)}", null, cookie)).Text
        );

        Assert.Contains(paid.Word, (await ApiCall.SendAsync(Site, "GET " + paid.Path, null, cookie)).Text);
        await member.Browser.SubmitAsync(Me + "/sign-out");
        Assert.Contains(PaidStory.Offer, (await ApiCall.SendAsync(Site, "GET " + paid.Path, null, cookie)).Text);
    }

    [Fact]
    public async Task A_newsletter_has_what_its_recipient_may_read()
    {
        using var letter = await TestNewsletter.CreateAsync(Site);
        await letter.AddReadersAsync("ann", "bo");
        await CreateReader(letter.GetAddress("ann")).GrantAsync(MemberSite.Tier);
        var paid = await PaidStory.PublishAsync(Site);
        await letter.OrderAsync(paid.Story);
        await Site.SettleAsync();

        var (ann, bo) = (
            Site.Relay.ListTo(letter.GetAddress("ann")).Single(),
            Site.Relay.ListTo(letter.GetAddress("bo")).Single()
        );
        Assert.All(paid.Secrets, secret => Assert.Contains(secret, ann.HtmlBody));
        Assert.Contains(PaidStory.Offer, bo.HtmlBody);
        Assert.DoesNotContain(paid.Secrets, (bo.HtmlBody + bo.TextBody).Contains);
        Assert.Empty(await PublicCrawl.FindLeaksAsync(Site, Site.Address, paid));
    }

    [Fact, Trait("level", "quick")]
    public async Task The_API_shows_one_body_and_only_an_explicit_request_lifts_a_restriction()
    {
        var paid = await PaidStory.PublishAsync(Site);
        foreach (var line in new[] { "GET", "GET /versions/1", "GET /api/export" })
        {
            var reply = await paid.Story.SendAsync(line);
            Assert.Contains(paid.Word, reply.Text);
            Assert.DoesNotContain("\"restricted\":", reply.Text);
        }
        await paid.Story.PostAsync(new { body = paid.Body + "<p>Sent again.</p>" });
        Assert.Equal(200, (await paid.Story.SendAsync("PUT", paid.Story.Create(new { body = paid.Body }))).Status);
        await paid.Story.WaitForPageAsync(PaidStory.Offer);
        Assert.Equal(400, (await paid.Story.SendAsync("PATCH", new { kind = "Live" })).Status);
        Assert.Equal(400, (await paid.Story.PostAsync(new { restrictedTo = "gold" })).Status);

        var free = Site.Now.AddMinutes(10);
        Assert.Equal(
            200,
            (await paid.Story.SendAsync("POST /plans", new { time = free, restrictedTo = (string?)null })).Status
        );
        await paid.Story.WaitForPageAsync(PaidStory.Offer);
        await Site.AdvancePastAsync(free);
        await paid.Story.WaitForPageAsync(paid.Word);
        Assert.DoesNotContain("paywall", await Site.GetTextAsync(paid.Path));
    }

    [Fact]
    public async Task A_draft_keeps_its_restriction_unless_asked_and_then_warns_before_publishing()
    {
        var story = (await PaidStory.PublishAsync(Site)).Story;
        var draft = "/api/drafts/" + (await story.SendAsync("POST /api/drafts", new { articleId = story.Id }))["id"];
        Assert.Equal("paid", (await story.SendAsync($"PUT {draft}/article", story.Create()))["article.restrictedTo.0"]);
        Assert.DoesNotContain("makes it free", (await story.SendAsync($"GET {draft}/check")).Text);

        await story.SendAsync($"PUT {draft}/article", story.Create(new { restrictedTo = Array.Empty<string>() }));
        Assert.Contains("makes it free", (await story.SendAsync($"GET {draft}/check")).Text);
    }

    [Fact]
    public async Task A_restricted_copy_waits_for_an_editor_and_the_free_ones_update_then_leaves_its_marker()
    {
        var story = new TestStory(Site);
        await story.SendWireAsync();
        await story.ReadAsync();
        var sent = await story.PostAsync(
            new
            {
                guid = "own " + story.Marker,
                source = new { name = "Harbour Post" },
                body = "<hr id=\"paywall\">" + story.Body,
                restrictedTo = "paid",
            }
        );
        await Site.SettleAsync();
        Assert.Contains("An editor decides", sent["notice"]);
        Assert.Null((await story.ReadAsync())["article.restrictedTo"]);
        Assert.Contains(story.Marker, await Site.GetArticlePageAsync(sent["id"]!));
        using var editor = await NewsroomClient.CreateAsync(Site);
        Assert.Contains("Restrict to", await editor.GetPageAsync($"/newsroom/api/inbox/{story.Id}/proposal"));

        await story.SendAsync($"POST /proposals/{sent["id"]}/take");
        await story.WaitForPageAsync(PaidStory.Offer);

        await story.SendWireAsync(new { headline = "Later " + story.Marker });
        await Site.SettleAsync();
        Assert.Contains("paywall", (await story.ReadAsync())["article.body"]);
    }

    [Fact]
    public async Task An_item_that_is_sent_again_while_in_review_stays_restricted()
    {
        var (story, key) = (new TestStory(Site), await ApiCall.CreateKeyAsync(Site, new { policy = "review-all" }));
        await story.PostAsync(new { restrictedTo = "paid" }, key);
        await story.PostAsync(new { headline = "Sent again" }, key);
        await story.SendAsync("POST /release", new { });
        await story.WaitForPageAsync("Sent again");
        await story.WaitForPageAsync(PaidStory.Offer);
    }

    [Fact]
    public async Task A_key_that_cannot_read_gets_only_the_teaser()
    {
        var (paid, key) = (
            await PaidStory.PublishAsync(Site),
            await ApiCall.CreateKeyAsync(Site, new { scopes = "write".Split() })
        );
        var reply = await paid.Story.SendAsync("PATCH", new { dateline = "Bergen" }, key);
        Assert.Contains(PaidStory.Teaser, reply.Text);
        Assert.DoesNotContain(paid.Secrets, reply.Text.Contains);
    }

    [Fact]
    public async Task Members_read_on_after_the_first_settings_are_restored()
    {
        var (paid, member) = (await PaidStory.PublishAsync(Site), await JoinAsync());
        Assert.Equal(200, (await ApiCall.SendAsync(Site, "POST /api/site/settings/versions/1/restore")).Status);
        await Site.SettleAsync();
        Assert.Contains(paid.Word, await member.Browser.GetPageAsync(paid.Path));
    }

    [Fact]
    public async Task A_members_picture_leaves_when_its_right_ends()
    {
        var (paid, member) = (await PaidStory.PublishAsync(Site), await JoinAsync());
        Assert.Contains(paid.Picture.Id, await member.Browser.GetPageAsync(paid.Path));
        Assert.Equal(200, (await paid.Picture.SendAsync("PATCH", new { rightsEnd = Site.Now.AddMinutes(-1) })).Status);
        await Site.SettleAsync();
        Assert.DoesNotContain(paid.Picture.Id, await member.Browser.GetPageAsync(paid.Path));
    }

    [Fact]
    public async Task Paid_posts_that_an_import_has_held_become_restricted_once_the_site_has_their_tiers()
    {
        var export = JsonSerializer.Serialize(
            new
            {
                db = new[]
                {
                    new
                    {
                        meta = new { version = "5.75.0" },
                        data = new
                        {
                            posts = new[] { Post("all", "paid"), Post("some", "tiers"), Post("few", "tiers") },
                            products = new[]
                            {
                                new { id = "1", slug = MemberSite.Tier },
                                new { id = "2", slug = "members" },
                            },
                            posts_products = new[]
                            {
                                new { post_id = "some", product_id = "1" },
                                new { post_id = "few", product_id = "2" },
                            },
                        },
                    },
                },
            }
        );
        await using var own = new MemberSite();
        await own.InitializeAsync();
        Assert.Equal(409, (await new TestStory(own).PostAsync(new { restrictedTo = "paid" })).Status);
        await own.WaitForImportAsync(await own.UploadExportAsync(export));
        Assert.Equal(404, await ApiCall.GetStatusAsync(own, "/for-all"));

        await MemberSite.AddOffersAsync(own);
        await own.WaitForImportAsync(await own.UploadExportAsync(export));
        using var member = await TestMember.CreateAsync(own, own.Relay, MemberSite.Tier);
        foreach (var slug in new[] { "/for-all/", "/for-some/" })
        {
            var path = await own.WaitForTargetAsync(slug);
            Assert.Contains("Open preview", await own.GetTextAsync(path));
            Assert.DoesNotContain("Closed rest", await own.GetTextAsync(path));
            Assert.Contains("Closed rest", await member.Browser.GetPageAsync(path));
        }
        Assert.Equal(404, await ApiCall.GetStatusAsync(own, "/for-few"));

        static object Post(string id, string visibility) =>
            new
            {
                id,
                visibility,
                title = "For " + id,
                slug = "for-" + id,
                status = "published",
                published_at = "2012-05-04T08:00:00.000Z",
                html = "<p>Open preview.</p><!--members-only--><p>Closed rest.</p>",
            };
    }

    private async Task<TestMember> JoinAsync()
    {
        var member = await SignInAsync();
        await member.GrantAsync(MemberSite.Tier);
        return member;
    }
}
