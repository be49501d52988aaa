using System.Net;

namespace Broadsheet.Commands;

/// <summary>Repeats a request that the site has not answered, for a command that asks for it.</summary>
internal sealed class RetryHandler(HttpMessageHandler inner) : DelegatingHandler(inner)
{
    private volatile bool hasReachedSite;
    private volatile bool hasSentChange;

    /// <summary>
    /// The pause before each repetition; none by default. The site may have carried out an unanswered request, so set
    /// this only if every request does the same when it arrives twice, and has a body that can be sent twice.
    /// </summary>
    public IReadOnlyList<TimeSpan> Pauses { get; set; } = [];

    /// <summary>Whether any request was sent that may have changed the site.</summary>
    public bool HasSentChange => hasSentChange;

    /// <summary>Whether a status comes from a gateway or a service that got no answer itself.</summary>
    public static bool IsUnanswered(HttpStatusCode status) =>
        status is HttpStatusCode.BadGateway or HttpStatusCode.ServiceUnavailable or HttpStatusCode.GatewayTimeout;

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        if (request.Method != HttpMethod.Get)
            hasSentChange = true;
        foreach (var pause in Pauses)
        {
            if (await TrySendAsync(request, cancellationToken) is { } response)
                return response;
            await Task.Delay(pause, cancellationToken);
        }
        return await base.SendAsync(request, cancellationToken);
    }

    private async Task<HttpResponseMessage?> TrySendAsync(HttpRequestMessage request, CancellationToken cancellation)
    {
        try
        {
            var response = await base.SendAsync(request, cancellation);
            hasReachedSite = true;
            if (!IsUnanswered(response.StatusCode))
                return response;
            response.Dispose();
            return null;
        }
        // Before the first response, the URL is wrong or the site is stopped, and waiting does not help.
        catch (HttpRequestException) when (hasReachedSite)
        {
            return null;
        }
    }
}
