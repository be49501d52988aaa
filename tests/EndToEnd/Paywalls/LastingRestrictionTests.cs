using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Desk;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Imports;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>Restricted content stays restricted when it is translated, imported or loses a picture.</summary>
public sealed class LastingRestrictionTests(MemberSite site) : MemberTestBase(site)
{
    private readonly TestStory story = new(site);
    private readonly TestStory translation = new(site);

    private object Link => new { translationOf = new { id = story.Id, version = 1 } };

    [Fact]
    public async Task Killing_the_lead_publishes_no_other_picture_and_the_checklist_says_so()
    {
        var lead = await TestPicture.UploadAsync(Site);
        var second = await TestPicture.UploadAsync(Site);
        await story.PostAsync(
            new { restrictedTo = "paid", pictures = new[] { new { mediaId = lead.Id }, new { mediaId = second.Id } } }
        );
        await story.WaitForPageAsync(lead.Id);

        await story.SendAsync($"POST /api/media/{lead.Id}/kill", new { reason = "Not ours" });
        await Site.SettleAsync();
        var path = await Site.WaitForPathAsync(story.Id);
        foreach (var page in new[] { path, "/", "/news", "/feed.xml", "/feed.json" })
            Assert.DoesNotMatch($"{lead.Id}|{second.Id}", await Site.GetTextAsync(page));
        var member = await SignInAsync();
        await member.GrantAsync(MemberSite.Tier);
        Assert.Contains(second.Id, await member.Browser.GetPageAsync(path));

        var again = await story.PostAsync(new { pictures = new[] { new { mediaId = second.Id } } });
        Assert.Contains("sharePicture", again["changes"]);
        Assert.Contains("no lead picture", await CheckAsync("headline", "Other words"));
    }

    [Fact]
    public async Task Visibility_restricts_an_article_or_holds_it_on_a_site_without_tiers()
    {
        var reply = await story.PostAsync(new { visibility = "paid" });
        Assert.Contains("read as restrictedTo", reply["changes"]);
        Assert.Null(reply["ignored"]);
        await story.WaitForPageAsync(PaidStory.Offer);

        await using var plain = new OneProcessSite();
        await plain.InitializeAsync();
        var held = await new TestStory(plain).PostAsync(new { visibility = "paid" });
        Assert.Equal((202, "review"), (held.Status, held["state"]));

        var free = new TestStory(plain);
        await free.PostAsync();
        var replaced = await free.SendAsync("PUT", free.Create(new { isAccessibleForFree = false }));
        Assert.Equal("paid", replaced["article.restrictedTo.0"]);
    }

    [Fact, Trait("level", "quick")]
    public async Task A_translation_takes_the_restriction_and_its_sender_is_told()
    {
        await story.PostAsync(new { restrictedTo = "paid" });
        Assert.Contains("as in its original", (await translation.PostAsync(Link))["changes"]);
        await translation.WaitForPageAsync(PaidStory.Offer);
        Assert.Equal("paid", (await translation.SendAsync("GET /versions/1"))["article.restrictedTo.0"]);
    }

    [Fact]
    public async Task A_translation_that_comes_before_its_original_waits_in_review()
    {
        var id = (await story.SendAsync("POST /api/preview", story.Create()))["article.id"];
        var reply = await translation.PostAsync(new { translationOf = new { id, version = 1 } });
        Assert.Equal((202, "review"), (reply.Status, reply["state"]));
        Assert.Contains("may be restricted", reply["changes"]);

        await story.PostAsync(new { restrictedTo = "paid" });
        await translation.SendAsync("POST /release", new { });
        await translation.WaitForPageAsync(PaidStory.Offer);
    }

    [Fact]
    public async Task Restricting_an_original_restricts_its_translations_and_names_its_near_copies_first()
    {
        var copy = new TestStory(Site);
        await story.PostAsync();
        await translation.PostAsync(Link);
        await copy.PostAsync(new { body = story.Body + "<p>One more sentence.</p>" });
        await Site.SettleAsync();
        Assert.Null((await translation.ReadAsync())["article.restrictedTo"]);

        var check = await CheckAsync("restrictedTo", new JsonArray("paid"));
        Assert.Matches(translation.Marker + @"\S* will be restricted", check);
        Assert.Matches(copy.Marker + @"\S* tells the same story", check);
        await story.SendAsync("PATCH", new { restrictedTo = "paid" });
        await translation.WaitForPageAsync(PaidStory.Offer);
    }

    [Fact]
    public async Task An_editor_can_make_a_translation_free_and_it_is_then_flagged()
    {
        await story.PostAsync(new { restrictedTo = "paid" });
        var draft = await TestDraft.CreateAsync(
            Site,
            new
            {
                article = new
                {
                    headline = "Hafen",
                    body = translation.Body,
                    translationOf = new { id = story.Id, version = 1 },
                },
            }
        );
        Assert.Contains("restricted like its original", (await draft.SendAsync("GET /check")).Text);
        var id = (await draft.PublishAsync())["articleId"]!;
        Assert.Equal("paid", (await draft.SendAsync("GET"))["article.restrictedTo.0"]);
        Assert.Null((await story.SendAsync("GET /api/articles/" + id))["originalChange"]);

        await draft.EditAsync("restrictedTo", new JsonArray());
        await draft.PublishAsync();
        Assert.Equal("restricted", (await story.SendAsync("GET /api/articles/" + id))["originalChange"]);
        Assert.Contains(id, (await story.SendAsync("GET /api/articles?has=originalChange")).Text);
    }

