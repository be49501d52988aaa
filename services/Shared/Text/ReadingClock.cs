using System.Runtime;

namespace Broadsheet.Text;

/// <summary>
/// Counts the processor time of each thread, without the time in which the runtime compiles code on it. Compiling a
/// reader can take longer than a <see cref="ReadingBudget"/>, and the first document after a start is not to blame.
/// </summary>
public static class ReadingClock
{
    [ThreadStatic]
    private static TimeSpan previous;

    [ThreadStatic]
    private static TimeSpan total;

    /// <summary>The time of the calling thread so far. It never decreases.</summary>
    public static TimeSpan GetTime()
    {
        var current = ReadingBudget.ThreadTime() - JitInfo.GetCompilationTime(currentThread: true);
        // The runtime reports real time, so on a busy machine compiling can seem to take more than the thread has used.
        if (current > previous)
            total += current - previous;
        previous = current;
        return total;
    }
}
