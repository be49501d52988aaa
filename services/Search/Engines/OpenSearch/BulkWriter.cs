using System.Text.Json.Nodes;
using Broadsheet.Hosting.Backup;
using Broadsheet.Hosting.Jobs;

namespace Broadsheet.Search.Engines.OpenSearch;

/// <summary>
/// Sends writes in bulk requests. Few run at a time, and those that OpenSearch rejects as too many (429) are repeated
/// after a pause. Callers wait meanwhile, so their events stay in the queue.
/// </summary>
internal sealed class BulkWriter(OpenSearchClient client, TimeProvider time) : IDisposable
{
    // Hosted clusters accept 10 MB in a request.
    private const int MaxBytes = 5_000_000;
    private const int MaxRequests = 4;
    private const int MaxAttempts = 7;
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);

    private readonly SemaphoreSlim slots = new(MaxRequests);

    /// <summary>Writes one document, and returns whether its condition held.</summary>
    public async Task<bool> WriteAsync(string alias, BulkOperation operation, CancellationToken cancellation)
    {
        var result = (await WriteAsync(alias, [operation], cancellation))[0];
        return result.Rejection is { } rejection ? throw rejection : result.IsWritten;
    }

    /// <summary>Writes documents, and returns their results in their order.</summary>
    public async Task<BulkResult[]> WriteAsync(
        string alias,
        IReadOnlyList<BulkOperation> operations,
        CancellationToken cancellation
    )
    {
        var results = new BulkResult[operations.Count];
        var waiting = Enumerable.Range(0, operations.Count).ToList();
        await slots.WaitAsync(cancellation);
        try
        {
            for (var rejections = 0; waiting.Count > 0; )
            {
                using var body = new MemoryStream();
                var sent = new List<int>();
                foreach (var place in waiting.TakeWhile(_ => body.Length < MaxBytes))
                {
                    Append(body, operations[place]);
                    sent.Add(place);
                }
                var items = await SendAsync(alias, body.ToArray(), cancellation);
                var repeated = new List<int>();
                foreach (var (at, place) in sent.Index())
                    if (items is not null && ReadResult(items[at]![operations[place].Action]!) is { } result)
                        results[place] = result;
                    else
                        repeated.Add(place);
                waiting = [.. repeated, .. waiting.Skip(sent.Count)];
                if (repeated.Count == 0)
                    continue;
                if (++rejections == MaxAttempts)
                    throw new EngineUnavailableException(OpenSearchClient.Overloaded);
                await Task.Delay(Backoff.GetPause(rejections, FirstPause, TimeSpan.FromMinutes(1)), time, cancellation);
            }
            return results;
        }
        finally
        {
            slots.Release();
        }
    }

    /// <inheritdoc />
    public void Dispose() => slots.Dispose();

    // Null if the whole request is to be repeated.
    private async Task<JsonNode?> SendAsync(string alias, byte[] body, CancellationToken cancellation)
    {
        try
        {
            // Without require_alias, a write would create a deleted index again, with a guessed mapping.
            var path = $"{alias}/_bulk?require_alias=true&timeout=10s&filter_path=error,items.*.status,items.*.error";
            return (await client.WriteAsync(HttpMethod.Post, path, body, null, cancellation))["items"]!;
        }
        catch (EngineUnavailableException exception) when (exception.Message == OpenSearchClient.Overloaded)
        {
            return null;
        }
    }

    // Null if the write is to be repeated.
    private static BulkResult? ReadResult(JsonNode item) =>
        ((int)item["status"]!, item["error"]) switch
        {
            (_, null) => new(true),
            (409, _) => new(false),
            (429, _) => null,
            (400, var error) => new(false, new InvalidDataException(OpenSearchClient.Describe(error))),
            (var status, var error) => throw new EngineUnavailableException(
                $"OpenSearch answers a write with status {status} ({error["type"]}).",
                OpenSearchClient.Describe(error)
            ),
        };

    private static void Append(MemoryStream body, BulkOperation operation)
    {
        body.Write(OpenSearchClient.ToBytes(new JsonObject { [operation.Action] = operation.Target.DeepClone() }));
        body.WriteByte((byte)'\n');
        if (operation.Source is null)
            return;
        body.Write(operation.Source);
        body.WriteByte((byte)'\n');
    }
}
