using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints that take a large file in parts.</summary>
public sealed class UploadsClient(IngestionClient api)
{
    public Task<Result<Upload>> BeginAsync(long size) => api.PostAsync<Upload>($"/api/uploads{size:size}");

    public Task<Result<Upload>> FindAsync(string id) => api.GetAsync<Upload>($"/api/uploads/{id}");

    public Task<Result<Upload>> AppendAsync(string id, long offset, Stream part) =>
        api.Within(Recording.UploadTimeout)
            .SendAsync<Upload>(HttpMethod.Patch, $"/api/uploads/{id}{offset:offset}", new StreamContent(part));
}
