using System.Globalization;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting.Followers;

/// <summary>
/// Tells a module of every changed article. Events bring changes quickly. In case some are lost, it also catches up
/// from Storage's export: at the start, when the bus is back, every five minutes, and every three seconds while the bus
/// is away. So a module may get a version twice, late or after a newer one.
/// </summary>
public abstract class ArticleFollower : Job
{
    /// <summary>Time between two catch-ups while events arrive.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMinutes(5);

    /// <summary>Each catch-up reads this much again, since the clocks of Storage's processes may differ.</summary>
    public static readonly TimeSpan Overlap = TimeSpan.FromMinutes(2);

    private static readonly TimeSpan IntervalWhileCutOff = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan LongestRetry = TimeSpan.FromSeconds(10);

    private long caughtUpAt;
    private TimeSpan eventDelay;

    // An event or a catch-up has failed since the last complete catch-up.
    private volatile bool hasFailed;

    /// <param name="name">Its name as a job.</param>
    /// <param name="context">The services of the process.</param>
    protected ArticleFollower(string name, FollowerContext context)
        : base(new(name, LongestRetry) { IsRoutine = true })
    {
        Context = context;
        caughtUpAt = context.Time.GetTimestamp();
        context.Bus.Restored += Wake;
        context.Bus.Lost += Wake;
    }

    /// <summary>
    /// The delay of the latest event. If events or catch-ups do not get through, the time since the last complete
    /// catch-up began. Null while the module follows nothing.
    /// </summary>
    public override TimeSpan? Lag
    {
        get
        {
            if (!IsInUse)
                return null;
            var isBlocked = hasFailed || !Context.Bus.IsConnected || TimeSinceCatchUp > Interval + Overlap;
            return isBlocked ? TimeSinceCatchUp : eventDelay;
        }
    }

    protected FollowerContext Context { get; }

    private protected bool IsInUse { get; set; }

    /// <summary>Time since the last complete catch-up began, or since the start.</summary>
    protected TimeSpan TimeSinceCatchUp => Context.Time.GetElapsedTime(Volatile.Read(ref caughtUpAt));

    /// <summary>
    /// The time to read again if the position is in the future, and so says nothing about the time since the clock was
    /// corrected. A module that sends something shortens it, so that nothing old is sent.
    /// </summary>
    protected virtual TimeSpan LookBackAfterJump => TimeSpan.FromDays(7);

    /// <summary>Applies the versions that events have brought.</summary>
    public async Task ReceiveAsync(IReadOnlyList<ArticlePublished> changes, CancellationToken cancellation)
    {
        try
        {
            await ApplyAsync(changes, cancellation);
            var delay = Context.Time.Now() - changes.Min(change => change.StoredAt);
            // An event from before the last catch-up brings nothing new, however late it is.
            eventDelay = delay > TimeSpan.Zero && delay < TimeSinceCatchUp ? delay : TimeSpan.Zero;
        }
        catch
        {
            hasFailed = true;
            throw;
        }
    }

    /// <inheritdoc />
    public sealed override async Task RunAsync(CancellationToken stopping)
    {
        var startedAt = Context.Time.GetTimestamp();
        try
        {
            IsInUse = await CatchUpAsync(stopping);
        }
        catch
        {
            IsInUse = true;
            hasFailed = true;
            throw;
        }
        Volatile.Write(ref caughtUpAt, startedAt);
        hasFailed = false;
        eventDelay = TimeSpan.Zero;
        NextPause = IsInUse && !Context.Bus.IsConnected ? IntervalWhileCutOff : Interval;
    }

    /// <summary>Does the module's work for changed articles, withdrawn ones included.</summary>
    protected abstract Task ApplyAsync(IReadOnlyList<ArticlePublished> changes, CancellationToken cancellation);

    /// <summary>Reads what has changed since the stored position, and moves it. False if nothing is followed.</summary>
    private protected abstract Task<bool> CatchUpAsync(CancellationToken stopping);

    /// <summary>The time from which changes may have been missed, for a position and Storage's present time.</summary>
    protected DateTimeOffset GetStart(DateTimeOffset position, DateTimeOffset now) =>
        StoredTimes.IsAhead(position - Overlap, now) ? now - LookBackAfterJump : position - Overlap;

    /// <summary>Applies the changes since a position. Returns the next position: Storage's time at the start.</summary>
    private protected async Task<DateTimeOffset> ReadChangesAsync(
        DateTimeOffset position,
        Func<IReadOnlyList<ArticlePublished>, DateTimeOffset, Task> apply,
        CancellationToken stopping
    )
    {
        var since = position - Overlap;
        var query = QueryString.Create("since", since.ToString("O", CultureInfo.InvariantCulture));
        using var export = await ExportReader.OpenAsync(Context.Clients, query.Add("asEvents", "true"), stopping);
        // Only the response tells Storage's time.
        var start = GetStart(position, export.AsOf);
        if (start < since)
            return await ReadChangesAsync(start + Overlap, apply, stopping);
        await foreach (var (lines, _) in export.ReadBatchesAsync(stopping))
            if (lines.Count > 0)
                await apply(lines, export.AsOf);
        return export.AsOf;
    }
}
