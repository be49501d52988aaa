using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Documents;

/// <summary>The leases of exclusive jobs, which several processes share through MongoDB.</summary>
[Trait("level", "all")]
public sealed class JobLeaseTests : IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();

    public ValueTask DisposeAsync() => temporary.DisposeAsync();

    [Fact]
    public async Task One_process_runs_a_job_at_a_time_and_a_failure_frees_it()
    {
        var time = new FakeTimeProvider();
        var (first, second) = (StartProcess(time), StartProcess(time));
        await Assert.ThrowsAsync<IOException>(() =>
            first(
                "sweep",
                async _ =>
                {
                    Assert.False(await TryAsync(second, "sweep"));
                    Assert.True(await TryAsync(second, "another"));
                    throw new IOException();
                },
                CancellationToken.None
            )
        );
        Assert.True(await TryAsync(second, "sweep"));
    }

    [Fact]
    public async Task A_lease_that_is_not_renewed_passes_to_another_process()
    {
        var later = new FakeTimeProvider();
        later.Advance(TimeSpan.FromSeconds(31));
        var (stalled, other) = (StartProcess(new FakeTimeProvider()), StartProcess(later));
        Assert.True(
            await stalled("sweep", async _ => Assert.True(await TryAsync(other, "sweep")), CancellationToken.None)
        );
    }

    [Theory]
    [InlineData(5, false)]
    [InlineData(86_400, true)]
    public async Task A_lease_from_a_clock_that_was_far_ahead_does_not_hold(int seconds, bool isFree)
    {
        var ahead = new FakeTimeProvider();
        ahead.Advance(TimeSpan.FromSeconds(seconds));
        var other = StartProcess(new FakeTimeProvider());

        Assert.True(
            await StartProcess(ahead)("sweep", async _ => Assert.Equal(isFree, await TryAsync(other, "sweep")), default)
        );
    }

    private static Task<bool> TryAsync(ExclusiveRun process, string job) =>
        process(job, _ => Task.CompletedTask, CancellationToken.None);

    private ExclusiveRun StartProcess(TimeProvider time) =>
        Leasing.CreateExclusiveRun(temporary.Database, time, NullLogger.Instance);
}
