using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Formats.Articles;
using Broadsheet.Ingestion.Intake.Api;
using Broadsheet.Site;
using Broadsheet.Site.Urls;
using Broadsheet.Storage.Articles;
using Broadsheet.Text.Json;
using Xunit;

namespace Broadsheet.Tests.Unit.Intake;

/// <summary>Changes of single members of an article.</summary>
public sealed class ArticlePatchTests
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);

    private static readonly Article Article = new()
    {
        Id = "aaaaaaaaaaaaaaaa",
        Version = 3,
        Language = "und",
        Section = ["News", "Local"],
        Headline = "Bridge closed",
        Standfirst = "For a week.",
        // Written by an earlier release; the cleaner now writes it differently.
        Body = "<p>The  bridge is closed.</p>\n\n<p>x</p>",
        Bylines = [new Byline { Name = "Mara Velde" }],
        Topics = ["bridges"],
        Urgency = 3,
        FirstPublished = Noon,
        Updated = Noon,
        Source = new Source { Id = "feed", Name = "Gazette" },
        Path = "/x",
    };

    private static Result<Article> Apply(string patch) =>
        ArticlePatch
            .Apply(Article, JsonNode.Parse(patch)!.AsObject(), new SiteOptions(), Noon)
            .Then<Article>(edit => edit.Article);

    [Fact]
    public void An_article_that_a_wrong_clock_dated_ahead_can_be_changed()
    {
        var ahead = Article with { FirstPublished = Noon.AddDays(30), Updated = Noon.AddDays(30) };
        var whole = ArticleDocument.FromArticle(ahead) with { Headline = "Open" };

        Assert.Null(ArticlePatch.Apply(ahead, new() { ["status"] = "Withdrawn" }, new(), Noon).Problem);
        Assert.Equal(["headline"], ArticlePatch.Replace(ahead, whole, new(), Noon).Value?.Fields);
    }

    [Fact]
    public void A_patch_leaves_every_other_member_as_it_was()
    {
        var patched = Apply("""{ "headline": " Bridge  open ", "standfirst": null }""").Value!;
        Assert.Equal(Article with { Headline = "Bridge open", Standfirst = null }, patched);
        Assert.Same(Article.Body, patched.Body);
    }

    [Fact]
    public void A_patched_body_is_cleaned() =>
        Assert.Equal("<p>x</p>", Apply("""{ "body": "<p onclick=\"x()\">x</p><script>x</script>" }""").Value!.Body);

    [Fact]
    public void A_patched_source_keeps_the_way_by_which_the_article_came() =>
        Assert.Equal(
            ("feed", "The Gazette"),
            Apply("""{ "source": { "name": "The Gazette" } }""").Value!.Source is var source
                ? (source.Id, source.Name)
                : default
        );

    // The identifier, times that follow from the change, the embargo (a plan) and the reason of a version.
    [Fact]
    public void Every_member_that_a_request_states_can_be_read_back_changed_and_is_missed_when_left_out()
    {
        string[] others = ["guid", "updated", "embargo", "note"];
        string[] ofOtherSystems = ["publishAt", "embargoUntil", "visibility", "isAccessibleForFree"];
        var members = typeof(ArticleRequest)
            .GetProperties()
            .Where(property => property.SetMethod!.IsPublic)
            .Select(property => char.ToLowerInvariant(property.Name[0]) + property.Name[1..])
            .Except([.. others, .. ofOtherSystems])
            .ToList();
        var full = Article with
        {
            Language = "en",
            Slug = "bridge-closed",
            FormerUrls = ["/?p=11"],
            Dateline = "OSTER",
            Story = "bridge",
            Kind = ArticleKind.Live,
            LiveEnded = Noon,
            KeyPoints = ["It is closed."],
            MetaTitle = "Title",
            MetaDescription = "Description",
            RestrictedTo = ["paid"],
            SponsoredBy = "Harbour Bank",
            Template = "wide",
            RelatedIds = ["cdefghij23456777"],
            Alert = new() { IsWithheld = true },
            SharePicture = new Picture { MediaId = new('a', 32), Address = "https://example.org/media/a" },
            CanonicalUrl = "https://example.org/first",
            NoIndex = true,
            UnpublishAt = Noon.AddDays(1),
            TranslationOf = new() { Id = "bcdefghi23456777", Version = 1 },
            Pictures = [new Picture { Address = "https://site.example/a.jpg" }],
            Videos = [new Video { Address = "https://site.example/a.mp4" }],
            Audio = [new AudioFile { Address = "https://site.example/a.mp3" }],
        };
        var document = JsonSerializer
            .SerializeToNode(ArticleDocument.FromArticle(full), JsonDefaults.Options)!
            .AsObject();
        foreach (var member in members)
        {
            Assert.True(document.ContainsKey(member), member);
            var patch = new JsonObject { [member] = document[member]?.DeepClone() };
            Assert.Null(ArticlePatch.Apply(full, patch, new SiteOptions(), Noon).Problem);
        }
        string[] neverMissing = ["headline", "body", "language", "firstPublished", "source", "status", "notes"];
        string[] keptIfLeftOut = ["formerUrls", "restrictedTo", "translationOf", "alert"];
        Assert.Equal(
            members.Except(neverMissing).Except(keptIfLeftOut).Order(),
            ChangeEffects
                .FindCleared(
                    full,
                    Article with
                    {
                        Section = [],
                        Standfirst = null,
                        Bylines = [],
                        Topics = [],
                        Urgency = null,
                    }
                )
                .Order()
        );
    }

    [Theory]
    [InlineData("""{ "headlin": "x" }""", "headlin")]
    [InlineData("""{ "headline": null }""", "headline")]
    [InlineData("""{ "urgency": 12 }""", "urgency")]
    [InlineData("""{ "firstPublished": "yesterday" }""", "firstPublished")]
    public void A_wrong_patch_is_refused_with_the_member_named(string patch, string member) =>
        Assert.Contains(member, Apply(patch).Problem!.Detail, StringComparison.OrdinalIgnoreCase);

    [Fact]
    public void Notes_keep_their_time_when_others_are_added()
    {
        var noted = Article with
        {
            Notes =
            [
                new ArticleNote
                {
                    Text = "A name was wrong.",
                    Time = Noon,
                    Language = "en",
                    Version = 2,
                },
            ],
        };
        var patched = ArticlePatch
            .Apply(
                noted,
                JsonNode
                    .Parse(
                        """{ "notes": [{ "text": "A name was wrong." }, { "kind": "Update", "text": "It is open." }] }"""
                    )!
                    .AsObject(),
                new SiteOptions(),
                Noon.AddHours(1)
            )
            .Value!;
        Assert.Equal(
            [("A name was wrong.", 2, Noon), ("It is open.", 0, Noon.AddHours(1))],
            patched.Article.Notes.Select(note => (note.Text, note.Version, note.Time))
        );
    }
}
