using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Text;

/// <summary>
/// Limits the processor time for reading one document. It applies to one call on one thread. Long loops must call <see
/// cref="CountStep"/>, because a thread cannot be stopped from outside. A regular expression that reaches its time
/// limit also exceeds the budget.
/// </summary>
public sealed class ReadingBudget
{
    // The clock is not read at each step, because that takes longer than a step.
    private const int StepsPerClockReading = 1_000;

    [ThreadStatic]
    private static ReadingBudget? current;

    private readonly ReadingBudget? outer;
    private readonly Func<TimeSpan> clock;
    private readonly TimeSpan limit;
    private readonly TimeSpan start;
    private int steps;

    // HTTP status 422 (RFC 9110, section 15.5.21).
    private const int UnprocessableContent = 422;

    private ReadingBudget(TimeSpan limit, Func<TimeSpan> clock)
    {
        (this.limit, this.clock, outer) = (limit, clock, current);
        start = clock();
    }

    private TimeSpan ElapsedTime => clock() - start;

    /// <summary>Reads a document, or refuses it if that takes too long.</summary>
    /// <param name="limit">Most processor time.</param>
    /// <param name="read">Reads the whole document on this thread.</param>
    /// <param name="clock">Replaces the processor time of this thread, for tests.</param>
    public static Result<T> Run<T>(TimeSpan limit, Func<Result<T>> read, Func<TimeSpan>? clock = null)
        where T : class
    {
        var budget = new ReadingBudget(limit, clock ?? ReadingClock.GetTime);
        current = budget;
        try
        {
            var result = read();
            return budget.ElapsedTime > limit ? TooLong(limit) : result;
        }
        catch (OverBudgetException)
        {
            return TooLong(limit);
        }
        catch (RegexMatchTimeoutException)
        {
            return TooLong(limit);
        }
        finally
        {
            current = budget.outer;
        }
    }

    /// <summary>Counts a step of a loop. Throws when the time is over. Does nothing without a budget.</summary>
    public static void CountStep()
    {
        if (current is { } budget && ++budget.steps % StepsPerClockReading == 0)
            budget.ReadClock();
    }

    /// <summary>Checks the time at once. Call it before and after long work of a library.</summary>
    public static void ThrowIfExceeded() => current?.ReadClock();

    private void ReadClock()
    {
        if (ElapsedTime > limit)
            throw new OverBudgetException();
    }

    private static Problem TooLong(TimeSpan limit) =>
        new(
            $"Reading it took more than {limit.TotalSeconds:0.#} s of processor time and was stopped; send it in smaller parts, or with simpler markup.",
            UnprocessableContent
        )
        {
            IsOverBudget = true,
        };

    /// <summary>Processor time of the calling thread, or real time if the system does not support it.</summary>
    public static TimeSpan ThreadTime()
    {
        // CLOCK_THREAD_CPUTIME_ID on Linux and macOS.
        var id =
            OperatingSystem.IsLinux() ? 3
            : OperatingSystem.IsMacOS() ? 16
            : -1;
        return id >= 0 && ClockGetTime(id, out var time) == 0
            ? TimeSpan.FromTicks(
                time.Seconds * TimeSpan.TicksPerSecond + time.Nanoseconds / TimeSpan.NanosecondsPerTick
            )
            : Stopwatch.GetElapsedTime(0);
    }

    [DllImport("libc", EntryPoint = "clock_gettime")]
    private static extern int ClockGetTime(int clock, out Time time);

    // struct timespec on 64-bit systems.
    [StructLayout(LayoutKind.Sequential)]
    private struct Time
    {
        public long Seconds;
        public long Nanoseconds;
    }

    private sealed class OverBudgetException : Exception;
}
