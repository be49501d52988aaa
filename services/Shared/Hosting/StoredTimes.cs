namespace Broadsheet.Hosting;

/// <summary>Recognises times that were stored while the clock was ahead. They must not outrank a new act.</summary>
public static class StoredTimes
{
    /// <summary>The clocks of two processes may differ by this much.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(30);

    /// <summary>No retry waits longer, unless the other side has asked for it.</summary>
    public static readonly TimeSpan LongestBackoff = TimeSpan.FromHours(2);

    // Some work moves the end of its lease to rest between two steps.
    private static readonly TimeSpan LongestRest = TimeSpan.FromMinutes(5);

    /// <summary>Whether a time is later than any correct clock could have made it.</summary>
    public static bool IsAhead(DateTimeOffset? time, DateTimeOffset latest) => time - latest > Tolerance;

    /// <summary>Whether an act follows the stored one. Two times of the same wrong clock keep their order.</summary>
    public static bool Follows(DateTimeOffset act, DateTimeOffset? stored, DateTimeOffset now) =>
        stored is null || act > stored || (IsAhead(stored, now) && !IsAhead(act, now));

    /// <summary>Whether the time of a retry has come, or was set while the clock was ahead.</summary>
    public static bool IsDue(DateTimeOffset retry, DateTimeOffset now) => retry <= now || retry - now > LongestBackoff;

    /// <summary>Whether a lease holds. One that ends much later than its duration allows does not.</summary>
    public static bool IsLeased(DateTimeOffset? end, TimeSpan duration, DateTimeOffset now) =>
        end > now && end - now < duration + LongestRest;
}
