using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit.Gateway.Cdn;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>The table "Takedowns" of <c>docs/reference/outages.md</c>.</summary>
[Trait("level", "all")]
public sealed class TakedownOutageTests(TakedownOutageTests.Site site) : IClassFixture<TakedownOutageTests.Site>
{
    private static readonly string[] Lists =
    [
        "/",
        "/latest",
        "/news",
        "/topics/trials",
        "/authors/ada-berg",
        "/feed.xml",
        "/feed.atom",
        "/feed.json",
        "/news/feed.xml",
        "/sitemap-news.xml",
    ];

    [Theory]
    [InlineData("rendering", 503, 503, 503, 503)]
    [InlineData("search", 451, 410, 200, 200)]
    [InlineData("audience", 451, 410, 200, 200)]
    [InlineData("rabbitmq", 451, 410, 200, 200)]
    [InlineData("rabbitmq rendering", 503, 503, 503, 503)]
    public async Task A_cached_article_is_killed_withdrawn_and_restricted_while_a_service_is_down(
        string services,
        int killedStatus,
        int withdrawnStatus,
        int restrictedStatus,
        int listStatus
    )
    {
        await MemberSite.AddOffersAsync(site);
        await PublishAsync("Sport");
        var (killed, killedPath) = await PublishAsync("News");
        var (withdrawn, withdrawnPath) = await PublishAsync("News");
        var (restricted, restrictedPath) = await PublishAsync("News");
        var (translation, translationPath) = await PublishAsync("News", restricted);
        await PublishAsync("News", restricted);
        string[] pages = [killedPath, withdrawnPath, restrictedPath, translationPath, .. Lists];
        string[] hidden = [killed.Marker, withdrawn.Marker, GetSecret(restricted), GetSecret(translation)];
        foreach (var path in pages.Append("/sport/feed.xml"))
            await site.ExpectAsync($"{path} in the cache", async () => await ReadAsync(path) is (200, "hit", _));

        foreach (var path in pages)
            await site.Cdn.GetAsync(site.Reader, path);

        foreach (var service in services.Split())
            await site[service].KillAsync();
        try
        {
            Assert.Equal(202, (await killed.SendAsync("POST /kill", new { kind = "Legal" })).Status);
            // The others follow only now, because a process may get stuck after the first change of an outage.
            await site.ExpectAsync("the kill", async () => (await ReadAsync(killedPath)).Status == killedStatus);
            Assert.Equal(202, (await withdrawn.SendAsync("DELETE")).Status);
            Assert.Equal(200, (await restricted.SendAsync("PATCH", new { restrictedTo = "paid" })).Status);
            Assert.Equal(202, (await new TestStory(site).PostAsync(new { restrictedTo = "paid" })).Status);

            int[] statuses =
            [
                killedStatus,
                withdrawnStatus,
                restrictedStatus,
                restrictedStatus,
                .. Lists.Select(_ => listStatus),
            ];
            foreach (var (path, status) in pages.Zip(statuses))
                await site.ExpectAsync($"{status} and no hidden word at {path}", async () =>
                {
                    var page = await ReadAsync(path);
                    return page.Status == status && !hidden.Any(page.Text.Contains);
                });
            foreach (var (path, status) in pages.Zip(statuses))
                await site.ExpectAsync($"{status} from the CDN at {path}", async () =>
                    (int)await site.Cdn.GetAsync(site.Reader, path) == status
                );
            Assert.Equal(200, (await ReadAsync("/sport/feed.xml")).Status);
            if (services != "search")
                await site.ExpectAsync("a search without the withdrawn article", async () =>
                    !(await site.GetTextAsync($"/api/search?q={withdrawn.Marker}")).Contains(withdrawn.Id)
                );
        }
        finally
        {
            // A Rendering that starts still has the old versions.
            var resuming = site.ResumeAsync(services.Split());
            await Poll.UntilAsync("the end of the outage", async () =>
                (await ReadAsync(killedPath)).Status == 200 || resuming.IsCompleted
            );
            var wasShownAgain = !resuming.IsCompleted;
            await resuming;
            Assert.False(wasShownAgain);
        }
        Assert.Equal(451, (await ReadAsync(killedPath)).Status);
    }

    [Theory]
    [InlineData("rendering")]
    [InlineData("rabbitmq rendering")]
    public async Task No_cached_page_outlives_a_retraction_while_Rendering_is_down(string services)
    {
        var (story, path) = await PublishAsync("News");
        string[] pages = [path, .. Lists];
        foreach (var page in pages)
            await site.ExpectAsync($"{page} in the cache", async () => await ReadAsync(page) is (200, "hit", _));

        foreach (var service in services.Split())
            await site[service].KillAsync();
        try
        {
            await story.SendAsync("POST /notes", new { kind = "Retraction", text = "It was wrong." });
            foreach (var page in pages)
                await site.ExpectAsync($"503 at {page}", async () => (await ReadAsync(page)).Status == 503);
        }
        finally
        {
            await site.ResumeAsync(services.Split());
        }
        await story.WaitForPageAsync("It was wrong.");
    }

    private static string GetSecret(TestStory story) => "secret" + story.Marker[1..9];

    private async Task<(TestStory Story, string Path)> PublishAsync(string section, TestStory? original = null)
    {
        var story = new TestStory(site);
        await story.PostAsync(
            new
            {
                section,
                slug = "story",
                topics = "Trials",
                bylines = "Ada Berg",
                translationOf = original is null ? null : new { id = original.Id, version = 1 },
                body = $"<p>{GetSecret(story)}</p>",
            }
        );
        return (story, await site.WaitForPathAsync(story.Id));
    }

    private async Task<(int Status, string? Cache, string Text)> ReadAsync(string path)
    {
        using var response = await site.Reader.GetAsync(path);
        response.Headers.TryGetValues("X-Cache", out var cache);
        return ((int)response.StatusCode, cache?.Single(), await response.Content.ReadAsStringAsync());
    }

    /// <summary>A site with Audience and a CDN, whose broker may be stopped.</summary>
    public sealed class Site : DistributedSite
    {
        public Site() => AudienceProcesses = 1;

        internal MockCdn Cdn { get; } = new(isFastly: true, TimeProvider.System) { Token = "" };

        protected override bool HasOwnServers => true;

        public override async ValueTask DisposeAsync()
        {
            await base.DisposeAsync();
            await Cdn.DisposeAsync();
        }

        protected override async Task StartAsync()
        {
            await Cdn.StartAsync();
            Settings["Cdn__Life"] = "01:00:00";
            Settings["Cdn__PurgeAddress"] = Cdn.Address;
            await base.StartAsync();
        }
    }
}
