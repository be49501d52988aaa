using Broadsheet.Contracts;

namespace Broadsheet.Clients.Ingestion;

/// <summary>The endpoints of the media library. The API detects the format of an upload.</summary>
public sealed class LibraryClient(IngestionClient api)
{
    public Task<Result<MediaListPage>> ListAsync(string words, string? kind, string? filter, string after, int limit) =>
        api.GetAsync<MediaListPage>($"/api/media{words:q}{kind:kind}{filter:filter}{after:after}{limit:limit}");

    public Task<Result<MediaItem>> FindAsync(string id) => api.GetAsync<MediaItem>($"/api/media/{id}");

    public Task<Result<byte[]>> ReadPreviewAsync(string id) => api.GetAsync<byte[]>($"/api/media/{id}/preview");

    public Task<Result<MediaUseReport>> ListUsesAsync(string id) =>
        api.GetAsync<MediaUseReport>($"/api/media/{id}/uses");

    public Task<Result<UploadedPicture>> UploadPictureAsync(HttpContent file, string? name)
    {
        file.Headers.ContentType = new("image/*");
        return api.PostAsync<UploadedPicture>($"/api/media{name:name}", file);
    }

    public Task<Result<Recording>> UploadRecordingAsync(Stream file, string? name, string? upload, bool isDocument) =>
        api.Within(Recording.UploadTimeout)
            .PostAsync<Recording>(
                isDocument
                    ? (ApiUrl)$"/api/media/documents{name:name}{upload:upload}"
                    : (ApiUrl)$"/api/recordings{name:name}{upload:upload}",
                IngestionClient.CreateContent(file, "video/mp4")
            );

    public Task<Problem?> ChangeAsync(string id, MediaChange change, int version) =>
        api.ExecuteAsync(HttpMethod.Patch, $"/api/media/{id}", change.ToPatch(), version);

    public Task<Problem?> KillAsync(string id, string reason) =>
        api.ExecuteAsync(HttpMethod.Post, $"/api/media/{id}/kill", new { reason });

    /// <summary>Status 409: something uses the file.</summary>
    public Task<Problem?> DeleteUnusedAsync(string id) => api.ExecuteAsync(HttpMethod.Delete, $"/api/media/{id}");

    public Task<Problem?> DeleteRecordingAsync(string id) =>
        api.ExecuteAsync(HttpMethod.Delete, $"/api/recordings/{id}");

    public Task<Problem?> RetryConversionAsync(string id) =>
        api.ExecuteAsync(HttpMethod.Post, $"/api/recordings/{id}/conversion");

    public Task<Result<Subtitles>> ReadSubtitlesAsync(byte[] file, string? language) =>
        api.PostAsync<Subtitles>(
            $"/api/subtitles{language:language}",
            IngestionClient.CreateContent(new MemoryStream(file), "application/octet-stream")
        );

    public Task<Result<Subtitles>> ReadEmbeddedSubtitlesAsync(string id, int number) =>
        api.GetAsync<Subtitles>($"/api/recordings/{id}/subtitles/{number}");

    public Task<Problem?> ReconvertAsync(string id, ReconversionOrder order) =>
        api.ExecuteAsync(HttpMethod.Post, $"/api/recordings/{id}/reconversion", order);

    /// <summary>Streams a recording's original to the sender of a request.</summary>
    public Task DownloadOriginalAsync(string id, HttpContext context, Func<Problem, IResult> fail) =>
        api.DownloadAsync(context, $"/api/recordings/{Uri.EscapeDataString(id)}/original", fail);
}
