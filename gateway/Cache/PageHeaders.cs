using Broadsheet.Contracts;
using Broadsheet.Gateway.Cdn;
using Broadsheet.Gateway.CrossOrigin;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Primitives;

namespace Broadsheet.Gateway.Cache;

/// <summary>
/// The response headers of a page, in a fixed order. The ordinary path and the fast path both send these.
/// </summary>
internal sealed class PageHeaders(IOptions<GatewayOptions> options, IOptions<CdnOptions> cdn)
{
    // A stale picture may have been killed unnoticed, so nobody may keep it for its usual year.
    private const string StalePictureControl = "public, max-age=60";

    private readonly bool showTags = options.Value.ShowTags || !string.IsNullOrEmpty(cdn.Value.PurgeAddress);
    private readonly CdnControls usual = new(cdn.Value);
    private readonly CdnControls brief = new(cdn.Value.LimitLife(RenderedPage.IncompleteLife));

    /// <summary>
    /// Creates all headers except <c>Date</c>, <c>Age</c> and <c>Content-Length</c>. <paramref name="coding"/> is the
    /// coding of the body; null for 304, which has none.
    /// </summary>
    public IEnumerable<KeyValuePair<string, StringValues>> CreateHeaders(
        RenderedPage page,
        CacheState state,
        ContentCoding? coding
    )
    {
        // A shared cache would give members the teaser, or everybody the whole page.
        var isPrivate = page.RestrictedTo is not null;
        if (page.IsCompressible)
            yield return new("Vary", "Accept-Encoding");
        var isPicture = page.Kind == ContentKind.Picture;
        var (cacheControl, cdnControl) = page.IsIncomplete ? brief : usual;
        // The purge for a stale page has passed already, so the CDN must not keep it.
        var isForCdn =
            !isPicture && !isPrivate && page.IsCacheable && cacheControl is not null && state != CacheState.Stale;
        foreach (var header in page.Headers)
            if (header.Key == "Cache-Control" && isForCdn)
            {
                // Browsers would otherwise ask for the stylesheet and the fonts again before they draw each page.
                var isImmutable = header.Value.ToString().Contains("immutable", StringComparison.Ordinal);
                yield return isImmutable ? header : new("Cache-Control", cacheControl);
                yield return new("CDN-Cache-Control", cdnControl);
                yield return new("Surrogate-Control", cdnControl);
            }
            else if (header.Key == "Cache-Control" && isPrivate)
                yield return new("Cache-Control", "private, no-store");
            else if (header.Key == "Cache-Control" && isPicture && state == CacheState.Stale)
                yield return new("Cache-Control", StalePictureControl);
            else if (coding is not null || header.Key != "Content-Type")
                yield return header;
        if (page.IsCrossOrigin)
            foreach (var header in CrossOriginPolicy.Headers)
                yield return header;
        if (page.ETag is not null)
            yield return new("ETag", page.ETag);
        yield return new("X-Cache", state.ToHeaderValue());
        if ((showTags || isPicture) && (isForCdn || page.Tags.Length > 0))
        {
            IEnumerable<string> tags = isPicture ? page.Tags : CdnTags.ForPage(page.Tags);
            yield return new(PageHeaderNames.CacheTag, string.Join(',', tags));
            yield return new("Surrogate-Key", string.Join(' ', tags));
        }
        if (coding is ContentCoding.Brotli or ContentCoding.Gzip)
            yield return new("Content-Encoding", coding == ContentCoding.Brotli ? "br" : "gzip");
    }

    private sealed record CdnControls(string? CacheControl, string CdnControl)
    {
        public CdnControls(CdnOptions cdn)
            : this(cdn.CacheControl, cdn.CdnControl) { }
    }
}
