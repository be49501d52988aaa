using Broadsheet.Contracts;

namespace Broadsheet.Publication.Reads;

/// <summary>
/// The growth of a day's counts in one minute. It is the difference between a gateway's reports, so a request costs the
/// gateway nothing more.
/// </summary>
/// <param name="Start">The start of the minute in which it was reported.</param>
/// <param name="Counts">The sum for all gateways, with the most frequent articles and sites.</param>
internal sealed record ReadMinute(DateTimeOffset Start, ReadShare Counts) : ExtensibleRecord
{
    public static readonly TimeSpan KeptTime = TimeSpan.FromHours(1);

    private const int MaxNames = 50;

    /// <summary>The recent minutes after a gateway's report.</summary>
    /// <param name="minutes">The minutes so far.</param>
    /// <param name="before">That gateway's last report of the day; null if this is its first.</param>
    /// <param name="report">The new report.</param>
    /// <param name="time">The time of its counts.</param>
    public static List<ReadMinute> Add(
        IReadOnlyList<ReadMinute> minutes,
        ReadShare? before,
        ReadShare report,
        DateTimeOffset time
    )
    {
        var start = new DateTimeOffset(time.UtcTicks - time.UtcTicks % TimeSpan.TicksPerMinute, TimeSpan.Zero);
        var parts = minutes
            .Where(minute => minute.Start == start)
            .Select(minute => minute.Counts)
            .Append(Subtract(report, before))
            .ToList();
        var sum = new ReadShare("", parts.Sum(part => part.Total), ReadDay.Rank(parts).Take(MaxNames).ToDictionary())
        {
            Visits = VisitCounts.Sum(parts.Select(part => part.Visits), MaxNames),
        };
        return [.. minutes.Where(minute => minute.Start != start && minute.Start >= start - KeptTime), new(start, sum)];
    }

    private static ReadShare Subtract(ReadShare report, ReadShare? before)
    {
        var total = Math.Max(0, report.Total - (before?.Total ?? 0));
        var now = VisitCounts.Sum([report.Visits]);
        var then = VisitCounts.Sum([before?.Visits]);
        var visits = Math.Max(0, now.Total - then.Total);
        return new("", total, Subtract(report.Articles, before?.Articles, total))
        {
            Visits = new(
                visits,
                Math.Max(0, now.Direct - then.Direct),
                Subtract(now.Sites, then.Sites, visits),
                Subtract(now.Campaigns, then.Campaigns, visits)
            ),
        };
    }

    // A name that is new among the most frequent brings its count of the whole day.
    private static Dictionary<string, long> Subtract(
        IReadOnlyDictionary<string, long> now,
        IReadOnlyDictionary<string, long>? then,
        long most
    ) =>
        now.Select(name => (name.Key, Growth: Math.Min(most, name.Value - (then?.GetValueOrDefault(name.Key) ?? 0))))
            .Where(name => name.Growth > 0)
            .ToDictionary();
}
