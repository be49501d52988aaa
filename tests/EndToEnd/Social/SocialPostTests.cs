using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Social;

public abstract class SocialPostTests(TestSite site)
{
    [Fact]
    public async Task Posts_follow_a_correction_a_killed_picture_and_a_kill_on_every_network()
    {
        await using var telegram = await TestAccount.StartAsync(site, "Telegram");
        await using var mastodon = await TestAccount.StartAsync(site, "Mastodon");
        await using var bluesky = await TestAccount.StartAsync(site, "Bluesky");
        TestAccount[] all = [telegram, mastodon, bluesky];
        var picture = await TestPicture.UploadAsync(site);
        var story = picture.Story;
        await picture.PublishAsync();
        var posts = await Task.WhenAll(all.Select(account => account.WaitForAsync(story.Id, story.Marker)));
        Assert.All(posts, post => Assert.Equal([0xFF, 0xD8], post.Picture![..2]));

        await story.SendAsync("POST /notes", new { kind = "Correction", text = "It was Monday." });
        await Task.WhenAll(all.Select(account => account.WaitForAsync(story.Id, "Correction: It was Monday.")));
        await story.SendAsync($"POST /api/media/{picture.Id}/kill", new { reason = "Rights" });
        await Poll.UntilAsync("the picture's removal", async () =>
            (await story.SendAsync($"GET /api/media/{picture.Id}/kill"))["isComplete"] == "true"
        );
        var cleaned = await Task.WhenAll(all.Select(account => account.WaitForAsync(story.Id, story.Marker)));
        Assert.All(cleaned, post => Assert.NotEqual(posts[0].Picture, post.Picture));
        Assert.NotEqual(posts[1].Id, cleaned[1].Id);

        await story.SendAsync("POST /kill", new { reason = "Wrong" });
        await Poll.UntilAsync("the kill", async () => (await story.SendAsync("GET /kill"))["isComplete"] == "true");
        Assert.All(all, account => Assert.Empty(account.Network.List(story.Id)));
        Assert.Contains("https://t.me/paper/" + posts[0].Id, (await story.SendAsync("GET /kill")).Text);
    }

    [Fact]
    public async Task An_article_that_a_program_sent_without_a_date_stays_marked_after_an_edit()
    {
        var (undated, dated) = (new TestStory(site), new TestStory(site));
        await undated.PostAsync(new { });
        await dated.PostAsync(new { firstPublished = site.Now });
        await undated.WaitForPageAsync(undated.Marker);
        await dated.WaitForPageAsync(dated.Marker);

        Assert.Equal("true", (await undated.SendAsync("PATCH", new { standfirst = "More" }))["hasAssumedDate"]);
        Assert.Null((await dated.ReadAsync())["hasAssumedDate"]);
    }

    [Fact]
    public async Task A_scheduled_article_posts_once_where_it_was_chosen_and_an_erasure_drops_its_text()
    {
        await using var unticked = await TestAccount.StartAsync(site, "Telegram");
        await using var chosen = await TestAccount.StartAsync(site, "Mastodon", "Chosen");
        var story = new TestStory(site);
        var path = "/api/social/articles/" + (await story.SendAsync("POST /api/preview", story.Create()))["article.id"];
        object[] choices =
        [
            new { account = unticked.Id, isChosen = false },
            new
            {
                account = chosen.Id,
                isChosen = true,
                text = "Our words",
            },
        ];
        Assert.Equal(204, (await story.SendAsync("PATCH " + path, choices)).Status);
        var embargo = site.Now.AddMinutes(3);
        await story.PostAsync(new { embargo });
        await site.SettleAsync();
        Assert.Empty(chosen.Network.Posts);

        await site.AdvancePastAsync(embargo);
        await chosen.WaitForAsync(story.Id, "Our words");
        await site.SettleAsync();
        Assert.Single(chosen.Network.Posts);
        Assert.Empty(unticked.Network.List(story.Id));

        await story.SendAsync("POST /kill", new { reason = "Wrong" });
        await story.SendAsync("POST /erase");
        await chosen.WaitForRemovalAsync(story.Id);
        Assert.DoesNotContain("Our words", (await story.SendAsync("GET " + path)).Text);
    }

