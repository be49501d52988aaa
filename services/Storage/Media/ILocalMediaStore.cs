namespace Broadsheet.Storage.Media;

/// <summary>The store that a site has without S3: files, or GridFS.</summary>
internal interface ILocalMediaStore : IMediaStore
{
    /// <summary>Whether a medium is stored together with its master.</summary>
    async Task<bool> IsCompleteAsync(string id, CancellationToken cancellation) =>
        await FindAsync(id, cancellation) is not null;

    /// <summary>Returns those of some ids whose medium was killed.</summary>
    async Task<List<string>> FilterKilledAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        var killed = new List<string>();
        foreach (var id in ids)
            if (await FindKilledAsync(id, cancellation) is not null)
                killed.Add(id);
        return killed;
    }

    /// <summary>The names of the finished renditions of a medium.</summary>
    Task<IReadOnlyList<string>> ListRenditionsAsync(string id, CancellationToken cancellation);

    /// <summary>
    /// Deletes the files of a medium that is now in S3, and never the record of its kill. The medium is listed until
    /// its other files are gone, so the next move finishes an interrupted deletion.
    /// </summary>
    Task DeleteMovedAsync(string id, CancellationToken cancellation);
}
