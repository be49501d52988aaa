using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Storage.Media;
using Broadsheet.Stores.Documents;
using MassTransit;

namespace Broadsheet.Storage.Recordings;

/// <summary>Backs recordings up as one record for each chunk. A routine backup reads only the new recordings.</summary>
internal sealed class RecordingBackup(
    DocumentCollection<StoredRecording> recordings,
    RecordingStore store,
    IBus bus,
    TimeProvider time
)
{
    public static void Add(IServiceCollection services, string service) =>
        services
            .AddSingleton<RecordingBackup>()
            .AddBackupPart<RecordingBackup, Chunk>(
                service,
                StoredRecording.Schema.Name,
                (backup, cancellation) => backup.ReadAsync(new() { IsScan = true }, cancellation),
                (backup, chunk, cancellation) => backup.RestoreAsync(chunk, cancellation),
                (backup, chunkId, cancellation) => backup.RemoveAsync(chunkId.Split('/')[0], cancellation),
                changes: (backup, _) => backup.GetChanges()
            );

    private BackupChanges<Chunk> GetChanges() =>
        new(recordings.Journal!, (ids, cancellation) => ReadAsync(new(StoredRecording.ById.In(ids)), cancellation));

    private Task RestoreAsync(Chunk chunk, CancellationToken cancellation) =>
        store.RestoreAsync(chunk.Recording, chunk.Index, chunk.Content, cancellation);

    private async Task RemoveAsync(string id, CancellationToken cancellation)
    {
        if (await store.DeleteAsync(id, cancellation))
            await PictureKill.PurgeAsync(id, bus, time, cancellation);
    }

    private async IAsyncEnumerable<Chunk> ReadAsync(
        DocumentQuery<StoredRecording> query,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        foreach (var stored in await recordings.ListAsync(query, cancellation))
        {
            await using var file = store.Open(stored);
            for (var index = 0; file.Position < file.Length; index++)
            {
                var content = new byte[Math.Min(IChunkStore.ChunkBytes, file.Length - file.Position)];
                await file.ReadExactlyAsync(content, cancellation);
                yield return new($"{stored.Id}/{index}", stored.Facts, index, content);
            }
        }
    }

    internal sealed record Chunk(string Id, Recording Recording, int Index, byte[] Content);
}
