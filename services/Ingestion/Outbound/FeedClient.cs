using System.Net;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Broadsheet.Contracts;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Ingestion.Outbound;

/// <summary>Reads the site's own feeds from Rendering.</summary>
internal sealed partial class FeedClient(IHttpClientFactory clients, IOptions<SiteOptions> site)
{
    /// <summary>Articles on a page of a feed.</summary>
    public const int PageSize = 30;

    /// <summary>
    /// The path of one of the site's feeds by its absolute address; null for other addresses. In one process, other
    /// paths would reach other services.
    /// </summary>
    public string? FindPath(string? topic) =>
        Uri.TryCreate(topic, UriKind.Absolute, out var address)
        && WebAddress.IsSameOrigin(address, new Uri(site.Value.Address))
        && address is { Query: "", Fragment: "", UserInfo: "" }
        && FeedPath().IsMatch(address.AbsolutePath)
            ? address.AbsolutePath
            : null;

    /// <summary>A page of a feed; null if there is none.</summary>
    /// <exception cref="HttpRequestException">Rendering does not answer.</exception>
    public Task<FeedSnapshot?> ReadAsync(string path, int page, CancellationToken cancellation) =>
        ReadAsync(path, page, mayFollow: true, cancellation);

    private async Task<FeedSnapshot?> ReadAsync(string path, int page, bool mayFollow, CancellationToken cancellation)
    {
        var url = new Uri(page == 1 ? path : $"{path}?page={page}", UriKind.Relative);
        using var request = new HttpRequestMessage(HttpMethod.Get, url);
        request.Headers.Add(PageHeaderNames.WithoutImports, "1");
        using var response = await clients.CreateClient("rendering").SendAsync(request, cancellation);
        // The feed of a renamed or merged list. Rendering redirects straight to the last name.
        if (response is { StatusCode: HttpStatusCode.MovedPermanently, Headers.Location: { } moved })
            return mayFollow && moved.OriginalString.Split('?')[0] is var target && FeedPath().IsMatch(target)
                ? await ReadAsync(target, page, mayFollow: false, cancellation)
                : null;
        if (response.StatusCode == HttpStatusCode.NotFound)
            return null;
        response.EnsureSuccessStatusCode();
        var content = await response.Content.ReadAsByteArrayAsync(cancellation);
        return response.Headers.TryGetValues(PageHeaderNames.CacheTag, out var tags)
            ? new FeedSnapshot(
                content,
                response.Content.Headers.ContentType?.ToString() ?? "application/xml",
                tags.First().Split(',')[0],
                Convert.ToHexStringLower(SHA256.HashData(content).AsSpan(0, 16))
            )
            : null;
    }

    [GeneratedRegex(
        @"^/(?:[^\\/]+/){0,8}feed\.(?:xml|atom|json|ninjs\.json|newsml\.xml)$",
        RegexOptions.NonBacktracking,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex FeedPath();
}
