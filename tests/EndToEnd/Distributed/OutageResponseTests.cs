using System.Net;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>The responses that people get during an outage, and what is left of them afterwards.</summary>
[Trait("level", "all")]
public sealed class OutageResponseTests(OutageResponseTests.Site site) : IClassFixture<OutageResponseTests.Site>
{
    [Fact]
    public Task Without_MongoDB_readers_get_pages() => ExpectPagesWithoutDatabaseAsync(site);

    [Fact]
    public async Task Without_MongoDB_readers_of_one_process_get_pages()
    {
        await using var single = new OneProcessSite();
        var connection = new MongoUrlBuilder(site.MongoConnection) { DatabaseName = "single" };
        single.Settings["ConnectionStrings__MongoDB"] = connection.ToString();
        await single.InitializeAsync();

        await ExpectPagesWithoutDatabaseAsync(single);
    }

    [Fact]
    public async Task Without_the_broker_a_pictures_kill_says_that_it_has_begun()
    {
        var picture = await TestPicture.UploadAsync(site);
        var kill = $"POST /api/media/{picture.Id}/kill";

        await site["rabbitmq"].KillAsync();
        try
        {
            var reply = await picture.Story.SendAsync(kill);

            Assert.Equal((503, "removal.pending"), (reply.Status, reply["code"]));
            Assert.Contains("message broker", reply["detail"]);
            using var gone = await site.Reader.GetAsync($"/media/{picture.Id}/320.jpg");
            Assert.Equal(HttpStatusCode.Gone, gone.StatusCode);
        }
        finally
        {
            await site["rabbitmq"].StartAsync();
            await site.WaitUntilServingAsync();
        }
        await site.ExpectAsync("a finished kill", async () => (await picture.Story.SendAsync(kill)).Status == 200);
    }

    [Fact]
    public async Task A_page_made_without_Search_gets_its_related_articles_afterwards()
    {
        var topic = "Topic " + Guid.NewGuid().ToString("N");
        var earlier = new TestStory(site);
        await earlier.PostAsync(new { topics = topic });
        var story = new TestStory(site);
        await site["search"].FreezeAsync();
        try
        {
            await story.PostAsync(new { topics = topic });
            await story.WaitForPageAsync(story.Marker);
            Assert.DoesNotContain("More like this", await site.GetArticlePageAsync(story.Id));
        }
        finally
        {
            await site["search"].ThawAsync();
        }

        await story.WaitForPageAsync("More like this");
    }

    private async Task ExpectPagesWithoutDatabaseAsync(TestSite reached)
    {
        var story = new TestStory(reached);
        await story.PostAsync();
        var path = await reached.WaitForPathAsync(story.Id);
        await story.WaitForPageAsync(story.Marker);

        await site["mongodb"].KillAsync();
        try
        {
            using var form = new FormUrlEncodedContent([new("text", "Typed words")]);
            var sent = reached.Reader.PostAsync("/_account/unsubscribe?token=" + story.Marker[..32], form);
            Assert.Contains("with all that you have typed", await ReadOutagePageAsync(sent));
            await ReadOutagePageAsync(reached.Reader.GetAsync("/_account/unsubscribe?token=" + story.Marker[..32]));
            await ReadOutagePageAsync(reached.Reader.GetAsync("/topics/" + story.Marker));

            using var link = await reached.Reader.GetAsync("/articles/" + story.Id);
            Assert.Equal((HttpStatusCode.Found, path), (link.StatusCode, link.Headers.Location?.OriginalString));
        }
        finally
        {
            await site["mongodb"].StartAsync();
            await site.WaitUntilServingAsync();
        }
    }

    private static async Task<string> ReadOutagePageAsync(Task<HttpResponseMessage> request)
    {
        using var response = await request;
        Assert.Equal(
            (HttpStatusCode.ServiceUnavailable, "text/html"),
            (response.StatusCode, response.Content.Headers.ContentType?.MediaType)
        );
        return await response.Content.ReadAsStringAsync();
    }

    /// <summary>A site with Audience, whose database and broker may be stopped.</summary>
    public sealed class Site : DistributedSite
    {
        public Site() => AudienceProcesses = 1;

        protected override bool HasOwnServers => true;
    }
}
