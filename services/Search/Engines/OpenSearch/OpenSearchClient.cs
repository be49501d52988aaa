using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Microsoft.Extensions.Options;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Sends requests to a node of OpenSearch, and goes on to the next node when one fails. Every failure is an <see
/// cref="EngineUnavailableException"/>, also a response that only some shards contributed to.
/// </summary>
internal sealed class OpenSearchClient(OpenSearchAddress address, IOptions<SearchOptions> options) : IDisposable
{
    /// <summary>The reason for a request that OpenSearch wants repeated later.</summary>
    public const string Overloaded = "OpenSearch is overloaded, or its disk is full.";

    private const string Incomplete = "The index in OpenSearch, or a shard of it, is unavailable.";

    // The error of cluster.routing.allocation.awareness.balance has no type of its own.
    private const string ZoneRule = "multiple of total awareness attributes";

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan LastPause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan WriteTimeout = TimeSpan.FromSeconds(30);

    private readonly HttpClient http = CreateHttpClient(options.Value.OpenSearchCaFile);
    private volatile int currentHost;

    /// <summary>The nodes and aliases.</summary>
    public OpenSearchAddress Address => address;

    /// <summary>Sends a query, or a GET without a body.</summary>
    public Task<JsonNode> ReadAsync(string path, JsonNode? body, CancellationToken cancellation) =>
        RepeatAsync(
            () =>
                SendAsync(
                    body is null ? HttpMethod.Get : HttpMethod.Post,
                    path,
                    ToBytes(body),
                    ReadTimeout,
                    null,
                    cancellation
                ),
            cancellation
        );

    /// <summary>Sends a change. An error of the type <paramref name="expected"/> is returned, not thrown.</summary>
    public Task<JsonNode> WriteAsync(
        HttpMethod method,
        string path,
        byte[]? body,
        string? expected,
        CancellationToken cancellation
    ) => SendAsync(method, path, body, WriteTimeout, expected, cancellation);

    /// <summary>Reads documents as they were last written, visible or not. A missing one is null.</summary>
    /// <param name="fields">The fields of the source to read, with commas.</param>
    /// <param name="ids">The alias and id of each document.</param>
    /// <param name="cancellation">Ends the wait.</param>
    public async Task<JsonNode?[]> GetAsync(
        string fields,
        IEnumerable<(string Alias, string Id)> ids,
        CancellationToken cancellation
    )
    {
        var wanted = new JsonArray([.. ids.Select(id => new JsonObject { ["_index"] = id.Alias, ["_id"] = id.Id })]);
        if (wanted.Count == 0)
            return [];
        var body = ToBytes(new JsonObject { ["docs"] = wanted });
        return await RepeatAsync(
            async () =>
                (await SendAsync(HttpMethod.Post, $"_mget?_source={fields}", body, ReadTimeout, null, cancellation))[
                    "docs"
                ]!
                    .AsArray()
                    .Select(document =>
                        document!["error"] is { } error
                            ? throw new EngineUnavailableException(Incomplete, Describe(error))
                        : (bool)document["found"]! ? document
                        : null
                    )
                    .ToArray(),
            cancellation
        );
    }

    /// <summary>Serialises a request.</summary>
    public static byte[]? ToBytes(JsonNode? body) =>
        body is null ? null : JsonSerializer.SerializeToUtf8Bytes(body, JsonDefaults.Options);

    /// <summary>The type and reason of an error in a response.</summary>
    public static string Describe(JsonNode? error) =>
        error is JsonObject ? $"{error["type"]}: {error["reason"]} {error["caused_by"]?["reason"]}".Trim() : $"{error}";

    /// <inheritdoc />
    public void Dispose() => http.Dispose();

    // When a rebuild replaces the index, a node closes the old shards a moment before it moves the alias.
    private static async Task<T> RepeatAsync<T>(Func<Task<T>> read, CancellationToken cancellation)
    {
        for (var pause = FirstPause; ; pause *= 2)
        {
            try
            {
                return await read();
            }
            catch (EngineUnavailableException exception) when (exception.Message == Incomplete && pause <= LastPause)
            {
                await Task.Delay(pause, cancellation);
            }
        }
    }

