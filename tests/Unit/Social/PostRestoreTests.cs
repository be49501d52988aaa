using Broadsheet.Contracts;
using Broadsheet.Site.Social;
using Broadsheet.Social.Desk;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

public sealed class PostRestoreTests : PostTests
{
    [Fact]
    public async Task An_article_that_is_chosen_and_sent_again_after_a_restore_is_not_posted_twice()
    {
        var restore = await rig.BackUpAsync();
        await rig.StoreAsync(article);
        await restore();
        await rig.RunAsync();
        await rig.ChooseAsync(article.Id, Telegram, true);
        await rig.StoreAsync(article);

        Assert.All(Networks, network => Assert.Single(network.Posts));
        Assert.Equal(SocialState.Unknown, (await rig.ReadAsync(article.Id, Telegram)).State);
    }

    [Fact]
    public async Task A_post_on_another_network_reveals_an_article_that_comes_again_with_a_new_date()
    {
        rig.World.Undated.UnionWith([article.Id, rig.CreateArticle(1).Id]);
        var restore = await rig.BackUpAsync();
        await rig.StoreAsync(article);
        await restore();
        await rig.RunAsync();
        await rig.StoreAsync(rig.CreateArticle());
        await rig.StoreAsync(rig.CreateArticle(1));

        Assert.All(Networks, network => Assert.Equal(2, network.Posts.Count));
    }

