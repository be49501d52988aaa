using System.Globalization;
using System.Text;
using Broadsheet.Gateway.Responses;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// The complete response for a page as bytes: status line, headers and body, built once. Only date and age are filled
/// in for each request. The headers have the same order as Kestrel's, so that both paths give the same response.
/// </summary>
internal sealed class PrebuiltResponse
{
    /// <summary>
    /// Maximum size of the body in bytes: as much as one system call sends. The fast path does not pay for larger
    /// pages.
    /// </summary>
    public const int MaxBodyBytes = 64 * 1024;

    // Kestrel writes these first and in this order. Its other known headers follow, then the unknown ones in the order
    // in which they were set.
    private static readonly string[] HeaderOrder =
    [
        "Content-Length",
        "Content-Type",
        "Date",
        "Accept-Ranges",
        "Access-Control-Allow-Origin",
        "Access-Control-Expose-Headers",
        "Age",
        "Cache-Control",
        "Content-Encoding",
        "Content-Language",
        "ETag",
        "Last-Modified",
        "Location",
        "Retry-After",
        "Vary",
    ];

    private readonly byte[] beforeDate;
    private readonly byte[] beforeAge;
    private readonly byte[] afterAge;

    private PrebuiltResponse(
        int status,
        string reason,
        IEnumerable<KeyValuePair<string, StringValues>> headers,
        ReadOnlyMemory<byte> body
    )
    {
        Body = body;
        var sorted = headers
            .OrderBy(header =>
                Array.IndexOf(HeaderOrder, header.Key) is >= 0 and var place ? place : HeaderOrder.Length
            )
            .ToList();
        var (date, age) = (CountBefore("Date"), CountBefore("Age"));
        beforeDate = Encode($"HTTP/1.1 {status} {reason}\r\n{FormatHeaders(sorted.Take(date))}Date: ");
        beforeAge = Encode($"\r\n{FormatHeaders(sorted[date..age])}Age: ");
        afterAge = Encode($"\r\n{FormatHeaders(sorted.Skip(age))}\r\n");

        int CountBefore(string name) =>
            sorted.Count(header => HeaderOrder.AsSpan(0, Array.IndexOf(HeaderOrder, name)).Contains(header.Key));
    }

    /// <summary>The body; empty for 304.</summary>
    public ReadOnlyMemory<byte> Body { get; }

    /// <summary>Builds the 200 response with a body in the given coding.</summary>
    public static PrebuiltResponse CreatePage(
        RenderedPage page,
        CacheState state,
        ContentCoding coding,
        ReadOnlyMemory<byte> body,
        bool secure,
        PageHeaders headers
    ) =>
        new(
            200,
            "OK",
            [
                .. headers.CreateHeaders(page, state, coding),
                new("Content-Length", body.Length.ToString(CultureInfo.InvariantCulture)),
                .. SecurityHeaders.CreateHeaders(page.SecurityPolicy, secure),
            ],
            body
        );

    /// <summary>Builds the 304 response.</summary>
    public static PrebuiltResponse CreateNotModified(
        RenderedPage page,
        CacheState state,
        bool secure,
        PageHeaders headers
    ) =>
        new(
            304,
            "Not Modified",
            [
                .. headers.CreateHeaders(page, state, null),
                .. SecurityHeaders.CreateHeaders(page.SecurityPolicy, secure),
            ],
            default
        );

    /// <summary>
    /// Writes the response, without the body for HEAD, and returns its length. Returns 0 if the buffer is too small.
    /// </summary>
    public int Write(Span<byte> buffer, ReadOnlySpan<byte> date, long age, bool isHead)
    {
        var bodyBytes = isHead ? default : Body.Span;
        if (
            buffer.Length
            < beforeDate.Length + date.Length + beforeAge.Length + 20 + afterAge.Length + bodyBytes.Length
        )
            return 0;
        var position = Copy(beforeDate, buffer, 0);
        position = Copy(date, buffer, position);
        position = Copy(beforeAge, buffer, position);
        age.TryFormat(buffer[position..], out var ageLength, default, CultureInfo.InvariantCulture);
        position = Copy(afterAge, buffer, position + ageLength);
        return Copy(bodyBytes, buffer, position);
    }

    private static int Copy(ReadOnlySpan<byte> part, Span<byte> buffer, int position)
    {
        part.CopyTo(buffer[position..]);
        return position + part.Length;
    }

    private static string FormatHeaders(IEnumerable<KeyValuePair<string, StringValues>> headers) =>
        string.Concat(headers.SelectMany(header => header.Value, (header, value) => $"{header.Key}: {value}\r\n"));

    private static byte[] Encode(string text) => Encoding.Latin1.GetBytes(text);
}
