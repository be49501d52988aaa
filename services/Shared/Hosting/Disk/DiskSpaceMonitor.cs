using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Logging;
using Broadsheet.Hosting.Metrics;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Broadsheet.Hosting.Disk;

/// <summary>
/// Watches the free space of the disks of the data folder and of MongoDB. It warns before one is full, and then stops
/// writes by their <see cref="WritePriority"/>. Pages are still served.
/// </summary>
public sealed partial class DiskSpaceMonitor : Job
{
    private const string Outage = "disk";
    private const long Megabyte = 1_000_000;
    private const int SmallDiskWarnPart = 10;
    private const int SmallDiskStopPart = 50;
    private const int BulkLimitInReserves = 4;
    private const int MaxBallastMegabytes = 50;

    // Hysteresis: free space that hovers around a limit is logged only once.
    private const double Margin = 1.1;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan FailureLifetime = TimeSpan.FromSeconds(10);

    private readonly DataFolder data;
    private readonly DiskOptions options;
    private readonly OutageLog outages;
    private readonly TimeProvider time;
    private readonly ILogger<DiskSpaceMonitor> logger;
    private readonly Func<string, (long Free, long Total)?> measure;
    private readonly Lock gate = new();
    private long? failedAt;
    private bool isLow;
    private bool isBelowBulkLimit;
    private bool isBelowStopLimit;
    private (long Free, long Total)? databaseSpace;
    private bool isFullLogged;

    /// <summary>Creates a monitor for the disk of a data folder.</summary>
    public DiskSpaceMonitor(
        DataFolder data,
        IOptions<DiskOptions> options,
        OutageLog outages,
        TimeProvider time,
        ILogger<DiskSpaceMonitor> logger
    )
        : this(data, options, outages, time, logger, Measure) { }

    internal DiskSpaceMonitor(
        DataFolder data,
        IOptions<DiskOptions> options,
        OutageLog outages,
        TimeProvider time,
        ILogger<DiskSpaceMonitor> logger,
        Func<string, (long Free, long Total)?> measure
    )
        : base(new("disk-space", Interval)) =>
        (this.data, this.options, this.outages, this.time, this.logger, this.measure) = (
            data,
            options.Value,
            outages,
            time,
            logger,
            measure
        );

    /// <summary>
    /// Whether writes should be refused: too little space is left, or a write has just failed for lack of it.
    /// </summary>
    public bool IsFull
    {
        get
        {
            lock (gate)
                return isBelowStopLimit || (failedAt is { } at && time.GetElapsedTime(at) < FailureLifetime);
        }
    }

    /// <summary>A sentence about the disk for the readiness report, or null if there is enough space.</summary>
    public string? Warning
    {
        get
        {
            if (IsFull)
                return "The disk is full: pages, takedowns and opt-outs work, but nothing new is accepted.";
            if (isBelowBulkLimit)
                return "The disk is nearly full: uploads, imports and the wire have stopped.";
            return isLow ? "The disk is nearly full." : null;
        }
    }

    /// <summary>Whether the data is in MongoDB, so that a full data folder stops no write.</summary>
    public bool HasDatabaseServer { get; set; }

    /// <summary>Bytes of the disk that has the data; null if they are unknown.</summary>
    public (long Free, long Total)? MeasureStore()
    {
        if (!HasDatabaseServer)
            return measure(data.Root);
        lock (gate)
            return databaseSpace;
    }

    /// <summary>Whether a write may begin. It measures, because a few uploads can outrun the job.</summary>
    public bool HasRoom(WritePriority priority)
    {
        if (priority == WritePriority.Essential)
            return true;
        CheckSpace();
        return !IsFull && (priority == WritePriority.Normal || !isBelowBulkLimit);
    }

    /// <exception cref="DiskFullException">The remaining space is kept for more important writes.</exception>
    public void RequireRoom(WritePriority priority)
    {
        if (!HasRoom(priority))
            throw new DiskFullException();
    }

    /// <summary>Reports the bytes of MongoDB's disk.</summary>
    public void ReportDatabaseSpace(long free, long total)
    {
        lock (gate)
            databaseSpace = (free, total);
        CheckSpace();
    }

