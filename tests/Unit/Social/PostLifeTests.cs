using Broadsheet.Contracts;
using Broadsheet.Site.Social;
using Broadsheet.Social.Desk;
using Broadsheet.Tests.Unit.Social.Fakes;
using Xunit;

namespace Broadsheet.Tests.Unit.Social;

public sealed class PostLifeTests : PostTests
{
    [Fact]
    public async Task An_edit_keeps_the_post_and_its_picture_and_Bluesky_offers_a_replacement()
    {
        await rig.StoreAsync(article);
        var ids = Networks.Select(network => Find(network).Id).ToList();
        await rig.StoreAsync(article with { Headline = "Ferry stays" });

        Assert.Equal(ids, Networks.Select(network => Find(network).Id));
        Assert.All(Networks, network => Assert.Equal(rig.World.Picture, Find(network).Picture));
        Assert.All([Telegram, Mastodon], network => Assert.StartsWith("Ferry stays", Find(network).Text));
        Assert.Equal("A ferry\nat dawn", Find(Mastodon).Alt);
        Assert.Single(Mastodon.Requests, request => request.Contains("v2/media"));
        Assert.Null(await rig.OrderAsync(article.Id, Bluesky, SocialAction.Replace));
        Assert.Equal(409, (await rig.OrderAsync(article.Id, Bluesky, SocialAction.Replace))?.Status);
        await rig.RunAsync();
        Assert.DoesNotContain("returns", Find(Bluesky).Record);
    }

    [Fact]
    public async Task A_retraction_marks_the_posts_that_are_out_and_stops_those_that_wait()
    {
        Mastodon.Faults.Enqueue(FakeFault.RateLimit);
        await rig.StoreAsync(article);
        var retraction = rig.AddNote(article, "It never left.").Notes[0] with { Kind = ArticleNoteKind.Retraction };

        await rig.StoreAsync(article with { Notes = [retraction] });
        await rig.RunAsync(90);

        Assert.Empty(Mastodon.Posts);
        Assert.All([Telegram, Bluesky], network =>
            Assert.Contains("Retraction: " + article.Headline, Find(network).Text)
        );
    }

