using Broadsheet.Contracts;
using Broadsheet.Hosting.Concurrency;
using Broadsheet.S3;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Moves pictures from the local store to S3, a few seconds' worth at a time. It keeps no position: what is still in
/// the local store is what is left to do. Several processes may move at once.
/// </summary>
internal sealed class MediaMover(
    ILocalMediaStore local,
    DocumentCollection<S3Medium> catalog,
    S3Bucket bucket,
    S3MediaStore store,
    TimeProvider time
)
{
    private const int PicturesAtOnce = 8;

    // Short enough for progress to show.
    private static readonly TimeSpan BatchTime = TimeSpan.FromSeconds(1);

    // Less than Ingestion waits. On a slow link a batch takes longer, and the next request joins it.
    private static readonly TimeSpan ResponseTime = TimeSpan.FromSeconds(5);

    private readonly SingleFlight<string, MediaMoveReport> batches = new();

    /// <summary><c>POST /articles/media/move?after=</c>.</summary>
    public static async Task<IResult> HandleAsync(string? after, HttpContext context, CancellationToken cancellation)
    {
        if (context.RequestServices.GetService<MediaMover>() is not { } mover)
            return TypedResults.Problem(
                "Storage has no bucket to move pictures to. Set ConnectionStrings__S3 and restart it.",
                statusCode: StatusCodes.Status409Conflict
            );
        try
        {
            return TypedResults.Ok(await mover.JoinBatchAsync(after ?? "", cancellation));
        }
        catch (S3Exception exception)
        {
            return TypedResults.Problem(exception.Message, statusCode: StatusCodes.Status503ServiceUnavailable);
        }
    }

    private async Task<MediaMoveReport> JoinBatchAsync(string after, CancellationToken cancellation)
    {
        var batch = batches.RunAsync(after, _ => MoveBatchAsync(after, CancellationToken.None));
        return await Task.WhenAny(batch, Task.Delay(ResponseTime, time, cancellation)) == batch
            ? await batch
            : new(0, 0, [], after);
    }

    /// <summary>Moves the next pictures with an id above <paramref name="after"/>.</summary>
    public async Task<MediaMoveReport> MoveBatchAsync(string after, CancellationToken cancellation)
    {
        await store.CheckLocationAsync(cancellation);
        var (started, pictures, bytes, damaged) = (time.GetTimestamp(), 0, 0L, new List<string>());
        var waiting = local.ListAsync(cancellation).SkipWhile(medium => string.CompareOrdinal(medium.Id, after) <= 0);
        await foreach (var group in waiting.Chunk(PicturesAtOnce))
        {
            var sizes = await Task.WhenAll(group.Select(medium => MoveAsync(medium, cancellation)));
            pictures += sizes.Count(size => size > 0);
            bytes += sizes.Sum() ?? 0;
            damaged.AddRange(group.Where((_, at) => sizes[at] is null).Select(medium => medium.Id));
            if (time.GetElapsedTime(started) > BatchTime)
                return new(pictures, bytes, damaged, group[^1].Id);
        }
        return new(pictures, bytes, damaged, null);
    }

    /// <summary>Moves a picture and returns the bytes copied, or null if its master is lost or damaged.</summary>
    public async Task<long?> MoveAsync(Medium medium, CancellationToken cancellation)
    {
        var (id, bytes) = (medium.Id, 0L);
        // The entry comes first. A kill or an erasure removes it, which tells the move to undo its copy.
        var pending = new S3Medium(id, medium, bucket.Location, IsComplete: false);
        var entry = await catalog.UpsertAsync(id, known => known ?? pending, cancellation);
        if (await ReadMasterAsync(id, cancellation) is { } master)
        {
            bytes = await CopyAsync(id, master, cancellation);
            if (await catalog.ChangeAsync(id, _ => pending with { IsComplete = true }, CancellationToken.None) is null)
            {
                await store.DeleteRemoteAsync(id, CancellationToken.None);
                return 0;
            }
            await store.DeleteIfKilledAsync(id);
        }
        else if (!entry!.IsComplete)
        {
            await catalog.RemoveAsync(
                new DocumentQuery<S3Medium>(S3Medium.ById.Is(id), S3Medium.ByIsComplete.Is(false)),
                cancellation
            );
            // Either another move, a kill or an erasure was faster, or only the facts are left.
            return
                await local.FindAsync(id, cancellation) is not null
                && await catalog.FindAsync(id, cancellation) is null
                && await local.FindKilledAsync(id, cancellation) is null
                ? null
                : 0;
        }
        await local.DeleteMovedAsync(id, CancellationToken.None);
        return bytes;
    }

    // A damaged file must not keep the pictures after it from moving.
    private async Task<byte[]?> ReadMasterAsync(string id, CancellationToken cancellation)
    {
        try
        {
            return await local.FindMasterAsync(id, cancellation);
        }
        catch (MongoDB.Driver.GridFS.GridFSChunkException)
        {
            return null;
        }
    }

    // S3 checks every upload against its hash. The master cannot be made again, so it is also read back.
    private async Task<long> CopyAsync(string id, byte[] master, CancellationToken cancellation)
    {
        var (masterName, bytes) = (S3MediaStore.GetMasterName(id), (long)master.Length);
        await bucket.WriteAsync(masterName, master, cancellation);
        var copy = await bucket.ReadAsync(masterName, cancellation);
        if (copy?.SequenceEqual(master) != true && await catalog.FindAsync(id, cancellation) is not null)
            throw new S3Exception(
                $"{bucket.Location}{masterName} differs from what was written. The old copy is kept."
            );
        foreach (var name in await local.ListRenditionsAsync(id, cancellation))
            if (await local.FindRenditionAsync(id, name, cancellation) is { } content)
            {
                await bucket.WriteAsync(S3MediaStore.GetRenditionName(id, name), content, cancellation);
                bytes += content.Length;
            }
        return bytes;
    }
}
