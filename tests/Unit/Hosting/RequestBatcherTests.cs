using System.Diagnostics;
using Broadsheet.Hosting.Concurrency;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Concurrent requests run as batches, and no request suffers from another.</summary>
public sealed class RequestBatcherTests
{
    private static readonly TimeSpan ShortTimeout = TimeSpan.FromMilliseconds(250);

    private readonly List<int> batchSizes = [];
    private readonly TaskCompletionSource gate = new();
    private readonly TaskCompletionSource started = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private async Task<IReadOnlyList<int>> DoubleNumbersAsync(
        IReadOnlyList<int> numbers,
        CancellationToken cancellation
    )
    {
        lock (batchSizes)
            batchSizes.Add(numbers.Count);
        started.TrySetResult();
        await gate.Task.WaitAsync(cancellation);
        return [.. numbers.Select(number => number == 13 ? throw new InvalidOperationException("13") : number * 2)];
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_first_request_runs_at_once_and_later_ones_run_as_ordered_batches(bool runsFirstInline)
    {
        var batcher = new RequestBatcher<int, int>(DoubleNumbersAsync, maxBatchSize: 4, runsFirstInline);
        var first = batcher.SubmitAsync(1);
        await started.Task;
        var others = Enumerable.Range(2, 6).Select(number => batcher.SubmitAsync(number)).ToList();
        gate.SetResult();
        Assert.Equal(2, await first);
        var results = await Task.WhenAll(others);
        Assert.Equal([4, 6, 8, 10, 12, 14], results);
        Assert.Equal([1, 4, 2], batchSizes);
        Assert.Equal(16, await batcher.SubmitAsync(8));
    }

    [Fact]
    public async Task A_request_that_waited_for_another_batch_runs_in_its_own_trace()
    {
        var batcher = new RequestBatcher<int, string?>(
            async (numbers, cancellation) =>
            {
                await DoubleNumbersAsync(numbers, cancellation);
                return [Activity.Current?.OperationName];
            }
        );
        var first = SubmitAsync("first");
        await started.Task;
        var second = SubmitAsync("second");
        gate.SetResult();
        Assert.Equal(("first", "second"), (await first, await second));

        async Task<string?> SubmitAsync(string name)
        {
            using var activity = new Activity(name).Start();
            return await batcher.SubmitAsync(1);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_failing_request_does_not_fail_the_rest_of_its_batch(bool runsFirstInline)
    {
        var batcher = new RequestBatcher<int, int>(DoubleNumbersAsync, runsFirstInline: runsFirstInline);
        var first = batcher.SubmitAsync(1);
        await started.Task;
        var (bad, good) = (batcher.SubmitAsync(13), batcher.SubmitAsync(5));
        gate.SetResult();
        Assert.Equal(2, await first);
        Assert.Equal("13", (await Assert.ThrowsAsync<InvalidOperationException>(() => bad)).Message);
        Assert.Equal(10, await good);
        Assert.Equal(
            "13",
            (await Assert.ThrowsAsync<InvalidOperationException>(() => batcher.SubmitAsync(13))).Message
        );
        Assert.Equal(14, await batcher.SubmitAsync(7));
    }

    [Fact]
    public void An_inline_request_runs_on_the_callers_thread()
    {
        var thread = 0;
        _ = new RequestBatcher<int, int>(
            (numbers, _) =>
            {
                thread = Environment.CurrentManagedThreadId;
                return Task.FromResult(numbers);
            },
            runsFirstInline: true
        ).SubmitAsync(1);
        Assert.Equal(Environment.CurrentManagedThreadId, thread);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_cancelled_request_does_not_delay_others(bool runsFirstInline)
    {
        var batcher = new RequestBatcher<int, int>(DoubleNumbersAsync, runsFirstInline: runsFirstInline);
        using var cancellation = new CancellationTokenSource();
        var (first, second) = (batcher.SubmitAsync(1, cancellation.Token), batcher.SubmitAsync(2));
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        gate.SetResult();
        Assert.Equal(4, await second);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public async Task A_wrong_number_of_results_fails_every_request_of_the_batch(int surplus)
    {
        var batcher = new RequestBatcher<int, int>(
            async (numbers, _) =>
            {
                started.TrySetResult();
                await gate.Task;
                return numbers.Count == 1 ? numbers : new int[numbers.Count + surplus];
            }
        );
        var first = batcher.SubmitAsync(1);
        await started.Task;
        var others = Enumerable.Range(2, 3).Select(number => batcher.SubmitAsync(number)).ToList();
        gate.SetResult();
        Assert.Equal(1, await first);
        foreach (var request in others)
            Assert.Equal(
                $"A batch of 3 requests returned {3 + surplus} results; return one for each.",
                (await Assert.ThrowsAsync<InvalidOperationException>(() => request)).Message
            );
        Assert.Equal(5, await batcher.SubmitAsync(5));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_next_batch_waits_for_one_that_outlives_its_timeout(bool runsFirstInline)
    {
        var (running, mostRunning) = (0, 0);
        var batcher = new RequestBatcher<int, int>(
            async (numbers, _) =>
            {
                mostRunning = Math.Max(mostRunning, Interlocked.Increment(ref running));
                await gate.Task;
                Interlocked.Decrement(ref running);
                return numbers;
            },
            runsFirstInline: runsFirstInline,
            timeout: ShortTimeout
        );
        await Assert.ThrowsAsync<TimeoutException>(() => batcher.SubmitAsync(1));
        var queued = batcher.SubmitAsync(2);
        await Assert.ThrowsAsync<TimeoutException>(() => queued);
        Assert.Equal(1, running);
        gate.SetResult();
        Assert.Equal(3, await batcher.SubmitAsync(3));
        Assert.Equal(1, mostRunning);
    }

    [Fact]
    public async Task A_batch_is_cancelled_after_its_timeout_and_the_next_one_runs()
    {
        var batcher = new RequestBatcher<int, int>(
            async (numbers, cancellation) =>
            {
                if (numbers.Contains(1))
                    await Task.Delay(Timeout.Infinite, cancellation);
                return numbers;
            },
            timeout: ShortTimeout
        );
        await Assert.ThrowsAsync<TimeoutException>(() => batcher.SubmitAsync(1));
        Assert.Equal(2, await batcher.SubmitAsync(2));
    }

    [Fact]
    public async Task Work_without_results_completes_every_request()
    {
        var items = new List<int>();
        var batcher = new RequestBatcher<int>(
            (numbers, _) =>
            {
                items.AddRange(numbers);
                return Task.CompletedTask;
            }
        );
        await Task.WhenAll(Enumerable.Range(1, 100).Select(number => batcher.SubmitAsync(number)));
        Assert.Equal(Enumerable.Range(1, 100), items);
    }
}
