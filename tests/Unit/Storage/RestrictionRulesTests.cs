using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.RestrictedStory;

namespace Broadsheet.Tests.Unit.Storage;

public sealed class RestrictionRulesTests
{
    private readonly RestrictedStory story = new();

    [Fact]
    public void A_killed_lead_leaves_its_place_empty_until_the_article_is_free()
    {
        story.Kill(Photos[0]);
        Assert.Equal(["open"], ListPublicPictures());
        // Release 0.4 publishes whatever is first.
        Assert.Equal(new(), story[0].Pictures[0]);

        story.Patch(0, new { restrictedTo = Array.Empty<string>() });
        Assert.Equal(Photos[1..].Select(picture => picture.Caption), ListPublicPictures());
    }

    [Fact]
    public void A_members_picture_leads_once_it_is_chosen_for_sharing()
    {
        story.Patch(0, new { pictures = Photos[1..] });
        Assert.Equal(["open"], ListPublicPictures());

        story.Patch(0, new { sharePicture = Photos[1] });
        Assert.Equal(["secret-one", "open"], ListPublicPictures());
    }

    [Fact]
    public void A_new_picture_replaces_the_lead()
    {
        var added = new Picture { Address = "https://pictures.example/new", Caption = "new" };
        story.Patch(0, new { pictures = Photos[1..].Prepend(added) });
        Assert.Equal(["new", "open"], ListPublicPictures());
    }

    [Fact]
    public void A_new_article_whose_lead_is_killed_or_unusable_shows_no_other()
    {
        story.Kill(Photos[0]);
        story.Post(1, First with { RestrictedTo = ["paid"] });
        story.Post(2, First with { RestrictedTo = ["paid"], Pictures = [new() { Address = "ftp://a" }, Photos[1]] });
        Assert.DoesNotContain("secret", story.ReadPublic(1) + story.ReadPublic(2));
    }

    [Fact]
    public void A_translation_that_was_made_free_stays_free_when_it_is_sent_again_or_the_tiers_change()
    {
        story.Translate(0, First with { RestrictedTo = [] });
        story.Translate(0, First);
        story.Post(1, story.Read(1) with { Headline = "Again" });
        var follow = RestrictionRules.CreateCommand(story[0], story[0] with { RestrictedTo = ["patron"] })!;
        story.Execute(1, follow);
        story.Execute(2, follow);

        Assert.Null(story[1].RestrictedTo);
        Assert.Equal(["patron"], story[2].RestrictedTo);
    }

    [Fact]
    public void An_article_that_is_linked_to_a_restricted_original_later_takes_its_restriction()
    {
        story.Post(1, First);
        Assert.Null(story[1].RestrictedTo);
        story.Patch(1, new { translationOf = new { story[0].Id, version = 1 } });
        Assert.Equal(["paid"], story[1].RestrictedTo);
    }

    private IEnumerable<string?> ListPublicPictures() =>
        Paywall.Split(story[0]).Pictures.Select(picture => picture.Caption);
}
