using Broadsheet.Contracts;

namespace Broadsheet.Storage.Media;

/// <summary>
/// Stores pictures: as files for one process, in MongoDB's GridFS or in S3 for several. Content never changes, so every
/// write can be repeated.
/// </summary>
internal interface IMediaStore
{
    /// <summary>The facts about all media, in the order of their ids.</summary>
    IAsyncEnumerable<Medium> ListAsync(CancellationToken cancellation);

    /// <summary>The facts about a medium, or null if it is not stored.</summary>
    Task<Medium?> FindAsync(string id, CancellationToken cancellation);

    /// <summary>The same for several media, by their ids. A store with a database asks it for all at once.</summary>
    async Task<Dictionary<string, Medium>> FindAllAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        var found = new Dictionary<string, Medium>();
        foreach (var id in ids)
            if (await FindAsync(id, cancellation) is { } medium)
                found[id] = medium;
        return found;
    }

    /// <summary>Stores a medium with its master. Does nothing if it is stored already or was killed.</summary>
    Task SaveAsync(Medium medium, byte[] master, CancellationToken cancellation);

    /// <summary>The master, or null if it is not stored.</summary>
    Task<byte[]?> FindMasterAsync(string id, CancellationToken cancellation);

    /// <summary>A finished rendition, or null if there is none.</summary>
    Task<byte[]?> FindRenditionAsync(string id, string name, CancellationToken cancellation);

    /// <summary>Stores a rendition. Does nothing if the medium was killed.</summary>
    Task SaveRenditionAsync(string id, string name, byte[] content, CancellationToken cancellation);

    /// <summary>Deletes the renditions of a medium, except those with some names.</summary>
    Task DeleteRenditionsAsync(string id, IReadOnlySet<string> kept, CancellationToken cancellation);

    /// <summary>Deletes a medium with all its files and the record of its kill. It can be stored again.</summary>
    Task DeleteAsync(string id, CancellationToken cancellation);

    /// <summary>Deletes a medium with all its files, and keeps it from being stored again.</summary>
    Task KillAsync(KilledPicture killed, CancellationToken cancellation);

    /// <summary>The record of a killed medium, or null.</summary>
    Task<KilledPicture?> FindKilledAsync(string id, CancellationToken cancellation);

    /// <summary>All killed media, in the order of their ids.</summary>
    IAsyncEnumerable<KilledPicture> ListKilledAsync(CancellationToken cancellation);
}
