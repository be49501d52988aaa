using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage.Releases;

/// <summary>Embargoes, plans and translations while writes are on their way or Ingestion is down.</summary>
public sealed class ReleaseTests : IDisposable
{
    private const string Story = "originalaaaaaaaa";
    private const string Translation = "translationaaaaa";

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly DateTimeOffset Soon = CopySamples.Eight + Minute;
    private static readonly DateTimeOffset Later = CopySamples.Eight.AddHours(2);

    private ReleaseSite site = new();

    public void Dispose() => site.Dispose();

    [Fact]
    public async Task A_release_waits_for_a_postponement_and_says_so_after_a_while()
    {
        await StoreAsync(Story, Soon);
        site.Accept(Story, article => article with { Embargo = Later });

        await site.AdvanceAsync(Minute);
        Assert.Null(site.Sweep.Warning);
        await site.AdvanceAsync(Minute);
        Assert.Contains("have not reached Storage", site.Sweep.Warning);
        Assert.Equal("embargoed", DeskRoutes.GetStateName(await ReadAsync(Story), site.Time.Now()));

        await site.SettleAsync();
        Assert.Null(site.Sweep.Warning);
        Assert.False((await ReadAsync(Story)).WasPublic);
    }

    [Fact]
    public async Task A_release_does_not_wait_for_a_lost_receipt_or_for_the_writes_of_other_articles()
    {
        await site.DeliverAsync(site.Accept(Story, article => article with { Embargo = Soon }), losesReceipt: true);
        site.Accept(Translation, article => article);

        await site.AdvanceAsync(Minute);

        Assert.True((await ReadAsync(Story)).IsPublic);
    }

    [Fact]
    public async Task A_story_that_waited_is_dated_by_its_embargo_and_exported_as_of_its_release()
    {
        await StoreAsync(Story, Soon);
        site.IsIngestionDown = true;
        await site.AdvanceAsync(2 * Minute);
        await site.DeliverAsync(site.Order(Story, order => order with { Pin = new PinOrder { Place = 1 } }));
        await site.AdvanceAsync(10 * Minute);
        Assert.Contains("Ingestion does not say", site.Sweep.Warning);
        Assert.False((await ReadAsync(Story)).WasPublic);

        await site.SettleAsync();

        var stored = await ReadAsync(Story);
        Assert.True(stored.IsPublic);
        Assert.Equal(Soon, stored.Article.FirstPublished);
        Assert.Equal(site.Time.Now(), stored.StoredAt);
    }

    [Fact]
    public async Task An_operator_can_limit_the_wait_for_Ingestion()
    {
        site.Dispose();
        site = new ReleaseSite(waitLimit: 5 * Minute);
        await StoreAsync(Story, Soon);
        site.IsIngestionDown = true;

        // The limit begins with the first unanswered question, however late Storage itself is.
        await site.AdvanceAsync(60 * Minute);
        await site.AdvanceAsync(4 * Minute);
        Assert.False((await ReadAsync(Story)).IsPublic);
        await site.AdvanceAsync(Minute);
        Assert.True((await ReadAsync(Story)).IsPublic);
    }

    [Theory]
    [InlineData("unpublishAt")]
    [InlineData("status")]
    [InlineData("restrictedTo")]
    public async Task A_scheduled_takedown_overtakes_a_plan_that_waits_for_Ingestion(string field)
    {
        await StoreAsync(Story, null);
        var end = Soon + Minute;
        await site.EditAsync(Story, "headline", article => article with { Headline = "Planned" }, Soon);
        Func<Article, Article> change = field switch
        {
            "unpublishAt" => article => article with { UnpublishAt = end },
            "status" => article => article with { Status = ArticleStatus.Withdrawn },
            _ => article => article with { RestrictedTo = ["paid"] },
        };
        await site.EditAsync(Story, field, change, field == "unpublishAt" ? null : end);
        site.IsIngestionDown = true;

        await site.AdvanceAsync(3 * Minute);

        var stored = await ReadAsync(Story);
        Assert.False(stored is { IsPublic: true, Article.RestrictedTo: null });
        Assert.NotEqual("Planned", stored.Article.Headline);
    }

    [Fact]
    public async Task An_overdue_embargo_ends_only_after_the_plans_that_came_before_it()
    {
        await StoreAsync(Story, Later);
        await site.EditAsync(Story, "headline", article => article with { Headline = "Planned" }, Soon);
        await site.EditAsync(
            Story,
            "status",
            article => article with { Status = ArticleStatus.Withdrawn },
            Soon + Minute
        );

        await site.AdvanceAsync(TimeSpan.FromHours(3));

        Assert.False((await ReadAsync(Story)).WasPublic);
    }

    [Fact]
    public async Task A_new_story_that_was_killed_on_its_way_keeps_its_text_for_a_revival()
    {
        var copy = site.Accept(Story, article => article);
        site.Order(Story, order => order with { Kill = new KillNotice() });
        await site.SettleAsync();
        Assert.False((await ReadAsync(Story)).WasPublic);

        await site.DeliverAsync(site.Order(Story, order => order with { Revive = true }));

        var stored = await ReadAsync(Story);
        Assert.True(stored.IsPublic);
        Assert.Equal(copy.Article.Headline, stored.Article.Headline);
    }

