using System.Net;
using System.Net.Http.Headers;
using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Microsoft.AspNetCore.Http;
using OpenTelemetry;

namespace Broadsheet.Fetching;

/// <summary>
/// Fetches documents from foreign servers over http(s), within limits of time, size and redirects. Only public networks
/// are reached: the address is checked at every connection, so after each redirect too.
/// </summary>
public sealed class Fetcher(IHttpClientFactory clients, FetchOptions options, TimeProvider time)
{
    internal const int MaxHeadersKiB = 64;

    private const int MaxRedirects = 10;

    /// <summary>Fetches a feed if it has changed since the given validators.</summary>
    public Task<Result<FetchResponse>> GetAsync(
        Uri address,
        string? etag,
        string? lastModified,
        CancellationToken cancellation
    ) => GetAsync(address, FeedProfile, etag, lastModified, cancellation);

    /// <summary>Limits of a feed.</summary>
    public FetchProfile FeedProfile =>
        new("feed", options.SizeLimit, null) { ClosesConnection = true, TakesIncomplete = true };

    /// <summary>Limits of a web page.</summary>
    public FetchProfile PageProfile => new("page", options.SizeLimit, "text/html, application/xhtml+xml, */*;q=0.5");

    /// <summary>Fetches a document. The problem has the status 504 if the time limit has passed.</summary>
    public Task<Result<FetchResponse>> GetAsync(Uri address, FetchProfile profile, CancellationToken cancellation) =>
        GetAsync(address, profile, null, null, cancellation);

    /// <summary>Fetches a document if it has changed since the given validators.</summary>
    public Task<Result<FetchResponse>> GetAsync(
        Uri address,
        FetchProfile profile,
        string? etag,
        string? lastModified,
        CancellationToken cancellation
    ) =>
        RunAsync(
            address,
            profile,
            limited => FollowRedirectsAsync(address, profile, etag, lastModified, limited),
            cancellation
        );

    /// <summary>Sends DELETE to an http(s) URL. No redirect is followed, and the body is not read.</summary>
    public Task<Result<FetchResponse>> DeleteAsync(Uri address, FetchProfile profile, CancellationToken cancellation) =>
        RunAsync(address, profile, limited => SendDeleteAsync(address, profile, limited), cancellation);

