using System.Security.Cryptography;
using System.Text;

namespace Broadsheet.Api.Retries;

/// <summary>
/// Tells whether two requests are the same, and leaves the body for the handler. A body is compared before the handler
/// runs as far as it fits into memory. The rest of a long upload is hashed while the handler reads it.
/// </summary>
internal sealed class RequestFingerprint : IDisposable
{
    private const int MaxBufferedBytes = 16 * 1024 * 1024;

    private readonly SHA256 whole = SHA256.Create();
    private CryptoStream? longBody;

    private RequestFingerprint(string value) => Value = value;

    /// <summary>Hash of the query, the caller's rights and the beginning of the body.</summary>
    public string Value { get; }

    public static async Task<RequestFingerprint> CreateAsync(HttpRequest request, IdempotentCaller caller)
    {
        var reader = request.BodyReader;
        var read = await reader.ReadAtLeastAsync(MaxBufferedBytes, request.HttpContext.RequestAborted);
        var isLong = read.Buffer.Length >= MaxBufferedBytes;
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        hash.AppendData(Encoding.UTF8.GetBytes($"{request.QueryString}\n{caller.Rights}\n"));
        foreach (var segment in isLong ? read.Buffer.Slice(0, MaxBufferedBytes) : read.Buffer)
            hash.AppendData(segment.Span);
        reader.AdvanceTo(read.Buffer.Start);

        var fingerprint = new RequestFingerprint(Convert.ToHexStringLower(hash.GetHashAndReset()));
        request.Body = reader.AsStream(leaveOpen: true);
        if (isLong)
        {
            fingerprint.longBody = new(request.Body, fingerprint.whole, CryptoStreamMode.Read, leaveOpen: true);
            request.Body = fingerprint.longBody;
        }
        return fingerprint;
    }

    /// <summary>Reads a long body to its end, and returns its hash. Null for a short one.</summary>
    public async Task<string?> HashLongBodyAsync(CancellationToken cancellation)
    {
        if (longBody is null)
            return null;
        // A handler that has passed the body on to another service has closed it, which completes the hash.
        if (longBody.CanRead)
            await longBody.CopyToAsync(Stream.Null, cancellation);
        return Convert.ToHexStringLower(whole.Hash!);
    }

    public void Dispose()
    {
        longBody?.Dispose();
        whole.Dispose();
    }
}
