using System.Runtime.CompilerServices;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using MongoDB.Bson;
using MongoDB.Bson.Serialization;
using MongoDB.Driver;
using MongoDB.Driver.GridFS;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Stores pictures in GridFS, by file name. Bucket <c>masters</c> holds the masters with their facts as metadata.
/// Bucket <c>renditions</c> can be left out of backups. A file is visible once it is complete. If two processes write
/// the same file, both copies are equal.
/// </summary>
internal sealed class MongoMediaStore(IMongoDatabase database) : ILocalMediaStore
{
    private const int PageSize = 500;

    private readonly GridFSBucket masters = new(database, new GridFSBucketOptions { BucketName = "masters" });
    private readonly GridFSBucket renditions = new(database, new GridFSBucketOptions { BucketName = "renditions" });

    private readonly IMongoCollection<KilledPicture> killedPictures = database.GetCollection<KilledPicture>(
        "killedPictures"
    );

    // By pages, because a backup downloads each picture meanwhile, and MongoDB closes a cursor after ten idle minutes.
    public IAsyncEnumerable<Medium> ListAsync(CancellationToken cancellation) =>
        BackupPaging
            .ReadPagesAsync<GridFSFileInfo>(last => ListMastersAfterAsync(last?.Filename, cancellation), cancellation)
            .Where(file => file.Metadata is not null)
            .Select(file => BsonSerializer.Deserialize<Medium>(file.Metadata));

    private async Task<IReadOnlyList<GridFSFileInfo>> ListMastersAfterAsync(
        string? name,
        CancellationToken cancellation
    )
    {
        using var files = await masters.FindAsync(
            Builders<GridFSFileInfo>.Filter.Gt(file => file.Filename, name ?? ""),
            new GridFSFindOptions
            {
                Sort = Builders<GridFSFileInfo>.Sort.Ascending(file => file.Filename),
                Limit = PageSize,
            },
            cancellation
        );
        // Two processes may have stored the same picture.
        return [.. (await files.ToListAsync(cancellation)).DistinctBy(file => file.Filename)];
    }

    public async Task<Medium?> FindAsync(string id, CancellationToken cancellation)
    {
        using var files = await masters.FindAsync(
            Builders<GridFSFileInfo>.Filter.Eq(file => file.Filename, id),
            new GridFSFindOptions { Limit = 1 },
            cancellation
        );
        return (await files.FirstOrDefaultAsync(cancellation))?.Metadata is { } metadata
            ? BsonSerializer.Deserialize<Medium>(metadata)
            : null;
    }

    public async Task<Dictionary<string, Medium>> FindAllAsync(
        IReadOnlyList<string> ids,
        CancellationToken cancellation
    )
    {
        var filter = Builders<GridFSFileInfo>.Filter.In(file => file.Filename, ids);
        using var files = await masters.FindAsync(filter, cancellationToken: cancellation);
        return (await files.ToListAsync(cancellation))
            .Where(file => file.Metadata is not null)
            .DistinctBy(file => file.Filename)
            .ToDictionary(file => file.Filename, file => BsonSerializer.Deserialize<Medium>(file.Metadata));
    }