    private async Task<Result<FetchResponse>> SendDeleteAsync(
        Uri address,
        FetchProfile profile,
        CancellationToken cancellation
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Delete, address);
        if (profile.Credentials?.HeaderFor(address) is var (name, value))
            request.Headers.TryAddWithoutValidation(name, value);
        var client = clients.CreateClient(nameof(Fetcher));
        using var response = await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellation);
        return response.IsSuccessStatusCode
            ? CreateResponse(response, address, [], isIncomplete: false)
            : DescribeRefusal(response, address, profile);
    }

    private async Task<Result<FetchResponse>> RunAsync(
        Uri address,
        FetchProfile profile,
        Func<CancellationToken, Task<Result<FetchResponse>>> send,
        CancellationToken cancellation
    )
    {
        using var untraced = profile.HasSecretAddress ? SuppressInstrumentationScope.Begin() : null;
        using var timeout = new CancellationTokenSource(options.TimeLimit, time);
        using var timeoutOrCancellation = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            return await send(timeoutOrCancellation.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return new Problem(
                $"{address.Host} did not finish its response within {options.TimeLimit.TotalSeconds:0} seconds. "
                    + "Check that the URL opens in a browser.",
                StatusCodes.Status504GatewayTimeout
            )
            {
                IsUnreachable = true,
            }.WithCode("fetch.failed", ("host", address.Host));
        }
        catch (Exception exception) when (FindInner<RefusedAddressException>(exception) is { } refused)
        {
            return new Problem(refused.Message);
        }
        catch (HttpRequestException exception)
            when (exception.HttpRequestError is HttpRequestError.ConfigurationLimitExceeded)
        {
            return new Problem(
                $"{address.Host} sends more headers than the {MaxHeadersKiB} KiB that are read. "
                    + "Check what the URL serves."
            ).WithCode("fetch.failed", ("host", address.Host));
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException or InvalidDataException)
        {
            var reason = RequestFailure.Describe(exception);
            return new Problem($"{address.Host} could not be read: {reason}. Check that the URL opens in a browser.")
            {
                IsUnreachable = true,
            }.WithCode("fetch.unreachable", ("host", address.Host), ("reason", reason));
        }
    }

    private async Task<Result<FetchResponse>> FollowRedirectsAsync(
        Uri address,
        FetchProfile profile,
        string? etag,
        string? lastModified,
        CancellationToken cancellation
    )
    {
        var client = clients.CreateClient(nameof(Fetcher));
        var credentials = profile.Credentials;
        var validatorsFrom = profile.ValidatorsFrom ?? address;
        Uri? movedTo = null;
        var isPermanent = true;
        // Some servers redirect to the same address again until their cookie comes back. None outlives this fetch.
        var cookies = new CookieContainer();
        for (var redirects = 0; redirects <= MaxRedirects; redirects++)
        {
            if (address.Scheme is not ("http" or "https") || address.UserInfo.Length > 0)
                return new Problem(
                    $"{address.Scheme}: URLs, and URLs with a user name, are not fetched. "
                        + "Give an http or https URL."
                ).WithCode("url");
            using var request = CreateRequest(address, profile, cookies);
            if (credentials?.HeaderFor(address) is var (name, value))
                request.Headers.TryAddWithoutValidation(name, value);
            else
                // A redirect has left the origin. Later redirects may lead back, but a foreign server chose them.
                credentials = null;
            if (address == validatorsFrom)
                AddValidators(request, etag, lastModified);
            using var response = await client.SendAsync(
                request,
                HttpCompletionOption.ResponseHeadersRead,
                cancellation
            );
            AddCookies(cookies, address, response);
            if (response.StatusCode == HttpStatusCode.NotModified)
                return CreateUnchangedResponse(response, address, etag, lastModified) with { MovedTo = movedTo };
            if (IsRedirect(response.StatusCode) && response.Headers.Location is { } location)
            {
                address = new Uri(address, location);
                isPermanent &= response.StatusCode is HttpStatusCode.Moved or HttpStatusCode.PermanentRedirect;
                movedTo = isPermanent ? address : movedTo;
                continue;
            }
            // A proxy that changes a document on its way says 203 (RFC 9110 section 15.3.4).
            if (response.StatusCode is not (HttpStatusCode.OK or HttpStatusCode.NonAuthoritativeInformation))
                return DescribeRefusal(response, address, profile);
            if (profile.SkipsBody)
                return CreateResponse(response, address, [], isIncomplete: false) with
                {
                    Length = response.Content.Headers.ContentLength,
                };
            if (await ReadContentAsync(response, profile, cancellation) is not var (content, isIncomplete))
                return DescribeExcess(address, profile);
            if (PageRedirect.Find(response, content, address) is not { } target)
                return CreateResponse(response, address, content, isIncomplete) with { MovedTo = movedTo };
            address = target;
            isPermanent = false;
        }
        return new Problem(
            $"{address.Host} redirects more than {MaxRedirects} times. Give the URL at which the redirects end."
        ).WithCode("fetch.failed", ("host", address.Host));
    }

    private static HttpRequestMessage CreateRequest(Uri address, FetchProfile profile, CookieContainer cookies)
    {
        var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.ConnectionClose = profile.ClosesConnection;
        if (profile.Accept is not null)
            request.Headers.TryAddWithoutValidation("Accept", profile.Accept);
        if (cookies.GetCookieHeader(address) is { Length: > 0 } cookie)
            request.Headers.TryAddWithoutValidation("Cookie", cookie);
        return request;
    }

    private static void AddValidators(HttpRequestMessage request, string? etag, string? lastModified)
    {
        if (etag is not null)
            request.Headers.TryAddWithoutValidation("If-None-Match", etag);
        if (lastModified is not null)
            request.Headers.TryAddWithoutValidation("If-Modified-Since", lastModified);
    }

    private static bool IsRedirect(HttpStatusCode status) =>
        status
            is HttpStatusCode.Ambiguous
                or HttpStatusCode.Moved
                or HttpStatusCode.Found
                or HttpStatusCode.SeeOther
                or HttpStatusCode.TemporaryRedirect
                or HttpStatusCode.PermanentRedirect;

    // A 304 may renew the validators (RFC 9111 section 4.3.4).
    private static FetchResponse CreateUnchangedResponse(
        HttpResponseMessage response,
        Uri address,
        string? etag,
        string? lastModified
    ) =>
        new(
            true,
            [],
            null,
            GetHeader(response.Headers, "ETag") ?? etag,
            GetHeader(response.Content.Headers, "Last-Modified") ?? lastModified,
            address
        )
        {
            Headers = response.Headers,
        };

    private static FetchResponse CreateResponse(
        HttpResponseMessage response,
        Uri address,
        byte[] content,
        bool isIncomplete
    ) =>
        new(
            false,
            content,
            // As it stands: one that is malformed may still name the encoding.
            GetHeader(response.Content.Headers, "Content-Type"),
            isIncomplete ? null : GetHeader(response.Headers, "ETag"),
            isIncomplete ? null : GetHeader(response.Content.Headers, "Last-Modified"),
            address
        )
        {
            IsIncomplete = isIncomplete,
            Headers = response.Headers,
        };

    private static Problem DescribeExcess(Uri address, FetchProfile profile) =>
        new Problem(
            $"{address.Host} sends more than {profile.MaxBytes / (1024 * 1024)} MiB. "
                + $"No {profile.Name} is that large; check what the URL serves."
        )
        {
            IsTooLarge = true,
        }.WithCode("fetch.failed", ("host", address.Host));

    private Problem DescribeRefusal(HttpResponseMessage response, Uri address, FetchProfile profile) =>
        new Problem(
            $"{address.Host} returns {(int)response.StatusCode} ({response.ReasonPhrase}). "
                + DescribeRemedy(response.StatusCode, profile)
        )
        {
            RemoteStatus = (int)response.StatusCode,
            RetryAfter = response.Headers.RetryAfter is { } retryAfter
                ? retryAfter.Delta ?? retryAfter.Date - time.GetUtcNow()
                : null,
        }.WithCode("fetch.refused", ("host", address.Host), ("status", (int)response.StatusCode));

    private static string DescribeRemedy(HttpStatusCode status, FetchProfile profile) =>
        status switch
        {
            HttpStatusCode.Unauthorized when profile.Credentials?.Credentials.Token is not null =>
                "It asks for a valid API key or token; set the one that its owner gave you.",
            HttpStatusCode.Unauthorized or HttpStatusCode.ProxyAuthenticationRequired =>
                $"It asks for a user name and a password; set those that its owner gave you for this {profile.Name}.",
            HttpStatusCode.Forbidden or HttpStatusCode.UnavailableForLegalReasons =>
                $"It refuses this site; ask its owner to let programs read the {profile.Name}.",
            HttpStatusCode.TooManyRequests => "It asks for a pause.",
            >= HttpStatusCode.InternalServerError => "Its server has a fault.",
            _ => $"Check whether the {profile.Name} has moved to another URL.",
        };

    // Null if the body is larger than the limit.
    private static async Task<(byte[] Content, bool IsIncomplete)?> ReadContentAsync(
        HttpResponseMessage response,
        FetchProfile profile,
        CancellationToken cancellation
    )
    {
        await using var stream = await ContentDecoder.DecodeAsync(response.Content, cancellation);
        using var content = new MemoryStream();
        var buffer = new byte[64 * 1024];
        try
        {
            while (await stream.ReadAsync(buffer, cancellation) is var count and > 0)
            {
                if (content.Length + count > profile.MaxBytes)
                    return null;
                content.Write(buffer, 0, count);
            }
        }
        catch (HttpIOException exception)
            when (exception.HttpRequestError == HttpRequestError.ResponseEnded
                && profile.TakesIncomplete
                && content.Length > 0
            )
        {
            return (content.ToArray(), true);
        }
        catch (InvalidOperationException exception)
        {
            // The decoder of Brotli throws this for invalid data.
            throw new InvalidDataException("The content is not compressed as its header says.", exception);
        }
        return (content.ToArray(), false);
    }

    private static void AddCookies(CookieContainer cookies, Uri address, HttpResponseMessage response)
    {
        if (!response.Headers.TryGetValues("Set-Cookie", out var values))
            return;
        foreach (var value in values)
            try
            {
                cookies.SetCookies(address, value);
            }
            catch (CookieException)
            {
                // It is malformed, or for another domain; browsers ignore it too.
            }
    }

    private static string? GetHeader(HttpHeaders headers, string name) =>
        headers.NonValidated.TryGetValues(name, out var values) ? values.ToString() : null;

    private static T? FindInner<T>(Exception? exception)
        where T : Exception
    {
        while (exception is not (null or T))
            exception = exception.InnerException;
        return exception as T;
    }
}
