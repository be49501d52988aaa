using System.Runtime.InteropServices;

namespace Broadsheet.Tests.Unit.Intake.ProcessingTime;

/// <summary>
/// Processor time of the current thread, without other threads. If the system does not support this, that of the
/// process.
/// </summary>
internal static partial class ThreadTime
{
    // CLOCK_THREAD_CPUTIME_ID of Linux.
    private const int ThreadClock = 3;

    private static readonly TimeSpan ReferenceTime = TimeSpan.FromMilliseconds(70);

    /// <summary>Processor time that an action takes.</summary>
    public static TimeSpan Measure(Action action)
    {
        var before = Read();
        action();
        return Read() - before;
    }

    /// <summary>
    /// Slowness of this machine at this moment, as a ratio to a quiet machine with an EPYC processor; from 1 to 5.
    /// Machines differ in speed by half, and others that share their processor can slow them down several times.
    /// </summary>
    public static double MeasureSlowness() =>
        Math.Clamp(Enumerable.Range(0, 3).Min(_ => Measure(RunReferenceWork)) / ReferenceTime, 1, 5);

    // Creates small objects, hashes and compares texts, like the readers of documents.
    private static void RunReferenceWork()
    {
        var words = Enumerable.Range(0, 100_000).Select(number => $"word {number * 7919L % 100_003}").ToHashSet();
        GC.KeepAlive(words.Order(StringComparer.Ordinal).ToList());
    }

    private static TimeSpan Read() =>
        OperatingSystem.IsLinux() && GetTime(ThreadClock, out var time) == 0
            ? TimeSpan.FromSeconds(time.Seconds) + TimeSpan.FromMicroseconds(time.Nanoseconds / 1_000.0)
            : Environment.CpuUsage.TotalTime;

    [LibraryImport("libc", EntryPoint = "clock_gettime")]
    private static partial int GetTime(int clock, out TimeSpec time);

    private struct TimeSpec
    {
        public nint Seconds;
        public nint Nanoseconds;
    }
}
