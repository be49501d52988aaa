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
    public Task<string[]> FindEditedAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        AskAllAsync(
            service => client.FindEditedAsync(service, ids, cancellation),
            eraser => eraser.FindEditedAsync(ids, cancellation)
        );

    /// <summary>Finds the old items that any module needs.</summary>
    public Task<string[]> FindKeptAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        AskAllAsync(
            service => expiry.FindKeptAsync(service, ids, cancellation),
            eraser => eraser.FindKeptAsync(ids, cancellation)
        );

    /// <inheritdoc cref="ModuleEraser.ListMediaAsync"/>
    public async Task<string[]> ListMediaAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        [.. await ModuleHost.AskErasersAsync(services, Own, eraser => eraser.ListMediaAsync(ids, cancellation))];

    /// <summary>Deletes the records. Returns those of the media that other unpublished texts use.</summary>
    public Task<string[]> DeleteRecordsAsync(
        IReadOnlyList<string> ids,
        IReadOnlyList<string> media,
        CancellationToken cancellation,
        bool isExpiry = false
    ) =>
        AskAllAsync(
            service => client.EraseAsync(service, new(ids, media) { IsExpiry = isExpiry }, cancellation),
            eraser => eraser.EraseAsync(new(ids, media) { IsExpiry = isExpiry }, cancellation)
        );

    /// <summary>Forgets the files that Storage no longer has.</summary>
    public async Task RemoveDeletedAsync(IReadOnlyList<string> ids, CancellationToken cancellation)
    {
        if (ids.Count == 0)
            return;
        var statuses = await storage.Media.ListStatusesAsync(ids, cancellation).RequireAsync();
        foreach (var deleted in statuses.Where(status => !status.IsStored))
            await RemovePictureAsync(deleted.Id, isDeleted: true, cancellation);
    }

    /// <inheritdoc cref="ModuleEraser.RemovePictureAsync"/>
    public async Task RemovePictureAsync(string id, bool isDeleted, CancellationToken cancellation)
    {
        foreach (var eraser in ModuleHost.CreateErasers(services, Own))
            await eraser.RemovePictureAsync(id, isDeleted, cancellation);
    }

    // Other services come first, so that nothing here is deleted while one of them is down.
    private async Task<string[]> AskAllAsync(
        Func<ModuleManifest, Task<Result<string[]>>> askService,
        Func<ModuleEraser, Task<IEnumerable<string>>> askEraser
    )
    {
        var ids = new HashSet<string>();
        foreach (var service in modules.ListServicesExcept(Own).Where(service => service.ErasurePath is not null))
        {
            var found = await askService(service).OrNullIfUnavailableAsync();
            ids.UnionWith(found ?? throw new OutageException(DescribeOutage(service)));
        }
        return [.. ids.Union(await ModuleHost.AskErasersAsync(services, Own, askEraser))];
    }

    private static Problem DescribeOutage(ModuleManifest service) =>
        new($"The service {service.Name} is not responding, so its drafts cannot be checked. Start it and try again.");
}
