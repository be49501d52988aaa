using System.Net;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>A source goes on by itself after an outage, and after the clock was wrong.</summary>
public sealed class SourceRecoveryTests : HttpMessageHandler, IHttpClientFactory
{
    private static readonly DateTimeOffset Noon = new(2026, 5, 3, 12, 0, 0, TimeSpan.Zero);
    private static readonly FeedSource Wire = new()
    {
        Id = "wire",
        Name = "Wire",
        Address = "http://wire.example/",
        PollEvery = TimeSpan.FromMinutes(1),
    };

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly FakeTimeProvider time = new(Noon);
    private int status;

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Theory]
    [InlineData(503)]
    [InlineData(0)]
    public async Task An_outage_never_pauses_a_source_but_a_missing_feed_does(int outage)
    {
        using var services = new PollingServices(folder, this, time);
        await services.Sources.AddAsync(Wire, default);

        Assert.Equal(Noon.AddHours(1), (await PollAsync(outage, 80)).NextPoll);
        Assert.Null((await PollAsync(404, 1)).GivenUp);
        Assert.Equal(Noon.AddMinutes(1), (await PollAsync(200, 1)).NextPoll);
        Assert.NotNull((await PollAsync(404, 10)).GivenUp);

        async Task<SourceState> PollAsync(int answer, int times)
        {
            status = answer;
            for (var poll = 0; poll < times; poll++)
                await services.Poller.PollAsync(Wire, default);
            return (await services.Sources.FindAsync(Wire.Id, default))!.State;
        }
    }

    [Theory]
    [InlineData(24, 0, true)]
    [InlineData(24, 1, true)]
    [InlineData(-1, 0, true)]
    [InlineData(-1, 1, false)]
    public async Task A_poll_waits_until_tomorrow_only_if_a_failure_asked_for_it(int lastHour, int failures, bool isDue)
    {
        using var services = new PollingServices(folder, this, time);
        var state = new SourceState
        {
            LastPoll = Noon.AddHours(lastHour),
            NextPoll = Noon.AddHours(25),
            Failures = failures,
        };
        await services.Sources.AddAsync(Wire with { State = state }, default);
        var check = new SourceClockCheck(services.Sources, new(2, time), Options.Create(new IngestionOptions()), time);

        await check.RunAsync(default);

        Assert.Equal(isDue, await services.Sources.ClaimDueAsync(Noon, Noon, [], default) is not null);
        Assert.Equal(lastHour > 0, check.Warning is not null);
        time.Advance(TimeSpan.FromDays(1));
        await check.RunAsync(default);
        Assert.Null(check.Warning);
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        if (status == 0)
            throw new HttpRequestException("Connection refused");
        var feed = new StringContent("<rss version='2.0'><channel><title>Wire</title></channel></rss>");
        return Task.FromResult(new HttpResponseMessage((HttpStatusCode)status) { Content = feed });
    }

    protected override void Dispose(bool disposing)
    {
        Directory.Delete(folder, recursive: true);
        base.Dispose(disposing);
    }
}
