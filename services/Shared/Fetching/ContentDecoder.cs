using System.IO.Compression;
using Broadsheet.Hosting;

namespace Broadsheet.Fetching;

/// <summary>
/// Undoes the codings of a response's body (RFC 9110 section 8.4), of which there may be several. Servers also name
/// codings that they did not apply, so the first bytes decide.
/// </summary>
public static class ContentDecoder
{
    /// <summary>Value of the header <c>Accept-Encoding</c>.</summary>
    public const string AcceptedCodings = "gzip, deflate, br";

    // Each coding may make a body a thousand times larger.
    private const int MaxCodings = 3;

    /// <summary>
    /// The decoded body. Reading it throws <see cref="InvalidDataException"/> if the data are damaged.
    /// </summary>
    public static async Task<Stream> DecodeAsync(HttpContent content, CancellationToken cancellation)
    {
        var stream = await content.ReadAsStreamAsync(cancellation);
        var codings = content.Headers.ContentEncoding.Select(coding => coding.Trim().ToLowerInvariant()).ToList();
        // Files that lie compressed on a server are often sent without a word about it.
        if (codings.Count == 0)
            return await DecodeGzipAsync(stream, cancellation);
        if (codings.Count > MaxCodings)
            throw new InvalidDataException($"The content is compressed {codings.Count} times.");
        // They are listed in the order in which they were applied.
        foreach (var coding in codings.AsEnumerable().Reverse())
            stream = coding switch
            {
                "" or "identity" or "none" or "utf-8" => stream,
                "gzip" or "x-gzip" => await DecodeGzipAsync(stream, cancellation),
                "deflate" => await DecodeDeflateAsync(stream, cancellation),
                "br" => await DecodeBrotliAsync(stream, cancellation),
                _ => throw new InvalidDataException($"The coding {coding} of the content is not supported."),
            };
        return stream;
    }

    private static async Task<Stream> DecodeGzipAsync(Stream stream, CancellationToken cancellation)
    {
        var (start, whole) = await PeekAsync(stream, cancellation);
        return start is [0x1F, 0x8B] ? new GZipStream(whole, CompressionMode.Decompress) : whole;
    }

    // "deflate" means the zlib format, but many servers send the bare data.
    private static async Task<Stream> DecodeDeflateAsync(Stream stream, CancellationToken cancellation)
    {
        var (start, whole) = await PeekAsync(stream, cancellation);
        return IsMarkup(start) ? whole
            : start is [var method, var flags] && (method & 0x0F) == 8 && (method * 256 + flags) % 31 == 0
                ? new ZLibStream(whole, CompressionMode.Decompress)
            : new DeflateStream(whole, CompressionMode.Decompress);
    }

    private static async Task<Stream> DecodeBrotliAsync(Stream stream, CancellationToken cancellation)
    {
        var (start, whole) = await PeekAsync(stream, cancellation);
        return IsMarkup(start) ? whole : new BrotliStream(whole, CompressionMode.Decompress);
    }

    // Text that was never compressed: "<?", "<r", "<!" and the like, or a byte order mark.
    private static bool IsMarkup(byte[] start) =>
        start is [(byte)'<', (byte)'?' or (byte)'!' or (>= (byte)'A' and <= (byte)'z')] or [0xEF, 0xBB];

    private static async Task<(byte[] Start, Stream Whole)> PeekAsync(Stream stream, CancellationToken cancellation)
    {
        var start = new byte[2];
        var count = await stream.ReadAtLeastAsync(start, start.Length, throwOnEndOfStream: false, cancellation);
        return (start[..count], new PrefixedStream(start[..count], stream));
    }

    // Gives back the bytes that were looked at, then the rest.
    private sealed class PrefixedStream(byte[] prefix, Stream rest) : ForwardOnlyStream
    {
        private int position;

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            var count = Math.Min(buffer.Length, prefix.Length - position);
            if (count <= 0)
                return await rest.ReadAsync(buffer, cancellationToken);
            prefix.AsSpan(position, count).CopyTo(buffer.Span);
            position += count;
            return count;
        }

        public override int Read(byte[] buffer, int offset, int count)
        {
            var length = Math.Min(count, prefix.Length - position);
            if (length <= 0)
                return rest.Read(buffer, offset, count);
            prefix.AsSpan(position, length).CopyTo(buffer.AsSpan(offset));
            position += length;
            return length;
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing)
                rest.Dispose();
            base.Dispose(disposing);
        }
    }
}
