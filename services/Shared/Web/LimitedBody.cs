using System.Buffers;
using Broadsheet.Contracts;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Web;

/// <summary>Reads request bodies within limits, with an error message for each kind of fault.</summary>
public static class LimitedBody
{
    private const int PageSize = 32 * 1024;

    /// <summary>
    /// Reads the body as bytes, at most <paramref name="limit"/> of them. <paramref name="advice"/> tells the sender of
    /// a larger one what to do. Reads until <paramref name="cancellation"/>, by default until the sender disconnects.
    /// </summary>
    public static async Task<Result<byte[]>> ReadAsync(
        HttpRequest request,
        int limit,
        string advice,
        CancellationToken cancellation = default
    )
    {
        var tooLarge = new Problem(
            $"The body is larger than {limit / 1_000_000} MB. {advice}",
            StatusCodes.Status413PayloadTooLarge
        ).WithCode("tooLarge", ("megabytes", limit / 1_000_000));
        if (request.ContentLength > limit)
            return tooLarge;
        // Compressed bodies are refused: a small one can unpack to a huge one, and no client needs them.
        if (
            request.Headers.ContentEncoding is [{ Length: > 0 } encoding, ..]
            && !encoding.Equals("identity", StringComparison.OrdinalIgnoreCase)
        )
            return new Problem(
                $"Content-Encoding {(encoding.Length > 20 ? encoding[..19] + "…" : encoding)} is not supported. "
                    + "Send the body uncompressed.",
                StatusCodes.Status415UnsupportedMediaType
            );
        byte[]? content;
        try
        {
            var readCancellation = cancellation.CanBeCanceled ? cancellation : request.HttpContext.RequestAborted;
            content = await ReadAllAsync(request, limit, readCancellation);
        }
        catch (Exception exception) when (GetAbortStatus(exception) is { } status)
        {
            return status == StatusCodes.Status413PayloadTooLarge
                ? tooLarge
                : new Problem("The body ended before it was complete. Send it again.", status).WithCode("incomplete");
        }
        return content is null ? tooLarge
            : content.Length > 0 ? content
            : new Problem("The body is empty. See /api/openapi.json for what to send.").WithCode("emptyFile");
    }

    /// <summary>
    /// The HTTP status for an exception that means that the body ended early, was too large for the server or came too
    /// slowly. Null for other exceptions.
    /// </summary>
    public static int? GetAbortStatus(Exception exception) =>
        exception switch
        {
            BadHttpRequestException badRequest => badRequest.StatusCode,
            ConnectionResetException => StatusCodes.Status400BadRequest,
            _ => null,
        };

    // Null if the body is larger than the limit. Uses pooled pages, so that a slow upload holds only as much memory as
    // it has sent.
    private static async Task<byte[]?> ReadAllAsync(HttpRequest request, int limit, CancellationToken cancellation)
    {
        var (pages, length) = (new List<byte[]>(), 0);
        try
        {
            while (true)
            {
                if (length == pages.Count * PageSize)
                    pages.Add(ArrayPool<byte>.Shared.Rent(PageSize));
                var count = await request.Body.ReadAsync(
                    pages[^1].AsMemory((length % PageSize)..PageSize),
                    cancellation
                );
                if (count == 0)
                    break;
                if ((length += count) > limit)
                    return null;
            }
            var content = new byte[length];
            for (var offset = 0; offset < length; offset += PageSize)
                pages[offset / PageSize].AsSpan(0, Math.Min(PageSize, length - offset)).CopyTo(content.AsSpan(offset));
            return content;
        }
        finally
        {
            pages.ForEach(page => ArrayPool<byte>.Shared.Return(page));
        }
    }
}
