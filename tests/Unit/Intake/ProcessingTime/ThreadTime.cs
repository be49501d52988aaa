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

    /// <summary>Processor time that an action takes.</summary>
    public static TimeSpan Measure(Action action)
    {
        var before = Read();
        action();
        return Read() - before;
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
