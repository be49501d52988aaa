using Broadsheet.Hosting;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Disk;
using Broadsheet.Hosting.Jobs;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Stores.Inventory;

/// <summary>Registers the stores whose loss or damage must be noticed.</summary>
public static class InventoryRegistration
{
    private const string WarningName = "stores";

    /// <summary>Declares a store. With MongoDB there are no folders, so only databases count.</summary>
    public static void AddPrimaryStore(this IHostApplicationBuilder builder, PrimaryStore store)
    {
        var connection = builder.Configuration.GetMongoConnection();
        if (connection is null || store.Open is not null)
            builder.Services.AddSingleton(store);
        if (!builder.Properties.TryAdd(typeof(InventoryRegistration), true))
            return;
        builder.Services.AddSingleton<LostStores>().AddSingleton<DiskForecast>();
        if (connection is null)
            AddFileChecks(builder);
        else
            AddMongoChecks(builder, connection);
    }

    private static void AddFileChecks(IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton(services => new FileInventory(
            services.GetRequiredService<DataFolder>(),
            services.GetServices<PrimaryStore>(),
            services.GetRequiredService<LostStores>()
        ));
        builder.Services.AddJob<FileStoreCheck>();
        builder.AddStartCheck(services => services.GetRequiredService<FileStoreCheck>().OpenStores());
        builder.AddWarning(WarningName, services => services.GetRequiredService<FileStoreCheck>().Warning);
        builder.Services.AddJob<FolderSurvey>();
        builder.Services.AddJob<IServiceProvider>(new("disk-reserve", TimeSpan.FromMinutes(1)), (services, stopping) =>
            Task.Run(() => PrepareForFullDisk(services), stopping)
        );
    }

    private static void PrepareForFullDisk(IServiceProvider services)
    {
        services.GetRequiredService<DiskSpaceMonitor>().FillBallast();
        // A collection creates its table at its first use, which must not be the backup of a full disk.
        _ = services.GetServices<BackupPart>();
    }

    private static void AddMongoChecks(IHostApplicationBuilder builder, string connection)
    {
        builder.Services.AddSingleton(services => new MongoInventory(connection, services.GetServices<PrimaryStore>()));
        builder.Services.AddJob<MongoStoreCheck>();
        builder.AddStartCheck(services =>
            services.GetRequiredService<MongoStoreCheck>().CheckStartAsync().GetAwaiter().GetResult()
        );
        builder.AddWarning(WarningName, services => services.GetRequiredService<MongoStoreCheck>().Warning);
    }
}
