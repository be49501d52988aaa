using System.Buffers;
using System.Globalization;
using System.IO.Compression;
using System.Net.Http.Headers;
using System.Numerics;
using Broadsheet.Contracts;
using Broadsheet.Gateway.Responses;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// A response of Rendering or Storage with its headers and body. Once a compressed body exists, only that is kept,
/// because it needs a fifth of the memory. The plain body returns when a client without compression asks for it.
/// </summary>
internal sealed class RenderedPage
{
    /// <summary>Headers that are copied from Rendering's response.</summary>
    private static readonly string[] CopiedHeaders =
    [
        "Accept-Ranges",
        "Cache-Control",
        "Content-Disposition",
        "Content-Language",
        "Content-Type",
        "Last-Modified",
        "Link",
        "Location",
        "Retry-After",
        "X-Robots-Tag",
    ];

    /// <summary>The lifetime of a page that <see cref="IsIncomplete"/>, here and in a CDN.</summary>
    public static readonly TimeSpan IncompleteLife = TimeSpan.FromSeconds(5);

    // Compressing smaller bodies saves no packet.
    private const int MinCompressedBytes = 256;

    // Quick compression runs while a reader waits, full compression in the background for popular pages. For a page of
    // 34 KB, gzip gives 11.0 KB in 0.09 ms and 10.0 KB in 0.20 ms. Brotli gives 9.3 KB in 0.6 ms; its highest quality
    // takes a hundred times that.
    private static readonly ZLibCompressionOptions QuickGzip = new() { CompressionLevel = 2 };
    private static readonly ZLibCompressionOptions FullGzip = new() { CompressionLevel = 6 };
    private const int QuickBrotliQuality = 5;
    private const int FullBrotliQuality = 11;

    // Full compression of this size takes one to two seconds.
    private const int MaxFullyCompressedBytes = 512 * 1024;

    private readonly Lock compressionLock = new();
    private readonly int length;
    private volatile byte[]? plain;
    private volatile byte[]? gzip;
    private volatile byte[]? brotli;
    private volatile bool isFullGzip;
    private volatile bool isFullBrotli;
    private volatile bool isGzipRequested;
    private volatile bool isBrotliRequested;
    private volatile bool isPlainRequested;
    private readonly PrebuiltResponse?[] prebuiltResponses = new PrebuiltResponse?[16];

