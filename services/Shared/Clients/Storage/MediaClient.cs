using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Clients.Storage;

/// <summary>
/// Reads and stores pictures at Storage. It does not repeat failed requests, unlike other clients, because the article
/// waits meanwhile and the outbox repeats everything.
/// </summary>
public sealed class MediaClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(StorageClient), Unavailable)
{
    /// <summary>The answer to a request with media while Storage cannot be reached.</summary>
    public static readonly Problem Unavailable = new(
        "Storage, which keeps media, is not answering just now: send the same request again in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    );

    private static readonly TimeSpan ListingLimit = TimeSpan.FromMinutes(30);

    /// <summary>The facts about a medium. Status 404: Storage does not have it. Status 410: it was killed.</summary>
    public Task<Result<Medium>> FindAsync(string id, CancellationToken cancellation) =>
        SendAsync<Medium>(
            new(HttpMethod.Get, $"/articles/media/{id}"),
            async response =>
                response.StatusCode switch
                {
                    HttpStatusCode.OK => (
                        await response.Content.ReadFromJsonAsync<Medium>(JsonDefaults.Options, cancellation)
                    )!,
                    HttpStatusCode.NotFound => new Problem(
                        "There is no such medium. POST /api/media takes pictures in and answers with their ids.",
                        StatusCodes.Status404NotFound
                    ).WithCode("picture.gone"),
                    HttpStatusCode.Gone => new Problem(
                        "This picture has been taken down. It is not published again.",
                        StatusCodes.Status410Gone
                    ).WithCode("picture.gone"),
                    _ => throw new OutageException(Unavailable),
                },
            cancellation
        );

    /// <summary>
    /// Waits until Storage has the renditions of a lead picture, or until the token is cancelled. A failure is no
    /// error, because a missing rendition is created for its first reader.
    /// </summary>
    public async Task PrepareLeadAsync(string id, CancellationToken deadline)
    {
        try
        {
            using var _ = await CreateClient().PostAsync($"/articles/media/{id}/lead", null, deadline);
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            // The article must not wait any longer.
        }
    }

    /// <summary>Stores a picture. When this returns, it is on disk. A repetition changes nothing.</summary>
    /// <exception cref="HttpRequestException">Status 400: the master is rejected. 507: the disk is full.</exception>
    public async Task SaveAsync(Medium medium, byte[] master, CancellationToken cancellation)
    {
        using var content = new ByteArrayContent(master);
        var facts = Uri.EscapeDataString(JsonSerializer.Serialize(medium, JsonDefaults.Options));
        var request = new ServiceRequest(HttpMethod.Put, $"/articles/media/{medium.Id}?medium={facts}", content);
        if (await ExecuteAsync(request, cancellation) is not { } refusal)
            return;
        throw refusal.Status is StatusCodes.Status400BadRequest or StatusCodes.Status507InsufficientStorage
            ? new HttpRequestException(refusal.Detail, null, (HttpStatusCode)refusal.Status)
            : new OutageException(refusal);
    }

    /// <summary>The facts about all pictures.</summary>
    public Task<Result<List<Medium>>> ListAsync(CancellationToken cancellation) =>
        SendAsync<List<Medium>>(new(HttpMethod.Get, "/articles/media") { Timeout = ListingLimit }, cancellation);

    /// <summary>The file at the path of a rendition; null if there is none.</summary>
    public async Task<byte[]?> ReadRenditionAsync(string? path, CancellationToken cancellation)
    {
        var file = await SendAsync<byte[]>(
                new(HttpMethod.Get, path ?? ""),
                async response =>
                    GetStatus(response) == HttpStatusCode.OK
                        ? await response.Content.ReadAsByteArrayAsync(cancellation)
                        : Array.Empty<byte>(),
                cancellation
            )
            .RequireAsync();
        return file is [] ? null : file;
    }

    /// <summary>Stores a video or an audio file. Status 415: it is none. Status 422: it is damaged.</summary>
    /// <remarks>
    /// With the name of a <paramref name="document"/>, the file must be a PDF or office document. A file from an
    /// archive <paramref name="isBacklog"/>, and is converted after new uploads.
    /// </remarks>
    public Task<Result<Recording>> UploadRecordingAsync(
        Stream content,
        CancellationToken cancellation,
        string? document = null,
        bool isBacklog = false
    ) =>
        SendAsync<Recording>(
            new(
                HttpMethod.Post,
                "/articles/recordings"
                    + (document is null ? $"?isBacklog={isBacklog}" : QueryString.Create("document", document).Value),
                new StreamContent(content)
            )
            {
                Timeout = Recording.UploadTimeout,
                ExplainedStatuses = [503],
            },
            cancellation
        );

    /// <summary>Deletes a file. Status 409: an article has it, or had it in an earlier version.</summary>
    public Task<Problem?> DeleteUnusedAsync(string id, CancellationToken cancellation) =>
        ExecuteAsync(new(HttpMethod.Delete, $"/articles/media/{Uri.EscapeDataString(id)}"), cancellation);

    /// <summary>Deletes a recording. Returns null, or why it was not deleted.</summary>
    public Task<Problem?> DeleteRecordingAsync(string id, CancellationToken cancellation) =>
        ExecuteAsync(
            new(HttpMethod.Delete, $"/articles/recordings/{Uri.EscapeDataString(id)}") { ExplainedStatuses = [503] },
            cancellation
        );

    /// <summary>The states of pictures and recordings.</summary>
    public Task<Result<MediumStatus[]>> ListStatusesAsync(IReadOnlyList<string> ids, CancellationToken cancellation) =>
        PostAsync<MediumStatus[]>("/articles/media/statuses", ids, cancellation);

    /// <summary>Queues a recording whose conversion has failed or never ran. Status 409: no Transcoder.</summary>
    public Task<Problem?> RetryConversionAsync(string id, CancellationToken cancellation) =>
        ExecuteAsync(new(HttpMethod.Post, $"/articles/conversions/{Uri.EscapeDataString(id)}/retry"), cancellation);

    /// <summary>Queues some of the recordings that were never prepared.</summary>
    public Task<Result<PreparationStep>> PrepareRecordingsAsync(
        string? after,
        bool allowLoss,
        CancellationToken cancellation
    ) =>
        PostAsync<PreparationStep>(
            $"/articles/conversions/backlog{QueryString.Create("after", after ?? "")}&allowLoss={allowLoss}",
            null,
            cancellation
        );

    public Task<Result<ConversionReport>> ReportConversionsAsync(CancellationToken cancellation) =>
        GetAsync<ConversionReport>("/articles/conversions/report", cancellation);

    public Task<Result<List<HeldRecording>>> ListHeldRecordingsAsync(CancellationToken cancellation) =>
        SendAsync<List<HeldRecording>>(
            new(HttpMethod.Get, "/articles/conversions/held") { Timeout = ListingLimit },
            cancellation
        );

    /// <summary>Converts a recording again. Status 409: it cannot be now. Status 410: its original is gone.</summary>
    public Task<Problem?> ReconvertAsync(string id, ReconversionOrder order, CancellationToken cancellation) =>
        ExecuteAsync(
            new(HttpMethod.Post, $"/articles/conversions/{Uri.EscapeDataString(id)}/repeat", order),
            cancellation
        );

    /// <summary>A recording as it was uploaded. The caller disposes the response.</summary>
    public Task<Result<HttpResponseMessage>> OpenOriginalAsync(string id, CancellationToken cancellation) =>
        OpenAsync($"/articles/recordings/{Uri.EscapeDataString(id)}/original", cancellation);

    public Task<Result<CaptionTrack>> ReadSubtitlesAsync(string id, int number, CancellationToken cancellation) =>
        GetAsync<CaptionTrack>($"/articles/recordings/{Uri.EscapeDataString(id)}/subtitles/{number}", cancellation);

    /// <summary>Offers a recording's file from a backup. Status 422: it is another file.</summary>
    public Task<Result<RecoveryReport>> RecoverAsync(
        string id,
        Stream content,
        bool isDryRun,
        CancellationToken cancellation
    ) =>
        SendAsync<RecoveryReport>(
            new(
                HttpMethod.Post,
                $"/articles/recordings/{Uri.EscapeDataString(id)}/recovery?dryRun={isDryRun}",
                new StreamContent(content)
            )
            {
                Timeout = Recording.UploadTimeout,
                ExplainedStatuses = [503],
            },
            cancellation
        );
}
