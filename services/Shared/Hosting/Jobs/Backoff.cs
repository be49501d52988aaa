namespace Broadsheet.Hosting.Jobs;

/// <summary>The pauses between attempts that keep failing.</summary>
public static class Backoff
{
    /// <summary>The pause after failures in a row: the first, doubled each time, up to the longest.</summary>
    public static TimeSpan GetPause(int failures, TimeSpan first, TimeSpan longest) =>
        TimeSpan.FromTicks((long)Math.Min(first.Ticks * Math.Pow(2, Math.Max(failures - 1, 0)), longest.Ticks));

    /// <summary>Adds up to a quarter at random, so that those who failed together do not come back together.</summary>
    public static TimeSpan AddJitter(TimeSpan pause) => pause * (1 + Random.Shared.NextDouble() / 4);
}
