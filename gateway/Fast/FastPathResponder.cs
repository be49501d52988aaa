using System.Buffers;
using System.Globalization;
using System.Text;
using Broadsheet.Gateway.Cache;
using Broadsheet.Gateway.Hosts;
using Broadsheet.Gateway.Reads;
using Broadsheet.Gateway.Routing;
using Broadsheet.Gateway.Tls;
using Broadsheet.Hosting;
using Broadsheet.Site.Urls;

namespace Broadsheet.Gateway.Fast;

/// <summary>
/// Answers simple requests for cached pages with prebuilt responses, before Kestrel parses them. It makes no decisions
/// of its own: host names, codings, conditions and validity use the same code as the ordinary path. It finds only
/// addresses in the canonical form of the cache keys.
/// </summary>
internal sealed class FastPathResponder(
    PageCache cache,
    PictureCache pictures,
    SiteHosts hosts,
    HttpsPolicy https,
    ReadCounter reads,
    VisitCounter visits,
    PageHeaders headers,
    ShutdownDrain drain,
    TimeProvider time
)
{
    // Maximum length of a header value or address. Longer ones take the ordinary path.
    private const int MaxValueLength = 512;
    private const int MaxReferrerLength = 128;

    private static readonly SearchValues<byte> HostNameBytes = SearchValues.Create(
        "-.0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"u8
    );

    private DateLine dateLine = new(-1, []);

    /// <summary>Whether the process is stopping. Then the ordinary path answers, which closes the connection.</summary>
    public bool IsDraining => drain.Started.IsCancellationRequested;

    /// <summary>
    /// Writes the response to the request at the start of <paramref name="bytes"/> and returns the length of the
    /// request. Returns 0 if the request must take the ordinary path or the buffer is too small.
    /// <paramref name="isTrustedProxy"/>: the peer is a trusted proxy. <paramref name="body"/> is the page's own copy
    /// of the body at the end of the response.
    /// </summary>
    public int WriteResponse(
        ReadOnlySpan<byte> bytes,
        bool isTrustedProxy,
        Span<byte> target,
        out int written,
        out ReadOnlyMemory<byte> body
    )
    {
        (written, body) = (0, default);
        var start = PageMetrics.StartTiming(isFastPath: true);
        Span<char> buffer = stackalloc char[MaxValueLength];
        if (
            !FastPathRequest.TryParse(bytes, out var request)
            || !IsHostName(request.Host)
            || hosts.Table.FindHost(DecodeAscii(request.Host, buffer))
                is not { Kind: HostKind.Main or HostKind.Mirror or HostKind.Any } host
            || !TryReadScheme(request.ForwardedProto, isTrustedProxy, out var isSecure)
            || https.RequiresHttps(host, isSecure, isTrustedProxy && !request.ForwardedProto.IsEmpty)
            || !Fits(request.AcceptEncoding)
            || ContentNegotiation.ChooseCoding(DecodeAscii(request.AcceptEncoding, buffer)) is not { } coding
            || !Fits(request.Target)
            || (host.Kind == HostKind.Mirror && BroadcastPaths.Matches(DecodeAscii(request.Target, buffer)))
            || request.Target.IndexOf("mirror="u8) >= 0
            || !TryServe(
                DecodeAscii(request.Target, buffer),
                host.Kind == HostKind.Mirror ? request.Host : [],
                out var result
            )
        )
            return 0;
        var page = result.Page!;
        if (request.HasCookie && page.RestrictedTo is not null)
            return 0;
        if (page.Status != StatusCodes.Status200OK || !Fits(request.IfNoneMatch) || !Fits(request.IfModifiedSince))
            return 0;

        PrebuiltResponse? response;
        var status = StatusCodes.Status200OK;
        if (
            !request.IfNoneMatch.IsEmpty
                ? ContentNegotiation.IsNotModified(
                    DecodeAscii(request.IfNoneMatch, buffer),
                    default,
                    page.ETag,
                    page.LastModified
                )
                : !request.IfModifiedSince.IsEmpty
                    && ContentNegotiation.IsNotModified(
                        default,
                        DecodeAscii(request.IfModifiedSince, buffer),
                        page.ETag,
                        page.LastModified
                    )
        )
        {
            status = StatusCodes.Status304NotModified;
            response = page.GetPrebuiltNotModified(result.State, isSecure, headers);
        }
        else
            response = page.GetPrebuiltResponse(result.State, coding, isSecure, headers);
        written = response?.Write(target, GetDate(), (long)result.Age.TotalSeconds, request.IsHead) ?? 0;
        if (written == 0)
            return 0;
        if (!request.IsHead)
        {
            body = response!.Body;
            if (page.IsWebPage)
                Count(page, request, DecodeAscii(request.UserAgent, buffer));
        }
        PageMetrics.CountResponse(result.State, status, start, isFastPath: true, page.Kind);
        return request.Length;
    }

    private void Count(RenderedPage page, FastPathRequest request, ReadOnlySpan<char> userAgent)
    {
        if (!Readers.IsOpeningPage(userAgent, DecodeAscii(request.Accept, stackalloc char[16]), request.IsPrefetch))
            return;
        reads.Count(page);
        // A referrer's start has its host, and the rest is not needed.
        visits.Count(
            DecodeAscii(request.Host, stackalloc char[request.Host.Length]),
            DecodeAscii(request.Referer, stackalloc char[MaxReferrerLength])
        );
    }

    private bool TryServe(ReadOnlySpan<char> target, ReadOnlySpan<byte> mirror, out CacheResult result)
    {
        if (pictures.TryServe(target, out result))
            return true;
        if (mirror.IsEmpty || !RequestRoute.IsArticle(target))
            return cache.TryServe(target, out result);
        var name = HostTable.ParseHostName(DecodeAscii(mirror, stackalloc char[mirror.Length]));
        return cache.TryServe($"{target}?{BroadcastPaths.MirrorParameter}={name}", out result);
    }

    // Reads whether the client uses HTTPS. False if the header has an unusual value.
    private static bool TryReadScheme(ReadOnlySpan<byte> forwardedProto, bool isTrustedProxy, out bool isSecure)
    {
        isSecure = isTrustedProxy && Ascii.EqualsIgnoreCase(forwardedProto, "https"u8);
        return isSecure
            || !isTrustedProxy
            || forwardedProto.IsEmpty
            || Ascii.EqualsIgnoreCase(forwardedProto, "http"u8);
    }

    private static bool Fits(ReadOnlySpan<byte> value) => value.Length <= MaxValueLength;

    private static ReadOnlySpan<char> DecodeAscii(ReadOnlySpan<byte> value, Span<char> buffer)
    {
        Ascii.ToUtf16(value, buffer, out var length);
        return buffer[..length];
    }

    // Accepts a host name or IPv4 address with an optional port. Kestrel handles other forms and rejects invalid ones.
    private static bool IsHostName(ReadOnlySpan<byte> host)
    {
        var colon = host.IndexOf((byte)':');
        var name = colon < 0 ? host : host[..colon];
        return !name.IsEmpty
            && name.Length <= 255
            && !name.ContainsAnyExcept(HostNameBytes)
            && (
                colon < 0
                || (
                    host.Length - colon is > 1 and < 7
                    && !host[(colon + 1)..].ContainsAnyExceptInRange((byte)'0', (byte)'9')
                )
            );
    }

    private ReadOnlySpan<byte> GetDate()
    {
        var now = time.GetUtcNow();
        var second = now.ToUnixTimeSeconds();
        if (dateLine.Second != second)
            dateLine = new DateLine(second, Encoding.ASCII.GetBytes(now.ToString("r", CultureInfo.InvariantCulture)));
        return dateLine.Text;
    }

    /// <summary>The current second in header format, replaced as a whole so that concurrent reads are safe.</summary>
    private sealed record DateLine(long Second, byte[] Text);
}
