using System.Net.Http.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>
/// Replicates a small state of another service. Events bring changes; in case events are lost, the state is also
/// polled: at the start, when the bus is back, every minute, and every five seconds while the bus is away.
/// </summary>
/// <param name="clients">Creates the client for the service.</param>
/// <param name="service">Name of the other service.</param>
/// <param name="path">Path on the other service that returns the state, as the same JSON as the event.</param>
/// <param name="bus">Reports when events may have been missed.</param>
/// <param name="time">The clock.</param>
/// <param name="logger">Logs one warning for each outage.</param>
/// <typeparam name="T">The event, which contains the whole state.</typeparam>
public abstract partial class StateReplica<T>(
    IHttpClientFactory clients,
    string service,
    string path,
    BusConnectionMonitor bus,
    TimeProvider time,
    ILogger logger
) : BackgroundService, IBackgroundJob
    where T : class
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan IntervalWhileCutOff = TimeSpan.FromSeconds(5);
    private readonly JobTimer timer = new(time);
    private volatile int failures;

    /// <summary>Stores the state unless the same or a newer one is known.</summary>
    protected abstract Task ApplyStateAsync(T state, CancellationToken cancellation);

    /// <summary>The query of the next request, for a state that is read in pages.</summary>
    protected virtual string Query => "";

    /// <summary>Whether the next page is to be read at once.</summary>
    protected virtual bool HasMore => false;

    /// <summary>Runs before each request. A failure is retried like one of the request.</summary>
    protected virtual Task PrepareAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <inheritdoc />
    public bool IsIdle => timer.IsWaiting && failures == 0;

    /// <inheritdoc />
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
                    using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(20), time);
                    using var requestCancellation = CancellationTokenSource.CreateLinkedTokenSource(
                        stopping,
                        timeout.Token
                    );
                    await PrepareAsync(requestCancellation.Token);
                    await ApplyStateAsync(
                        (
                            await clients
                                .CreateClient(StateReplicaRegistration.GetClientName(service))
                                .GetFromJsonAsync<T>(path + Query, JsonDefaults.Options, requestCancellation.Token)
                        )!,
                        requestCancellation.Token
                    );
                    failures = 0;
                    if (HasMore)
                        continue;
                }
                catch (Exception exception) when (!stopping.IsCancellationRequested)
                {
                    // The first failures are normal while all processes start at the same time.
                    if (++failures == 10)
                        Log.Failed(logger, service, exception);
                }
                var pause =
                    failures > 0 ? Backoff.GetPause(failures, TimeSpan.FromMilliseconds(200), IntervalWhileCutOff)
                    : bus.IsConnected ? Interval
                    : IntervalWhileCutOff;
                await timer.WaitAsync(pause, stopping);
            }
        }
        catch (OperationCanceledException) when (stopping.IsCancellationRequested) { }
        finally
        {
            bus.Restored -= timer.Wake;
            bus.Lost -= timer.Wake;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not read the state of {Service}; retrying until it answers"
        )]
        public static partial void Failed(ILogger logger, string service, Exception exception);
    }
}
