using Broadsheet.Contracts;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Clients.Storage;

/// <summary>Reads articles and files from Storage for the site's export.</summary>
public sealed class SiteExportClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(SiteExportClient), StorageClient.Unreachable)
{
    /// <summary>Registers the client.</summary>
    public static void AddTo(IHostApplicationBuilder builder) =>
        builder.AddClient<SiteExportClient>("storage", TimeSpan.FromSeconds(25));

    public Task<Result<ExportedArticlePage>> ReadArticlesAsync(string? after, CancellationToken cancellation)
    {
        var query = after is null ? QueryString.Empty : QueryString.Create("after", after);
        return GetAsync<ExportedArticlePage>(ExportedArticlePage.Path + query, cancellation);
    }

    /// <summary>
    /// Opens a picture, recording or document. The response's <c>Content-Location</c> is its path on the site, and the
    /// caller disposes it. Status 404 or 410: there is no such file.
    /// </summary>
    public Task<Result<HttpResponseMessage>> OpenFileAsync(string id, CancellationToken cancellation) =>
        OpenAsync($"/articles/media/{id}/file", cancellation);

    /// <summary>Opens the automatic poster of a video, like <see cref="OpenFileAsync"/>.</summary>
    public Task<Result<HttpResponseMessage>> OpenPosterAsync(string id, CancellationToken cancellation) =>
        OpenAsync($"/articles/media/{id}/poster", cancellation);
}