    [Fact]
    public async Task A_correction_that_a_kill_has_overtaken_stays_hidden_until_the_revival()
    {
        await StoreAsync(Story, null);
        var correction = Accept(Story, null);
        await site.DeliverAsync(site.Order(Story, order => order with { Kill = new KillNotice() }));

        await site.DeliverAsync(correction);
        Assert.False((await ReadAsync(Story)).IsPublic);

        await site.DeliverAsync(site.Order(Story, order => order with { Revive = true }));
        Assert.Equal(correction.Article.Headline, (await ReadAsync(Story)).Article.Headline);
    }

    [Fact]
    public async Task A_revival_does_not_publish_a_story_whose_postponement_is_on_its_way()
    {
        await StoreAsync(Story, Soon);
        await site.DeliverAsync(site.Order(Story, order => order with { Kill = new KillNotice() }));
        await site.AdvanceAsync(2 * Minute);
        site.Order(Story, order => order with { Revive = true });
        Accept(Story, Later);

        await site.SettleAsync();

        Assert.False((await ReadAsync(Story)).WasPublic);
    }

    [Fact]
    public async Task A_restriction_acts_although_a_copy_under_embargo_has_overtaken_it()
    {
        await StoreAsync(Story, null);
        site.Accept(Story, article => article with { RestrictedTo = ["paid"] });
        await site.DeliverAsync(
            site.Accept(Story, article => article with { RestrictedTo = ["paid"], Embargo = Later })
        );

        await site.SettleAsync();

        Assert.Equal(["paid"], (await ReadAsync(Story)).Article.RestrictedTo);
    }

    [Fact]
    public async Task One_edit_replaces_a_plan_and_repeating_it_makes_no_second_one()
    {
        await StoreAsync(Story, null);
        await site.EditAsync(Story, "headline", article => article with { Headline = "Early" }, Soon);
        var id = (await ReadAsync(Story)).Plans.Single().Id;

        foreach (var _ in Enumerable.Range(0, 2))
            await site.EditAsync(Story, "headline", article => article with { Headline = "Late" }, Later, replaces: id);

        var plan = Assert.Single((await ReadAsync(Story)).Plans);
        Assert.Equal((id, Later, "Late"), (plan.Id, plan.Time, plan.To.Headline));
        await site.EditAsync(Story, "headline", article => article with { Headline = "Now" }, replaces: id);
        Assert.Empty((await ReadAsync(Story)).Plans);
    }

    [Fact]
    public async Task A_translation_takes_the_embargo_of_its_original_unless_it_has_its_own()
    {
        await StoreAsync(Story, Later);
        await StoreAsync(Translation, null);
        Assert.Equal(Later, (await ReadAsync(Translation)).Article.Embargo);

        await StoreAsync(Translation, Soon);
        await site.AdvanceAsync(Minute);
        Assert.True((await ReadAsync(Translation)).IsPublic);
    }

    [Fact]
    public async Task A_translation_that_its_original_s_postponement_has_overtaken_follows_it()
    {
        await StoreAsync(Story, Soon);
        var translation = Accept(Translation, Soon);
        await StoreAsync(Story, Later);

        await site.DeliverAsync(translation);

        Assert.Equal(Later, (await ReadAsync(Translation)).Article.Embargo);
    }

    [Fact]
    public async Task The_translation_of_a_killed_article_comes_out_only_after_the_revival()
    {
        await StoreAsync(Story, null);
        await site.DeliverAsync(site.Order(Story, order => order with { Kill = new KillNotice() }));
        await StoreAsync(Translation, null);
        Assert.Equal(409, (await PublishTranslationAsync()).Problem?.Status);
        Assert.False((await ReadAsync(Translation)).WasPublic);

        await site.DeliverAsync(site.Order(Story, order => order with { Revive = true }));
        await PublishTranslationAsync();
        Assert.True((await ReadAsync(Translation)).IsPublic);

        Task<Result<ArticleEditor.Transition>> PublishTranslationAsync() =>
            site.EditAsync(Translation, "status", article => article with { Status = ArticleStatus.Published });
    }

    [Fact]
    public async Task A_translation_that_was_revived_by_itself_takes_corrections_while_its_original_is_killed()
    {
        await StoreAsync(Story, null);
        await StoreAsync(Translation, null);
        await site.DeliverAsync(site.Order(Story, order => order with { Kill = new KillNotice() }));
        await site.DeliverAsync(site.Order(Translation, order => order with { Revive = true }));

        var correction = Accept(Translation, null);
        await site.DeliverAsync(correction);

        var stored = await ReadAsync(Translation);
        Assert.True(stored.IsPublic);
        Assert.Equal(correction.Article.Headline, stored.Article.Headline);
    }

    private ArticleReceived Accept(string id, DateTimeOffset? embargo) =>
        site.Accept(id, article =>
            article with
            {
                Embargo = embargo,
                TranslationOf = id == Translation ? new OriginalLink { Id = Story, Version = 1 } : null,
            }
        );

    private Task StoreAsync(string id, DateTimeOffset? embargo) => site.DeliverAsync(Accept(id, embargo));

    private async Task<StoredArticle> ReadAsync(string id) => (await site.FindAsync(id))!;
}
