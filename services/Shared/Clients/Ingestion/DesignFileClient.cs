using Broadsheet.Contracts;
using Broadsheet.Site.Design;

namespace Broadsheet.Clients.Ingestion;

/// <summary>Reads the files of themes and fonts from Publication.</summary>
public sealed class DesignFileClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(DesignFileClient), IngestionClient.Unavailable)
{
    public Task<Result<SiteRecord>> ReadAsync(string key, CancellationToken cancellation) =>
        SendAsync<SiteRecord>(new(HttpMethod.Get, SiteDesign.FilesPath + key), cancellation);
}
