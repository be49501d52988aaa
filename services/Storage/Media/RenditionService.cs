using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.RateLimiting;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.Hosting.Disk;
using Broadsheet.Site.Pictures;
using Microsoft.Extensions.Options;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Creates missing renditions. Concurrent requests for one rendition share one job, and clients take turns. A job
/// without waiting clients is cancelled, unless it has started: then it is finished and stored. On a nearly full disk,
/// renditions are served without being stored.
/// </summary>
internal sealed partial class RenditionService(
    IMediaStore store,
    IOptions<StorageOptions> options,
    ILogger<RenditionService> logger,
    DiskSpaceMonitor? disk = null
) : IDisposable
{
    // Enough for the pictures of several pages. Further clients are told to retry, because browsers would time out.
    private const int MaxPending = 200;

    private readonly Lock gate = new();
    private readonly Dictionary<(string Id, Rendition Rendition), RenditionJob> jobs = [];
    private readonly FairSemaphore slots = new(options.Value.RenditionsAtOnce);

    // Idle clients are dropped automatically.
    private readonly PartitionedRateLimiter<string> clientLimiter = PartitionedRateLimiter.Create<string, string>(
        client => RateLimitPartition.GetTokenBucketLimiter(client, _ => new TokenBucketRateLimiterOptions
            {
                TokenLimit = options.Value.RenditionsPerClient,
                TokensPerPeriod = 1,
                ReplenishmentPeriod = TimeSpan.FromMinutes(1) / options.Value.RenditionsPerClient,
                QueueLimit = 0,
            })
    );

    // A rendition that is being created, and the number of requests that wait for it.
    private sealed class RenditionJob
    {
        public CancellationTokenSource Cancellation { get; } = new();
        public Task<byte[]?> Task { get; set; } = null!;
        public int WaiterCount { get; set; }
        public bool HasStarted { get; set; }
    }

    /// <summary>The renditions that were made or served lately. They do not expire.</summary>
    public RenditionUseBuffer Uses { get; } = new();

    /// <summary>Whether the queue is full.</summary>
    public bool IsFull
    {
        get
        {
            lock (gate)
                return jobs.Count >= MaxPending;
        }
    }

    /// <summary>Whether a client may request another missing rendition. Counts the request.</summary>
    public bool TryAdmitClient(string client)
    {
        using var lease = clientLimiter.AttemptAcquire(client);
        return lease.IsAcquired;
    }

    /// <summary>
    /// The key under which a client's requests are counted: its IPv4 address, or the /64 network of its IPv6 address.
    /// </summary>
    public static string GetClientKey(string? forwardedFor, IPAddress? peer)
    {
        if (!IPAddress.TryParse(forwardedFor?.Split(',')[^1].Trim(), out var address))
            address = peer ?? IPAddress.None;
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();
        return address.AddressFamily == AddressFamily.InterNetworkV6
            ? Convert.ToHexStringLower(address.GetAddressBytes().AsSpan(0, 8))
            : address.ToString();
    }

    /// <summary>
    /// Creates a rendition. Returns null if there is no master. Stops waiting when the client disconnects.
    /// </summary>
    public async Task<byte[]?> CreateRenditionAsync(
        Medium medium,
        Rendition rendition,
        string client,
        CancellationToken cancellation
    )
    {
        var key = (medium.Id, rendition);
        RenditionJob job;
        lock (gate)
        {
            if (!jobs.TryGetValue(key, out job!))
            {
                job = jobs[key] = new RenditionJob();
                job.Task = CreateRenditionAsync(job, medium, rendition, client);
            }
            job.WaiterCount++;
        }
        try
        {
            return await job.Task.WaitAsync(cancellation);
        }
        finally
        {
            RemoveWaiter(key, job);
        }
    }

    private void RemoveWaiter((string Id, Rendition Rendition) key, RenditionJob job)
    {
        lock (gate)
        {
            if (--job.WaiterCount > 0 || job.HasStarted)
                return;
            // Later requests start a new job.
            if (jobs.GetValueOrDefault(key) == job)
                jobs.Remove(key);
        }
        job.Cancellation.Cancel();
    }

    private async Task<byte[]?> CreateRenditionAsync(
        RenditionJob job,
        Medium medium,
        Rendition rendition,
        string client
    )
    {
        // The caller holds the lock until it has stored this task.
        await Task.Yield();
        try
        {
            using var slot = await slots.WaitAsync(client, job.Cancellation.Token);
            lock (gate)
            {
                job.Cancellation.Token.ThrowIfCancellationRequested();
                job.HasStarted = true;
            }
            return await CreateNowAsync(medium, rendition);
        }
        finally
        {
            lock (gate)
                if (jobs.GetValueOrDefault((medium.Id, rendition)) == job)
                    jobs.Remove((medium.Id, rendition));
        }
    }

    /// <summary>
    /// Creates a rendition when no client waits for one. Returns the time that it took, or null if none was made.
    /// </summary>
    public async Task<TimeSpan?> CreateWhenIdleAsync(Medium medium, Rendition rendition, CancellationToken cancellation)
    {
        if (!HasRoom() || await store.FindRenditionAsync(medium.Id, rendition.Name, cancellation) is not null)
            return null;
        using var slot = await slots.WaitUntilIdleAsync(cancellation);
        var started = Stopwatch.GetTimestamp();
        await CreateNowAsync(medium, rendition);
        return Stopwatch.GetElapsedTime(started);
    }

    // Not cancellable: a started rendition is always finished and stored.
    private async Task<byte[]?> CreateNowAsync(Medium medium, Rendition rendition)
    {
        // Another process may have created it meanwhile.
        if (await store.FindRenditionAsync(medium.Id, rendition.Name, CancellationToken.None) is { } existing)
            return existing;
        if (await store.FindMasterAsync(medium.Id, CancellationToken.None) is not { } master)
            return null;
        var started = Stopwatch.GetTimestamp();
        var content = await Task.Run(() => RenditionEncoder.Encode(medium, master, rendition)!);
        if (HasRoom())
            await store.SaveRenditionAsync(medium.Id, rendition.Name, content, CancellationToken.None);
        // The picture may have been killed or erased meanwhile.
        if (await store.FindAsync(medium.Id, CancellationToken.None) is null)
        {
            if (await store.FindKilledAsync(medium.Id, CancellationToken.None) is null)
                await store.DeleteRenditionsAsync(medium.Id, new HashSet<string>(), CancellationToken.None);
            return null;
        }
        Uses.Add(medium.Id, rendition.Name);
        Log.Made(
            logger,
            rendition.Name,
            medium.Id,
            content.Length / 1024.0,
            Stopwatch.GetElapsedTime(started).TotalMilliseconds
        );
        return content;
    }

    private bool HasRoom() => disk?.HasRoom(WritePriority.Bulk) != false;

    public void Dispose() => clientLimiter.Dispose();

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Debug,
            Message = "Created {Name} of medium {Id}: {Size:0.0} KiB in {Milliseconds:0} ms"
        )]
        public static partial void Made(ILogger logger, string name, string id, double size, double milliseconds);
    }
}
