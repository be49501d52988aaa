using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Intake.Acceptances;
using Broadsheet.Ingestion.Sources;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// A hundred sources on healthy and faulty servers, polled every second. The healthy ones must be polled on time and
/// within the limits.
/// </summary>
public sealed class PollWorkerTests : HttpMessageHandler, IHttpClientFactory
{
    private const int MaxPolls = 16;
    private const int MaxPollsPerHost = 2;
    private const int Rounds = 3;

    private static readonly FeedSource SlowSource = new()
    {
        Id = "slow",
        Name = "Slow",
        Address = "http://slow-0.example/",
        Host = "slow-0.example",
        State = new SourceState { NextPoll = DateTimeOffset.UnixEpoch },
    };

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly ConcurrentDictionary<string, int> requestCounts = new();
    private readonly ConcurrentDictionary<string, int> fullResponseCounts = new();
    private readonly Dictionary<string, int> openRequests = [];
    private readonly Lock requestLock = new();
    private readonly TaskCompletionSource allRead = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int peakPolls;
    private int peakPollsPerHost;
    private int healthySourceCount;
    private int finishedSourceCount;

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Fact]
    public async Task Healthy_sources_are_polled_within_the_concurrency_limits_while_failing_ones_are_paused()
    {
        using var services = new PollingServices(
            folder,
            this,
            TimeProvider.System,
            options: new IngestionOptions
            {
                PollsAtOnce = MaxPolls,
                PollsPerHost = MaxPollsPerHost,
                FailuresBeforePause = 2,
                Fetch = { TimeLimit = TimeSpan.FromSeconds(1), SizeLimit = 1_000_000 },
            }
        );
        using var poller = services.CreateWorker();

        var kinds = new[] { "rss", "atom", "json", "rss", "atom", "slow", "broken", "endless", "missing", "rest" };
        healthySourceCount = 100 * kinds.Count(kind => kind is "rss" or "atom" or "json") / kinds.Length;
        for (var number = 0; number < 100; number++)
        {
            // The hosts of a kind have four sources each, so that they must wait for each other.
            var address = $"http://{kinds[number % 10]}-{number / 40}.example/{number}";
            await services.Sources.AddAsync(
                new FeedSource
                {
                    Policy = SourcePolicy.ReviewDoubtful,
                    Id = $"source-{number}",
                    Name = $"Source {number}",
                    Address = address,
                    Host = new Uri(address).Host,
                    PollEvery = TimeSpan.FromSeconds(1),
                    State = new SourceState { NextPoll = DateTimeOffset.UnixEpoch },
                },
                CancellationToken.None
            );
        }
        using var runner = new JobRunner([poller], null!, TimeProvider.System, NullLogger<JobRunner>.Instance);
        await runner.StartedAsync(CancellationToken.None);
        await allRead.Task.WaitAsync(TimeSpan.FromMinutes(2));
        await runner.StopAsync(CancellationToken.None);

        Assert.InRange(peakPolls, 1, MaxPolls);
        Assert.InRange(peakPollsPerHost, 1, MaxPollsPerHost);
        var all = await services.Sources.ListAsync(CancellationToken.None);
        foreach (var source in all)
        {
            var kind = source.Host!.Split('-')[0];
            if (kind is "rss" or "atom" or "json")
            {
                Assert.Null(source.State.LastError);
                // One complete answer, then only 304, which creates no article and no event.
                Assert.Equal(
                    (1, 1L, source.State.Polls - 1),
                    (fullResponseCounts[source.Address], source.State.Accepted, source.State.Unchanged)
                );
                Assert.True(source.State.Polls >= Rounds);
            }
            else if (source.State.LastPoll is not null)
            {
                Assert.True(source.State.LastError!.Length > 20, source.State.LastError);
                Assert.Equal(0, source.State.Accepted);
                if (kind == "slow")
                    Assert.Null(source.State.GivenUp);
                else
                    Assert.InRange(requestCounts[source.Address], 1, 2);
            }
        }
        Assert.Equal(healthySourceCount, await CountAcceptedAsync(services.Acceptances));
        Assert.Contains(all, source => source.State.GivenUp is not null);
        // The server asked for a pause of an hour. Afterwards only polls that were already running reach its host.
        Assert.InRange(
            requestCounts
                .Where(address => address.Key.Contains("rest-", StringComparison.Ordinal))
                .Sum(address => address.Value),
            3,
            3 * MaxPollsPerHost
        );
    }

    [Fact]
    public async Task A_source_whose_poll_is_interrupted_by_a_stop_is_due_again_at_once()
    {
        var time = new FakeTimeProvider();
        using var services = new PollingServices(folder, this, time);
        using var poller = services.CreateWorker();
        await services.Sources.AddAsync(SlowSource, CancellationToken.None);
        using var stopping = new CancellationTokenSource();
        await poller.RunAsync(stopping.Token);
        Assert.Equal(1, poller.Running);

        await stopping.CancelAsync();
        await poller.ReleaseAsync(CancellationToken.None);

        var now = time.GetUtcNow();
        Assert.NotNull(await services.Sources.ClaimDueAsync(now, now.AddMinutes(5), [], CancellationToken.None));
    }

    [Fact]
    public async Task A_stop_keeps_the_result_that_a_poll_has_already_stored()
    {
        var time = new FakeTimeProvider();
        using var services = new PollingServices(folder, this, time);
        using var poller = services.CreateWorker();
        await services.Sources.AddAsync(SlowSource, CancellationToken.None);
        using var stopping = new CancellationTokenSource();
        await poller.RunAsync(stopping.Token);
        var now = time.GetUtcNow();
        var result = new SourceState
        {
            LastPoll = now,
            Failures = 1,
            NextPoll = now.AddHours(1),
        };
        await services.Sources.SetStateAsync(SlowSource.Id, result, CancellationToken.None);

        await stopping.CancelAsync();
        await poller.ReleaseAsync(CancellationToken.None);

        var stored = await services.Sources.FindAsync(SlowSource.Id, CancellationToken.None);
        Assert.Equal(1, stored!.State.Failures);
        Assert.Equal(result.NextPoll, stored.State.NextPoll);
    }

    private static async Task<int> CountAcceptedAsync(SqliteAcceptanceStore acceptances) =>
        (await acceptances.ListWaitingAsync(Guid.Empty, 1_000, CancellationToken.None)).Count;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var (address, host) = (request.RequestUri!.AbsoluteUri, request.RequestUri.Host);
        lock (requestLock)
        {
            openRequests[host] = openRequests.GetValueOrDefault(host) + 1;
            peakPolls = Math.Max(peakPolls, openRequests.Values.Sum());
            peakPollsPerHost = Math.Max(peakPollsPerHost, openRequests[host]);
        }
        try
        {
            return await RespondAsync(request, address, host.Split('-')[0], cancellationToken);
        }
        finally
        {
            lock (requestLock)
                openRequests[host]--;
        }
    }

    private async Task<HttpResponseMessage> RespondAsync(
        HttpRequestMessage request,
        string address,
        string kind,
        CancellationToken cancellation
    )
    {
        var times = requestCounts.AddOrUpdate(address, 1, (_, before) => before + 1);
        switch (kind)
        {
            case "slow":
                await Task.Delay(Timeout.InfiniteTimeSpan, cancellation);
                throw new InvalidOperationException();
            case "broken":
                return TextResponse("<rss><channel><item>");
            case "missing":
                return new HttpResponseMessage(HttpStatusCode.NotFound);
            case "endless":
                return new HttpResponseMessage { Content = new StreamContent(new EndlessStream()) };
            case "rest":
                return new HttpResponseMessage(HttpStatusCode.TooManyRequests)
                {
                    Headers = { RetryAfter = new RetryConditionHeaderValue(TimeSpan.FromHours(1)) },
                };
        }
        if (times == Rounds + 1 && Interlocked.Increment(ref finishedSourceCount) == healthySourceCount)
            allRead.TrySetResult();
        if (request.Headers.IfNoneMatch.Count > 0)
            return new HttpResponseMessage(HttpStatusCode.NotModified);
        fullResponseCounts.AddOrUpdate(address, 1, (_, before) => before + 1);
        var answer = TextResponse(
            kind switch
            {
                "rss" =>
                    $"<rss version='2.0'><channel><title>x</title><item><guid>{address}</guid><title>A headline</title><description>Text</description></item></channel></rss>",
                "atom" =>
                    $"<feed xmlns='http://www.w3.org/2005/Atom'><title>x</title><entry><id>{address}</id><title>A headline</title><summary>Text</summary></entry></feed>",
                _ =>
                    $$"""{"version":"https://jsonfeed.org/version/1.1","title":"x","items":[{"id":"{{address}}","title":"A headline","content_text":"Text"}]}""",
            }
        );
        answer.Headers.ETag = new EntityTagHeaderValue("\"one\"");
        return answer;
    }

    private static HttpResponseMessage TextResponse(string text) =>
        new() { Content = new ByteArrayContent(Encoding.UTF8.GetBytes(text)) };

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            Directory.Delete(folder, recursive: true);
        base.Dispose(disposing);
    }

    private sealed class EndlessStream : ForwardOnlyStream
    {
        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
            ValueTask.FromResult(buffer.Length);
    }
}
