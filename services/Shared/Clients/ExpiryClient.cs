using Broadsheet.Clients.Storage;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;

namespace Broadsheet.Clients;

/// <summary>Asks Storage and the other services about the old items of sources.</summary>
public sealed class ExpiryClient(IHttpClientFactory clients, TimeProvider time, IConfiguration configuration)
    : ServiceClient(clients, time, nameof(StorageClient), StorageClient.Unreachable)
{
    public Task<Result<ExpiryPage>> ReadPageAsync(ExpiryQuery query, CancellationToken cancellation) =>
        PostAsync<ExpiryPage>(ExpiryQuery.Path, query, cancellation);

    /// <summary>The media of all versions of some articles.</summary>
    public Task<Result<string[]>> ListMediaAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        PostAsync<string[]>(ExpiryQuery.Path + "/media", ids, cancellation);

    /// <summary>Deletes an item and returns its tombstone. Status 409: it has got a reason to stay.</summary>
    public Task<Result<ArticleState>> ExpireAsync(string id, ExpiryOrder order, CancellationToken cancellation) =>
        PostAsync<ArticleState>($"{ExpiryQuery.Path}/{id}", order, cancellation);

    /// <inheritdoc cref="ModuleEraser.FindKeptAsync"/>
    public Task<Result<string[]>> FindKeptAsync(
        ModuleManifest service,
        IReadOnlyList<string> articleIds,
        CancellationToken cancellation
    )
    {
        var url = new Uri(
            configuration.GetServiceAddress(service.Service),
            service.ErasurePath + DraftErasure.KeptPath
        );
        return PostAsync<string[]>(url.AbsoluteUri, articleIds, cancellation);
    }
}
