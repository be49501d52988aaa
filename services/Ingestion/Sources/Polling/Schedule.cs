using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources.Agencies;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Decides when a source is polled next: by how often it publishes, by what it asks for, and less and less often while
/// it fails.
/// </summary>
internal static class Schedule
{
    private static readonly TimeSpan Day = TimeSpan.FromDays(1);

    // After this time, an article counts for a third.
    private static readonly TimeSpan Memory = TimeSpan.FromDays(3);

    // Servers often send long cache times that were not meant for feeds, so only this much is respected.
    private static readonly TimeSpan LongestMaxAge = TimeSpan.FromHours(1);

    // Kills must arrive soon after an outage, however long it was.
    private static readonly TimeSpan LongestOutagePause = TimeSpan.FromHours(1);

    // Longer than a process claims a source for one poll.
    private static readonly TimeSpan LongestClaim = TimeSpan.FromMinutes(10);

    /// <summary>The longest pause that a server may ask for (<c>Retry-After</c>).</summary>
    public static readonly TimeSpan LongestRetryAfter = TimeSpan.FromDays(30);

    /// <summary>
    /// On average four polls for each new item, within the limits, but not earlier than the source asks.
    /// </summary>
    /// <param name="source">The source, with its state after the poll.</param>
    /// <param name="ttl">The pause that the feed asks for.</param>
    /// <param name="maxAge">The cache time from <c>Cache-Control</c>.</param>
    /// <param name="pushed">Whether a hub delivers changes.</param>
    /// <param name="options">The limits.</param>
    public static TimeSpan AfterSuccess(
        FeedSource source,
        TimeSpan? ttl,
        TimeSpan? maxAge,
        bool pushed,
        IngestionOptions options
    )
    {
        if (FindInterval(source) is { } set)
            return set;
        var pace = source.State.ItemsPerDay switch
        {
            null => options.PollEvery,
            > 0 and var perDay => TimeSpan.FromDays(Math.Min(1 / (4 * perDay), 365)),
            _ => options.LongestPoll,
        };
        TimeSpan[] least =
        [
            options.ShortestPoll,
            pace,
            ttl ?? TimeSpan.Zero,
            Shorter(maxAge ?? TimeSpan.Zero, LongestMaxAge),
            pushed ? options.WebSub.PollEvery : TimeSpan.Zero,
        ];
        return Shorter(least.Max(), options.LongestPoll);
    }

    /// <summary>
    /// Time of the next poll after a failure. The pause doubles each time. Null if the source has failed so often that
    /// it is paused. Outages do not count for that.
    /// </summary>
    /// <param name="source">The source.</param>
    /// <param name="failures">Failures in a row, this one included.</param>
    /// <param name="problem">The problem.</param>
    /// <param name="options">The limits.</param>
    public static TimeSpan? AfterFailure(FeedSource source, int failures, Problem problem, IngestionOptions options)
    {
        // 410 means that the feed is gone for good (RFC 9110 section 15.5.11).
        if (problem.RemoteStatus == StatusCodes.Status410Gone)
            return null;
        if (!IsOutage(problem) && failures - CountOutages(source.State, problem) >= options.FailuresBeforePause)
            return null;
        var every = FindInterval(source) ?? options.PollEvery;
        var limit = IsOutage(problem) ? Shorter(LongestOutagePause, options.LongestPoll) : options.LongestPoll;
        var longest = Longer(every, limit);
        var pause = Backoff.GetPause(failures, every, longest);
        return Longer(pause, Shorter(problem.RetryAfter ?? TimeSpan.Zero, LongestRetryAfter));
    }

    /// <summary>The <see cref="SourceState.Outages"/> after one more failure.</summary>
    public static int CountOutages(SourceState state, Problem problem) =>
        Math.Min(state.Outages, state.Failures) + (IsOutage(problem) ? 1 : 0);

    /// <summary>Whether a healthy feed's next poll is further away than its interval. Agencies set their own.</summary>
    public static bool WaitsTooLong(FeedSource source, IngestionOptions options, DateTimeOffset now)
    {
        var longest = Longer(source.PollEvery ?? options.LongestPoll, Longer(options.ShortestPoll, LongestClaim));
        return source.State is { Failures: 0, Agency: null }
            && StoredTimes.IsAhead(source.State.NextPoll, now + longest);
    }

    /// <summary>Average number of new items per day, after a poll with new items.</summary>
    /// <param name="before">The previous average.</param>
    /// <param name="since">Time since the previous poll; null for the first one.</param>
    /// <param name="items">Number of new items.</param>
    /// <param name="dates">Dates of the feed's items, if they have any.</param>
    /// <param name="now">The time of the poll.</param>
    public static double? EstimateItemsPerDay(
        double? before,
        TimeSpan? since,
        int items,
        IReadOnlyList<DateTimeOffset> dates,
        DateTimeOffset now
    )
    {
        if (since is not { } passed || passed <= TimeSpan.Zero)
            return before ?? FromDates(dates, now);
        if (before is not { } known)
            return FromDates(dates, now) ?? (passed >= Day ? items / passed.TotalDays : null);
        var kept = Math.Exp(-passed / Memory);
        return known * kept + items / passed.TotalDays * (1 - kept);
    }

    private static bool IsOutage(Problem problem) =>
        problem is { IsUnreachable: true } or { RemoteStatus: 408 or 429 or >= 500 };

    // An agency's stream brings kills, which must not wait for hours because the night was quiet.
    private static TimeSpan? FindInterval(FeedSource source) =>
        source.PollEvery ?? (AgencyState.FindNext(source) is null ? null : AgencyPoll.Interval);

    // The first poll reads a whole archive, so its rate follows from the dates of the items.
    private static double? FromDates(IReadOnlyList<DateTimeOffset> dates, DateTimeOffset now)
    {
        var lately = dates.Where(date => date <= now && now - date < 10 * Memory).ToList();
        if (lately.Count == 0)
            return dates.Count > 0 ? 0 : null;
        return lately.Count / Longer(now - lately.Min(), Day).TotalDays;
    }

    private static TimeSpan Longer(TimeSpan one, TimeSpan other) => one > other ? one : other;

    private static TimeSpan Shorter(TimeSpan one, TimeSpan other) => one < other ? one : other;
}
