using System.Collections.Concurrent;
using System.Net;
using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources;
using Broadsheet.Ingestion.Sources.Polling;
using Broadsheet.Text;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>
/// Ten feeds whose items take too long to be read, beside a hundred ordinary ones, with one document read at a time.
/// </summary>
public sealed class HostileSourceTests : HttpMessageHandler, IHttpClientFactory
{
    private const int OrdinaryCount = 100;
    private const int HostileCount = 10;
    private const int Rounds = 3;

    // Together smaller than a feed that counts as large.
    private const int CostlyItems = 12;

    // Each of these paragraphs takes several steps.
    private static readonly string CostlyBody = string.Concat(Enumerable.Repeat("<p>x</p>", 9_000));

    // A clock that advances by a millisecond each time it is read. So the test counts steps, and the speed of the
    // machine does not matter.
    [ThreadStatic]
    private static int clockReads;

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly ConcurrentDictionary<string, int> requestCounts = new();
    private readonly TaskCompletionSource allRead = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private int finishedSourceCount;

    HttpClient IHttpClientFactory.CreateClient(string name) => new(this, disposeHandler: false);

    [Fact, Trait("duration", "slow")]
    public async Task Feeds_that_are_costly_to_read_are_paused_while_ordinary_feeds_are_still_polled()
    {
        using var services = new PollingServices(
            folder,
            this,
            TimeProvider.System,
            new ReadingQueue(TimeProvider.System, 1, () => TimeSpan.FromMilliseconds(clockReads++)),
            new IngestionOptions
            {
                PollsAtOnce = 16,
                FailuresBeforePause = 2,
                ReadingBudget = TimeSpan.FromMilliseconds(40),
                FeedBudget = TimeSpan.FromMilliseconds(150),
            }
        );
        using var poller = services.CreateWorker();

        // The hostile ones are due first.
        foreach (var (kind, count, due) in new[] { ("hostile", HostileCount, 0), ("ordinary", OrdinaryCount, 1) })
            for (var number = 0; number < count; number++)
                await services.Sources.AddAsync(
                    new FeedSource
                    {
                        Policy = SourcePolicy.ReviewDoubtful,
                        Id = $"{kind}-{number}",
                        Name = $"{kind} {number}",
                        Address = $"http://{kind}-{number}.example/",
                        Host = $"{kind}-{number}.example",
                        PollEvery = TimeSpan.FromSeconds(1),
                        State = new SourceState { NextPoll = DateTimeOffset.UnixEpoch.AddSeconds(due) },
                    },
                    CancellationToken.None
                );
        using var runner = new JobRunner([poller], null!, TimeProvider.System, NullLogger<JobRunner>.Instance);
        await runner.StartedAsync(CancellationToken.None);
        await allRead.Task.WaitAsync(TimeSpan.FromMinutes(2));
        // The last requests have arrived, but their results may not be stored yet.
        await TestWait.UntilAsync(async () =>
            (await services.Sources.ListAsync(CancellationToken.None)).Count(source => source.State.GivenUp is not null)
            >= HostileCount
        );
        await runner.StopAsync(CancellationToken.None);

        foreach (var source in await services.Sources.ListAsync(CancellationToken.None))
        {
            if (source.Host!.StartsWith("ordinary", StringComparison.Ordinal))
            {
                Assert.Null(source.State.LastError);
                Assert.Equal(1, source.State.Accepted);
                Assert.True(source.State.Polls >= Rounds, $"{source.Name} was polled {source.State.Polls} times.");
                continue;
            }
            // The good item before the bad ones is accepted, each bad one that was read is named, and the others are
            // counted.
            Assert.Equal(1, source.State.Accepted);
            Assert.Contains("processor time", source.State.LastError);
            Assert.Contains(source.State.Dropped, reason => reason.Contains("“Bad 1”", StringComparison.Ordinal));
            Assert.Contains(source.State.Dropped, reason =>
                reason.Contains("items were not read", StringComparison.Ordinal)
            );
            Assert.Equal(2, source.State.Failures);
            Assert.Equal(2, requestCounts[source.Address]);
            Assert.NotNull(source.State.GivenUp);
        }
    }

    protected override Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var address = request.RequestUri!;
        var times = requestCounts.AddOrUpdate(address.AbsoluteUri, 1, (_, before) => before + 1);
        var isHostile = address.Host.StartsWith("hostile", StringComparison.Ordinal);
        // When a source is polled again, the result of its previous poll is stored.
        if (
            times == (isHostile ? 2 : Rounds + 1)
            && Interlocked.Increment(ref finishedSourceCount) == OrdinaryCount + HostileCount
        )
            allRead.TrySetResult();
        var items =
            CreateItem(address, "Good", "Text")
            + (
                isHostile
                    ? string.Concat(
                        Enumerable
                            .Range(1, CostlyItems)
                            .Select(number => CreateItem(address, $"Bad {number}", CostlyBody))
                    )
                    : ""
            );
        var feed = $"<rss version='2.0'><channel><title>x</title>{items}</channel></rss>";
        return Task.FromResult(
            new HttpResponseMessage(HttpStatusCode.OK) { Content = new ByteArrayContent(Encoding.UTF8.GetBytes(feed)) }
        );
    }

    private static string CreateItem(Uri address, string title, string body) =>
        $"<item><guid>{address}{title}</guid><title>{title}</title><description><![CDATA[{body}]]></description></item>";

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            Directory.Delete(folder, recursive: true);
        base.Dispose(disposing);
    }
}
