using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Clients;

/// <summary>
/// Has every module delete its records of articles that no tombstone replaces. It runs before Storage erases the
/// articles, so that an interrupted erasure still shows as unfinished.
/// </summary>
public sealed class ErasureCleanup(
    ModuleCatalog modules,
    ModuleClient client,
    ExpiryClient expiry,
    StorageClient storage,
    IServiceProvider services
)
{
    private const string Own = ServiceOptions.IngestionName;

    /// <summary>Finds the articles for which a draft or an item in review has unpublished edits.</summary>
    public Task<Result<string[]>> FindEditedAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        AskAllAsync(
            service => client.FindEditedAsync(service, ids, cancellation),
            eraser => eraser.FindEditedAsync(ids, cancellation)
        );

    /// <summary>Finds the old items that any module needs. Fails if a service does not answer.</summary>
    public Task<Result<string[]>> FindKeptAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        AskAllAsync(
            service => expiry.FindKeptAsync(service, ids, cancellation),
            eraser => eraser.FindKeptAsync(ids, cancellation)
        );

    /// <inheritdoc cref="ModuleEraser.ListMediaAsync"/>
    public async Task<string[]> ListMediaAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        [.. await ModuleHost.AskErasersAsync(services, Own, eraser => eraser.ListMediaAsync(ids, cancellation))];

    /// <summary>Deletes the records. Returns those of the media that other unpublished texts use.</summary>
    public Task<Result<string[]>> DeleteRecordsAsync(
        IReadOnlyList<string> ids,
        IReadOnlyList<string> media,
        CancellationToken cancellation,
        bool isExpiry = false
    ) =>
        AskAllAsync(
            service => client.EraseAsync(service, new(ids, media) { IsExpiry = isExpiry }, cancellation),
            eraser => eraser.EraseAsync(new(ids, media) { IsExpiry = isExpiry }, cancellation)
        );

    /// <summary>Forgets the files that Storage no longer has. Returns a problem if it does not tell.</summary>
    public async Task<Problem?> RemoveDeletedAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        if (ids.Count == 0)
            return null;
        var statuses = await storage.Media.ListStatusesAsync(ids, cancellation);
        foreach (var deleted in statuses.Value?.Where(status => !status.IsStored) ?? [])
            await RemovePictureAsync(deleted.Id, isDeleted: true, cancellation);
        return statuses.Problem;
    }

    /// <inheritdoc cref="ModuleEraser.RemovePictureAsync"/>
    public async Task RemovePictureAsync(string id, bool isDeleted, CancellationToken cancellation)
    {
        foreach (var eraser in ModuleHost.CreateErasers(services, Own))
            await eraser.RemovePictureAsync(id, isDeleted, cancellation);
    }

    // Other services come first, so that nothing here is deleted while one of them is down.
    private async Task<Result<string[]>> AskAllAsync(
        Func<ModuleManifest, Task<Result<string[]>>> askService,
        Func<ModuleEraser, Task<IEnumerable<string>>> askEraser
    )
    {
        var ids = new HashSet<string>();
        foreach (var service in modules.ListServicesExcept(Own).Where(service => service.ErasurePath is not null))
        {
            if ((await askService(service)).Value is not { } found)
                return new Problem(
                    $"The service {service.Name} is not responding, so its drafts cannot be checked. "
                        + "Start it and try again.",
                    StatusCodes.Status503ServiceUnavailable
                );
            ids.UnionWith(found);
        }
        return ids.Union(await ModuleHost.AskErasersAsync(services, Own, askEraser)).ToArray();
    }
}
