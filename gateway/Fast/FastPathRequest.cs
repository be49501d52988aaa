using System.Text;

namespace Broadsheet.Gateway.Fast;

/// <summary>
/// The head of a simple page request: GET or HEAD, HTTP/1.1, no body and only known headers. This is deliberately not a
/// full HTTP parser. Any unusual form is not recognised, and Kestrel then parses the same bytes from the start.
/// </summary>
internal ref struct FastPathRequest
{
    // Kestrel's own limit is higher.
    private const int MaxHeaders = 48;

    private enum HeaderKind : byte
    {
        Unknown,
        Ignored,
        Connection,
        Host,
        AcceptEncoding,
        IfNoneMatch,
        IfModifiedSince,
        ForwardedProto,
        ForwardedHost,
        Referer,
        UserAgent,
        Accept,
        Purpose,
        Cookie,
    }

    // Headers of browsers, feed readers and proxies that do not change the page. Grouped by length for fast lookup.
    private static readonly (byte[] Name, HeaderKind Kind)[][] KnownHeaders = GroupByLength(
        [
            ("Connection", HeaderKind.Connection),
            ("Host", HeaderKind.Host),
            ("Accept-Encoding", HeaderKind.AcceptEncoding),
            ("If-None-Match", HeaderKind.IfNoneMatch),
            ("If-Modified-Since", HeaderKind.IfModifiedSince),
            ("X-Forwarded-Proto", HeaderKind.ForwardedProto),
            ("X-Forwarded-Host", HeaderKind.ForwardedHost),
            ("Referer", HeaderKind.Referer),
            ("User-Agent", HeaderKind.UserAgent),
            ("Accept", HeaderKind.Accept),
            ("Purpose", HeaderKind.Purpose),
            ("Sec-Purpose", HeaderKind.Purpose),
            ("Cookie", HeaderKind.Cookie),
        ],
        [
            "Accept-Charset",
            "Accept-Language",
            "Cache-Control",
            "CDN-Loop",
            "CF-Connecting-IP",
            "CF-IPCountry",
            "CF-Ray",
            "CF-Visitor",
            "DNT",
            "Fastly-Client-IP",
            "Fastly-FF",
            "Fastly-SSL",
            "From",
            "Keep-Alive",
            "Pragma",
            "Priority",
            "Save-Data",
            "Sec-CH-UA",
            "Sec-CH-UA-Mobile",
            "Sec-CH-UA-Platform",
            "Sec-Fetch-Dest",
            "Sec-Fetch-Mode",
            "Sec-Fetch-Site",
            "Sec-Fetch-User",
            "Sec-GPC",
            "Upgrade-Insecure-Requests",
            "Via",
            "X-Forwarded-For",
            "X-Forwarded-Port",
            "X-Forwarded-Scheme",
            "X-Forwarded-Server",
            "X-Original-Forwarded-For",
            "X-Real-IP",
            "X-Request-Id",
            "X-Requested-With",
            "X-Scheme",
            "X-Timer",
            "X-Varnish",
        ]
    );

    /// <summary>Whether the method is HEAD; otherwise it is GET.</summary>
    public bool IsHead;

    /// <summary>Whether it has a cookie, which may be a member's.</summary>
    public bool HasCookie;

    /// <summary>Whether the browser asks before anybody has opened the page.</summary>
    public bool IsPrefetch;

    /// <summary>Length of the head in bytes, including the empty line at its end.</summary>
    public int Length;

    /// <summary>Path and query, undecoded.</summary>
    public ReadOnlySpan<byte> Target;

    /// <summary>The value of <c>Host</c>; never empty.</summary>
    public ReadOnlySpan<byte> Host;

    /// <summary>The value of <c>Accept-Encoding</c>; empty if missing, like the values below.</summary>
    public ReadOnlySpan<byte> AcceptEncoding;

    /// <summary>The value of <c>If-None-Match</c>.</summary>
    public ReadOnlySpan<byte> IfNoneMatch;

    /// <summary>The value of <c>If-Modified-Since</c>.</summary>
    public ReadOnlySpan<byte> IfModifiedSince;

    /// <summary>The value of <c>X-Forwarded-Proto</c>, not checked for trust.</summary>
    public ReadOnlySpan<byte> ForwardedProto;

    /// <summary>The value of <c>Referer</c>.</summary>
    public ReadOnlySpan<byte> Referer;

    /// <summary>The value of <c>User-Agent</c>.</summary>
    public ReadOnlySpan<byte> UserAgent;

    /// <summary>The value of <c>Accept</c>.</summary>
    public ReadOnlySpan<byte> Accept;

    /// <summary>
    /// Parses the head at the start of <paramref name="bytes"/>. False if it is incomplete or unusual.
    /// </summary>
    public static bool TryParse(ReadOnlySpan<byte> bytes, out FastPathRequest request)
    {
        request = default;
        var rest = bytes;
        if (!TryReadLine(ref rest, out var line) || !line.EndsWith(" HTTP/1.1"u8))
            return false;
        request.IsHead = line.StartsWith("HEAD /"u8);
        if (!request.IsHead && !line.StartsWith("GET /"u8))
            return false;
        request.Target = line[(request.IsHead ? 5 : 4)..^9];
        if (request.Target.Contains((byte)' '))
            return false;

        var seenHeaders = 0;
        var forwardedHost = ReadOnlySpan<byte>.Empty;
        for (var count = 0; count <= MaxHeaders; count++)
        {
            if (!TryReadLine(ref rest, out line))
                return false;
            if (line.IsEmpty)
            {
                request.Length = bytes.Length - rest.Length;
                // Most proxies repeat the host. Another name depends on trust, which the ordinary path decides.
                return !request.Host.IsEmpty && (forwardedHost.IsEmpty || forwardedHost.SequenceEqual(request.Host));
            }
            var colon = line.IndexOf((byte)':');
            if (colon < 0)
                return false;
            var kind = GetHeaderKind(line[..colon]);
            var value = line[(colon + 1)..].Trim((byte)' ');
            request.HasCookie |= kind == HeaderKind.Cookie;
            request.IsPrefetch |= kind == HeaderKind.Purpose;
            if (kind is HeaderKind.Ignored or HeaderKind.Cookie or HeaderKind.Purpose)
                continue;
            // A repeated header of these is left to Kestrel, which knows how to combine the values.
            if (kind == HeaderKind.Unknown || (seenHeaders & 1 << (int)kind) != 0)
                return false;
            seenHeaders |= 1 << (int)kind;
            switch (kind)
            {
                case HeaderKind.Connection when !Ascii.EqualsIgnoreCase(value, "keep-alive"u8):
                    return false;
                case HeaderKind.Host:
                    request.Host = value;
                    break;
                case HeaderKind.AcceptEncoding:
                    request.AcceptEncoding = value;
                    break;
                case HeaderKind.IfNoneMatch:
                    request.IfNoneMatch = value;
                    break;
                case HeaderKind.IfModifiedSince:
                    request.IfModifiedSince = value;
                    break;
                case HeaderKind.ForwardedProto:
                    request.ForwardedProto = value;
                    break;
                case HeaderKind.Referer:
                    request.Referer = value;
                    break;
                case HeaderKind.UserAgent:
                    request.UserAgent = value;
                    break;
                case HeaderKind.Accept:
                    request.Accept = value;
                    break;
                case HeaderKind.ForwardedHost:
                    forwardedHost = value;
                    break;
            }
        }
        return false;
    }

    // Accepts printable ASCII only. Tabs, Latin-1 and bare line feeds are allowed in a head but unusual.
    private static bool TryReadLine(scoped ref ReadOnlySpan<byte> rest, out ReadOnlySpan<byte> line)
    {
        var end = rest.IndexOfAnyExceptInRange((byte)' ', (byte)'~');
        if (end < 0 || !rest[end..].StartsWith("\r\n"u8))
        {
            line = default;
            return false;
        }
        line = rest[..end];
        rest = rest[(end + 2)..];
        return true;
    }

    private static HeaderKind GetHeaderKind(ReadOnlySpan<byte> name)
    {
        if (name.Length < KnownHeaders.Length)
            foreach (var (knownName, kind) in KnownHeaders[name.Length])
                if (Ascii.EqualsIgnoreCase(name, knownName))
                    return kind;
        return HeaderKind.Unknown;
    }

    private static (byte[], HeaderKind)[][] GroupByLength((string Name, HeaderKind Kind)[] relevant, string[] ignored)
    {
        var all = relevant
            .Concat(ignored.Select(name => (Name: name, Kind: HeaderKind.Ignored)))
            .ToLookup(header => header.Name.Length, header => (Encoding.ASCII.GetBytes(header.Name), header.Kind));
        return [.. Enumerable.Range(0, all.Max(group => group.Key) + 1).Select(length => all[length].ToArray())];
    }
}
