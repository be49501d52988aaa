using System.Net;
using Broadsheet.Contracts;
using Broadsheet.Hosting;

namespace Broadsheet.Clients.Storage;

/// <summary>Takes and returns the work of a Transcoder. Status 409: the lease is lost.</summary>
public sealed class ConversionClient(IHttpClientFactory clients, TimeProvider time)
    : ServiceClient(clients, time, nameof(ConversionClient), Outage)
{
    private const string Root = "/articles/conversions";

    private static readonly Problem Outage = new(
        "Storage, which keeps recordings, is not responding.",
        StatusCodes.Status503ServiceUnavailable
    );

    // Far more than the largest file needs between two services.
    private static readonly TimeSpan TransferTimeout = TimeSpan.FromHours(1);

    /// <summary>Leases the most urgent recording, or only one that an editor waits for. Status 204: none.</summary>
    public Task<Result<ConversionClaim>> ClaimAsync(bool isUrgentOnly, CancellationToken cancellation) =>
        SendAsync<ConversionClaim>(
            new(HttpMethod.Post, isUrgentOnly ? $"{Root}/claims/urgent" : $"{Root}/claims"),
            async response =>
                response.StatusCode switch
                {
                    HttpStatusCode.OK => (
                        await response.Content.ReadFromJsonAsync<ConversionClaim>(JsonDefaults.Options, cancellation)
                    )!,
                    // During an upgrade, Storage may not have this endpoint yet.
                    HttpStatusCode.NoContent or HttpStatusCode.NotFound => new Problem("No recording waits.", 204),
                    _ => throw new OutageException(Outage),
                },
            cancellation
        );

    public Task<Problem?> RenewAsync(ConversionClaim claim, int percent, CancellationToken cancellation) =>
        ExecuteAsync(new(HttpMethod.Put, $"{GetUrl(claim, "lease")}&percent={percent}"), cancellation);

    /// <summary>Writes the source to a stream. An <see cref="IOException"/> is that stream's own.</summary>
    public async Task<Problem?> DownloadAsync(ConversionClaim claim, Stream target, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(TransferTimeout);
        var request = new ServiceRequest(HttpMethod.Get, GetUrl(claim, "source"));
        try
        {
            using var response = await CreateClient()
                .GetAsync(request.Path, HttpCompletionOption.ResponseHeadersRead, timeout.Token);
            if (!response.IsSuccessStatusCode)
                return await ReadProblemAsync(request, response, timeout.Token);
            await using var content = await response.Content.ReadAsStreamAsync(timeout.Token);
            await content.CopyToAsync(target, timeout.Token);
            return null;
        }
        catch (Exception exception) when (IsBrokenTransfer(exception, cancellation))
        {
            throw new OutageException(Outage, exception);
        }
    }

    /// <summary>Stores a result. Status 422: it is unusable. Status 507: Storage's disk is full.</summary>
    public Task<Problem?> UploadAsync(
        ConversionClaim claim,
        ConversionOutput output,
        Stream content,
        CancellationToken cancellation
    ) =>
        ExecuteAsync(
            new(HttpMethod.Put, GetUrl(claim, $"results/{output}"), new StreamContent(content))
            {
                Timeout = TransferTimeout,
            },
            cancellation
        );

    public Task<Problem?> FinishAsync(
        ConversionClaim claim,
        ConversionOutcome outcome,
        CancellationToken cancellation
    ) => ExecuteAsync(new(HttpMethod.Post, GetUrl(claim, "outcome"), outcome), cancellation);

    private static string GetUrl(ConversionClaim claim, string part) =>
        $"{Root}/{claim.Id}/{part}?holder={claim.Holder}";
}
