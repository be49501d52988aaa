using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Broadsheet.Gateway.Cache;

namespace Broadsheet.Gateway.Reads;

/// <summary>
/// Counts the requests for each article in the last 24 hours, for the list of the most read. It counts requests, not
/// readers: no cookie is set, and no address is looked at.
/// </summary>
internal sealed class ReadCounter(TimeProvider time, DailyReadCounter? days = null)
{
    /// <summary>Largest number of articles that <see cref="GetMostRead"/> returns.</summary>
    public const int MaxReported = 500;

    private const int Hours = 24;

    // Articles that are kept of a past hour. Crawlers request every article of an archive; those have one request each.
    private const int MaxKept = 2_000;

    // An hour that grows beyond this is cut to the most requested articles at the next report.
    private const int MaxInHour = 50_000;

    private readonly Queue<(long Hour, Dictionary<string, int> Requests)> past = [];
    private long currentHour = GetHour(time);
    private volatile ConcurrentDictionary<string, StrongBox<int>> current = new(StringComparer.Ordinal);

    /// <summary>Counts a request that was answered with the page, for its article and for its sponsor.</summary>
    public void Count(RenderedPage page)
    {
        if (page.SponsorId is { } sponsor)
            days?.CountSponsor(sponsor, isClick: false);
        if (page.ArticleId is not { } id)
            return;
        Interlocked.Increment(ref current.GetOrAdd(id, static _ => new StrongBox<int>()).Value);
        days?.Count(id);
    }

    /// <summary>
    /// The most requested articles of the last 24 hours. Must not be called concurrently. The hour that has just begun
    /// counts in addition to 24 whole ones.
    /// </summary>
    public IReadOnlyDictionary<string, int> GetMostRead()
    {
        var hour = GetHour(time);
        if (hour != currentHour)
        {
            var ended = current;
            current = new(StringComparer.Ordinal);
            past.Enqueue((currentHour, SelectMost(Read(ended), MaxKept)));
            currentHour = hour;
        }
        else if (current.Count > MaxInHour)
            current = new(
                SelectMost(Read(current), MaxKept)
                    .Select(article => KeyValuePair.Create(article.Key, new StrongBox<int>(article.Value))),
                StringComparer.Ordinal
            );
        while (past.TryPeek(out var oldest) && oldest.Hour < hour - Hours)
            past.Dequeue();
        var total = Read(current);
        foreach (var (id, requests) in past.SelectMany(past => past.Requests))
            total[id] = total.GetValueOrDefault(id) + requests;
        return SelectMost(total, MaxReported);
    }

    private static Dictionary<string, int> Read(ConcurrentDictionary<string, StrongBox<int>> requests) =>
        requests.ToDictionary(
            article => article.Key,
            article => Volatile.Read(ref article.Value.Value),
            StringComparer.Ordinal
        );

    private static Dictionary<string, int> SelectMost(Dictionary<string, int> requests, int most) =>
        requests.Count <= most
            ? requests
            : requests.OrderByDescending(article => article.Value).Take(most).ToDictionary(StringComparer.Ordinal);

    private static long GetHour(TimeProvider time) => time.GetUtcNow().ToUnixTimeSeconds() / 3_600;
}
