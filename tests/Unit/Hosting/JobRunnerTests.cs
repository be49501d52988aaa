using System.Threading.Channels;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>The loop that every job gets.</summary>
public sealed class JobRunnerTests
{
    private static readonly JobSchedule Hourly = new("test", TimeSpan.FromHours(1));

    private readonly FakeTimeProvider time = new();
    private readonly ServiceCollection services = new();
    private readonly LogRecorder log = new();

    [Fact]
    public async Task A_job_runs_at_its_interval_and_when_it_is_woken()
    {
        var job = new CountingJob(Hourly);
        using var runner = await StartAsync(job);
        await AdvanceAsync(job, TimeSpan.FromMinutes(59));
        Assert.Equal(1, job.Runs);
        await AdvanceAsync(job, TimeSpan.FromMinutes(1));
        Assert.Equal(2, job.Runs);
        job.Wake();
        await AdvanceAsync(job, TimeSpan.Zero);
        Assert.Equal(3, job.Runs);
        Assert.Equal(new JobStatus("test", time.GetUtcNow()), runner.ListStatuses().Single());
    }

    [Fact]
    public async Task A_failing_job_is_repeated_after_growing_pauses_and_its_error_ends_with_a_success()
    {
        var job = new CountingJob(Hourly) { Work = _ => throw new IOException("No disk.") };
        using var runner = await StartAsync(job);
        foreach (var (index, seconds) in new[] { 1, 2, 4, 8 }.Index())
        {
            await AdvanceAsync(job, TimeSpan.FromSeconds(seconds * 0.99));
            Assert.Equal(index + 1, job.Runs);
            await AdvanceAsync(job, TimeSpan.FromSeconds(seconds * 0.27));
            Assert.Equal(index + 2, job.Runs);
        }
        Assert.Equal(new JobStatus("test", time.GetUtcNow(), 5, "No disk."), runner.ListStatuses().Single());
        job.Work = _ => Task.CompletedTask;
        await AdvanceAsync(job, TimeSpan.FromSeconds(21));
        Assert.Equal(new JobStatus("test", time.GetUtcNow()), runner.ListStatuses().Single());
    }

    [Fact]
    public async Task A_job_that_fails_or_hangs_keeps_no_other_from_running()
    {
        var hanging = new CountingJob(
            Hourly with
            {
                Name = "hangs",
                Timeout = TimeSpan.FromSeconds(10),
                IsMonitor = true,
            }
        )
        {
            Work = _ => new TaskCompletionSource().Task,
        };
        var failing = new CountingJob(Hourly with { Name = "fails" }) { Work = _ => throw new IOException("No.") };
        var working = new CountingJob(Hourly);
        using var runner = await StartAsync(hanging, failing, working);
        await TestWait.UntilAsync(() => Task.FromResult(hanging.Runs == 1));
        await AdvanceAsync(working, Hourly.Interval);
        Assert.Equal(2, working.Runs);
        await TestWait.UntilAsync(() =>
            Task.FromResult(runner.ListStatuses().Single(job => job.Name == "hangs").Failures == 1)
        );
    }

    [Fact]
    public async Task A_run_that_is_slow_to_cancel_is_not_overlapped_by_the_next()
    {
        var ending = new TaskCompletionSource();
        var job = new CountingJob(Hourly with { Timeout = TimeSpan.FromSeconds(10) });
        using var runner = await StartAsync(job);
        var runs = Channel.CreateUnbounded<CancellationToken>();
        job.Work = token =>
        {
            runs.Writer.TryWrite(token);
            return ending.Task;
        };
        job.Wake();
        await TestWait.UntilAsync(() => runs.Reader.Count == 1);

        // With this, the next run follows without any pause.
        job.Wake();
        time.Advance(TimeSpan.FromSeconds(11));
        await TestWait.UntilAsync(() => runner.ListStatuses()[0].Failures == 1);

        Assert.True((await runs.Reader.ReadAsync()).IsCancellationRequested);
        await Assert.ThrowsAsync<TimeoutException>(() =>
            runs.Reader.WaitToReadAsync().AsTask().WaitAsync(TimeSpan.FromMilliseconds(200))
        );
        ending.SetResult();
        await TestWait.UntilAsync(() => runner.ListStatuses()[0].Failures == 0);
        Assert.Equal(3, job.Runs);
    }

    [Fact]
    public async Task A_failure_is_logged_once_with_its_exception_and_so_is_the_recovery()
    {
        var fault = new InvalidOperationException("Broken.");
        var job = new CountingJob(Hourly) { Work = _ => throw fault };
        using var runner = await StartAsync(job);
        await AdvanceAsync(job, TimeSpan.FromSeconds(2));
        job.Work = _ => Task.CompletedTask;
        await AdvanceAsync(job, TimeSpan.FromSeconds(3));

        Assert.Single(log.Lines, line => line.Contains("InvalidOperationException: Broken.") && line.Contains(" at "));
        Assert.Contains("The job test works again after 2 failures", log.Lines[^1]);
    }

    [Fact]
    public async Task A_stop_makes_the_last_run_and_releases_the_work()
    {
        var job = new CountingJob(Hourly with { FirstPause = Hourly.Interval, RunsAtStop = true });
        using var runner = await StartAsync(job);
        Assert.Equal((0, false), (job.Runs, job.IsReleased));
        await runner.StopAsync(TestContext.Current.CancellationToken);
        Assert.Equal((1, true), (job.Runs, job.IsReleased));
    }

    [Fact]
    public async Task A_job_whose_lease_another_process_has_neither_runs_nor_reports_a_run()
    {
        services.AddKeyedSingleton<ExclusiveRun>("notes", (_, _, _) => Task.FromResult(false));
        var job = new CountingJob(Hourly with { ExclusiveIn = "notes" });
        using var runner = await StartAsync(job, new(Hourly with { Name = "off", IsEnabled = false }));
        Assert.Equal(0, job.Runs);
        Assert.Equal([new JobStatus("test")], runner.ListStatuses());
    }

    [Theory]
    [InlineData(1, 5)]
    [InlineData(3, 20)]
    [InlineData(5, 60)]
    [InlineData(int.MaxValue, 60)]
    public void The_pause_doubles_up_to_the_longest(int failures, int seconds) =>
        Assert.Equal(
            TimeSpan.FromSeconds(seconds),
            Backoff.GetPause(failures, TimeSpan.FromSeconds(5), TimeSpan.FromMinutes(1))
        );

    private async Task<JobRunner> StartAsync(params CountingJob[] jobs)
    {
        var runner = new JobRunner(jobs, services.BuildServiceProvider(), time, log.CreateLogger<JobRunner>());
        await runner.StartedAsync(CancellationToken.None);
        await TestWait.UntilAsync(() => Task.FromResult(jobs.All(job => job.IsIdle)));
        return runner;
    }

    private Task AdvanceAsync(Job job, TimeSpan duration)
    {
        time.Advance(duration);
        return TestWait.UntilAsync(() => Task.FromResult(job.IsIdle));
    }

    private sealed class CountingJob(JobSchedule schedule) : Job(schedule)
    {
        public int Runs { get; private set; }

        public bool IsReleased { get; private set; }

        public Func<CancellationToken, Task> Work { get; set; } = _ => Task.CompletedTask;

        public override Task RunAsync(CancellationToken stopping)
        {
            Runs++;
            return Work(stopping);
        }

        public override Task ReleaseAsync(CancellationToken cancellation) => Task.FromResult(IsReleased = true);
    }
}
