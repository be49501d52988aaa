using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>The pause of a job ends on time or on request, and no request is lost.</summary>
public sealed class JobTimerTests
{
    private static readonly TimeSpan Pause = TimeSpan.FromHours(1);
    private readonly FakeTimeProvider time = new();

    [Fact(Timeout = 60_000)]
    public async Task A_job_counts_as_working_from_the_moment_its_pause_is_over()
    {
        var timer = new JobTimer(time);
        Assert.False(timer.IsWaiting);
        var pause = timer.WaitAsync(Pause, default);
        time.Advance(Pause - TimeSpan.FromSeconds(1));
        Assert.True(timer.IsWaiting);
        time.Advance(TimeSpan.FromSeconds(1));
        Assert.False(timer.IsWaiting);
        await pause;
    }

    [Fact(Timeout = 60_000)]
    public async Task Waking_ends_the_present_pause_only()
    {
        var timer = new JobTimer(time);
        var pause = timer.WaitAsync(Pause, default);
        timer.Wake();
        Assert.False(timer.IsWaiting);
        await pause;
        _ = timer.WaitAsync(Pause, default);
        Assert.True(timer.IsWaiting);
    }

    [Fact(Timeout = 60_000)]
    public async Task Any_number_of_wakes_during_a_round_cancel_one_pause()
    {
        var timer = new JobTimer(time);
        timer.Wake();
        timer.Wake();
        await timer.WaitAsync(Pause, default);
        _ = timer.WaitAsync(Pause, default);
        Assert.True(timer.IsWaiting);
    }

    [Fact(Timeout = 60_000)]
    public async Task A_stop_ends_the_pause_even_if_the_job_is_woken_again_and_again()
    {
        using var stopping = new CancellationTokenSource();
        var timer = new JobTimer(time);
        var pause = timer.WaitAsync(Pause, stopping.Token);
        await stopping.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => pause);
        timer.Wake();
        timer.Wake();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => timer.WaitAsync(Pause, stopping.Token));
    }
}
