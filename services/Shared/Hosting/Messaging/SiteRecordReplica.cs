using System.Globalization;
using System.Net.Http.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Loads the service's copy of the site records before the process serves. In case events are lost, it polls Ingestion:
/// for all records at the start, then when the bus is back, every minute, and every five seconds while the bus is away.
/// </summary>
internal sealed partial class SiteRecordReplica(
    SiteRecords records,
    SiteRecordUpdater updater,
    IHttpClientFactory clients,
    BusConnectionMonitor bus,
    TimeProvider time,
    ILogger<SiteRecordReplica> logger
) : BackgroundService, IBackgroundJob
{
    private const string ClientName = "replica of ingestion";

    private static readonly TimeSpan LoadTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan PollTimeout = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan IntervalWhileCutOff = TimeSpan.FromSeconds(5);

    private readonly JobTimer timer = new(time);
    private volatile int failures;
    private long from;

    public bool IsIdle => timer.IsWaiting && failures == 0;

    public static void Add(IHostApplicationBuilder builder)
    {
        // Without the retries of other clients, because the replica itself polls again soon.
        builder.Services.AddHttpClient(ClientName, client =>
            client.ConfigureForService(builder.Configuration, ServiceOptions.IngestionName)
        );
        builder.Services.AddHostedService<SiteRecordReplica>();
    }

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        records.IsLoading = true;
        try
        {
            using var timeout = new CancellationTokenSource(LoadTimeout, time);
            await updater.LoadAsync(timeout.Token);
        }
        catch (Exception exception)
        {
            Log.NotLoaded(logger, exception);
        }
        await base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        using var untraced = Telemetry.SuppressTraces();
        bus.Restored += timer.Wake;
        bus.Lost += timer.Wake;
        try
        {
            while (true)
            {
                try
                {
                    var hasMore = await PollAsync(stopping);
                    failures = 0;
                    if (hasMore)
                        continue;
                    records.IsLoading = false;
                }
                catch (Exception exception) when (!stopping.IsCancellationRequested)
                {
                    // The first failures are normal while all processes start at the same time.
                    if (++failures == 10)
                        Log.Failed(logger, exception);
                }
                await timer.WaitAsync(GetPause(), stopping);
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
        finally
        {
            bus.Restored -= timer.Wake;
            bus.Lost -= timer.Wake;
        }
    }

    private TimeSpan GetPause()
    {
        if (failures > 0)
            return Backoff.GetPause(failures, TimeSpan.FromMilliseconds(200), IntervalWhileCutOff);
        return bus.IsConnected ? Interval : IntervalWhileCutOff;
    }

    /// <summary>Applies one page of records, and returns whether another follows.</summary>
    private async Task<bool> PollAsync(CancellationToken stopping)
    {
        using var timeout = new CancellationTokenSource(PollTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stopping, timeout.Token);
        // Also without an answer from Ingestion, listeners must learn what the copy holds.
        await updater.LoadAsync(either.Token);
        await updater.ShowAsync([]);

        var query = string.Create(CultureInfo.InvariantCulture, $"?from={from}&redirects={updater.NeedsRedirects}");
        var page = await GetAsync<SiteRecordPage>(SiteRecordPage.Path + query, either.Token);
        await updater.ApplyAsync(page.Records, isAnnounced: false, either.Token);
        from = page.Next;
        if (page is { HasMore: false, SharesMirrors: false })
            await updater.ShowMirrorsAsync(await GetAsync<MirrorsChanged>(MirrorsChanged.Path, either.Token));
        return page.HasMore;
    }

    private async Task<T> GetAsync<T>(string path, CancellationToken cancellation) =>
        (await clients.CreateClient(ClientName).GetFromJsonAsync<T>(path, JsonDefaults.Options, cancellation))!;

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Information,
            Message = "Starting without the stored site records; they are read when the database answers"
        )]
        public static partial void NotLoaded(ILogger logger, Exception exception);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not read the state of ingestion; retrying until it answers"
        )]
        public static partial void Failed(ILogger logger, Exception exception);
    }
}
