namespace Broadsheet.Admin.Backup;

/// <summary>
/// Keeps the JSON document in which <c>broadsheet restore</c> lists the records that it has brought to this site.
/// </summary>
internal interface IRestoreLogStore
{
    /// <summary>The document, or null if nothing was restored.</summary>
    Task<string?> FindAsync(CancellationToken cancellation);

    Task SetAsync(string json, CancellationToken cancellation);
}
