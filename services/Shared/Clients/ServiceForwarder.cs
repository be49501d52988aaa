using System.Net.Http.Headers;
using Yarp.ReverseProxy.Forwarder;

namespace Broadsheet.Clients;

/// <summary>
/// Streams a request to an internal endpoint of another service, and its response back. Of the sender's headers only
/// those that describe the content are passed on, because internal endpoints trust the others.
/// </summary>
public sealed class ServiceForwarder(IHttpForwarder forwarder, IHttpClientFactory clients) : IDisposable
{
    // A backup may pause for minutes. The gateway closes connections that are idle.
    private static readonly ForwarderRequestConfig Config = new() { ActivityTimeout = Timeout.InfiniteTimeSpan };

    private readonly HttpMessageInvoker invoker = new(ClientRegistration.CreateHandler(followsRedirects: false));

    /// <summary>
    /// Forwards the request. False if the service did not answer; the caller must then write the response. A response
    /// that breaks off also breaks the connection, so that half of it cannot pass for the whole.
    /// </summary>
    public async Task<bool> TryForwardAsync(HttpContext context, ForwardedRequest request)
    {
        var client = clients.CreateClient(request.ClientName);
        var target = client.BaseAddress is { } service ? new Uri(service, request.Target) : new Uri(request.Target);
        using var timeout = new CancellationTokenSource(request.Timeout ?? client.Timeout);
        var transformer = new Transformer(request, target, client.DefaultRequestHeaders, timeout);
        var error = await forwarder.SendAsync(
            context,
            target.GetLeftPart(UriPartial.Authority),
            invoker,
            Config,
            transformer,
            timeout.Token
        );
        if (context.Response.HasStarted || context.RequestAborted.IsCancellationRequested)
            return true;
        if (error is ForwarderError.None && transformer.Substitute is { } substitute)
        {
            context.Response.StatusCode = StatusCodes.Status200OK;
            await substitute.ExecuteAsync(context);
        }
        if (error is ForwarderError.None or ForwarderError.RequestBodyClient)
            return true;
        context.Response.Clear();
        return false;
    }

    public void Dispose() => invoker.Dispose();

    private sealed class Transformer(
        ForwardedRequest request,
        Uri target,
        HttpRequestHeaders ownHeaders,
        CancellationTokenSource timeout
    ) : HttpTransformer
    {
        private static readonly string[] ResponseHeaders =
        [
            "Content-Type",
            "Content-Disposition",
            "ETag",
            "Link",
            "As-Of",
        ];

        public IResult? Substitute { get; private set; }

        public override async ValueTask TransformRequestAsync(
            HttpContext context,
            HttpRequestMessage sent,
            string prefix,
            CancellationToken cancellation
        )
        {
            // Only YARP may create the content, and it does so for an empty form only while it copies the headers.
            await base.TransformRequestAsync(context, sent, prefix, cancellation);
            sent.Headers.Clear();
            sent.Content?.Headers.Clear();
            sent.RequestUri = target;
            foreach (var (name, values) in ownHeaders)
                sent.Headers.TryAddWithoutValidation(name, values);
            if (context.Request.Headers.Accept is [{ } accept, ..])
                sent.Headers.TryAddWithoutValidation("Accept", accept);
            sent.Content?.Headers.ContentLength = context.Request.ContentLength;
            if (context.Request.ContentType is { } type)
                sent.Content?.Headers.TryAddWithoutValidation("Content-Type", type);
            request.Prepare?.Invoke(sent);
        }

        public override async ValueTask<bool> TransformResponseAsync(
            HttpContext context,
            HttpResponseMessage? response,
            CancellationToken cancellation
        )
        {
            if (response is null)
                return false;
            timeout.CancelAfter(Timeout.InfiniteTimeSpan);
            if (request.Intercept is { } intercept && (Substitute = await intercept(response)) is not null)
                return false;
            foreach (var (name, values) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
                if (ResponseHeaders.Contains(name, StringComparer.OrdinalIgnoreCase))
                    context.Response.Headers[name] = values.ToArray();
            return true;
        }
    }
}
