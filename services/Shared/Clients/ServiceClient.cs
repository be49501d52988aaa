using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.AspNetCore.Mvc;
using Polly;

namespace Broadsheet.Clients;

/// <summary>
/// The base of the typed clients. A refusal is returned as a problem, and no answer is an <see
/// cref="OutageException"/>.
/// </summary>
/// <param name="clients">Creates the HTTP client.</param>
/// <param name="time">The clock on which a request times out.</param>
/// <param name="name">Name of the HTTP client, see <see cref="ClientRegistration"/>.</param>
/// <param name="outage">The problem of a service that does not answer.</param>
public abstract class ServiceClient(IHttpClientFactory clients, TimeProvider time, string name, Problem outage)
{
    protected HttpClient CreateClient() => clients.CreateClient(name);

    protected Task<Result<T>> GetAsync<T>(string path, CancellationToken cancellation)
        where T : class => SendAsync<T>(new(HttpMethod.Get, path), cancellation);

    protected Task<Result<T>> PostAsync<T>(string path, object? body, CancellationToken cancellation)
        where T : class => SendAsync<T>(new(HttpMethod.Post, path, body), cancellation);

    /// <summary>Sends a request and reads the response as JSON.</summary>
    protected Task<Result<T>> SendAsync<T>(ServiceRequest request, CancellationToken cancellation)
        where T : class =>
        SendAsync<T>(
            request,
            async response =>
                response.IsSuccessStatusCode
                    ? (await response.Content.ReadFromJsonAsync<T>(JsonDefaults.Options, cancellation))!
                    : await ReadProblemAsync(request, response, cancellation),
            cancellation
        );

    /// <summary>Sends a request whose response has no content. Returns null, or the problem.</summary>
    protected async Task<Problem?> ExecuteAsync(ServiceRequest request, CancellationToken cancellation) =>
        (
            await SendAsync<object>(
                request,
                async response =>
                    response.IsSuccessStatusCode
                        ? Result.Success(new object())
                        : await ReadProblemAsync(request, response, cancellation),
                cancellation
            )
        ).Problem;

    /// <summary>Sends a request, and leaves the response to <paramref name="read"/>, whatever its status.</summary>
    protected async Task<Result<T>> SendAsync<T>(
        ServiceRequest request,
        Func<HttpResponseMessage, Task<Result<T>>> read,
        CancellationToken cancellation
    )
        where T : class
    {
        using var message = new HttpRequestMessage(request.Method, request.Path);
        if (request.Body is { } body)
            message.Content = body as HttpContent ?? JsonContent.Create(body, options: JsonDefaults.Options);
        request.Prepare?.Invoke(message);
        var client = clients.CreateClient(request.ClientName ?? name);
        // HttpClient's own time-out knows only the system's clock.
        using var timeout = new CancellationTokenSource(request.Timeout ?? client.Timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
        client.Timeout = Timeout.InfiniteTimeSpan;
        try
        {
            using var response = await client.SendAsync(message, linked.Token);
            return await read(response);
        }
        catch (Exception exception) when (IsOutage(exception, cancellation))
        {
            throw new OutageException(outage, exception);
        }
    }

    /// <summary>Returns a response as soon as its body begins. The caller disposes it.</summary>
    protected async Task<Result<HttpResponseMessage>> OpenAsync(string path, CancellationToken cancellation)
    {
        try
        {
            var response = await CreateClient().GetAsync(path, HttpCompletionOption.ResponseHeadersRead, cancellation);
            if (response.IsSuccessStatusCode)
                return response;
            using (response)
                return await ReadProblemAsync(new(HttpMethod.Get, path), response, cancellation);
        }
        catch (Exception exception) when (IsOutage(exception, cancellation))
        {
            throw new OutageException(outage, exception);
        }
    }

    protected async Task<Problem> ReadProblemAsync(
        ServiceRequest request,
        HttpResponseMessage response,
        CancellationToken cancellation
    )
    {
        var status = (int)response.StatusCode;
        if (
            status is >= 500 and not StatusCodes.Status507InsufficientStorage
            && !request.ExplainedStatuses.Contains(status)
        )
            throw new OutageException(outage);
        // The server itself rejects a malformed request without a body.
        var problem =
            status == StatusCodes.Status400BadRequest && response.Content.Headers.ContentLength == 0
                ? new()
                : (await response.Content.ReadFromJsonAsync<ProblemDetails>(cancellation))!;
        var read = ProblemFields.Read(problem.Detail ?? response.ReasonPhrase ?? "", status, problem.Extensions) with
        {
            Extensions = problem.Extensions.AsReadOnly(),
            IsErased = response.Headers.Contains(Erasure.Header),
        };
        return status == StatusCodes.Status503ServiceUnavailable ? throw new OutageException(read) : read;
    }

    /// <summary>Sends a request of which only the status matters.</summary>
    protected async Task<int> ProbeAsync(ServiceRequest request, CancellationToken cancellation)
    {
        var answered = await SendAsync(request, response => Task.FromResult(Result.Success(response)), cancellation)
            .RequireAsync();
        return (int)GetStatus(answered);
    }

    /// <summary>The status of a response. A server's error is no answer.</summary>
    protected HttpStatusCode GetStatus(HttpResponseMessage response) =>
        (int)response.StatusCode >= 500 ? throw new OutageException(outage) : response.StatusCode;

    /// <summary>Whether the connection has broken during a download, and not the stream that takes it.</summary>
    protected static bool IsBrokenTransfer(Exception exception, CancellationToken cancellation) =>
        !cancellation.IsCancellationRequested
        && exception
            is (HttpRequestException and not OutageException)
                or HttpIOException
                or OperationCanceledException
                or { InnerException: SocketException };

    // A client that retries ends with exceptions of its own.
    private static bool IsOutage(Exception exception, CancellationToken cancellation) =>
        exception is HttpRequestException and not OutageException
        || exception is IOException or JsonException or ExecutionRejectedException
        || (exception is OperationCanceledException && !cancellation.IsCancellationRequested);
}
