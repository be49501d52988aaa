using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>Reviews, erasures and repeated requests make no restricted content public.</summary>
public sealed class SecondStepRestrictionTests(MemberSite site) : MemberTestBase(site)
{
    private readonly TestStory story = new(site);
    private readonly TestStory translation = new(site);

    private object Link => new { translationOf = new { id = story.Id, version = 1 } };

    [Fact]
    public async Task A_held_translation_stays_hidden_when_it_is_sent_again_translated_or_released_first()
    {
        await story.PostAsync(new { visibility = "tiers" });
        await translation.PostAsync(Link);
        Assert.Equal("review", (await translation.PostAsync())["state"]);
        var second = new TestStory(Site);
        Assert.Equal(
            "review",
            (await second.PostAsync(new { translationOf = new { id = translation.Id, version = 1 } }))["state"]
        );

        foreach (var released in new[] { second, translation })
        {
            await released.SendAsync("POST /release", new { });
            Assert.Equal("paid", (await released.ReadAsync())["article.restrictedTo.0"]);
        }
    }

    [Fact]
    public async Task A_translation_that_names_no_version_is_rejected_instead_of_being_free()
    {
        await story.PostAsync(new { restrictedTo = "paid" });

        Assert.Equal(400, (await translation.PostAsync(new { translationOf = story.Id })).Status);
        Assert.Equal(400, (await translation.PostAsync(new { translationOf = new { id = story.Id } })).Status);
    }

    [Fact]
    public async Task A_translation_of_an_erased_article_waits_in_review()
    {
        await story.PostAsync(new { restrictedTo = "paid" });
        await story.ReadAsync();
        await story.SendAsync("DELETE");
        await Site.SettleAsync();
        Assert.Equal(200, (await story.SendAsync("POST /erase")).Status);

        Assert.Equal("review", (await translation.PostAsync(Link))["state"]);
    }

    [Fact]
    public async Task A_live_post_for_members_is_rejected()
    {
        await story.PostAsync(new { kind = "Live" });
        var reply = await story.SendAsync("POST /posts", new { body = "<p>Words</p>", visibility = "paid" });
        Assert.Equal(400, reply.Status);
    }

    [Fact]
    public async Task A_members_picture_does_not_lead_after_a_release_or_a_removal()
    {
        var lead = new { mediaId = (await TestPicture.UploadAsync(Site)).Id };
        var hidden = new { mediaId = (await TestPicture.UploadAsync(Site)).Id };
        var pictures = new[] { hidden };
        await story.PostAsync(new { visibility = "tiers", pictures = new[] { lead, hidden } });
        await story.SendAsync("POST /release", new { changes = new { pictures } });
        Assert.Equal(hidden.mediaId, (await story.ReadAsync())["article.pictures.1.mediaId"]);

        await story.SendAsync("PATCH", new { pictures = Array.Empty<object>() });
        await translation.PostAsync(new { translationOf = new { id = story.Id, version = 1 }, pictures });
        Assert.Equal(hidden.mediaId, (await translation.ReadAsync())["article.pictures.1.mediaId"]);
        Assert.Equal(hidden.mediaId, (await story.SendAsync("PATCH", new { pictures }))["article.pictures.1.mediaId"]);
    }

    [Fact]
    public async Task A_first_picture_that_the_members_text_shows_by_another_URL_is_hidden()
    {
        var id = (await TestPicture.UploadAsync(Site)).Id;
        var body = $"<p>Open.</p><hr id=\"paywall\"><img src=\"/media/{id}\">";
        await story.PostAsync(
            new
            {
                restrictedTo = "paid",
                body,
                pictures = new[] { new { mediaId = id } },
            }
        );
        await story.WaitForPageAsync("Open.");
        Assert.DoesNotContain(id, await Site.GetArticlePageAsync(story.Id));
    }

    [Fact]
    public async Task A_key_adds_no_readers_to_a_translation_outside_its_section()
    {
        await story.PostAsync(
            new
            {
                restrictedTo = "paid",
                section = "Sport",
                sponsoredBy = "Bolt",
            }
        );
        await story.ReadAsync();
        Assert.Contains("the original is sponsored", (await translation.PostAsync(Link))["changes"]);
        await translation.ReadAsync();
        var key = await ApiCall.CreateKeyAsync(Site, new { sections = new[] { "Sport" } });

        await ApiCall.SendAsync(Site, "PATCH /api/articles/" + story.Id, new { restrictedTo = "members" }, key);

        Assert.Equal("members", (await story.ReadAsync())["article.restrictedTo.0"]);
        Assert.Equal("paid", (await translation.ReadAsync())["article.restrictedTo.0"]);
    }
}
