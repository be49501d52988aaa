using System.Globalization;
using Broadsheet.Contracts;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Loads the service's copy of the site records before the process serves, and polls Ingestion for missed changes. The
/// first poll reads all records.
/// </summary>
internal sealed partial class SiteRecordReplica(
    SiteRecords records,
    SiteRecordUpdater updater,
    IHttpClientFactory clients,
    BusConnectionMonitor bus,
    TimeProvider time,
    ILogger<SiteRecordReplica> logger
) : StateReplica<SiteRecordPage>(clients, "ingestion", SiteRecordPage.Path, bus, time, logger)
{
    private static readonly TimeSpan LoadTimeout = TimeSpan.FromSeconds(3);

    private readonly TimeProvider clock = time;
    private readonly ILogger log = logger;
    private long from;
    private bool hasMore;

    protected override string Query =>
        string.Create(CultureInfo.InvariantCulture, $"?from={from}&redirects={updater.NeedsRedirects}");

    protected override bool HasMore => hasMore;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        records.IsLoading = true;
        try
        {
            using var timeout = new CancellationTokenSource(LoadTimeout, clock);
            await updater.LoadAsync(timeout.Token);
        }
        catch (Exception exception)
        {
            Log.NotLoaded(log, exception);
        }
        await base.StartAsync(cancellationToken);
    }

    // Also without an answer from Ingestion, listeners must learn what the copy holds.
    protected override async Task PrepareAsync(CancellationToken cancellation)
    {
        await updater.LoadAsync(cancellation);
        await updater.ShowAsync([]);
    }

    protected override async Task ApplyStateAsync(SiteRecordPage state, CancellationToken cancellation)
    {
        await updater.ApplyAsync(state.Records, isAnnounced: false, cancellation);
        (from, hasMore) = (state.Next, state.HasMore);
        if (!hasMore)
            records.IsLoading = false;
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Starting without the stored site records; they are read when the database answers"
        )]
        public static partial void NotLoaded(ILogger logger, Exception exception);
    }
}
