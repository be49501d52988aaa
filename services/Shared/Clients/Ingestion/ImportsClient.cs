using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints that import an archive from WordPress or Ghost.</summary>
public sealed class ImportsClient(IngestionClient api)
{
    // The gateway ends an upload that stalls.
    private static readonly TimeSpan UploadTimeout = TimeSpan.FromHours(12);

    public Task<Result<ArchiveImportList>> ListAsync() => api.GetAsync<ArchiveImportList>($"/api/imports");

    public Task<Result<ArchiveImport>> FindAsync(string id) => api.GetAsync<ArchiveImport>($"/api/imports/{id}");

    /// <summary>Uploads an export for a dry run, or names one that was uploaded in parts.</summary>
    public Task<Result<ArchiveImport>> UploadAsync(
        Stream file,
        string? name,
        string? siteUrl,
        string? harmless,
        string? routes,
        string? upload,
        string? restrictTo,
        string? comments,
        bool hasPaidPosts
    ) =>
        api.Within(UploadTimeout)
            .PostAsync<ArchiveImport>(
                $"/api/imports?dryRun=true{name:name}{siteUrl:siteUrl}{harmless:harmless}{routes:routes}"
                    + $"{upload:upload}{restrictTo:restrictTo}{comments:comments}{hasPaidPosts:paidPosts}",
                new StreamContent(file)
            );

    public Task<Result<ArchiveImport>> StartAsync(string id, bool downloadsMedia) =>
        api.PostAsync<ArchiveImport>($"/api/imports/{id}/start{downloadsMedia:download}");

    public Task<Result<ArchiveImport>> RetryAsync(string id) =>
        api.PostAsync<ArchiveImport>($"/api/imports/{id}/retry");

    public Task<Result<ArchiveImport>> AllowAsync(string id, string names) =>
        api.PostAsync<ArchiveImport>($"/api/imports/{id}/harmless{names:names}");

    public Task<Result<ArchiveImport>> CancelAsync(string id) =>
        api.PostAsync<ArchiveImport>($"/api/imports/{id}/cancel");

    public Task<Result<ImportNotePage>> ListNotesAsync(string id, string? kind, string? after) =>
        api.GetAsync<ImportNotePage>($"/api/imports/{id}/report{kind:kind}{after:after}");

    public Task<Result<ImportFilePage>> ListFilesAsync(string id, string? after) =>
        api.GetAsync<ImportFilePage>($"/api/imports/{id}/media{after:after}");

    public Task<Result<ImportFile>> UploadFileAsync(string id, string file, Stream content, long? length) =>
        api.Within(UploadTimeout)
            .SendAsync<ImportFile>(
                HttpMethod.Put,
                $"/api/imports/{id}/media/{file}",
                new StreamContent(content) { Headers = { ContentLength = length } }
            );
}
