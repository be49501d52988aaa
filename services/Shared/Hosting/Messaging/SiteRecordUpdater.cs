using System.Collections.Concurrent;
using Broadsheet.Contracts;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Hosting.Messaging;

/// <summary>Brings changed site records into memory and into the service's copy, and tells the listeners.</summary>
public sealed partial class SiteRecordUpdater(
    SiteRecords records,
    IServiceProvider services,
    TimeProvider time,
    ILogger<SiteRecordUpdater> logger,
    SiteRecordCopy? copy = null
)
{
    private static readonly TimeSpan ListenerTimeout = TimeSpan.FromSeconds(5);

    private readonly ConcurrentQueue<SiteRecord> untold = new();
    private volatile bool isLoaded;

    /// <summary>Whether polls must include the records that are not kept in memory.</summary>
    internal bool NeedsRedirects => copy?.NeedsRedirects == true;

    /// <summary>Applies records. It throws if the copy cannot be written; memory has them by then.</summary>
    /// <param name="changed">The records.</param>
    /// <param name="isAnnounced">
    /// Whether they are known to have changed just now. Another process may have written them to the shared copy.
    /// </param>
    /// <param name="cancellation">Cancels the writing.</param>
    public async Task ApplyAsync(IReadOnlyList<SiteRecord> changed, bool isAnnounced, CancellationToken cancellation)
    {
        await ShowAsync(changed);
        if (copy is null)
            return;
        var saved = await copy.SaveAsync([.. changed.Where(r => NeedsRedirects || IsInMemory(r))], cancellation);
        await TellAsync((isAnnounced ? changed : saved).Where(record => !IsInMemory(record)));
    }

    /// <summary>Applies records to memory alone.</summary>
    public Task ShowAsync(IReadOnlyList<SiteRecord> changed) => TellAsync(records.Apply(changed));

    /// <summary>Shows the mirrors' states from an Ingestion up to release 0.6, which has no record of them.</summary>
    internal Task ShowMirrorsAsync(MirrorsChanged state) => TellAsync(records.ApplyMirrors(state));

    /// <summary>Makes this process follow a change of the configuration that lies beneath the settings.</summary>
    public Task RefreshSettingsAsync()
    {
        records.Touch(SiteRecordKinds.Settings);
        return TellAsync([new() { Kind = SiteRecordKinds.Settings, Key = "" }]);
    }

    /// <summary>Reads the copy into memory, unless that has been done. Listeners are told later.</summary>
    internal async Task LoadAsync(CancellationToken cancellation)
    {
        if (isLoaded || copy is null)
            return;
        foreach (var record in records.Apply(await copy.LoadAsync(cancellation)))
            untold.Enqueue(record);
        isLoaded = true;
        records.IsLoading = false;
    }

    private static bool IsInMemory(SiteRecord record) => SiteRecords.KindsInMemory.Contains(record.Kind);

    // Not cancelled with the request: a change that is stored must reach the caches.
    private async Task TellAsync(IEnumerable<SiteRecord> changed)
    {
        List<SiteRecord> batch = [];
        while (untold.TryDequeue(out var earlier))
            batch.Add(earlier);
        batch.AddRange(changed);
        if (batch.Count == 0)
            return;
        using var timeout = new CancellationTokenSource(ListenerTimeout, time);
        try
        {
            // Resolved here, because listeners may need services that need this class.
            await Task.WhenAll(services.GetServices<ISiteRecordListener>().Select(TellOneAsync));
        }
        catch (Exception exception)
        {
            Log.Untold(logger, batch.Count, exception);
            batch.ForEach(untold.Enqueue);
        }

        async Task TellOneAsync(ISiteRecordListener listener) => await listener.OnChangedAsync(batch, timeout.Token);
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Could not act on {Count} changed site records; trying again at the next poll"
        )]
        public static partial void Untold(ILogger logger, int count, Exception exception);
    }
}
