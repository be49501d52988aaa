using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Clients.Storage;

/// <summary>Passes the parts of large files to Storage, and reads the whole files back.</summary>
public sealed class UploadClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(StorageClient), Outage)
{
    private static readonly Problem Outage = new(
        "Storage, which keeps uploads, is not responding. Continue the upload in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    );

    public Task<Result<Upload>> BeginAsync(long size, CancellationToken cancellation) =>
        SendAsync<Upload>(Create(HttpMethod.Post, $"/articles/uploads{size:size}"), cancellation);

    public Task<Result<Upload>> FindAsync(string id, CancellationToken cancellation) =>
        SendAsync<Upload>(Create(HttpMethod.Get, $"/articles/uploads/{id}"), cancellation);

    /// <summary>Adds a part. Status 409: the upload continues at another offset.</summary>
    public Task<Result<Upload>> AppendAsync(string id, long offset, Stream part, CancellationToken cancellation) =>
        SendAsync<Upload>(
            Create(HttpMethod.Patch, $"/articles/uploads/{id}{offset:offset}") with
            {
                Body = new StreamContent(part),
                Timeout = Recording.UploadTimeout,
            },
            cancellation
        );

    public Task<Problem?> DeleteAsync(string id, CancellationToken cancellation) =>
        ExecuteAsync(
            Create(HttpMethod.Delete, $"/articles/uploads/{id}") with
            {
                Timeout = Recording.UploadTimeout,
            },
            cancellation
        );

    /// <summary>Makes a recording of a complete upload. It is rejected as a whole file would be.</summary>
    public Task<Result<Recording>> SaveRecordingAsync(string id, string? document, CancellationToken cancellation) =>
        SendAsync<Recording>(
            Create(HttpMethod.Post, $"/articles/uploads/{id}/recording{document:document}") with
            {
                Timeout = Recording.UploadTimeout,
            },
            cancellation
        );

    /// <summary>Writes the first bytes of a complete upload to a stream. Returns null, or the problem.</summary>
    public async Task<Problem?> CopyAsync(string id, long length, Stream target, CancellationToken cancellation)
    {
        var request = Create(HttpMethod.Get, $"/articles/uploads/{id}/content");
        using var message = new HttpRequestMessage(request.Method, request.Path);
        message.Headers.Range = new(0, length - 1);
        try
        {
            using var response = await CreateClient()
                .SendAsync(message, HttpCompletionOption.ResponseHeadersRead, cancellation);
            if (!response.IsSuccessStatusCode)
                return await ReadProblemAsync(request, response, cancellation);
            await response.Content.CopyToAsync(target, cancellation);
            return null;
        }
        catch (Exception exception) when (IsBrokenTransfer(exception, cancellation))
        {
            throw new OutageException(Outage, exception);
        }
    }

    private static ServiceRequest Create(HttpMethod method, ApiUrl url) =>
        new(method, url.ToString()) { ExplainedStatuses = [503] };
}
