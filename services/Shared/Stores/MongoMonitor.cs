using System.Diagnostics;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Logging;
using Broadsheet.Hosting.Metrics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Stores;

/// <summary>
/// Pings MongoDB twice a second while the process has requests, and otherwise every five seconds. So a request learns
/// of an outage within two seconds, also if the server is frozen and its connections stay open. An outage is logged
/// once when it begins and once when it ends.
/// </summary>
internal sealed partial class MongoMonitor(
    IMongoDatabase shared,
    OutageLog outages,
    TimeProvider time,
    ILogger<MongoMonitor> logger
) : BackgroundService
{
    private const string Outage = "database";
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan IdleInterval = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Timeout = TimeSpan.FromMilliseconds(1_400);
    private const int TimeoutSteps = 7;

    // Beginnings of the driver's messages. Loops log them without the exception.
    private static readonly string[] DriverMessages =
    [
        "A timeout occurred after",
        "An exception occurred while",
        "The connection pool is in paused state",
        "The request was not answered within",
        "The operation was canceled",
        "A task was canceled",
    ];

    private readonly IMongoDatabase database = OpenWithOwnPool(shared);
    private readonly JobTimer idle = new(time);
    private volatile CancellationTokenSource outage = new();
    private int requests;

    /// <summary>Whether the database does not answer.</summary>
    public bool IsAway => outage.IsCancellationRequested;

    /// <summary>Whether it is away because it rejects the site's credentials.</summary>
    public bool IsRefusing { get; private set; }

    /// <summary>Cancelled when the next outage begins; already cancelled during an outage.</summary>
    public CancellationToken OutageToken => outage.Token;

    public void BeginRequest()
    {
        if (Interlocked.Increment(ref requests) == 1)
            idle.Wake();
    }

    public void EndRequest() => Interlocked.Decrement(ref requests);

    /// <inheritdoc />
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        var startedAt = 0L;
        try
        {
            while (true)
            {
                var failure = await PingAsync(stopping);
                SiteMetrics.StoreAvailable.Record(failure is null ? 1 : 0);
                if (failure is not null && !IsAway)
                {
                    startedAt = time.GetTimestamp();
                    Log.Away(logger, failure);
                    outages.Begin(Outage, ConcernsOutage);
                    await outage.CancelAsync();
                }
                else if (failure is null && IsAway)
                {
                    outage = new CancellationTokenSource();
                    Log.Back(logger, (long)time.GetElapsedTime(startedAt).TotalSeconds, outages.End(Outage));
                }
                await Task.Delay(Interval, time, stopping);
                if (!IsAway && Volatile.Read(ref requests) == 0)
                    await idle.WaitAsync(IdleInterval - Interval, stopping);
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
    }

    // Clients with equal settings share a pool. A ping that waited there behind a burst would look like an outage.
    private static IMongoDatabase OpenWithOwnPool(IMongoDatabase shared)
    {
        var settings = shared.Client.Settings.Clone();
        settings.ApplicationName = "Broadsheet monitor";
        settings.MinConnectionPoolSize = 0;
        return new MongoClient(settings).GetDatabase(shared.DatabaseNamespace.DatabaseName);
    }

    // Null if the database answers, else the reason.
    private async Task<string?> PingAsync(CancellationToken stopping)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        try
        {
            // A ping is no step of any trace.
            Activity.Current = null;
            var ping = database
                .RunCommandAsync<BsonDocument>(new BsonDocument("ping", 1), cancellationToken: either.Token)
                .WaitAsync(either.Token);
            if (!await EndsInTimeAsync(ping))
                await either.CancelAsync();
            await ping;
            IsRefusing = false;
            return null;
        }
        catch (OperationCanceledException) when (!stopping.IsCancellationRequested)
        {
            return $"no answer within {Timeout.TotalSeconds} seconds";
        }
        catch (Exception exception)
            when (exception is MongoException || StoreFailure.FromException(exception) is not null)
        {
            // After a refusal, the driver pauses its connections and reports only that.
            IsRefusing |= exception is MongoAuthenticationException;
            return exception.GetBaseException().Message;
        }
    }

    // Waits in steps, so that a pause of this process costs only one. With a single timer, a long garbage collection or
    // a busy processor would look like an outage, and cancel the requests that are under way.
    private async Task<bool> EndsInTimeAsync(Task ping)
    {
        for (var step = 0; step < TimeoutSteps && !ping.IsCompleted; step++)
        {
            using var timeout = new CancellationTokenSource(Timeout / TimeoutSteps, time);
            await ping.WaitAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        return ping.IsCompleted;
    }

    private static bool ConcernsOutage(string text, Exception? exception) =>
        StoreFailure.FromException(exception) is { IsFull: false }
        || exception is OperationCanceledException
        || DriverMessages.Any(message => text.Contains(message, StringComparison.Ordinal));

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "The database does not answer ({Reason}). Requests that need it get 503 until it does"
        )]
        public static partial void Away(ILogger logger, string reason);

        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "The database answers again after {Seconds} s. {Count} warnings about it were left out"
        )]
        public static partial void Back(ILogger logger, long seconds, int count);
    }
}
