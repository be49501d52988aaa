using Broadsheet.Contracts;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Stores.Inventory;

/// <summary>Reads the primary SQLite files once a day, so that damage is found while good backups exist.</summary>
internal sealed partial class FileStoreCheck(
    FileInventory inventory,
    IEnumerable<PrimaryStore> stores,
    IServiceProvider services,
    ILogger<FileStoreCheck> logger
) : Job(new("store-check", TimeSpan.FromDays(1)) { FirstPause = ShortPause })
{
    private static readonly TimeSpan ShortPause = TimeSpan.FromMinutes(5);

    public string? Warning
    {
        get
        {
            var faults = stores
                .Where(store => store.Open?.Invoke(services).Integrity.Damage is not null)
                .Select(store => $"{store.FileName} is damaged")
                .Concat(inventory.ListLost().Select(store => $"{store.FileName} is missing"))
                .ToList();
            return faults is [] ? null : $"In the data folder, {string.Join(" and ", faults)}.";
        }
    }

    /// <summary>Opens or creates all stores, and remembers them.</summary>
    public void OpenStores()
    {
        foreach (var store in stores)
        {
            inventory.GetPath(store.Name);
            store.Open?.Invoke(services);
        }
        inventory.Record();
    }

    public override async Task RunAsync(CancellationToken stopping)
    {
        foreach (var store in stores.Where(store => store.Open is not null))
        {
            var integrity = store.Open!(services).Integrity;
            if (!await Task.Run(() => integrity.TryCheck(stopping), stopping))
                NextPause = ShortPause;
            if (integrity.Damage is { } damage)
                Log.Damaged(logger, store.FileName, damage);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "{File} is damaged ({Reason}). See " + ManualUrl.LostData)]
        public static partial void Damaged(ILogger logger, string file, string reason);
    }
}
