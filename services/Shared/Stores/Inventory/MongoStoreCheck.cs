using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using MongoDB.Driver;

namespace Broadsheet.Stores.Inventory;

/// <summary>Notices a dropped database, at the start and later, and measures MongoDB's disk.</summary>
internal sealed partial class MongoStoreCheck(
    MongoInventory inventory,
    IEnumerable<PrimaryStore> stores,
    LostStores losses,
    DiskSpaceMonitor disk,
    DiskForecast forecast,
    IHostApplicationLifetime lifetime,
    ILogger<MongoStoreCheck> logger
) : Job(new("store-check", TimeSpan.FromSeconds(30)) { IsMonitor = true })
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(3);

    private bool isAdmitted;

    public string? Warning { get; private set; }

    /// <exception cref="StartException">A database that existed is gone.</exception>
    public async Task CheckStartAsync()
    {
        disk.HasDatabaseServer = true;
        using var timeout = new CancellationTokenSource(StartTimeout);
        try
        {
            await AdmitAsync(timeout.Token);
        }
        catch (Exception exception) when (exception is MongoException or TimeoutException or OperationCanceledException)
        {
            // A service starts without its database. The first run that reaches it decides.
        }
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        try
        {
            if (!isAdmitted)
                await AdmitAsync(stopping);
        }
        catch (StartException refusal)
        {
            Log.Refused(logger, refusal.Message);
            Environment.ExitCode = 1;
            lifetime.StopApplication();
            return;
        }
        var lost = await inventory.ListLostAsync(stopping);
        Warning = lost is []
            ? null
            : $"MongoDB has lost the data of {string.Join(" and ", lost.Select(one => one.Name))}.";
        await MeasureAsync(stopping);
    }

    private async Task AdmitAsync(CancellationToken cancellation)
    {
        var lost = await inventory.ListLostAsync(cancellation);
        losses.RequireConsent(lost, store => $"MongoDB's database {inventory.GetName(store)} is missing");
        await inventory.RecordAsync(cancellation);
        isAdmitted = true;
    }

    private async Task MeasureAsync(CancellationToken cancellation)
    {
        var sizes = new Dictionary<string, long>();
        foreach (var store in stores)
        {
            var statistics = await inventory.ReadStatisticsAsync(store, cancellation);
            sizes[inventory.GetName(store)] = statistics.GetValue("totalSize", 0).ToInt64();
            // Some managed servers do not tell.
            var total = statistics.GetValue("fsTotalSize", 0).ToInt64();
            if (total > 0)
                disk.ReportDatabaseSpace(total - statistics.GetValue("fsUsedSize", 0).ToInt64(), total);
        }
        forecast.Record(sizes);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Critical, Message = "{Refusal}")]
        public static partial void Refused(ILogger logger, string refusal);
    }
}
