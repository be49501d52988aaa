using System.Text.Json;
using Broadsheet.Audience.Sendings;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Audience.Desk;

/// <summary>
/// Stores totals whose count reads whole collections, so that a page does not have to. It counts again after this
/// process has written, and when a page finds the totals old. A small site is counted for each request.
/// </summary>
internal abstract class TotalsJob<T>(string name, DocumentCollection<Marker> markers, TimeProvider time)
    : Job(new(name, Interval) { IsPolling = true })
{
    private const int SmallSiteRecords = 500;

    // However often records change, counting takes about a twentieth of the time at most.
    private const int RestFactor = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    // Grants end and days pass without any write.
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan RoutineInterval = TimeSpan.FromHours(1);

    private long countedWrites;
    private string countedScope = "";
    private long countedAt = time.GetTimestamp();
    private volatile bool isRequested;

    /// <summary>The sum of <see cref="DocumentCollection{T}.Writes"/> of the counted collections.</summary>
    protected abstract long Writes { get; }

    /// <summary>The settings on which the totals depend. A restore brings them after the records.</summary>
    protected virtual string Scope => "";

    public async Task<T> ReadAsync(CancellationToken cancellation)
    {
        var stored = await markers.FindAsync(name, cancellation);
        if (stored is null)
            return await RefreshAsync(cancellation);

        if (time.Now() - stored.Time > MaxAge)
            isRequested = true;
        return JsonSerializer.Deserialize<T>(stored.Value, JsonDefaults.Options)!;
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        var writes = Writes;
        var scope = Scope;
        var isUnchanged = writes == countedWrites && scope == countedScope;
        if (isUnchanged && !isRequested && time.GetElapsedTime(countedAt) < RoutineInterval)
            return;

        var started = time.GetTimestamp();
        await RefreshAsync(stopping);
        countedWrites = writes;
        countedScope = scope;
        countedAt = started;
        isRequested = false;
        NextPause = Interval + time.GetElapsedTime(started) * RestFactor;
    }

    /// <summary>Returns the totals, and the number of records that they cover.</summary>
    protected abstract Task<(T Totals, long Records)> CountAsync(DateTimeOffset now, CancellationToken cancellation);

    private async Task<T> RefreshAsync(CancellationToken cancellation)
    {
        var now = time.Now();
        var (totals, records) = await CountAsync(now, cancellation);
        var counted = new Marker(name, JsonSerializer.Serialize(totals, JsonDefaults.Options), now);
        await markers.UpsertAsync(name, known => IsWorthStoring(known) ? counted : known, cancellation);
        return totals;

        // Another process may have begun its count later and ended it sooner.
        bool IsWorthStoring(Marker? known) => known is null ? records > SmallSiteRecords : known.Time <= now;
    }
}
