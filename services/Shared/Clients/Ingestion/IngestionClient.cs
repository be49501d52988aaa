using System.Globalization;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site.Terms;
using Microsoft.AspNetCore.Mvc;

namespace Broadsheet.Clients.Ingestion;

/// <summary>
/// Calls the public API of Ingestion's program with the rights of one person or key. A method with a version is
/// rejected with status 412 if the resource has another one; version 0 matches any. No answer is an <see
/// cref="OutageException"/>, and so is an outage that the API reports, such as that of Storage.
/// </summary>
public sealed class IngestionClient(
    IHttpClientFactory clients,
    TimeProvider time,
    ServiceForwarder forwarder,
    ClientIdentity identity,
    TimeSpan? timeout = null
) : ServiceClient(clients, time, nameof(IngestionClient), Unavailable)
{
    public static readonly Problem Unavailable = new(
        "Ingestion is not responding.",
        StatusCodes.Status503ServiceUnavailable
    );

    private const long LargeBodyBytes = 256 * 1024;

    // Until the headers have come. Below the 30 s for which the gateway waits, so that the person gets our explanation.
    private static readonly TimeSpan OpsTimeout = TimeSpan.FromSeconds(28);

    private readonly IHttpClientFactory factory = clients;
    private readonly TimeProvider clock = time;

    public ArticlesClient Articles => new(this);

    public LivePostsClient Posts => new(this);

    public LibraryClient Library => new(this);

    public FrontsClient Fronts => new(this);

    public SettingsClient Settings => new(this);

    public StaticPagesClient Pages => new(this);

    public RedirectsClient Redirects => new(this);

    public SponsorsClient Sponsors => new(this);

    public SocialClient Social => new(this);

    public ImportsClient Imports => new(this);

    public UploadsClient Uploads => new(this);

    public OperationsClient Operations => new(this);

    public TermsClient Terms(TermKind kind) => new(this, kind);

    /// <summary>A client with another time limit.</summary>
    public IngestionClient Within(TimeSpan limit) => new(factory, clock, forwarder, identity, limit);

    /// <summary>Forwards a request to a page below <c>/ops</c>. False if Ingestion does not answer.</summary>
    /// <param name="context">The request.</param>
    /// <param name="page">The rest of the path.</param>
    /// <param name="language">The language of the page.</param>
    /// <param name="intercept">See <see cref="ForwardedRequest.Intercept"/>.</param>
    public Task<bool> TryForwardOpsAsync(
        HttpContext context,
        PathString page,
        string language,
        Func<HttpResponseMessage, Task<IResult?>> intercept
    ) =>
        forwarder.TryForwardAsync(
            context,
            new(nameof(IngestionClient), new PathString("/ops").Add(page).Add(context.Request.QueryString))
            {
                Timeout = OpsTimeout,
                Intercept = intercept,
                Prepare = request =>
                {
                    identity.Authorize(request);
                    request.Headers.AcceptLanguage.ParseAdd(language);
                    // The rejection of a large body is lost if the body is already on its way.
                    request.Headers.ExpectContinue = context.Request.ContentLength > LargeBodyBytes;
                },
            }
        );

    /// <summary>Streams a file to the sender of a request, or responds with <paramref name="fail"/>.</summary>
    internal async Task DownloadAsync(HttpContext context, string path, Func<Problem, IResult> fail)
    {
        var failure = fail(identity.Explain(Unavailable));
        var request = new ForwardedRequest(nameof(IngestionClient), path)
        {
            Prepare = identity.Authorize,
            Intercept = response => Task.FromResult(response.IsSuccessStatusCode ? null : failure),
        };
        if (!await forwarder.TryForwardAsync(context, request))
            await failure.ExecuteAsync(context);
    }

    internal static StreamContent CreateContent(Stream file, string type) =>
        new(file) { Headers = { ContentType = new(type) } };

    internal Task<Result<T>> GetAsync<T>(ApiUrl url)
        where T : class => SendAsync<T>(HttpMethod.Get, url);

    internal Task<Result<T>> PostAsync<T>(ApiUrl url, object? body = null, int version = 0)
        where T : class => SendAsync<T>(HttpMethod.Post, url, body, version);

    internal async Task<Problem?> ExecuteAsync(HttpMethod method, ApiUrl url, object? body = null, int version = 0) =>
        (await SendAsync<object>(method, url, body, version)).Problem;

    /// <summary>Sends a request and reads its JSON or its bytes. An empty response counts as an empty object.</summary>
    internal async Task<Result<T>> SendAsync<T>(HttpMethod method, ApiUrl url, object? body = null, int version = 0)
        where T : class
    {
        var request = new ServiceRequest(method, url.ToString(), body)
        {
            Timeout = timeout,
            Prepare = message =>
            {
                identity.Authorize(message);
                if (version > 0)
                    message.Headers.IfMatch.Add(new($"\"{version.ToString(CultureInfo.InvariantCulture)}\""));
            },
        };
        try
        {
            var result = await SendAsync(request, ReadAsync<T>, identity.Cancellation);
            return result.Ok ? result : identity.Explain(result.Problem);
        }
        catch (OutageException outage)
        {
            throw new OutageException(identity.Explain(outage.Problem), outage.InnerException);
        }
    }

    /// <summary>The outage that a response shows by lacking a part.</summary>
    internal OutageException CreateOutage() => new(identity.Explain(Unavailable));

    // The API explains its own outages, such as that of Storage.
    private async Task<Result<T>> ReadAsync<T>(HttpResponseMessage response)
        where T : class
    {
        var content = await response.Content.ReadAsByteArrayAsync(identity.Cancellation);
        if (response.IsSuccessStatusCode && typeof(T) == typeof(byte[]))
            return (T)(object)content;
        var json = content is [] ? "{}"u8 : content;
        if (response.IsSuccessStatusCode)
            return JsonSerializer.Deserialize<T>(json, JsonDefaults.Options)!;
        var problem = JsonSerializer.Deserialize<ProblemDetails>(json, JsonDefaults.Options);
        var status = (int)response.StatusCode;
        var detail = problem?.Detail ?? identity.Explain(Unavailable).Detail;
        var read = ProblemFields.Read(detail, status, problem?.Extensions);
        return status is >= 500 and not StatusCodes.Status507InsufficientStorage
            ? throw new OutageException(read)
            : read;
    }
}
