using System.Diagnostics;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Repeats a question, where nothing can tell that the work is done: another process, a log, a state in the middle of
/// the work. Everything else uses <see cref="TestSite.ExpectAsync"/>.
/// </summary>
public static class Poll
{
    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Repeats a question until the answer is not null, and returns it. Fails with <paramref name="what"/> after
    /// <see cref="TestSite.DefaultTimeout"/>.
    /// </summary>
    public static async Task<T> ForAsync<T>(string what, Func<Task<T?>> ask, TimeSpan? patience = null)
        where T : class
    {
        var started = Stopwatch.GetTimestamp();
        var limit = patience ?? TestSite.DefaultTimeout;
        Exception? last = null;
        while (Stopwatch.GetElapsedTime(started) < limit)
        {
            try
            {
                if (await ask() is { } answer)
                    return answer;
            }
            catch (HttpRequestException exception)
            {
                last = exception;
            }
            // Long waits ask less often, so that the questions do not slow down what they wait for.
            await Task.Delay(ShortestPause + Stopwatch.GetElapsedTime(started) / 20);
        }
        throw new TimeoutException($"Not seen within {limit.TotalSeconds} s: {what}. {last?.Message}");
    }

    /// <summary>Repeats a question until the answer is true, and returns the time that it took.</summary>
    public static async Task<TimeSpan> UntilAsync(string what, Func<Task<bool>> ask, TimeSpan? patience = null)
    {
        var started = Stopwatch.GetTimestamp();
        await ForAsync(what, async () => await ask() ? "" : null, patience);
        return Stopwatch.GetElapsedTime(started);
    }
}
