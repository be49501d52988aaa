using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Reads;

/// <summary>
/// Counts the requests for each article, and readers' arrivals, by the day in the publication's time zone.
/// </summary>
internal sealed class DailyReadCounter(IOptions<SiteOptions> site, TimeProvider time)
{
    // Crawlers request every article of an archive. Beyond this number, the least requested are forgotten.
    private const int MaxCounted = 50_000;
    private const int KeptOfMany = 10_000;

    // In every zone a day begins at a full quarter of an hour. So a request need not convert its time.
    private const long QuarterTicks = 15 * TimeSpan.TicksPerMinute;

    private readonly ConcurrentDictionary<DateOnly, Counts> days = new();
    private volatile Quarter? current;

    public void Count(string articleId)
    {
        var today = GetToday();
        Interlocked.Increment(ref today.Articles.GetOrAdd(articleId, static _ => new()).Value);
        // Last, so that the report with a day's final total has all its articles' requests.
        Interlocked.Increment(ref today.Total.Value);
    }

    /// <summary>Counts an arrival. <paramref name="referrer"/> is empty if the referring site is not named.</summary>
    public void CountVisit(bool isDirect, ReadOnlySpan<char> referrer)
    {
        var today = GetToday();
        if (isDirect)
            Interlocked.Increment(ref today.Direct.Value);
        else if (!referrer.IsEmpty)
            today.Sites.Count(referrer);
        Interlocked.Increment(ref today.Visits.Value);
    }

    public void CountCampaign(string name) => GetToday().Campaigns.Count(name);

    public void CountSponsor(string id, bool isClick) =>
        Interlocked.Increment(ref GetToday().Sponsors.GetOrAdd((id, isClick), static _ => new()).Value);

    /// <summary>The counts of today and of yesterday. Must not be called concurrently.</summary>
    public IReadOnlyList<DailyReads> Report()
    {
        // The zone may have been changed.
        current = null;
        var yesterday = GetDay(time.GetUtcNow()).AddDays(-1);
        foreach (var day in days.Keys.Where(day => day < yesterday))
            days.TryRemove(day, out _);
        return [.. days.Select(day => Summarize(day.Key, day.Value))];
    }

    private Counts GetToday()
    {
        var now = time.GetUtcNow();
        if (current is not { } quarter || quarter.Number != now.UtcTicks / QuarterTicks)
            current = quarter = new(now.UtcTicks / QuarterTicks, days.GetOrAdd(GetDay(now), static _ => new()));
        return quarter.Counts;
    }

    private static DailyReads Summarize(DateOnly day, Counts counts)
    {
        var total = Volatile.Read(ref counts.Total.Value);
        var articles = counts
            .Articles.Select(article => (Id: article.Key, Requests: Volatile.Read(ref article.Value.Value)))
            .OrderByDescending(article => article.Requests)
            .ToList();
        if (articles.Count > MaxCounted)
            foreach (var (id, _) in articles.Skip(KeptOfMany))
                counts.Articles.TryRemove(id, out _);
        return new()
        {
            Day = day,
            Total = total,
            Visits = new(
                Volatile.Read(ref counts.Visits.Value),
                Volatile.Read(ref counts.Direct.Value),
                counts.Sites.Report(),
                counts.Campaigns.Report()
            ),
            Sponsors = counts.Sponsors.IsEmpty ? null : SponsorCount.Sum(counts.Sponsors.Select(ToCount)),
            Requests = articles.Take(DailyReads.MaxArticles).ToDictionary(),
        };
    }

    private static SponsorCount ToCount(KeyValuePair<(string Id, bool IsClick), StrongBox<long>> entry)
    {
        var count = Volatile.Read(ref entry.Value.Value);
        return entry.Key.IsClick ? new(entry.Key.Id, 0, count) : new(entry.Key.Id, count, 0);
    }

    private DateOnly GetDay(DateTimeOffset now) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(now, site.Value.FindZone()).DateTime);

    private sealed record Quarter(long Number, Counts Counts);

    private sealed class Counts
    {
        public StrongBox<long> Total { get; } = new();
        public StrongBox<long> Visits { get; } = new();
        public StrongBox<long> Direct { get; } = new();
        public NameCounts Sites { get; } = new();
        public NameCounts Campaigns { get; } = new();
        public ConcurrentDictionary<(string Id, bool IsClick), StrongBox<long>> Sponsors { get; } = new();

        public ConcurrentDictionary<string, StrongBox<long>> Articles { get; } = new(StringComparer.Ordinal);
    }
}