    [Theory]
    [InlineData("disconnected")]
    [InlineData("for breaking news")]
    [InlineData("unreadable")]
    public async Task After_a_restore_Telegram_holds_undated_articles_for_a_day_if_no_other_network_can_tell(
        string others
    )
    {
        var desk = rig.Get<AccountDesk>();
        foreach (var network in Networks.Except([Telegram]))
            if (others == "disconnected")
                await desk.DisconnectAsync(rig.GetId(network), default);
            else if (others == "unreadable")
                network.AcceptedToken = "another";
            else
                await desk.SaveAsync(rig.GetId(network), new() { Mode = PostingMode.Breaking }, false, default);
        var lost = 0;
        var fresh = 1;
        var dated = 2;
        var late = 3;
        rig.World.Undated.UnionWith(new[] { lost, fresh, late }.Select(number => rig.CreateArticle(number).Id));
        var restore = await rig.BackUpAsync();
        await rig.StoreAsync(rig.CreateArticle(lost));
        await restore();
        await rig.RunAsync();

        foreach (var number in new[] { lost, fresh, dated })
            await rig.StoreAsync(rig.CreateArticle(number));
        Assert.Equal(2, Telegram.Posts.Count);
        Assert.Equal(SocialState.Unknown, (await rig.ReadAsync(article.Id, Telegram)).State);

        Assert.Null(await rig.OrderAsync(rig.CreateArticle(fresh).Id, Telegram, SocialAction.Send));
        await rig.RunAsync();
        rig.World.Time.Advance(TimeSpan.FromDays(1));
        await rig.RunAsync();
        await rig.StoreAsync(rig.CreateArticle(late));
        Assert.Equal(4, Telegram.Posts.Count);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_scheduled_article_that_came_out_early_is_not_posted_again_after_a_restore(bool isTelegramAlone)
    {
        if (isTelegramAlone)
            await DisconnectAllButTelegramAsync();
        var scheduled = article with { Embargo = article.FirstPublished.AddMinutes(30) };
        await rig.StoreAsync(scheduled, ArticleStates.Embargoed);
        var restore = await rig.BackUpAsync();
        await rig.StoreAsync(article);
        await restore();
        await rig.RunAsync();
        await rig.RunAsync(minutes: 30);
        await rig.StoreAsync(scheduled);

        Assert.Single(Telegram.Posts);
        Assert.Equal(SocialState.Unknown, (await rig.ReadAsync(article.Id, Telegram)).State);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task After_a_restore_a_scheduled_article_is_posted_if_it_is_new_or_other_networks_lack_it(bool isNew)
    {
        if (isNew)
            await DisconnectAllButTelegramAsync();
        var scheduled = article with { Embargo = article.FirstPublished.AddMinutes(30) };
        if (!isNew)
            await rig.StoreAsync(scheduled, ArticleStates.Embargoed);
        await (await rig.BackUpAsync())();
        await rig.RunAsync();
        if (isNew)
            rig.World.Drafted[article.Id] = rig.World.Time.GetUtcNow();
        await rig.StoreAsync(scheduled, ArticleStates.Embargoed);
        await rig.RunAsync(minutes: 30);
        await rig.StoreAsync(scheduled);

        Assert.Equal(SocialState.Posted, (await rig.ReadAsync(article.Id, Telegram)).State);
    }

    [Theory, InlineData(1, SocialState.Unknown), InlineData(25, SocialState.Posted)]
    public async Task For_a_day_after_a_restore_an_article_that_arrives_under_embargo_may_be_a_lost_one(
        int hours,
        SocialState expected
    )
    {
        await DisconnectAllButTelegramAsync();
        await (await rig.BackUpAsync())();
        await rig.RunAsync();
        await rig.RunAsync(minutes: hours * 60);
        var end = rig.World.Time.GetUtcNow().AddDays(2);
        var scheduled = article with { FirstPublished = end, Embargo = end };
        await rig.StoreAsync(scheduled, ArticleStates.Embargoed);
        await rig.RunAsync(minutes: 2 * 24 * 60);
        await rig.StoreAsync(scheduled);

        Assert.Equal(expected, (await rig.ReadAsync(article.Id, Telegram)).State);
    }

    [Fact]
    public async Task A_draft_of_the_backup_that_is_published_again_days_after_a_restore_is_not_posted_twice()
    {
        await DisconnectAllButTelegramAsync();
        rig.World.Drafted[article.Id] = rig.World.Time.GetUtcNow();
        var restore = await rig.BackUpAsync();
        await rig.StoreAsync(article);
        await restore();
        await rig.RunAsync();
        await rig.RunAsync(minutes: 3 * 24 * 60);
        await rig.StoreAsync(rig.CreateArticle());

        Assert.Single(Telegram.Posts);
        Assert.Equal(SocialState.Unknown, (await rig.ReadAsync(article.Id, Telegram)).State);
    }

    [Fact]
    public async Task After_a_restore_a_kill_report_allows_for_posts_that_were_sent_by_hand()
    {
        article = article with { FirstPublished = article.FirstPublished.AddDays(-9) };
        await rig.StoreAsync(article);
        var restore = await rig.BackUpAsync();
        foreach (var network in Networks)
            await rig.OrderAsync(article.Id, network, SocialAction.Send);
        await rig.RunAsync();
        await restore();
        rig.World.Store(article, ArticleStates.Killed);
        foreach (var network in Networks)
            Assert.True(await rig.ReadKillAsync(article.Id, network) is { RemovedAt: null });

        await rig.RunAsync();
        Assert.Equal([SocialState.Unknown, SocialState.Removed, SocialState.Removed], await ListStatesAsync());
        await rig.OrderAsync(article.Id, Telegram, SocialAction.ConfirmAbsent);
        Assert.Null(await rig.ReadKillAsync(article.Id, Telegram));
    }

    [Fact]
    public async Task A_restore_posts_no_article_that_was_due_before_it()
    {
        article = article with { Embargo = article.FirstPublished.AddMinutes(1) };
        await rig.StoreAsync(article, ArticleStates.Embargoed);
        await (await rig.BackUpAsync())();
        await rig.StoreAsync(article);

        Assert.Equal([SocialState.Unknown, SocialState.Failed, SocialState.Failed], await ListStatesAsync());
        Assert.All(Networks, network => Assert.Empty(network.Posts));
    }

    [Theory, InlineData("found"), InlineData("sent"), InlineData("killed")]
    public async Task A_Telegram_post_that_a_restore_has_lost_comes_to_an_editors_attention(string occasion)
    {
        article = article with { FirstPublished = article.FirstPublished.AddDays(-9) };
        await rig.StoreAsync(article);
        var restore = await rig.BackUpAsync();
        foreach (var network in occasion == "found" ? Networks : [Telegram])
            await rig.OrderAsync(article.Id, network, SocialAction.Send);
        await rig.RunAsync();
        await restore();
        await rig.RunAsync();
        if (occasion == "sent")
            await rig.OrderAsync(article.Id, Telegram, SocialAction.Send);
        if (occasion == "killed")
            rig.World.Store(article with { Kill = new() { Kind = KillKind.Legal } }, ArticleStates.Killed);
        await rig.RunAsync();

        var others = occasion == "found" ? SocialState.Posted : SocialState.None;
        Assert.Equal([SocialState.Unknown, others, others], await ListStatesAsync());
        Assert.Single(Telegram.Posts);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_account_that_the_backup_lacks_is_searched_before_a_lost_article_is_posted(bool wasPosted)
    {
        rig.World.Drafted[article.Id] = rig.World.Time.GetUtcNow();
        var restore = await rig.BackUpAsync(hasAccounts: false);
        if (wasPosted)
            await rig.StoreAsync(article);
        await rig.RunAsync(minutes: 24 * 60);
        await restore();
        await rig.ConnectAsync();

        await rig.StoreAsync(rig.CreateArticle());

        Assert.All([Mastodon, Bluesky], network => Assert.Single(network.Posts));
        Assert.Equal([SocialState.Unknown, SocialState.Posted, SocialState.Posted], await ListStatesAsync());
        await rig.StoreAsync(article, ArticleStates.Killed);
        Assert.All([Mastodon, Bluesky], network => Assert.Empty(network.Posts));
    }

    private async Task DisconnectAllButTelegramAsync()
    {
        foreach (var network in Networks.Except([Telegram]))
            await rig.Get<AccountDesk>().DisconnectAsync(rig.GetId(network), default);
    }
}