    [Fact]
    public async Task An_account_takes_only_news_of_its_sections_and_links_to_its_mirror()
    {
        var old = new TestStory(site);
        await old.PostAsync(new { section = "Sport", urgency = 1 });
        await old.ReadAsync();
        await using var account = await TestAccount.StartAsync(site, "Mastodon");
        await old.SendAsync(
            $"PUT /api/social/accounts/{account.Id}",
            new
            {
                mode = "Breaking",
                sections = "sport".Split(),
                mirror = "localhost",
            }
        );
        await old.SendAsync("PATCH", new { headline = "Edited" });
        await new TestStory(site).PostAsync(new { section = "Politics", urgency = 1 });
        var story = new TestStory(site);
        await story.PostAsync(new { section = "Sport" });
        await site.AdvanceAsync(TimeSpan.FromSeconds(5));
        Assert.Empty(account.Network.Posts);

        await Poll.UntilAsync("the mirror", async () =>
            (await site.GetTextAsync("/_mirrors.json")).Contains("localhost")
        );
        await story.SendAsync("PATCH", new { urgency = 1 });
        await account.WaitForAsync(story.Id, site.Mirror.ToString());
        Assert.Single(account.Network.Posts);
    }

    [Fact]
    public async Task An_imported_file_posts_nothing_and_a_copy_of_a_posted_article_has_its_own_post()
    {
        await using var account = await TestAccount.StartAsync(site, "Mastodon");
        var folder = TestEnvironment.CreateFolder("social-import");
        await File.WriteAllTextAsync(
            Path.Combine(folder, "own.json"),
            new TestStory(site).Create(new { headline = "Quiet too" }).ToJsonString()
        );
        await File.WriteAllTextAsync(
            Path.Combine(folder, "wire.json"),
            """{"uri":"urn:quiet","type":"text","language":"en","headline":"Quiet","body_html":"<p>Old.</p>"}"""
        );
        Assert.Equal(0, (await CommandLine.RunAsync(site, "import", folder)).ExitCode);
        foreach (var story in new TestStory[] { new(site), new(site) })
        {
            await story.PostAsync(new { headline = "Tides of the week", standfirst = "The same as ever." });
            await account.WaitForAsync(story.Id);
        }

        await site.SettleAsync();
        Assert.DoesNotContain(account.Network.Posts.Values, post =>
            post.Text.StartsWith("Quiet", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_limited_key_cannot_choose_ahead_for_an_article_of_another_section()
    {
        await using var account = await TestAccount.StartAsync(site, "Mastodon");
        var key = await ApiCall.CreateKeyAsync(site, new { sections = "Sport".Split() });
        foreach (var section in new[] { "Sport", "Politics" })
        {
            var story = new TestStory(site);
            var id = (await story.SendAsync("POST /api/preview", story.Create()))["article.id"];
            await story.SendAsync(
                $"PATCH /api/social/articles/{id}",
                new[] { new { account = account.Id, text = "Goal" } },
                key
            );
            await story.PostAsync(new { section });
            Assert.Equal(section == "Sport", (await account.WaitForAsync(story.Id)).Text.Contains("Goal"));
        }
    }

    [Fact]
    public async Task A_network_that_hangs_delays_neither_the_page_nor_another_network()
    {
        await using var hanging = await TestAccount.StartAsync(site, "Telegram");
        await using var working = await TestAccount.StartAsync(site, "Mastodon");
        var outage = new TaskCompletionSource();
        hanging.Network.Outage = outage.Task;
        TestStory[] stories = [new(site), new(site)];
        foreach (var story in stories)
        {
            await story.PostAsync();
            await working.WaitForAsync(story.Id);
            Assert.NotNull(await site.GetArticlePageAsync(story.Id));
        }

        // Had the first request timed out meanwhile, its post would never come.
        outage.SetResult();
        await Task.WhenAll(stories.Select(story => hanging.WaitForAsync(story.Id)));
    }
}
