using System.Net;
using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Ingestion.Intake.Pictures;

/// <summary>
/// Reads and stores pictures at Storage. It does not repeat failed requests, unlike other clients, because the article
/// waits meanwhile and the outbox repeats everything.
/// </summary>
internal sealed class MediaClient(IHttpClientFactory clients)
{
    /// <summary>Name of its HTTP client.</summary>
    public const string Client = "media library";

    /// <summary>The answer to a request with pictures while Storage cannot be reached.</summary>
    public static readonly Problem Unavailable = new(
        "Storage, which keeps pictures, is not answering just now: send the same request again in a few seconds.",
        StatusCodes.Status503ServiceUnavailable
    );

    /// <summary>
    /// The facts about a medium. Status 404: Storage does not have it. Status 410: it was killed. Throws <see
    /// cref="HttpRequestException"/> and the like while Storage cannot be reached.
    /// </summary>
    public async Task<Result<Medium>> FindAsync(string id, CancellationToken cancellation)
    {
        using var response = await clients.CreateClient(Client).GetAsync($"/articles/media/{id}", cancellation);
        if (response.StatusCode == HttpStatusCode.NotFound)
            return new Problem(
                "There is no such medium. POST /api/media takes pictures in and answers with their ids.",
                StatusCodes.Status404NotFound
            );
        if (response.StatusCode == HttpStatusCode.Gone)
            return new Problem(
                "This picture has been taken down. It is not published again.",
                StatusCodes.Status410Gone
            );
        response.EnsureSuccessStatusCode();
        return (await response.Content.ReadFromJsonAsync<Medium>(JsonDefaults.Options, cancellation))!;
    }

    /// <summary>Whether a request failed because Storage cannot be reached.</summary>
    public static bool IsUnavailable(Exception exception, CancellationToken cancellation) =>
        exception is HttpRequestException or TaskCanceledException && !cancellation.IsCancellationRequested;

    /// <summary>
    /// Waits until Storage has the renditions of a lead picture, or until the token is cancelled. A failure is no
    /// error, because a missing rendition is created for its first reader.
    /// </summary>
    public async Task PrepareLeadAsync(string id, CancellationToken deadline)
    {
        try
        {
            using var _ = await clients.CreateClient(Client).PostAsync($"/articles/media/{id}/lead", null, deadline);
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            // The article must not wait any longer.
        }
    }

    /// <summary>Stores a picture. When this returns, it is on disk. A repetition changes nothing.</summary>
    public async Task SaveAsync(NormalizedImage picture, CancellationToken cancellation)
    {
        using var content = new ByteArrayContent(picture.Master);
        using var response = await clients
            .CreateClient(Client)
            .PutAsync(
                $"/articles/media/{picture.Medium.Id}?medium={Uri.EscapeDataString(JsonSerializer.Serialize(picture.Medium, JsonDefaults.Options))}",
                content,
                cancellation
            );
        response.EnsureSuccessStatusCode();
    }
}
