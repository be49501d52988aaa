using Broadsheet.Hosting.Jobs;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Conversions;
using Broadsheet.Stores;
using Broadsheet.Stores.Inventory;
using MongoDB.Driver;

namespace Broadsheet.Storage.Recordings;

/// <summary>Registers the store of video and audio files.</summary>
internal static class RecordingRegistration
{
    public static void AddRecordings(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddSingleton(provider => new RecordingCollections(
            MediaRegistration.Open(provider, StoredRecording.Schema),
            MediaRegistration.Open(provider, StoredRecording.OriginalSchema),
            MediaRegistration.Open(provider, Conversion.Schema),
            MediaRegistration.Open(provider, StoredRecording.RetainedSchema),
            MediaRegistration.Open(provider, EmbeddedSubtitles.Schema)
        ));
        Conversion.Schema.Retry!.AddJob(services, Conversion.Schema.Name, provider =>
            provider.GetRequiredService<RecordingCollections>().Conversions
        );
        services.AddSingleton(provider => MediaRegistration.Open(provider, LooseChunks.Schema));
        if (builder.Configuration.GetMongoConnection() is null)
            services.AddSingleton<IChunkStore>(provider => new FileChunkStore(
                provider.GetRequiredService<FileInventory>().GetPath("recordings")
            ));
        else
            services.AddSingleton<IChunkStore>(provider => new MongoChunkStore(
                provider.GetRequiredService<Lazy<IMongoDatabase>>().Value
            ));
        services.AddSingleton<RecordingStore>().AddSingleton<UploadStore>().AddSingleton<RecordingRemover>();
        services.AddSingleton<FileUnlinker>();
        services.AddSingleton<ConversionQueue>().AddSingleton<ConversionFiles>().AddSingleton<PlaybackReader>();
        services.AddSingleton<OriginalKill>().AddSingleton<Reconverter>().AddSingleton<ArchiveRecovery>();
        services.AddJob<OriginalStore>(
            new("original-expiry", TimeSpan.FromHours(1)) { FirstPause = TimeSpan.FromMinutes(1) },
            (originals, stopping) => originals.DeleteExpiredAsync(stopping)
        );
        services.AddJob<RecordingFollower>();
        services.AddJob<ArchiveScrubber>();
        services.AddJob<ChunkedFiles>(
            new("upload-expiry", ChunkedFiles.SweepInterval) { FirstPause = ChunkedFiles.SweepInterval },
            (files, stopping) => files.DeleteAbandonedAsync(stopping)
        );
        RecordingBackup.Add(services, "storage");
    }
}
