using System.Diagnostics;
using System.Diagnostics.Metrics;
using Broadsheet.Hosting.Metrics;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// Counts the answers to requests for pages by state, path and status, and times them. A cached page takes some ten
/// microseconds, so it may cost only an increment: the counts are read when metrics are collected, and of the fast path
/// the first answer of each thread is timed, and then one in a hundred.
/// </summary>
internal static class PageMetrics
{
    /// <summary>Name of the counter.</summary>
    public const string CounterName = "broadsheet.gateway.pages";

    private const int TimedPart = 100;
    private const int States = 4;
    private const int Statuses = 600;
    private static readonly string[] PathNames = ["ordinary", "fast"];

    // By path, state and status.
    private static readonly long[] PageCounts = new long[PathNames.Length * States * Statuses];
    private static readonly long[] PictureCounts = new long[PageCounts.Length];

    [ThreadStatic]
    private static int answersUntilTimed;

    /// <summary>Makes the counter. Metrics that are collected before the first page then have it too.</summary>
    public static ObservableCounter<long> Counter { get; } =
        SiteMetrics.CreateObservedCounter(
            CounterName,
            "{page}",
            "Responses with pages, by `cache`, `http_response_status_code` and `path`: `fast` or `ordinary`.",
            () => ReadCounts(PageCounts)
        );

    /// <summary>Makes the counter of pictures, which are not timed.</summary>
    public static ObservableCounter<long> PictureCounter { get; } =
        SiteMetrics.CreateObservedCounter(
            "broadsheet.gateway.pictures",
            "{picture}",
            "Responses with pictures, by `cache`, `http_response_status_code` and `path`.",
            () => ReadCounts(PictureCounts)
        );

    /// <summary>Returns the time for <see cref="CountResponse"/>, or 0 if this answer is not timed.</summary>
    public static long StartTiming(bool isFastPath)
    {
        var isTimed = (!isFastPath || answersUntilTimed == 0) && SiteMetrics.PageDuration.Enabled;
        return isTimed ? Stopwatch.GetTimestamp() : 0;
    }

    /// <summary>
    /// Counts a response. <paramref name="isFastPath"/>: sent by the fast path, before the server parsed the request.
    /// </summary>
    public static void CountResponse(
        CacheState state,
        int status,
        long start,
        bool isFastPath = false,
        ContentKind kind = ContentKind.Page
    )
    {
        var path = isFastPath ? 1 : 0;
        var counts = kind == ContentKind.Page ? PageCounts : PictureCounts;
        Interlocked.Increment(
            ref counts[((path * States) + (int)state) * Statuses + Math.Clamp(status, 0, Statuses - 1)]
        );
        if (kind != ContentKind.Page)
            return;
        // Counted here, because the fast path leaves some requests to the ordinary one after it has looked at them.
        if (isFastPath)
            answersUntilTimed = answersUntilTimed == 0 ? TimedPart - 1 : answersUntilTimed - 1;
        if (start != 0)
            SiteMetrics.PageDuration.Record(
                Stopwatch.GetElapsedTime(start).TotalSeconds,
                new KeyValuePair<string, object?>("cache", state.ToHeaderValue()),
                new KeyValuePair<string, object?>("path", PathNames[path])
            );
    }

    private static IEnumerable<Measurement<long>> ReadCounts(long[] counts)
    {
        for (var index = 0; index < counts.Length; index++)
            if (Volatile.Read(ref counts[index]) is var count and > 0)
                yield return new Measurement<long>(
                    count,
                    new KeyValuePair<string, object?>("path", PathNames[index / (States * Statuses)]),
                    new KeyValuePair<string, object?>(
                        "cache",
                        ((CacheState)(index / Statuses % States)).ToHeaderValue()
                    ),
                    new KeyValuePair<string, object?>("http.response.status_code", index % Statuses)
                );
    }
}