    [Fact]
    public async Task An_import_restricts_the_held_posts_of_WordPress_once_it_is_given_a_tier()
    {
        var export = new TestExport("https://old.invalid");
        var file = export.WordPress(export.Post(1, "Paid", "Open start.[restrict]Closed rest.[/restrict]"));
        Assert.Contains(
            "restrictTo: give",
            (await story.SendAsync("POST /api/imports?restrictTo=gold", file))["detail"]
        );
        await Site.WaitForImportAsync(await Site.UploadExportAsync(file));
        await Site.WaitForImportAsync(await Site.UploadExportAsync(file, "?restrictTo=" + MemberSite.Tier));

        var page = await Site.GetTextAsync(await Site.WaitForTargetAsync(export.GetPermalink(1)));
        Assert.Contains("Open start.", page);
        Assert.DoesNotContain("Closed rest.", page);
    }

    [Fact]
    public async Task A_static_page_for_members_is_saved_unpublished()
    {
        var page = new
        {
            title = story.Marker,
            body = story.Body,
            visibility = "paid",
        };
        var added = await story.SendAsync("POST /api/site/pages", page);
        Assert.Equal((201, "true"), (added.Status, added["isDraft"]));
        Assert.Contains("cannot be restricted", added["changes"]);

        var patch = "PATCH /api/site/pages/" + added["id"];
        Assert.Equal(
            "false",
            (await story.SendAsync(patch, new { isDraft = false, visibility = "public" }))["isDraft"]
        );
        Assert.Equal("true", (await story.SendAsync(patch, new { isAccessibleForFree = false }))["isDraft"]);
    }

    [Fact]
    public async Task A_live_blog_is_not_replaced_by_a_text_for_members()
    {
        await story.PostAsync(new { kind = "Live" });
        var reply = await story.SendAsync(
            "PUT",
            story.Create(
                new
                {
                    kind = "Live",
                    body = "Closed",
                    visibility = "paid",
                }
            )
        );
        Assert.Equal(400, reply.Status);
        Assert.StartsWith("visibility: a live blog", reply["detail"]);
        Assert.DoesNotContain("Closed", (await story.ReadAsync())["article.body"]);
    }

    [Theory]
    [InlineData("paid")]
    [InlineData("members")]
    [InlineData("public")]
    public async Task Visibility_keeps_the_tiers_that_an_editor_chose(string visibility)
    {
        await story.PostAsync(new { visibility = "paid" });
        await story.SendAsync("PATCH", new { restrictedTo = MemberSite.Tier });

        await story.PostAsync(new { visibility, headline = "Second" });
        var posted = await story.ReadAsync();
        Assert.Equal(("Second", MemberSite.Tier), (posted["article.headline"], posted["article.restrictedTo.0"]));
        var replaced = await story.SendAsync("PUT", story.Create(new { visibility }));
        Assert.Equal(MemberSite.Tier, replaced["article.restrictedTo.0"]);
        await translation.PostAsync(new { visibility, translationOf = new { id = story.Id, version = 1 } });
        Assert.Equal(MemberSite.Tier, (await translation.ReadAsync())["article.restrictedTo.0"]);
    }

    [Fact]
    public async Task A_translation_that_is_confirmed_as_free_keeps_its_mark_and_is_not_outdated()
    {
        await story.PostAsync(new { restrictedTo = "paid" });
        await translation.PostAsync(Link);
        await translation.SendAsync(
            "PATCH",
            new { restrictedTo = Array.Empty<string>(), translationOf = new { isKeptFree = true } }
        );
        const string Outdated = "GET /api/articles?has=originalChange";
        Assert.Equal("restricted", (await translation.ReadAsync())["originalChange"]);
        Assert.DoesNotContain(translation.Id, (await story.SendAsync(Outdated)).Text);

        await story.SendAsync("PATCH", new { body = "Other words" });
        Assert.Contains(translation.Id, (await story.SendAsync(Outdated)).Text);
    }

    [Fact]
    public async Task A_translation_that_overtakes_its_original_is_restricted_from_its_first_version()
    {
        // The original waits for a picture from a server that responds only at the end.
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var pictures = new[] { new { address = $"http://{server.LocalEndpoint}/lead.jpg" } };
        var id = (await story.SendAsync("POST /api/preview", story.Create()))["article.id"];
        var translatedId = (await story.SendAsync("POST /api/preview", translation.Create()))["article.id"];
        var original = story.Create(new { restrictedTo = "paid", pictures }).ToJsonString();
        var translated = translation.Create(new { translationOf = new { id, version = 1 } }).ToJsonString();
        await story.SendAsync("POST /api/articles", $"{original}\n{translated}\n", type: "application/x-ndjson");

        var first = await story.SendAsync($"GET /api/articles/{translatedId}/versions/1");
        using var download = await server.AcceptSocketAsync().WaitAsync(Site.PicturePatience);
        await download.ReceiveAsync(new byte[4096]);
        await download.SendAsync("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"u8.ToArray());
        Assert.Equal((200, "paid"), (first.Status, first["article.restrictedTo.0"]));
    }

    private async Task<string> CheckAsync(string field, JsonNode value)
    {
        var draft = await TestDraft.CreateAsync(Site, new { articleId = story.Id });
        await draft.EditAsync(field, value);
        return (await draft.SendAsync("GET /check")).Text;
    }
}
