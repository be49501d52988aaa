using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.S3;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Stores masters and renditions in S3, and serves what is still in the local store. Facts and kills stay in the site's
/// own stores, so listing pictures and refusing killed ones never needs S3. Failures of S3 are an <see
/// cref="S3Exception"/>. Reads ask the local store first, because a move deletes there last.
/// </summary>
/// <param name="local">Files or GridFS.</param>
/// <param name="catalog">The pictures that are in S3.</param>
/// <param name="bucket">Null without the setting. Then new pictures are local, and those in S3 are an error.</param>
/// <param name="logger">Gets a warning for each picture that S3 did not take.</param>
internal sealed partial class S3MediaStore(
    ILocalMediaStore local,
    DocumentCollection<S3Medium> catalog,
    S3Bucket? bucket,
    ILogger<S3MediaStore> logger
) : IMediaStore
{
    // One lost object is no proof of a wrong bucket.
    private const int SampleSize = 3;

    // Less than Ingestion waits.
    private static readonly TimeSpan UploadLimit = TimeSpan.FromSeconds(7);

    public static string GetMasterName(string id) => $"masters/{id}";

    public static string GetRenditionName(string id, string name) => $"renditions/{id}/{name}";

    public IAsyncEnumerable<Medium> ListAsync(CancellationToken cancellation) =>
        catalog.MergeAsync(local.ListAsync(cancellation), FindKilledAsync, cancellation);

    public async Task<Medium?> FindAsync(string id, CancellationToken cancellation) =>
        await local.FindAsync(id, cancellation) ?? (await FindRemoteAsync(id, cancellation))?.Medium;

    public async Task<Dictionary<string, Medium>> FindAllAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        var found = await local.FindAllAsync(ids, cancellation);
        var remote = await catalog.FindAllAsync(ids.Except(found.Keys), cancellation);
        if (remote.Count == 0)
            return found;
        var killed = await local.FilterKilledAsync([.. remote.Keys], cancellation);
        foreach (var entry in remote.Values.Where(entry => entry.IsComplete && !killed.Contains(entry.Id)))
            found[entry.Id] = entry.Medium;
        return found;
    }

    /// <summary>Whether a picture is neither stored nor killed. It trusts the catalog, and does not ask S3.</summary>
    public async Task<bool> IsAbsentAsync(string id, CancellationToken cancellation) =>
        !await local.IsCompleteAsync(id, cancellation)
        && await FindRemoteAsync(id, cancellation) is null
        && await FindKilledAsync(id, cancellation) is null;

    /// <summary>The ids of the pictures whose master the bucket has lost.</summary>
    public async IAsyncEnumerable<string> ListLostAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        if (bucket is null)
            yield break;
        // The catalog is sorted by id, so one listing serves all pictures with the same first digit.
        var digit = "";
        var names = new HashSet<string>();
        await foreach (var remote in catalog.ScanPagesAsync(cancellation))
        {
            if (remote.Id[..1] != digit)
            {
                digit = remote.Id[..1];
                names = [.. (await bucket.ListAsync(GetMasterName(digit), cancellation)).Select(entry => entry.Name)];
            }
            if (!names.Contains(GetMasterName(remote.Id)) && await IsLostAsync(remote.Id, cancellation))
                yield return remote.Id;
        }
    }

    /// <summary>Puts a master from a backup into the bucket, if that has lost it.</summary>
    public async Task RepairAsync(string id, byte[] master, CancellationToken cancellation)
    {
        if (!await IsLostAsync(id, cancellation))
            return;
        await bucket!.WriteAsync(GetMasterName(id), master, cancellation);
        await DeleteIfKilledAsync(id);
    }

    public async Task SaveAsync(Medium medium, byte[] master, CancellationToken cancellation)
    {
        var id = medium.Id;
        if (!await IsAbsentAsync(id, cancellation))
            return;
        if (bucket is null || !await TryUploadAsync(bucket, id, master, cancellation))
        {
            await local.SaveAsync(medium, master, cancellation);
            return;
        }
        await catalog.SetAsync(new(id, medium, bucket.Location, IsComplete: true), CancellationToken.None);
        await DeleteIfKilledAsync(id);
    }

    // An article waits only minutes for a picture that cannot be stored, and then appears without it for good.
    private async Task<bool> TryUploadAsync(S3Bucket target, string id, byte[] master, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(UploadLimit);
        try
        {
            await CheckLocationAsync(limit.Token);
            await target.WriteAsync(GetMasterName(id), master, limit.Token);
            return true;
        }
        catch (Exception exception)
            when (exception is S3Exception || (limit.IsCancellationRequested && !cancellation.IsCancellationRequested))
        {
            Log.StoredLocally(logger, id, exception.Message);
            return false;
        }
    }

    public async Task<byte[]?> FindMasterAsync(string id, CancellationToken cancellation)
    {
        if (await local.FindMasterAsync(id, cancellation) is { } own)
            return own;
        if (await FindRemoteAsync(id, cancellation) is not { } remote)
            return null;
        return await RequireBucket(remote).ReadAsync(GetMasterName(id), cancellation)
            ?? (await FindRemoteAsync(id, cancellation) is null ? null : throw DescribeMissing(remote));
    }

    public async Task<byte[]?> FindRenditionAsync(string id, string name, CancellationToken cancellation) =>
        await local.FindRenditionAsync(id, name, cancellation)
        ?? (
            await FindRemoteAsync(id, cancellation) is { } remote
                ? await RequireBucket(remote).ReadAsync(GetRenditionName(id, name), cancellation)
                : null
        );

    public async Task SaveRenditionAsync(string id, string name, byte[] content, CancellationToken cancellation)
    {
        if (await FindRemoteAsync(id, cancellation) is not { } remote)
        {
            await local.SaveRenditionAsync(id, name, content, cancellation);
            return;
        }
        await RequireBucket(remote).WriteAsync(GetRenditionName(id, name), content, cancellation);
        // The picture may have been killed or erased meanwhile.
        if (await FindRemoteAsync(id, CancellationToken.None) is null)
            await DeleteRemoteAsync(id, CancellationToken.None);
    }

    public async Task DeleteRenditionsAsync(string id, IReadOnlySet<string> kept, CancellationToken cancellation)
    {
        await local.DeleteRenditionsAsync(id, kept, cancellation);
        if (await FindRemoteAsync(id, cancellation) is { } remote)
            await DeleteRenditionObjectsAsync(RequireBucket(remote), id, kept, cancellation);
    }

    public async Task DeleteAsync(string id, CancellationToken cancellation)
    {
        // The record of a kill must outlast the picture's entry. A move may add another until the local files are gone.
        if (await FindKilledAsync(id, cancellation) is not null)
            await DeleteRemoteAsync(id, cancellation);
        await local.DeleteAsync(id, cancellation);
        await DeleteRemoteAsync(id, cancellation);
    }

    public async Task KillAsync(KilledPicture killed, CancellationToken cancellation)
    {
        await RecordKillAsync(killed, cancellation);
        await DeleteRemoteAsync(killed.Id, cancellation);
    }

    /// <summary>The part of a kill that needs no S3. Afterwards the picture is neither served nor stored.</summary>
    public Task RecordKillAsync(KilledPicture killed, CancellationToken cancellation) =>
        local.KillAsync(killed, cancellation);

    public Task<KilledPicture?> FindKilledAsync(string id, CancellationToken cancellation) =>
        local.FindKilledAsync(id, cancellation);

    public IAsyncEnumerable<KilledPicture> ListKilledAsync(CancellationToken cancellation) =>
        local.ListKilledAsync(cancellation);

    /// <summary>Checks that S3 answers and has the site's pictures, or that the site has none there.</summary>
    /// <exception cref="S3Exception">Pictures cannot be read.</exception>
    public async Task CheckAsync(CancellationToken cancellation)
    {
        var sample = await catalog.ListPageAsync("", null, SampleSize, cancellation);
        if (sample.Count > 0)
            await RequireAnyAsync(sample, cancellation);
        else if (bucket is not null)
            await bucket.ExistsAsync(GetMasterName("none"), cancellation);
    }

    /// <summary>
    /// Keeps a mistyped bucket or prefix from splitting the pictures between two places. A copy of the bucket passes.
    /// </summary>
    /// <exception cref="S3Exception">The pictures were written elsewhere and are not here.</exception>
    public async Task CheckLocationAsync(CancellationToken cancellation)
    {
        var sample = await catalog.ListPageAsync("", null, SampleSize, cancellation);
        if (sample.Any(remote => remote.Location != bucket?.Location))
            await RequireAnyAsync(sample, cancellation);
    }

    /// <summary>Deletes a picture's entry and its objects, also those that an interrupted write left.</summary>
    public async Task DeleteRemoteAsync(string id, CancellationToken cancellation)
    {
        if (bucket is null)
        {
            if (await catalog.FindAsync(id, cancellation) is { } remote)
                RequireBucket(remote);
            return;
        }
        await catalog.RemoveAsync(id, cancellation);
        await bucket.DeleteAsync(GetMasterName(id), cancellation);
        await DeleteRenditionObjectsAsync(bucket, id, new HashSet<string>(), cancellation);
    }

    /// <summary>Call it after each write, because the picture may have been killed meanwhile.</summary>
    public async Task DeleteIfKilledAsync(string id)
    {
        if (await FindKilledAsync(id, CancellationToken.None) is not null)
            await DeleteRemoteAsync(id, CancellationToken.None);
    }

    private static async Task DeleteRenditionObjectsAsync(
        S3Bucket target,
        string id,
        IReadOnlySet<string> kept,
        CancellationToken cancellation
    ) =>
        await Task.WhenAll(
            (await target.ListAsync(GetRenditionName(id, ""), cancellation))
                .Where(entry => !kept.Contains(Path.GetFileName(entry.Name)))
                .Select(entry => target.DeleteAsync(entry.Name, cancellation))
        );

    private async Task<bool> IsLostAsync(string id, CancellationToken cancellation) =>
        await FindRemoteAsync(id, cancellation) is { } remote
        && !await RequireBucket(remote).ExistsAsync(GetMasterName(id), cancellation);

    // A kill counts from its record, even if S3 was down and still has the files.
    private async Task<S3Medium?> FindRemoteAsync(string id, CancellationToken cancellation) =>
        await catalog.FindAsync(id, cancellation) is { IsComplete: true } remote
        && await FindKilledAsync(id, cancellation) is null
            ? remote
            : null;

    private async Task RequireAnyAsync(IReadOnlyList<S3Medium> sample, CancellationToken cancellation)
    {
        foreach (var remote in sample)
            if (await RequireBucket(remote).ExistsAsync(GetMasterName(remote.Id), cancellation))
                return;
        throw DescribeMissing(sample[0]);
    }

    private S3Bucket RequireBucket(S3Medium remote) =>
        bucket
        ?? throw new S3Exception(
            $"This site has pictures in {remote.Location}, but ConnectionStrings__S3 is not set. Set it again.",
            "This site has pictures in S3, but ConnectionStrings__S3 is not set. Set it again."
        );

    private S3Exception DescribeMissing(S3Medium remote) =>
        new(
            $"Picture {remote.Id} was written to {remote.Location}, but is not in {bucket!.Location}. "
                + "Check the bucket, prefix and endpoint of ConnectionStrings__S3.",
            "The bucket lacks this site's pictures. Check the bucket, prefix and endpoint of ConnectionStrings__S3."
        );

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Stored picture {Id} outside S3; broadsheet media move takes it there later. {Reason}"
        )]
        public static partial void StoredLocally(ILogger logger, string id, string reason);
    }
}
