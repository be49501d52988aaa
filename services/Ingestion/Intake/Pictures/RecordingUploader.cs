using System.Net;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Ingestion.Intake.Pictures;

/// <summary>Streams video and audio files to Storage, and deletes them there.</summary>
internal sealed class RecordingUploader(IHttpClientFactory clients)
{
    private static readonly Problem Unavailable = new(
        "Storage, which keeps recordings, is not answering just now: send the same request again in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    );

    /// <summary>Stores an MP4, WebM or MP3 file. Status 415: it is none. Status 422: it is damaged.</summary>
    public async Task<Result<Recording>> UploadAsync(Stream content, CancellationToken cancellation)
    {
        using var client = clients.CreateClient(MediaClient.Client);
        client.Timeout = Recording.UploadTimeout;
        try
        {
            using var body = new StreamContent(content);
            using var response = await client.PostAsync("/articles/recordings", body, cancellation);
            return response.IsSuccessStatusCode
                ? (await response.Content.ReadFromJsonAsync<Recording>(JsonDefaults.Options, cancellation))!
                : await ReadProblemAsync(response, cancellation);
        }
        catch (Exception exception) when (MediaClient.IsUnavailable(exception, cancellation))
        {
            return Unavailable;
        }
    }

    /// <summary>Deletes a recording. Returns null, or why it was not deleted.</summary>
    public async Task<Problem?> DeleteAsync(string id, CancellationToken cancellation)
    {
        using var client = clients.CreateClient(MediaClient.Client);
        try
        {
            using var response = await client.DeleteAsync(
                $"/articles/recordings/{Uri.EscapeDataString(id)}",
                cancellation
            );
            return response.IsSuccessStatusCode ? null : await ReadProblemAsync(response, cancellation);
        }
        catch (Exception exception) when (MediaClient.IsUnavailable(exception, cancellation))
        {
            return Unavailable;
        }
    }

    private static async Task<Problem> ReadProblemAsync(HttpResponseMessage response, CancellationToken cancellation) =>
        response.StatusCode != HttpStatusCode.InternalServerError
        && response.Content.Headers.ContentType?.MediaType == "application/problem+json"
        && await response.Content.ReadFromJsonAsync<ProblemDetails>(cancellation) is { Detail: { } detail }
            ? new(detail, (int)response.StatusCode)
            : Unavailable;
}
