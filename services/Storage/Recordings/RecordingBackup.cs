using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Media;
using Broadsheet.Storage.Recordings.Conversions;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Storage.Recordings;

/// <summary>Backs recordings up as one record for each chunk. A routine backup reads only the new files.</summary>
internal sealed class RecordingBackup(
    RecordingCollections recordings,
    ChunkedFiles files,
    OriginalStore originals,
    IMediaStore media,
    IBus bus,
    TimeProvider time
)
{
    /// <summary>
    /// Adds the parts in the order of a conversion. One that ends during a backup is then in it with its original or
    /// its result, and is repeated after a restore.
    /// </summary>
    public static void Add(IServiceCollection services, string service)
    {
        services.AddSingleton<RecordingBackup>();
        services.AddBackupPart<RecordingCollections, Conversion>(
            service,
            Conversion.Schema.Name,
            (all, cancellation) => all.Conversions.ScanPagesAsync(cancellation),
            (all, conversion, cancellation) => all.Conversions.SetAsync(conversion, cancellation),
            (all, id, cancellation) => all.Conversions.RemoveAsync(id, cancellation)
        );
        services.AddBackupPart<RecordingCollections, EmbeddedSubtitles>(
            service,
            EmbeddedSubtitles.Schema.Name,
            (all, cancellation) => all.Subtitles.ScanPagesAsync(cancellation),
            (all, subtitles, cancellation) => all.Subtitles.SetAsync(subtitles, cancellation),
            (all, id, cancellation) => all.Subtitles.RemoveAsync(id, cancellation)
        );
        AddFiles(StoredRecording.OriginalSchema.Name, all => all.Originals);
        AddFiles(StoredRecording.Schema.Name, all => all.Published);

        void AddFiles(string name, Func<RecordingCollections, DocumentCollection<StoredRecording>> choose) =>
            services.AddSingleton<BackupPart>(provider =>
            {
                var collection = choose(provider.GetRequiredService<RecordingCollections>());
                return provider.GetRequiredService<RecordingBackup>().CreatePart(service, name, collection);
            });
    }

    private BackupPart<Chunk> CreatePart(string service, string name, DocumentCollection<StoredRecording> collection) =>
        new(
            service,
            name,
            cancellation => ReadAsync(collection, new() { IsScan = true }, cancellation),
            (chunk, cancellation) => RestoreAsync(collection, chunk, cancellation)
        )
        {
            Remove = (chunkId, cancellation) => RemoveAsync(collection, GetKey(chunkId), cancellation),
            Changes = new(collection.Journal!, (keys, cancellation) =>
                ReadAsync(collection, new(StoredRecording.ById.In(keys)), cancellation)
            ),
        };

    private static string GetKey(string chunkId) => chunkId.Split('/')[0];

    // Chunks come in any order.
    private async Task RestoreAsync(
        DocumentCollection<StoredRecording> collection,
        Chunk chunk,
        CancellationToken cancellation
    )
    {
        var key = GetKey(chunk.Id);
        var stored = await collection.UpsertAsync(
            key,
            known => known ?? new(key, chunk.Recording, Guid.NewGuid().ToString("N"), files.UsesS3),
            cancellation
        );
        await files.GetStore(stored!.IsInS3).WriteAsync(stored.File, chunk.Index, chunk.Content, cancellation);
    }

    private async Task RemoveAsync(
        DocumentCollection<StoredRecording> collection,
        string key,
        CancellationToken cancellation
    )
    {
        if (!await files.DeleteAsync(collection, key, cancellation) || collection != recordings.Published)
            return;
        var id = key.Split('.')[0];
        if (id == key)
        {
            await files.DeleteAsync(recordings.Retained, id, cancellation);
            await media.DeleteAsync(id, cancellation);
        }
        await PictureKill.PurgeAsync(id, bus, time, cancellation);
    }

    private async IAsyncEnumerable<Chunk> ReadAsync(
        DocumentCollection<StoredRecording> collection,
        DocumentQuery<StoredRecording> query,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        // An unconverted upload is the only copy of its recording. A site that protects sources would rather lose it.
        if (collection == recordings.Originals && !originals.IsEnabled)
            yield break;
        foreach (var stored in await collection.ListAsync(query, cancellation))
            for (var index = 0; (long)index * IChunkStore.ChunkBytes < stored.Facts.Size; index++)
            {
                var content = await files.GetStore(stored.IsInS3).ReadAsync(stored.File, index, cancellation);
                if (content is not null)
                    yield return new($"{stored.Id}/{index}", stored.Facts, index, content);
                // An original leaves as soon as its result is stored, and that is read later.
                else if (await collection.FindAsync(stored.Id, cancellation) is null)
                    break;
                else
                    throw new IOException($"Chunk {index} of the recording {stored.Id} is missing.");
            }
    }

    internal sealed record Chunk(string Id, Recording Recording, int Index, byte[] Content);
}