    /// <summary>Creates a page from a complete response.</summary>
    public RenderedPage(HttpResponseMessage response, byte[] body, ContentKind kind = ContentKind.Page)
    {
        (plain, length, Kind) = (body, body.Length, kind);
        Status = (int)response.StatusCode;
        // No kill could evict a picture without tags.
        IsCacheable =
            (
                kind == ContentKind.Page
                    ? Status is 200 or 301 or 410 or 451
                    : Status is 200 && response.Headers.Contains(PageHeaderNames.CacheTag)
            ) && response.Headers.CacheControl is { Public: true, NoStore: false, Private: false };
        Headers =
        [
            .. CopiedHeaders.SelectMany(name =>
                response.Headers.TryGetValues(name, out var values)
                || response.Content.Headers.TryGetValues(name, out values)
                    ? [new KeyValuePair<string, StringValues>(name, values.ToArray())]
                    : Enumerable.Empty<KeyValuePair<string, StringValues>>()
            ),
        ];
        Stylesheets = response.Headers.TryGetValues("Link", out var links) ? ListStylesheets(links) : [];
        IsStylesheet = response.Content.Headers.ContentType?.MediaType == "text/css";
        SecurityPolicy = SecurityHeaders.BuildPolicy(
            JoinHeader(PageHeaderNames.InlineStyles),
            JoinHeader(PageHeaderNames.InlineFrames),
            JoinHeader(PageHeaderNames.InlineScripts)
        );
        SecurityPolicy = SecurityHeaders.AllowScriptHosts(SecurityPolicy, JoinHeader(PageHeaderNames.ScriptHosts));
        if (response.Headers.Contains(PageHeaderNames.LiveChannel))
            SecurityPolicy = SecurityHeaders.AllowStreams(SecurityPolicy);
        if (response.Content.Headers.ContentType?.MediaType == "image/svg+xml")
            SecurityPolicy = SecurityHeaders.SvgPolicy;
        Tags = response.Headers.TryGetValues(PageHeaderNames.CacheTag, out var tags)
            ?
            [
                .. tags.SelectMany(value =>
                        value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
                    )
                    .Distinct(StringComparer.Ordinal),
            ]
            : [];
        MainArticle =
            response.Headers.TryGetValues(PageHeaderNames.ArticleVersion, out var version)
            && version.First().Split('=') is [var article, var number]
            && int.TryParse(number, CultureInfo.InvariantCulture, out var parsed)
                ? new ArticleTagVersion(article, parsed)
                : null;
        RestrictedTo = JoinHeader(PageHeaderNames.RestrictedTo) is { Length: > 0 } levels ? levels.Split(' ') : null;
        IsTeaser = JoinHeader(PageHeaderNames.Variant) == nameof(PageVariant.Teaser);
        SponsorId = JoinHeader(PageHeaderNames.Sponsor) is { Length: > 0 } sponsor ? sponsor : null;
        IsIncomplete = response.Headers.Contains(PageHeaderNames.Incomplete);
        IsSupplement = response.Headers.Contains(PageHeaderNames.Supplement);
        IsOutageProblem = GatewayResponses.IsOutageProblem(response);
        IsWebPage =
            Status == StatusCodes.Status200OK
            && response.Content.Headers.ContentType?.MediaType == "text/html"
            && !IsSupplement;
        ArticleId = IsWebPage && MainArticle?.Tag.Split(':') is [_, var id] ? id : null;
        LastModified = response.Content.Headers.LastModified;
        RenderingETag = response.Headers.ETag;
        Expires = kind == ContentKind.Picture ? response.Content.Headers.Expires : null;
        // Rendering's tag, which is a hash of the body. Weak, because all compressed bodies share it.
        // A picture has one body, and ranges need a strong tag.
        ETag =
            Status != 200 || RenderingETag is not { Tag: var tag } ? null
            : kind == ContentKind.Picture ? tag
            : IsCacheable ? "W/" + tag
            : null;
        IsCompressible =
            response.Content.Headers.ContentType?.MediaType is { } type
            && (
                type.StartsWith("text/", StringComparison.OrdinalIgnoreCase)
                || new[] { "json", "xml", "javascript" }.Any(suffix =>
                    type.EndsWith(suffix, StringComparison.OrdinalIgnoreCase)
                )
            );
        IsWorthCompressing = IsCompressible && length >= MinCompressedBytes;

        string JoinHeader(string name) =>
            response.Headers.TryGetValues(name, out var values) ? string.Join(' ', values) : "";
    }

    /// <summary>A page or a picture.</summary>
    public ContentKind Kind { get; }

    /// <summary>Whether this is a picture that stands in until Storage has made the requested format.</summary>
    public bool IsProvisional => Kind == ContentKind.Picture && ETag is null;

    /// <inheritdoc cref="PageHeaderNames.Incomplete"/>
    public bool IsIncomplete { get; }

    /// <summary>Whether scripts of other sites may read it. The fast path passes no middleware.</summary>
    public bool IsCrossOrigin { get; init; }

    /// <summary>HTTP status.</summary>
    public int Status { get; }

    /// <summary>Headers to send, without those that depend on the client.</summary>
    public IReadOnlyList<KeyValuePair<string, StringValues>> Headers { get; }

    /// <summary>The paths of the stylesheets that the page links.</summary>
    public string[] Stylesheets { get; }

    public bool IsStylesheet { get; }

    /// <summary>Content security policy, which allows the page's inline styles.</summary>
    public string SecurityPolicy { get; }

    /// <summary>Tags from <c>Cache-Tag</c>, which name the content on the page.</summary>
    public string[] Tags { get; }

    /// <summary>
    /// The article whose page this is, with its version. Also set if the response says that the article has moved or is
    /// gone.
    /// </summary>
    public ArticleTagVersion? MainArticle { get; }

    /// <summary>The access levels that may have the whole page; null if it is the same for everybody.</summary>
    public IReadOnlyList<string>? RestrictedTo { get; }

