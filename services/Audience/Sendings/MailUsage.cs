using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Sendings;

/// <summary>The recent mails, in groups. A group counts until its last mail is older than the limit's period.</summary>
internal sealed record MailUsage(string Id, IReadOnlyList<MailUsage.Group> Minute, IReadOnlyList<MailUsage.Group> Day)
    : ExtensibleRecord,
        IDocument
{
    public static readonly DocumentSchema<MailUsage> Schema = new("mailUsage")
    {
        Holds = HeldData.None,
        IsBackedUp = false,
    };
    public static readonly MailUsage None = new("relay", [], []);

    private const int GroupsPerPeriod = 60;

    // A mail reaches the relay a moment after it is counted.
    private static readonly TimeSpan MinutePeriod = TimeSpan.FromSeconds(62);
    private static readonly TimeSpan DayPeriod = TimeSpan.FromDays(1);

    /// <summary>The time at which to ask again; null if a mail may leave now. A limit of 0 is none.</summary>
    public DateTimeOffset? FindWait(int perMinute, int perDay, DateTimeOffset now) =>
        FindWait(Day, perDay, DayPeriod, now) ?? FindWait(Minute, perMinute, MinutePeriod, now);

    public MailUsage Add(DateTimeOffset now) =>
        this with
        {
            Minute = Add(Minute, MinutePeriod, now),
            Day = Add(Day, DayPeriod, now),
        };

    /// <summary>A failed attempt counts for the pace, but not for the day's quota.</summary>
    public MailUsage Refund() =>
        Day is [.., var last] ? this with { Day = [.. Day.SkipLast(1), last with { Count = last.Count - 1 }] } : this;

    private static DateTimeOffset? FindWait(IReadOnlyList<Group> groups, int limit, TimeSpan period, DateTimeOffset now)
    {
        var recent = ListRecent(groups, period, now);
        return limit > 0 && recent.Sum(group => group.Count) >= limit ? recent[0].Last + period : null;
    }

    private static List<Group> Add(IReadOnlyList<Group> groups, TimeSpan period, DateTimeOffset now)
    {
        var recent = ListRecent(groups, period, now);
        var step = period.Ticks / GroupsPerPeriod;
        if (recent is [.., var last] && last.Last.UtcTicks / step == now.UtcTicks / step)
            recent[^1] = new(now, last.Count + 1);
        else
            recent.Add(new(now, 1));
        return recent;
    }

    private static List<Group> ListRecent(IReadOnlyList<Group> groups, TimeSpan period, DateTimeOffset now) =>
        [.. groups.Where(group => StoredTimes.IsLeased(group.Last + period, period, now))];

    internal sealed record Group(DateTimeOffset Last, int Count) : ExtensibleRecord;
}
