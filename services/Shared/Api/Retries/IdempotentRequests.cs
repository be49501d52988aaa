using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Contracts;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Api.Retries;

/// <summary>
/// Runs a request with an <c>Idempotency-Key</c> once, and answers its repetitions with that response.
/// </summary>
internal sealed class IdempotentRequests(IdempotencyStore store, TimeProvider time)
{
    private const int MaxKeyLength = 255;

    // A record of MongoDB holds 16 MB.
    private const int MaxStoredBytes = 12_000_000;

    private static readonly string[] StoredHeaders = ["Content-Type", "Location", "ETag", UnknownFields.Header];
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);

    // Longer than the lease of a crashed process, and shorter than the time-outs of the gateway and of Admin.
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(18);

    private static readonly Problem BadKey = new Problem(
        $"{Idempotency.Header}: send it once, with 1 to {MaxKeyLength} characters. A random UUID is a good key."
    ).At(Idempotency.Header);

    private static readonly Problem Reused = new Problem(
        $"{Idempotency.Header}: this key was used with another body, query or set of rights. Nothing was changed. "
            + "Use a new key for each new request.",
        StatusCodes.Status422UnprocessableEntity
    )
    {
        Code = "idempotency.reused",
        Field = Idempotency.Header,
    };

    private static readonly Problem Running = new Problem(
        "The first request with this key is still running. Repeat this one in a few seconds.",
        StatusCodes.Status409Conflict
    )
    {
        Code = "idempotency.running",
    };

    private static readonly Problem Interrupted = new Problem(
        "The first request with this key was interrupted, and may have taken effect. Check that, and use a new key "
            + "to send it again.",
        StatusCodes.Status409Conflict
    )
    {
        Code = "idempotency.interrupted",
    };

    private static readonly Problem NotStored = new Problem(
        "The first request with this key has succeeded, and was not repeated. Its response is not stored, because it "
            + "gave a secret or an erasure has followed it.",
        StatusCodes.Status409Conflict
    )
    {
        Code = "idempotency.done",
    };

    public async Task RunAsync(HttpContext context, IdempotentCaller caller, RequestDelegate handler)
    {
        if (context.Request.Headers[Idempotency.Header] is not [{ Length: > 0 and <= MaxKeyLength } key])
        {
            await BadKey.WriteAsync(context);
            return;
        }

        var name = $"{caller.Name}\n{context.Request.Path.Value!.TrimEnd('/').ToLowerInvariant()}\n{key}";
        var id = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(name)));
        using var fingerprint = await RequestFingerprint.CreateAsync(context.Request, caller);
        var problem = await AnswerAsync(context, id, fingerprint, handler);
        if (problem is not null)
            await problem.WriteAsync(context);
    }

    private async Task<Problem?> AnswerAsync(
        HttpContext context,
        string id,
        RequestFingerprint fingerprint,
        RequestDelegate handler
    )
    {
        var isOnce = context.GetEndpoint()!.Metadata.GetMetadata<Idempotency.AtMostOnce>() is not null;
        var started = time.GetTimestamp();
        while (time.GetElapsedTime(started) < MaxWait)
        {
            // Work that cannot be run again is finished also for a client that has gone.
            var cancellation = isOnce ? CancellationToken.None : context.RequestAborted;
            var (record, lease) = await store.ClaimAsync(id, fingerprint.Value, cancellation);
            if (record.Fingerprint != fingerprint.Value)
                return Reused;
            if (record.Status is not null)
                return await ReplayAsync(context, record, fingerprint);
            if (lease is null)
            {
                await Task.Delay(PollInterval, time, context.RequestAborted);
                continue;
            }

            byte[] body;
            await using (lease)
            {
                if (isOnce && record.WasInterrupted)
                    return Interrupted;
                body = await AttemptAsync(context, lease, fingerprint, handler);
            }
            await ResponseBuffer.SendAsync(context, body);
            return null;
        }
        context.Response.Headers.RetryAfter = "5";
        return Running;
    }

    // An exception or a status from 500 leaves the record as it is, so the next attempt knows of the interruption.
    private async Task<byte[]> AttemptAsync(
        HttpContext context,
        RecordLease<IdempotencyRecord> lease,
        RequestFingerprint fingerprint,
        RequestDelegate handler
    )
    {
        var record = lease.Record;
        var aborted = context.RequestAborted;
        context.Features.Set(record);
        context.RequestAborted = lease.Token;
        try
        {
            var body = await ResponseBuffer.CaptureAsync(context, handler);
            // A cancelled handler may have written a part of its response, and left the status at 200.
            lease.Token.ThrowIfCancellationRequested();
            var status = context.Response.StatusCode;
            if (status < StatusCodes.Status300MultipleChoices)
            {
                var bodyHash = await fingerprint.HashLongBodyAsync(lease.Token);
                await store.CompleteAsync(CreateResponse(context, record.Id, body), status, bodyHash);
            }
            else if (IsRefusal(status) && !record.WasInterrupted)
                await store.ForgetAsync(record.Id);
            return body;
        }
        finally
        {
            context.RequestAborted = aborted;
        }
    }

    private static bool IsRefusal(int status) =>
        status is < StatusCodes.Status500InternalServerError or StatusCodes.Status507InsufficientStorage;

    private StoredResponse CreateResponse(HttpContext context, string id, byte[] body)
    {
        var sent = context.Response.Headers;
        var headers = StoredHeaders.Where(sent.ContainsKey).ToDictionary(name => name, name => sent[name].ToString());
        var secret = context.GetEndpoint()!.Metadata.GetMetadata<Idempotency.SecretResponse>();
        if (secret is { Field: null } || body.Length > MaxStoredBytes)
            return new(id, time.Now(), headers, null);

        if (context.Features.Get<Idempotency.ReplayBody>() is { } other)
            return new(id, time.Now(), headers, JsonSerializer.Serialize(other.Value, JsonDefaults.Options));

        var text = Encoding.UTF8.GetString(body);
        if (
            secret is not null
            && body is not []
            && JsonNode.Parse(body) is JsonObject json
            && json.Remove(secret.Field)
        )
            text = json.ToJsonString(JsonDefaults.Options);
        return new(id, time.Now(), headers, text);
    }

    private async Task<Problem?> ReplayAsync(
        HttpContext context,
        IdempotencyRecord record,
        RequestFingerprint fingerprint
    )
    {
        if (await fingerprint.HashLongBodyAsync(context.RequestAborted) != record.BodyHash)
            return Reused;
        var stored = await store.FindResponseAsync(record.Id, context.RequestAborted);
        if (stored?.Body is null)
        {
            context.Response.Headers.Location = stored?.Headers.GetValueOrDefault("Location");
            return NotStored;
        }

        context.Response.StatusCode = record.Status!.Value;
        context.Response.Headers[Idempotency.ReplayHeader] = "true";
        foreach (var (header, value) in stored.Headers)
            context.Response.Headers[header] = value;
        await ResponseBuffer.SendAsync(context, Encoding.UTF8.GetBytes(stored.Body));
        return null;
    }
}
