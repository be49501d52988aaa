using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Leases and idle jobs on a collection that may fail.</summary>
public sealed class RecordLeaseTests : IDisposable
{
    private static readonly DocumentField<Work, DateTimeOffset> ByEnd = new(work => work.End);
    private static readonly LeaseTerms<Work> Terms = new(
        TimeSpan.FromSeconds(30),
        work => (work.Holder, work.End),
        (work, holder, end) => work with { Holder = holder, End = end }
    );

    private readonly FakeTimeProvider time = new();
    private readonly LogRecorder log = new();
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory();
    private readonly SqliteDatabase sqlite;
    private readonly SqliteDocumentCollection<Work> records;

    public RecordLeaseTests()
    {
        sqlite = new(Path.Combine(folder.FullName, "test.db"), "");
        records = new(sqlite, new("work", [ByEnd]));
    }

    [Fact]
    public async Task Work_goes_on_while_its_lease_is_renewed_and_stops_before_an_unrenewed_one_expires()
    {
        await records.SetAsync(new("a", null, default), default);
        await using var lease = await records.TryLeaseAsync("a", Terms, time, log, default);
        for (var step = 0; step < 3; step++)
        {
            time.Advance(TimeSpan.FromSeconds(20));
            await lease!.ChangeAsync(work => work);
        }

        sqlite.Dispose();
        time.Advance(TimeSpan.FromSeconds(20));
        Assert.False(lease!.Token.IsCancellationRequested);
        time.Advance(TimeSpan.FromSeconds(9));

        Assert.True(lease.Token.IsCancellationRequested);
        await TestWait.UntilAsync(() => log.Lines.Any(line => line.Contains("its lease could not be renewed")));
    }

    [Fact]
    public async Task A_write_that_returns_after_a_later_one_does_not_shorten_the_lease()
    {
        using var overtaken = new ManualResetEventSlim();
        var slowEnd = time.GetUtcNow().AddSeconds(31);
        var reads = 0;
        var terms = Terms with
        {
            Read = work =>
            {
                if (work.End == slowEnd && Interlocked.Increment(ref reads) == 1)
                    Assert.True(overtaken.Wait(TimeSpan.FromMinutes(1)));
                return Terms.Read(work);
            },
        };
        await records.SetAsync(new("a", null, default), default);
        await using var lease = await records.TryLeaseAsync("a", terms, time, log, default);
        time.Advance(TimeSpan.FromSeconds(1));
        var slow = Task.Run(() => lease!.ChangeAsync(work => work));
        await TestWait.UntilAsync(() => Volatile.Read(ref reads) > 0);

        // This is before the first renewal. The slow write allows work until second 25, and this one until 25.5.
        time.Advance(TimeSpan.FromSeconds(0.5));
        await lease!.ChangeAsync(work => work);
        sqlite.Dispose();
        overtaken.Set();
        await slow;
        time.Advance(TimeSpan.FromSeconds(23.75));

        Assert.False(lease.Token.IsCancellationRequested);
    }

    [Fact]
    public async Task An_idle_job_sees_its_own_writes_at_once_and_those_of_another_process_after_its_rest()
    {
        var watch = new DueWatch<Work>(records, until => new(ByEnd.AtMost(until)), time);
        Assert.False(await watch.MayBeDueAsync(default));
        await records.SetAsync(new("soon", null, time.GetUtcNow().AddSeconds(10)), default);
        Assert.True(await watch.MayBeDueAsync(default));
        await records.RemoveAsync("soon", default);
        Assert.False(await watch.MayBeDueAsync(default));

        await new SqliteDocumentCollection<Work>(sqlite, records.Schema).SetAsync(new("other", null, default), default);

        Assert.False(await watch.MayBeDueAsync(default));
        time.Advance(TimeSpan.FromSeconds(15));
        Assert.True(await watch.MayBeDueAsync(default));
    }

    [Fact]
    public async Task The_job_of_an_unused_feature_asks_nothing_until_it_is_used_or_this_process_writes()
    {
        var isInUse = false;
        var watch = new DueWatch<Work>(records, until => new(ByEnd.AtMost(until)), time, () => isInUse);
        await records.SetAsync(new("left", null, time.GetUtcNow().AddDays(1)), default);
        Assert.True(await watch.MayBeDueAsync(default));
        await records.RemoveAsync("left", default);
        Assert.False(await watch.MayBeDueAsync(default));

        await new SqliteDocumentCollection<Work>(sqlite, records.Schema).SetAsync(new("other", null, default), default);
        time.Advance(TimeSpan.FromDays(1));

        Assert.False(await watch.MayBeDueAsync(default));
        isInUse = true;
        Assert.True(await watch.MayBeDueAsync(default));
    }

    public void Dispose()
    {
        sqlite.Dispose();
        folder.Delete(recursive: true);
    }

    private sealed record Work(string Id, string? Holder, DateTimeOffset End) : IDocument;
}
