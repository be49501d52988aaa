namespace Broadsheet.Transcoder.Plans;

/// <summary>The time for which a stream has no packets, as in the recording of a call or a live stream.</summary>
internal readonly record struct Dropouts(double TotalSeconds, double LongestSeconds)
{
    /// <summary>Measures them from the times of all packets. MP4 hides a gap in the length of the one before.</summary>
    public static Dropouts Measure(IReadOnlyList<double> times)
    {
        var steps = times.Zip(times.Skip(1), (earlier, later) => later - earlier).Order().ToList();
        if (steps is [])
            return default;
        var usual = steps[steps.Count / 2];
        // Containers round their times, so only a step with room for a packet counts.
        return new(steps.Where(step => step > 1.5 * usual).Sum(step => step - usual), steps[^1] - usual);
    }
}
