using Broadsheet.Ingestion.Sources.Polling;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Sources;

/// <summary>A limited number of documents is read at a time. Hosts that used the least time come first.</summary>
public sealed class ReadingQueueTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [ThreadStatic]
    private static TimeSpan processorTime;

    private readonly FakeTimeProvider time = new();
    private readonly List<string> readHosts = [];
    private readonly ReadingQueue queue;

    public ReadingQueueTests() => queue = new ReadingQueue(time, 1, () => processorTime);

    private Task ReadDocumentAsync(string host, TimeSpan cost) =>
        queue.RunAsync<string>(
            host,
            TimeSpan.FromHours(1),
            () =>
            {
                processorTime += cost;
                lock (readHosts)
                    readHosts.Add(host);
                return host;
            },
            CancellationToken.None
        );

    // Occupies the only place until it is released.
    private async Task<Action> OccupyQueueAsync()
    {
        var (held, leave) = (new TaskCompletionSource(), new ManualResetEventSlim());
        _ = Task.Run(() =>
            queue.RunAsync<string>(
                "holder",
                TimeSpan.FromHours(1),
                () =>
                {
                    held.SetResult();
                    leave.Wait(Patience);
                    return "";
                },
                CancellationToken.None
            )
        );
        await held.Task.WaitAsync(Patience);
        return leave.Set;
    }

    [Fact]
    public async Task Documents_of_ordinary_hosts_are_read_before_those_of_costly_hosts()
    {
        var hostile = Enumerable.Range(0, 10).Select(number => $"hostile-{number}").ToList();
        var ordinary = Enumerable.Range(0, 100).Select(number => $"ordinary-{number}").ToList();
        foreach (var host in hostile)
            await ReadDocumentAsync(host, TimeSpan.FromSeconds(5));
        readHosts.Clear();
        var leave = await OccupyQueueAsync();
        var reads = hostile
            .Concat(ordinary)
            .Select(host => ReadDocumentAsync(host, TimeSpan.FromMilliseconds(5)))
            .ToList();
        leave();
        await Task.WhenAll(reads.Skip(hostile.Count)).WaitAsync(Patience);
        foreach (var read in reads.Take(hostile.Count))
        {
            await read.WaitAsync(Patience);
            time.Advance(TimeSpan.FromMilliseconds(45));
        }
        Assert.Equal(ordinary.Concat(hostile), readHosts);
    }

    [Fact]
    public async Task Costly_hosts_share_a_tenth_of_one_processor_and_do_not_delay_others()
    {
        foreach (var host in new[] { "one", "other" })
            await ReadDocumentAsync(host, TimeSpan.FromSeconds(1));
        await ReadDocumentAsync("one", TimeSpan.FromSeconds(1)).WaitAsync(Patience);
        var next = ReadDocumentAsync("other", TimeSpan.FromSeconds(1));
        await ReadDocumentAsync("ordinary", TimeSpan.FromMilliseconds(5)).WaitAsync(Patience);
        time.Advance(TimeSpan.FromSeconds(8.9));
        Assert.False(next.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(0.2));
        await next.WaitAsync(Patience);
        Assert.Equal(["one", "other", "one", "ordinary", "other"], readHosts);
    }

    [Fact]
    public async Task A_cancelled_read_of_a_costly_host_passes_its_turn_to_the_next()
    {
        await ReadDocumentAsync("costly", TimeSpan.FromSeconds(1));
        await ReadDocumentAsync("costly", TimeSpan.FromSeconds(1)).WaitAsync(Patience);
        using var stop = new CancellationTokenSource();
        var gone = queue.RunAsync<string>("costly", TimeSpan.FromHours(1), () => "", stop.Token);
        var next = ReadDocumentAsync("costly", TimeSpan.Zero);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => gone.WaitAsync(Patience));
        time.Advance(TimeSpan.FromSeconds(9));
        await next.WaitAsync(Patience);
        await ReadDocumentAsync("costly", TimeSpan.Zero).WaitAsync(Patience);
    }

    [Fact]
    public async Task A_costly_host_counts_as_ordinary_again_after_an_hour()
    {
        await ReadDocumentAsync("once", TimeSpan.FromSeconds(20));
        Assert.True(queue.IsSlow("once"));
        Assert.Equal(["once"], queue.SlowHosts());
        time.Advance(TimeSpan.FromHours(1));
        Assert.False(queue.IsSlow("once"));
        Assert.Empty(queue.SlowHosts());
    }

    [Fact]
    public async Task Documents_are_read_one_at_a_time_and_cancelled_reads_are_skipped()
    {
        var leave = await OccupyQueueAsync();
        using var stop = new CancellationTokenSource();
        var gone = queue.RunAsync<string>("gone", TimeSpan.FromHours(1), () => "", stop.Token);
        var next = ReadDocumentAsync("next", TimeSpan.Zero);
        Assert.False(gone.IsCompleted || next.IsCompleted);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => gone.WaitAsync(Patience));
        leave();
        await next.WaitAsync(Patience);
        await ReadDocumentAsync("later", TimeSpan.Zero).WaitAsync(Patience);
        Assert.Equal(["next", "later"], readHosts);
    }

    [Fact]
    public async Task A_host_is_read_after_the_clock_was_set_back()
    {
        await ReadDocumentAsync("gazette", TimeSpan.FromMilliseconds(5));
        time.AdjustTime(time.GetUtcNow().AddDays(-30));

        await ReadDocumentAsync("gazette", TimeSpan.FromMilliseconds(5)).WaitAsync(Patience);

        Assert.Equal(["gazette", "gazette"], readHosts);
    }
}
