using System.Globalization;
using Broadsheet.Api;
using Broadsheet.Fetching;
using Broadsheet.Ingestion.Intake;
using Broadsheet.Ingestion.Sources.WebSub;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Sources.Polling;

/// <summary>
/// Receives deliveries of hubs. The subscription is looked up first, so requests from strangers are refused unread.
/// Deliveries have limits of size, time and number, and need a valid signature.
/// </summary>
internal sealed partial class HubDeliveryHandler(
    HubSubscriber subscriptions,
    ISourceStore sources,
    FeedPoller feed,
    HubDeliveryLimiter limits,
    IOptions<IngestionOptions> options,
    TimeProvider time,
    ILogger<HubDeliveryHandler> logger
)
{
    private readonly FetchOptions fetch = options.Value.Fetch;

    /// <summary>Receives a delivery to the callback address with this token.</summary>
    public async Task<IResult> ReceiveAsync(string token, HttpRequest request)
    {
        var cancellation = request.HttpContext.RequestAborted;
        if (
            await subscriptions.FindByTokenAsync(token, cancellation) is not { } subscription
            || await sources.FindAsync(subscription.Id, cancellation) is not { } source
        )
            return Refusal("There is no such subscription any more.", StatusCodes.Status410Gone);

        using var limit = new CancellationTokenSource(fetch.TimeLimit, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellation);
        try
        {
            using var lease = await limits.AcquireAsync(subscription.Id, either.Token);
            if (!lease.IsAcquired)
            {
                request.HttpContext.Response.Headers.RetryAfter = "10";
                return Refusal(
                    "Too many deliveries are being read: send this one again in ten seconds.",
                    StatusCodes.Status503ServiceUnavailable
                );
            }
            var content = await LimitedBody.ReadAsync(request, fetch.SizeLimit, "No feed is that large.", either.Token);
            if (!content.Ok)
                return content.Problem.ToHttpResult();
            await ProcessContentAsync(content.Value, request, subscription, source, cancellation);
            return TypedResults.Accepted((string?)null);
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested && !cancellation.IsCancellationRequested)
        {
            var seconds = fetch.TimeLimit.TotalSeconds.ToString("0", CultureInfo.InvariantCulture);
            return Refusal(
                $"The delivery was not read whole within {seconds} seconds: send it again.",
                StatusCodes.Status408RequestTimeout
            );
        }
    }

    private static IResult Refusal(string detail, int status) => TypedResults.Problem(detail, statusCode: status);

    // A wrong signature is answered like a right one, so that nobody can try out secrets (section 7).
    private async Task ProcessContentAsync(
        byte[] content,
        HttpRequest request,
        Subscription subscription,
        FeedSource source,
        CancellationToken cancellation
    )
    {
        if (
            !await subscriptions.VerifySignatureAsync(
                subscription,
                content,
                request.Headers["X-Hub-Signature"],
                cancellation
            )
        )
        {
            Log.Unsigned(logger, source.Name);
        }
        else if (!source.Paused)
        {
            var ingested = await feed.ProcessDeliveryAsync(source, content, request.ContentType, cancellation);
            await subscriptions.RecordDeliveryAsync(
                source.Id,
                ingested.Ok ? null : ingested.Problem.Detail,
                cancellation
            );
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "A delivery for {Name} was dropped because its signature is wrong"
        )]
        public static partial void Unsigned(ILogger logger, string name);
    }
}
