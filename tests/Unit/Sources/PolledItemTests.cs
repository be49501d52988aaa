using Broadsheet.Contracts;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>A polled story is still recognised by its kill, and after the publication's zone begins to apply.</summary>
public sealed class PolledItemTests : HttpMessageHandler, IHttpClientFactory
{
    private static readonly FeedSource Wire = new()
    {
        Policy = SourcePolicy.ReviewDoubtful,
        Id = "wire",
        Name = "Wire",
        Address = "http://wire.example/",
    };

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 5, 5, 0, 0, 0, TimeSpan.Zero));
    private readonly PollingServices services;
    private string feed = "";

    public PolledItemTests() =>
        services = new PollingServices(folder, this, time, new ReadingQueue(time, 1, () => TimeSpan.Zero));

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Fact]
    public async Task Only_new_items_get_the_zone_of_the_publication()
    {
        await PollAsync(CreateItem("1", "Ferry sails"));
        services.Site.TimeZone = "Asia/Tokyo";
        var articles = await PollAsync(CreateItem("1", "Ferry sails"), CreateItem("2", "Mill turns"));
        Assert.Equal([10, 1], articles.Select(article => article.FirstPublished.UtcDateTime.Hour));
    }

    [Fact]
    public async Task A_kill_beside_its_story_withdraws_it_despite_another_title()
    {
        await PollAsync(CreateItem("1", "Ferry sails"));
        var articles = await PollAsync(CreateItem("1", "Ferry sails"), CreateItem("1", "Do not use", "canceled"));
        Assert.Equal((articles[0].Id, ArticleStatus.Withdrawn), (articles[1].Id, articles[1].Status));
    }

    private static string CreateItem(string id, string headline, string status = "usable") =>
        $$"""
            {"uri":"urn:{{id}}","pubstatus":"{{status}}","versioncreated":"2026-05-04T10:00:00",
            "headline":"{{headline}}","body_text":"It does."}
            """;

    private async Task<List<Article>> PollAsync(params string[] items)
    {
        if (feed.Length == 0)
            await services.Sources.AddAsync(Wire, CancellationToken.None);
        feed = $$"""{"results":[{{string.Join(',', items)}}]}""";
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.Null((await services.Poller.PollAsync(Wire, CancellationToken.None)).Error);
        var accepted = await services.Acceptances.ListWaitingAsync(Guid.Empty, 10, CancellationToken.None);
        return [.. accepted.Select(acceptance => acceptance.Article!)];
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    ) => Task.FromResult(new HttpResponseMessage { Content = new StringContent(feed) });

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            services.Dispose();
            Directory.Delete(folder, recursive: true);
        }
        base.Dispose(disposing);
    }
}