    /// <summary>Creates or refills the <see cref="Ballast"/>, unless that would stop any write.</summary>
    public void FillBallast()
    {
        if (measure(data.Root) is not { } space)
            return;
        var wanted = Math.Min(options.StopBelowMegabytes, MaxBallastMegabytes) * Megabyte;
        var spare = space.Free - (long)(GetReserve(space.Total) * BulkLimitInReserves * Margin);
        Ballast.Fill(data.Root, Math.Min(wanted, space.Total / SmallDiskWarnPart), spare);
    }

    /// <summary>Reports that a write failed for lack of space, here or at the database.</summary>
    public void ReportFullDisk(string reason)
    {
        lock (gate)
        {
            failedAt = time.GetTimestamp();
            LogFullOnce(reason);
        }
    }

    /// <summary>Measures the free space and logs a change of state.</summary>
    internal void CheckSpace()
    {
        var space = measure(data.Root);
        if (space is { } known)
        {
            var folder = new KeyValuePair<string, object?>("folder", data.Root);
            SiteMetrics.DiskFree.Record(known.Free, folder);
            SiteMetrics.DiskSize.Record(known.Total, folder);
        }
        lock (gate)
        {
            var store = (HasDatabaseServer ? databaseSpace : space) ?? (Free: long.MaxValue, Total: 0);
            var place = HasDatabaseServer ? "MongoDB" : data.Root;
            if (space is { } own && IsLow(own))
                NoteLow(data.Root, own);
            else
                NoteLow(place, store);
            var reserve = GetReserve(store.Total);
            isBelowBulkLimit = IsBelow(store.Free, reserve * BulkLimitInReserves, isBelowBulkLimit);
            isBelowStopLimit = IsBelow(store.Free, reserve, isBelowStopLimit);
            if (isBelowStopLimit)
                LogFullOnce($"{store.Free / Megabyte} MB free in {place}");
            else if (isFullLogged && !IsFull)
            {
                isFullLogged = false;
                Log.NotFull(logger, outages.End(Outage));
            }
        }
    }

    /// <inheritdoc />
    public override Task RunAsync(CancellationToken stopping)
    {
        CheckSpace();
        return Task.CompletedTask;
    }

    private long GetReserve(long total) => Math.Min(options.StopBelowMegabytes * Megabyte, total / SmallDiskStopPart);

    private bool IsLow((long Free, long Total) space) =>
        IsBelow(space.Free, Math.Min(options.WarnBelowMegabytes * Megabyte, space.Total / SmallDiskWarnPart), isLow);

    private void NoteLow(string place, (long Free, long Total) space)
    {
        if (IsLow(space) == isLow)
            return;
        isLow = !isLow;
        if (isLow)
            Log.Low(logger, place, space.Free / Megabyte);
        else
            Log.Enough(logger, place, space.Free / Megabyte);
    }

    private void LogFullOnce(string reason)
    {
        if (isFullLogged)
            return;
        isFullLogged = true;
        Log.Full(logger, reason);
        outages.Begin(Outage, (text, exception) => MentionsFullDisk(text) || MentionsFullDisk(exception?.ToString()));
    }

    // The words of SQLite, of Linux and of DiskFullException.
    private static bool MentionsFullDisk(string? text) =>
        text is not null
        && (
            text.Contains("database or disk is full", StringComparison.Ordinal)
            || DiskFullException.IsMentioned(text)
            || text.Contains("disk of the data folder is full", StringComparison.Ordinal)
        );

    private static bool IsBelow(long free, long limit, bool wasBelow) => free < (wasBelow ? limit * Margin : limit);

    // Null if there is no data folder (yet), as in the gateway, or if the system does not report the space.
    private static (long Free, long Total)? Measure(string folder)
    {
        try
        {
            return Directory.Exists(folder) && new DriveInfo(folder) is var drive
                ? (drive.AvailableFreeSpace, drive.TotalSize)
                : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The disk of {Folder} is nearly full: {Free} MB free. "
                + "Free some space, or articles will be refused"
        )]
        public static partial void Low(ILogger logger, string folder, long free);

        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "The disk of {Folder} has enough space again: {Free} MB free"
        )]
        public static partial void Enough(ILogger logger, string folder, long free);

        [LoggerMessage(
            Level = LogLevel.Error,
            Message = "The disk is full ({Reason}). Pages are served, but articles are refused until there is space"
        )]
        public static partial void Full(ILogger logger, string reason);

        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "The disk is no longer full; articles are accepted again. {Count} errors about it were left out"
        )]
        public static partial void NotFull(ILogger logger, int count);
    }
}