    /// <summary>Whether it is the variant of a restricted page that the public gets.</summary>
    public bool IsTeaser { get; }

    /// <summary>Whether it is a page for people, and no error, feed, file or supplement.</summary>
    public bool IsWebPage { get; }

    /// <inheritdoc cref="PageHeaderNames.Supplement"/>
    public bool IsSupplement { get; }

    /// <inheritdoc cref="GatewayResponses.IsOutageProblem"/>
    public bool IsOutageProblem { get; }

    /// <summary>Id of the article whose text this page shows; null for all other pages.</summary>
    public string? ArticleId { get; }

    /// <summary>Id of the sponsor on the page; null if it has none.</summary>
    public string? SponsorId { get; }

    /// <summary>Entity tag for clients; null if the page is not cacheable.</summary>
    public string? ETag { get; }

    /// <summary>Rendering's entity tag, for revalidating the page.</summary>
    public EntityTagHeaderValue? RenderingETag { get; }

    /// <summary>Time of the last change of the content, if Rendering names it.</summary>
    public DateTimeOffset? LastModified { get; }

    /// <summary>End of the right to show a picture. The cached copy is not served from then on, even stale.</summary>
    public DateTimeOffset? Expires { get; }

    /// <summary>Whether the page may be cached: a final response that Rendering marks as public.</summary>
    public bool IsCacheable { get; }

    /// <summary>Whether the media type is compressible. The response then varies by <c>Accept-Encoding</c>.</summary>
    public bool IsCompressible { get; }

    /// <summary>Estimated maximum memory in bytes, with compressed bodies at half of the original.</summary>
    public long SizeBytes => length * (IsCompressible ? 3L : 2L) / 2 + Tags.Sum(tag => 60L + 2 * tag.Length) + 2_000;

    private bool IsWorthCompressing { get; }

    /// <summary>
    /// Gets the body in a coding. Sets <paramref name="coding"/> to identity where compression does not pay.
    /// </summary>
    public ReadOnlyMemory<byte> GetBody(ref ContentCoding coding)
    {
        if (!IsWorthCompressing)
            coding = ContentCoding.Identity;
        isGzipRequested |= coding == ContentCoding.Gzip;
        isBrotliRequested |= coding == ContentCoding.Brotli;
        return coding switch
        {
            ContentCoding.Brotli => GetBrotli(),
            ContentCoding.Gzip => GetGzip(),
            _ => GetPlainForReaders(),
        };
    }

    /// <summary>Creates the Brotli body ahead, so that no browser waits for it.</summary>
    public void Compress()
    {
        if (IsWorthCompressing)
            _ = GetBrotli();
    }

    /// <summary>Recompresses the requested codings at the highest quality, for a popular page.</summary>
    public void CompressFully()
    {
        if (isGzipRequested && !isFullGzip)
        {
            gzip = CompressWithGzip(FullGzip);
            isFullGzip = true;
            DropPrebuiltResponses(ContentCoding.Gzip);
        }
        if (isBrotliRequested && !isFullBrotli && length <= MaxFullyCompressedBytes)
        {
            brotli = CompressWithBrotli(FullBrotliQuality);
            isFullBrotli = true;
            DropPrebuiltResponses(ContentCoding.Brotli);
        }
    }

    // A proxy may join several headers with commas (RFC 9110 section 5.3).
    private static string[] ListStylesheets(IEnumerable<string> links) =>
        [
            .. links
                .SelectMany(line => line.Split(',', StringSplitOptions.TrimEntries))
                .Where(link => link.EndsWith(PageHeaderNames.StylesheetLinkEnd, StringComparison.Ordinal))
                .Select(link => link[1..^PageHeaderNames.StylesheetLinkEnd.Length]),
        ];

    private void DropPrebuiltResponses(ContentCoding coding)
    {
        foreach (var state in new[] { CacheState.Hit, CacheState.Stale })
        foreach (var isSecure in new[] { false, true })
            prebuiltResponses[GetPrebuiltIndex((int)coding, state, isSecure)] = null;
    }

