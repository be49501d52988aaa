using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Ingestion.Sources.Retention;

/// <summary>
/// The time that the site has seen pass. A clock that jumps ahead looks like a long stop, and would make all items old.
/// So neither counts towards a retention.
/// </summary>
/// <param name="Id">Always <see cref="Key"/>.</param>
/// <param name="Seen">The clock's last reading.</param>
/// <param name="Gaps">The periods that the clock has skipped, the oldest first.</param>
internal sealed record RunningTime(string Id, DateTimeOffset Seen, IReadOnlyList<RunningTime.Gap> Gaps)
    : ExtensibleRecord,
        IDocument
{
    public const string Key = "site";

    public static readonly DocumentSchema<RunningTime> Schema = new("runningTime")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };

    private const int MaxGaps = 100;
    private static readonly TimeSpan ShortestGap = TimeSpan.FromHours(3);

    /// <summary>The record after another reading of the clock.</summary>
    /// <param name="now">The reading.</param>
    /// <param name="uptime">The time since this process last read it or started, by a monotonic clock.</param>
    public RunningTime Observe(DateTimeOffset now, TimeSpan uptime)
    {
        // A gap that ends in the future was a jump that has been corrected.
        var gaps = Gaps.Where(gap => !StoredTimes.IsAhead(gap.End, now)).ToList();
        if (now - Seen - uptime > ShortestGap)
            gaps.Add(new(Seen, now));
        return this with { Seen = now, Gaps = [.. gaps.TakeLast(MaxGaps)] };
    }

    /// <summary>The time since which the site has run for some days.</summary>
    public DateTimeOffset GetCutoff(int days)
    {
        var cutoff = Seen.AddDays(-days);
        foreach (var gap in Gaps.Reverse())
        {
            if (cutoff < gap.End)
                cutoff -= gap.End - gap.Start;
        }
        return cutoff;
    }

    internal sealed record Gap(DateTimeOffset Start, DateTimeOffset End) : ExtensibleRecord;
}