    public async Task<List<string>> FilterKilledAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        var filter = Builders<KilledPicture>.Filter.In(picture => picture.Id, ids);
        return (await killedPictures.Find(filter).ToListAsync(cancellation)).ConvertAll(picture => picture.Id);
    }

    public async Task SaveAsync(Medium medium, byte[] master, CancellationToken cancellation)
    {
        if (
            await FindAsync(medium.Id, cancellation) is not null
            || await FindKilledAsync(medium.Id, cancellation) is not null
        )
            return;
        await masters.UploadFromBytesAsync(
            medium.Id,
            master,
            new GridFSUploadOptions { Metadata = medium.ToBsonDocument() },
            cancellation
        );
        await DeleteIfKilledAsync(medium.Id, cancellation);
    }

    public Task<byte[]?> FindMasterAsync(string id, CancellationToken cancellation) =>
        DownloadAsync(masters, id, cancellation);

    public Task<byte[]?> FindRenditionAsync(string id, string name, CancellationToken cancellation) =>
        DownloadAsync(renditions, $"{id}/{name}", cancellation);

    public async Task SaveRenditionAsync(string id, string name, byte[] content, CancellationToken cancellation)
    {
        await renditions.UploadFromBytesAsync($"{id}/{name}", content, cancellationToken: cancellation);
        await DeleteIfKilledAsync(id, cancellation);
    }

    public async Task<IReadOnlyList<string>> ListRenditionsAsync(string id, CancellationToken cancellation)
    {
        using var files = await renditions.FindAsync(WhereRenditionOf(id), cancellationToken: cancellation);
        return [.. (await files.ToListAsync(cancellation)).Select(file => file.Filename[(id.Length + 1)..]).Distinct()];
    }

    public Task DeleteRenditionsAsync(string id, IReadOnlySet<string> kept, CancellationToken cancellation) =>
        DeleteAsync(
            renditions,
            WhereRenditionOf(id)
                & Builders<GridFSFileInfo>.Filter.Nin(file => file.Filename, kept.Select(name => $"{id}/{name}")),
            cancellation
        );

    public async Task DeleteMovedAsync(string id, CancellationToken cancellation)
    {
        await DeleteAsync(renditions, WhereRenditionOf(id), cancellation);
        await DeleteFilesAsync(id, cancellation);
    }

    public async Task DeleteAsync(string id, CancellationToken cancellation)
    {
        await DeleteFilesAsync(id, cancellation);
        await killedPictures.DeleteOneAsync(picture => picture.Id == id, cancellation);
    }

    public async Task KillAsync(KilledPicture killed, CancellationToken cancellation)
    {
        await killedPictures.ReplaceOneAsync(
            picture => picture.Id == killed.Id,
            killed,
            new ReplaceOptions { IsUpsert = true },
            cancellation
        );
        await DeleteIfKilledAsync(killed.Id, cancellation);
    }

    public async Task<KilledPicture?> FindKilledAsync(string id, CancellationToken cancellation) =>
        await killedPictures.Find(picture => picture.Id == id).SingleOrDefaultAsync(cancellation);

    public async IAsyncEnumerable<KilledPicture> ListKilledAsync(
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        using var pages = await killedPictures
            .Find(_ => true)
            .SortBy(picture => picture.Id)
            .ToCursorAsync(cancellation);
        while (await pages.MoveNextAsync(cancellation))
            foreach (var killed in pages.Current)
                yield return killed;
    }

    // Also after each write: the picture may have been killed meanwhile.
    private async Task DeleteIfKilledAsync(string id, CancellationToken cancellation)
    {
        if (await FindKilledAsync(id, cancellation) is not null)
            await DeleteFilesAsync(id, cancellation);
    }

    private async Task DeleteFilesAsync(string id, CancellationToken cancellation)
    {
        await DeleteAsync(masters, Builders<GridFSFileInfo>.Filter.Eq(file => file.Filename, id), cancellation);
        await DeleteAsync(renditions, WhereRenditionOf(id), cancellation);
    }

    private static FilterDefinition<GridFSFileInfo> WhereRenditionOf(string id) =>
        Builders<GridFSFileInfo>.Filter.Gte(file => file.Filename, id + "/")
        & Builders<GridFSFileInfo>.Filter.Lt(file => file.Filename, id + "0");

    private static async Task DeleteAsync(
        GridFSBucket bucket,
        FilterDefinition<GridFSFileInfo> filter,
        CancellationToken cancellation
    )
    {
        using var files = await bucket.FindAsync(filter, cancellationToken: cancellation);
        foreach (var file in await files.ToListAsync(cancellation))
            try
            {
                await bucket.DeleteAsync(file.Id, cancellation);
            }
            catch (GridFSFileNotFoundException)
            {
                // Another writer of this picture saw the kill too and was faster.
            }
    }

    private static async Task<byte[]?> DownloadAsync(GridFSBucket bucket, string name, CancellationToken cancellation)
    {
        try
        {
            return await bucket.DownloadAsBytesByNameAsync(name, cancellationToken: cancellation);
        }
        catch (GridFSFileNotFoundException)
        {
            return null;
        }
        catch (GridFSChunkException)
        {
            // Either the picture was killed while it was read, or the file is damaged.
            using var files = await bucket.FindAsync(
                Builders<GridFSFileInfo>.Filter.Eq(file => file.Filename, name),
                cancellationToken: cancellation
            );
            if (await files.AnyAsync(cancellation))
                throw;
            return null;
        }
    }
}