    /// <summary>
    /// Gets the complete response as bytes. Null if the body in this coding does not exist yet or is too large to send
    /// at once; compressing it here would delay other readers. <paramref name="isSecure"/>: the client uses HTTPS.
    /// </summary>
    public PrebuiltResponse? GetPrebuiltResponse(
        CacheState state,
        ContentCoding coding,
        bool isSecure,
        PageHeaders headers
    )
    {
        ref var response = ref prebuiltResponses[GetPrebuiltIndex((int)coding, state, isSecure)];
        if (response is not null)
            return response;
        if (FindExistingBody(coding) is not { Length: <= PrebuiltResponse.MaxBodyBytes })
            return null;
        // The body comes first: it sets the coding that the headers name.
        var body = GetBody(ref coding);
        return response = PrebuiltResponse.CreatePage(this, state, coding, body, isSecure, headers);
    }

    /// <summary>Gets the complete 304 response as bytes.</summary>
    public PrebuiltResponse GetPrebuiltNotModified(CacheState state, bool isSecure, PageHeaders headers) =>
        prebuiltResponses[GetPrebuiltIndex(3, state, isSecure)] ??= PrebuiltResponse.CreateNotModified(
            this,
            state,
            isSecure,
            headers
        );

    // Index 0 to 2 is the coding, 3 stands for 304.
    private static int GetPrebuiltIndex(int form, CacheState state, bool isSecure) =>
        form * 4 + (state == CacheState.Stale ? 2 : 0) + (isSecure ? 1 : 0);

    private byte[]? FindExistingBody(ContentCoding coding) =>
        !IsWorthCompressing
            ? plain
            : coding switch
            {
                ContentCoding.Brotli => brotli,
                ContentCoding.Gzip => gzip,
                _ => plain,
            };

    // Concurrent requests compress a body once.
    private byte[] GetGzip()
    {
        if (gzip is null)
            lock (compressionLock)
                gzip ??= CompressWithGzip(QuickGzip);
        ReleasePlain();
        return gzip;
    }

    private byte[] GetBrotli()
    {
        if (brotli is null)
            lock (compressionLock)
                brotli ??= CompressWithBrotli(QuickBrotliQuality);
        ReleasePlain();
        return brotli;
    }

    // Locked, or a concurrent request for the plain body would lose it again.
    private void ReleasePlain()
    {
        if (isPlainRequested || plain is null)
            return;
        lock (compressionLock)
            if (!isPlainRequested)
                plain = null;
    }

    private byte[] GetPlainForReaders()
    {
        if (isPlainRequested && plain is { } existing)
            return existing;
        lock (compressionLock)
        {
            isPlainRequested = true;
            return plain ??= GetPlain();
        }
    }

    private byte[] GetPlain()
    {
        if (plain is { } existing)
            return existing;
        var decompressed = new byte[length];
        if (brotli is { } compressed)
            BrotliDecoder.TryDecompress(compressed, decompressed, out _);
        else
            using (var stream = new GZipStream(new MemoryStream(gzip!), CompressionMode.Decompress))
                stream.ReadExactly(decompressed);
        return decompressed;
    }

    private byte[] CompressWithGzip(ZLibCompressionOptions options) =>
        Compress(GetPlain(), stream => new GZipStream(stream, options));

    private byte[] CompressWithBrotli(int quality)
    {
        // The window has two to this power bytes (RFC 7932 section 9.1). One as large as the page covers all of it; a
        // larger one only takes memory.
        var window = Math.Clamp(BitOperations.Log2((uint)length + 16) + 1, 16, 22);
        var body = GetPlain();
        var buffer = ArrayPool<byte>.Shared.Rent(BrotliEncoder.GetMaxCompressedLength(length));
        try
        {
            return BrotliEncoder.TryCompress(body, buffer, out var compressedLength, quality, window)
                ? buffer[..compressedLength]
                : Compress(body, stream => new BrotliStream(stream, CompressionLevel.Fastest));
        }
        finally
        {
            ArrayPool<byte>.Shared.Return(buffer);
        }
    }

    private static byte[] Compress(byte[] body, Func<Stream, Stream> createCompressor)
    {
        using var target = new MemoryStream();
        using (var stream = createCompressor(target))
            stream.Write(body);
        return target.ToArray();
    }
}