    [Fact]
    public async Task A_correction_keeps_a_content_warning_and_makes_room_for_it()
    {
        article = article with { Standfirst = string.Join(' ', Enumerable.Repeat("calm sea", 100)) };
        await rig.StoreAsync(article);
        Cover(Telegram);
        Cover(Mastodon, "Pictures of the injured, which some readers will find distressing");

        await rig.StoreAsync(rig.AddNote(article, "It was Tuesday."));

        Assert.All([Telegram, Mastodon], network => Assert.Contains("It was Tuesday.", Find(network).Text));
        Assert.All([Telegram, Mastodon], network => Assert.True(Find(network).IsCovered));
        Assert.StartsWith("Pictures of the injured", Find(Mastodon).Warning);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_new_picture_is_covered_only_if_the_old_one_was(bool isCovered)
    {
        await rig.StoreAsync(article);
        if (isCovered)
        {
            Cover(Telegram);
            Cover(Mastodon);
        }

        rig.World.Picture = [4, 5, 6];
        await rig.StoreAsync(article with { Pictures = [article.Pictures[0] with { MediaId = new('c', 32) }] });

        Assert.All([Telegram, Mastodon], network => Assert.Equal(rig.World.Picture, Find(network).Picture));
        Assert.All([Telegram, Mastodon], network => Assert.Equal(isCovered, Find(network).IsCovered));
    }

    [Fact]
    public async Task A_replacement_gets_the_warning_of_the_post_that_it_replaces()
    {
        const string Labels = """{"$type":"com.atproto.label.defs#selfLabels","values":[{"val":"graphic-media"}]}""";
        article = article with { RestrictedTo = null, Body = "<p><img src=\"/media/a\"></p>" };
        await rig.StoreAsync(article);
        Cover(Mastodon, "Injuries");
        var labelled = Find(Bluesky);
        Bluesky.Posts[labelled.Id] = labelled with { Record = $"{{\"labels\":{Labels},{labelled.Record![1..]}" };
        var ids = new[] { Mastodon, Bluesky }.Select(network => Find(network).Id).ToList();

        await rig.StoreAsync(
            article with
            {
                RestrictedTo = ["paid"],
                Pictures = [article.Pictures[0] with { MediaId = null, Address = "/b" }, article.Pictures[0]],
            }
        );

        Assert.All([Mastodon, Bluesky], network => Assert.DoesNotContain(Find(network).Id, ids));
        Assert.Equal("Injuries", Find(Mastodon).Warning);
        Assert.Contains($"\"labels\":{Labels}", Find(Bluesky).Record);
    }

    [Fact]
    public async Task A_post_without_a_picture_leaves_no_card_that_a_correction_would_outdate()
    {
        await rig.StoreAsync(article with { Pictures = [] });

        Assert.NotNull(Find(Mastodon).Picture);
        Assert.Contains("is_disabled", Telegram.Requests.Last());
    }

    [Fact]
    public async Task A_picture_that_is_too_large_or_rejected_does_not_prevent_the_post()
    {
        rig.World.Picture = new byte[1_000_001];
        Array.ForEach(Networks, network => network.RejectsPictures = true);
        await rig.StoreAsync(article);

        Assert.All(Networks, network => Assert.Null(Find(network).Picture));
    }

    [Fact]
    public async Task After_48_hours_a_kill_overwrites_the_Telegram_post_and_asks_a_person()
    {
        await rig.ChooseAsync(article.Id, Telegram, true, "Ferry news");
        await rig.StoreAsync(article);
        await rig.RunAsync(49 * 60);
        await rig.StoreAsync(article, ArticleStates.Killed);

        Assert.Equal(
            $"This article has been withdrawn\n\nhttps://paper.example/articles/{article.Id}",
            Find(Telegram).Text
        );
        Assert.NotEqual(rig.World.Picture, Find(Telegram).Picture);
        Assert.Equal(
            new("Telegram @paper", "https://t.me/paper/" + Find(Telegram).Id, null, true),
            await rig.ReadKillAsync(article.Id, Telegram)
        );
        Assert.All([Mastodon, Bluesky], network => Assert.Empty(network.Posts));
        Assert.Contains("delete_media", Mastodon.Requests.Last());
        await rig.OrderAsync(article.Id, Telegram, SocialAction.ConfirmAbsent);
        Assert.NotNull((await rig.ReadKillAsync(article.Id, Telegram))?.RemovedAt);
    }

    [Fact]
    public async Task A_lost_response_is_looked_up_or_left_to_an_editor()
    {
        Array.ForEach(Networks, network => network.Faults.Enqueue(FakeFault.LostResponse));
        await rig.StoreAsync(article);
        await rig.RunAsync(90);

        Assert.Equal([SocialState.Unknown, SocialState.Posted, SocialState.Posted], await ListStatesAsync());
        Assert.Equal(
            400,
            (await rig.OrderAsync(article.Id, Telegram, SocialAction.Link, "https://t.me/other/5"))?.Status
        );
        await rig.OrderAsync(article.Id, Telegram, SocialAction.Link, $"https://t.me/Paper/{Find(Telegram).Id}?single");
        await rig.StoreAsync(rig.AddNote(article with { Headline = "Ferry stays" }, "It never left."));
        Assert.All(Networks, network =>
            Assert.StartsWith("Correction: It never left.\n\nFerry stays", Find(network).Text)
        );
    }

    [Fact]
    public async Task A_rate_limit_holds_up_new_posts_for_its_time_but_no_kill()
    {
        await rig.StoreAsync(article);
        Array.ForEach(Networks, network => network.Faults.Enqueue(FakeFault.RateLimit));
        await rig.StoreAsync(rig.CreateArticle(1));
        await rig.StoreAsync(rig.CreateArticle(2));
        await rig.StoreAsync(article, ArticleStates.Killed);
        await rig.RunAsync(4);
        Assert.All(Networks, network => Assert.Empty(network.Posts));

        await rig.RunAsync(1);
        Assert.All(Networks, network => Assert.Equal(2, network.Posts.Count));
    }

    [Fact]
    public async Task Failures_are_visible_without_the_token_and_stale_news_is_given_up()
    {
        Array.ForEach(Networks, network => network.AcceptedToken = "another");
        await rig.RunAsync(121);
        await rig.StoreAsync(article);

        Assert.All(await ListStatesAsync(), state => Assert.Equal(SocialState.Failed, state));
        foreach (var network in Enum.GetValues<SocialNetwork>())
            Assert.Contains("401", await rig.Get<AccountDesk>().CheckAsync(network, default));
        Assert.Contains("/bot…/", (await rig.ReadAsync(article.Id, Telegram)).Error);
        Array.ForEach(Networks, network => network.AcceptedToken = FakeNetwork.Token);
        await rig.RunAsync(13 * 60);
        Assert.All(Networks, network => Assert.Empty(network.Posts));
        Assert.StartsWith("Given up", (await rig.ReadAsync(article.Id, Mastodon)).Error);
        await rig.OrderAsync(article.Id, Mastodon, SocialAction.Send);
        await rig.RunAsync();
        Assert.Single(Mastodon.Posts);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task A_post_that_was_killed_or_deleted_on_the_network_does_not_come_back(bool isKilled)
    {
        await rig.StoreAsync(article);
        if (isKilled)
            await rig.StoreAsync(article, ArticleStates.Killed);
        else
            Array.ForEach(Networks, network => network.Posts.Clear());
        await rig.StoreAsync(rig.AddNote(article with { Headline = "Ferry stays" }, "It never left."));

        Assert.All(Networks, network => Assert.Empty(network.Posts));
        Assert.All(await ListStatesAsync(), state => Assert.Equal(SocialState.Removed, state));
    }

    [Fact]
    public async Task A_kill_needs_a_person_until_a_disconnected_account_is_back()
    {
        await rig.StoreAsync(article);
        await rig.Get<AccountDesk>().DisconnectAsync(rig.GetId(Mastodon), default);
        await rig.StoreAsync(article, ArticleStates.Killed);
        await rig.StoreAsync(rig.CreateArticle(1));
        Assert.True((await rig.ReadKillAsync(article.Id, Mastodon))?.NeedsPerson);

        await rig.Get<AccountDesk>().SaveAsync(null, SocialRig.CreateOrder(Mastodon), testsWriting: false, default);
        await rig.RunAsync(3);
        Assert.Empty(Mastodon.Posts);
    }

    [Fact]
    public async Task A_correction_asks_for_a_review_of_the_editors_text()
    {
        Assert.Contains("room for 251", (await rig.ChooseAsync(article.Id, Bluesky, true, new('x', 252)))?.Detail);
        Assert.Null(await rig.ChooseAsync(article.Id, Bluesky, true, new('x', 251)));
        await rig.StoreAsync(article);
        await rig.StoreAsync(rig.AddNote(article, "It never left."));
        Assert.True((await rig.ReadAsync(article.Id, Bluesky)).NeedsReview);

        await rig.ChooseAsync(article.Id, Bluesky, null, "Checked");
        Assert.False((await rig.ReadAsync(article.Id, Bluesky)).NeedsReview);
    }

    [Theory, InlineData(2, null, 1), InlineData(4, null, 0), InlineData(0, 1, 0)]
    public async Task Imports_and_articles_that_arrive_old_post_nothing(
        int hoursOld,
        int? importedVersion,
        int expected
    )
    {
        await rig.StoreAsync(
            article with
            {
                FirstPublished = article.FirstPublished.AddHours(-hoursOld),
                ImportedVersion = importedVersion,
            }
        );

        Assert.All(Networks, network => Assert.Equal(expected, network.Posts.Count));
    }

    [Theory, InlineData("5"), InlineData("6")]
    public async Task A_link_to_another_message_or_to_none_is_rejected(string id)
    {
        Telegram.Posts["5"] = new("5", default, "Good morning");
        Telegram.Faults.Enqueue(FakeFault.LostResponse);
        await rig.StoreAsync(article);
        await rig.RunAsync();

        Assert.Equal(
            400,
            (await rig.OrderAsync(article.Id, Telegram, SocialAction.Link, "https://t.me/paper/" + id))?.Status
        );
    }

    [Fact]
    public async Task An_edit_that_arrives_late_does_not_outlast_the_next()
    {
        await rig.StoreAsync(article);
        Mastodon.Faults.Enqueue(FakeFault.LateRequest);
        await rig.StoreAsync(article with { Headline = "Second" });
        await rig.StoreAsync(article with { Headline = "Third" });
        await rig.RunAsync(3);

        Assert.StartsWith("Third", Find(Mastodon).Text);
    }

    [Fact]
    public async Task Bluesky_keeps_no_corrected_text_deleted_note_or_restricted_picture()
    {
        article = article with { RestrictedTo = null, Body = "<p><img src=\"/media/a\"></p>" };
        await rig.ChooseAsync(article.Id, Bluesky, true, "Ten hurt");
        await rig.StoreAsync(article);
        await rig.StoreAsync(rig.AddNote(article, "A name"));
        await rig.ChooseAsync(article.Id, Bluesky, null, "Two hurt");
        await rig.RunAsync();
        Assert.Contains("Two hurt", Find(Bluesky).Text);

        await rig.StoreAsync(article);
        Assert.DoesNotContain("A name", Find(Bluesky).Text);
        Assert.NotNull(Find(Bluesky).Picture);
        await rig.StoreAsync(
            article with
            {
                RestrictedTo = ["paid"],
                Pictures = [article.Pictures[0] with { MediaId = null, Address = "/b" }, article.Pictures[0]],
            }
        );
        Assert.Null(Find(Bluesky).Picture);
    }

    [Fact]
    public async Task A_new_token_keeps_the_settings_and_a_mirror_that_does_not_work_gets_no_link()
    {
        rig.World.Site.Mirrors.Add("https://mirror.example");
        var desk = rig.Get<AccountDesk>();
        await desk.SaveAsync(
            rig.GetId(Mastodon),
            new() { Mode = PostingMode.All, Mirror = "mirror.example" },
            testsWriting: false,
            default
        );
        var saved = await desk.SaveAsync(
            rig.GetId(Mastodon),
            new() { Token = FakeNetwork.Token },
            testsWriting: false,
            default
        );
        await rig.StoreAsync(article);

        Assert.Equal("mirror.example", saved.Value!.Mirror);
        Assert.Contains("https://paper.example/", Find(Mastodon).Text);
    }

    [Fact]
    public async Task A_site_without_accounts_sends_no_request()
    {
        foreach (var network in Networks)
            await rig.Get<AccountDesk>().DisconnectAsync(rig.GetId(network), default);
        var before = rig.World.RequestCount;
        await rig.StoreAsync(article);

        Assert.Equal(before, rig.World.RequestCount);
    }

    private void Cover(FakeNetwork network, string warning = "") =>
        network.Posts[Find(network).Id] = Find(network) with { IsCovered = true, Warning = warning };
}