    private async Task<JsonNode> SendAsync(
        HttpMethod method,
        string path,
        byte[]? body,
        TimeSpan timeout,
        string? expected,
        CancellationToken cancellation
    )
    {
        var first = currentHost;
        for (var attempt = 1; ; attempt++)
        {
            var host = address.Hosts[(first + attempt - 1) % address.Hosts.Count];
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
            limit.CancelAfter(timeout);
            using var request = new HttpRequestMessage(method, new Uri(host, path));
            request.Headers.Authorization = address.Authorization;
            if (body is not null)
                request.Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } };
            EngineUnavailableException failure;
            try
            {
                using var response = await http.SendAsync(request, limit.Token);
                var json = Parse(await response.Content.ReadAsByteArrayAsync(limit.Token));
                if (FindFailure(response.StatusCode, json, expected) is not { } found)
                    return json!;
                failure = found;
                // Other nodes would give the same answer.
                if (response.StatusCode < HttpStatusCode.InternalServerError)
                    throw failure;
            }
            catch (Exception exception)
                when (exception is HttpRequestException or OperationCanceledException
                    && !cancellation.IsCancellationRequested
                )
            {
                failure = new(
                    exception is HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError }
                        ? "TLS to OpenSearch fails. Check its certificate and Search__OpenSearchCaFile."
                        : "OpenSearch does not answer.",
                    $"{host.Authority}: {exception.GetBaseException().Message}"
                );
            }
            currentHost = (first + attempt) % address.Hosts.Count;
            if (attempt == address.Hosts.Count)
                throw failure;
        }
    }

    private static EngineUnavailableException? FindFailure(HttpStatusCode status, JsonObject? json, string? expected)
    {
        if (json is not null && status < HttpStatusCode.Ambiguous)
            return (bool?)json["timed_out"] == true || (int?)json["_shards"]?["failed"] > 0
                ? new(Incomplete, Describe(json["_shards"]?["failures"]?[0]?["reason"]))
                : null;
        var error = json?["error"];
        var type = (string?)(error as JsonObject)?["type"];
        if (type is not null && type == expected)
            return null;
        if (
            error?.ToJsonString() is { } text
            && (
                text.Contains("\"too_many_clauses\"", StringComparison.Ordinal)
                || text.Contains("\"too_many_nested_clauses\"", StringComparison.Ordinal)
            )
        )
            throw new QueryTooLargeException();
        return new(
            status switch
            {
                HttpStatusCode.Unauthorized =>
                    "OpenSearch rejects the user and password of ConnectionStrings__OpenSearch.",
                HttpStatusCode.Forbidden => "OpenSearch forbids the request. Check the user's role and index blocks.",
                HttpStatusCode.TooManyRequests => Overloaded,
                HttpStatusCode.BadRequest when Describe(error).Contains(ZoneRule, StringComparison.Ordinal) =>
                    "OpenSearch needs a copy of the index in each zone. "
                        + "Set Search__OpenSearchReplicas to the number of zones minus one.",
                HttpStatusCode.NotFound or >= HttpStatusCode.InternalServerError when type is not null => Incomplete,
                _ => $"OpenSearch answers with status {(int)status} ({type ?? "not a response of OpenSearch"}).",
            },
            Describe(error)
        );
    }

    // A proxy may answer with a page of its own.
    private static JsonObject? Parse(byte[] body)
    {
        try
        {
            return JsonNode.Parse(body) as JsonObject;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static HttpClient CreateHttpClient(string? caFile)
    {
        var handler = new SocketsHttpHandler
        {
            ConnectTimeout = TimeSpan.FromSeconds(3),
            // The name of a service may move to other addresses.
            PooledConnectionLifetime = TimeSpan.FromMinutes(2),
            AllowAutoRedirect = false,
            UseCookies = false,
            UseProxy = false,
        };
        if (!string.IsNullOrEmpty(caFile))
            handler.SslOptions.CertificateChainPolicy = ReadAuthorities(caFile);
        return new HttpClient(handler) { Timeout = Timeout.InfiniteTimeSpan };
    }

    private static X509ChainPolicy ReadAuthorities(string file)
    {
        var policy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
        };
        try
        {
            policy.CustomTrustStore.ImportFromPemFile(file);
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new StartException($"Search__OpenSearchCaFile cannot be read: {exception.Message}");
        }
        return policy.CustomTrustStore.Count > 0
            ? policy
            : throw new StartException($"Search__OpenSearchCaFile is “{file}”: it has no certificate in PEM format.");
    }
}
