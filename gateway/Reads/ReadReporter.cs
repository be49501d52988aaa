using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Broadsheet.Hosting.Messaging;
using MassTransit;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Reads;

/// <summary>Sends the counts of this process to Rendering and Ingestion, which add those of all gateways.</summary>
internal sealed partial class ReadReporter(
    ReadCounter reads,
    DailyReadCounter days,
    IBus bus,
    IOptions<GatewayOptions> options,
    TimeProvider time,
    ILogger<ReadReporter> logger
)
    : Job(
        new("read-reports", options.Value.ReadCountInterval)
        {
            IsRoutine = true,
            FirstPause = options.Value.ReadCountInterval,
        }
    )
{
    private static readonly TimeSpan LastReportLimit = TimeSpan.FromSeconds(1);

    private readonly string gateway = Guid.NewGuid().ToString("N");

    public override Task RunAsync(CancellationToken stopping) => ReportAsync(options.Value.ReadCountInterval, stopping);

    /// <summary>Reports a last time while the bus still runs, so that a restart loses no reads.</summary>
    public override Task ReleaseAsync(CancellationToken cancellation) =>
        ReportAsync(LastReportLimit, CancellationToken.None);

    private async Task ReportAsync(TimeSpan timeout, CancellationToken stopping)
    {
        var (requests, daily) = (reads.GetMostRead(), days.Report());
        if (requests.Count == 0 && daily.Count == 0)
            return;
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopping);
            limit.CancelAfter(timeout);
            await bus.PublishCancellableAsync(
                new ArticlesRead
                {
                    Gateway = gateway,
                    Requests = requests,
                    CountedAt = time.GetUtcNow(),
                    Days = daily,
                },
                limit.Token
            );
        }
        catch (Exception exception) when (!stopping.IsCancellationRequested)
        {
            // The next report has the same counts and more.
            Log.Failed(logger, exception);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Debug, Message = "Could not report the most read articles")]
        public static partial void Failed(ILogger logger, Exception exception);
    }
}
