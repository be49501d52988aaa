using System.Net;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Broadsheet.Clients.Rendering;
using Broadsheet.Contracts;
using Broadsheet.Hosting;
using Broadsheet.Site;
using Broadsheet.Text;
using Microsoft.Extensions.Options;

namespace Broadsheet.Webhooks;

/// <summary>Reads the site's own feeds from Rendering.</summary>
internal sealed partial class FeedClient(RenderingServiceClient rendering, IOptions<SiteOptions> site)
{
    /// <summary>Articles on a page of a feed.</summary>
    public const int PageSize = 30;

    /// <summary>
    /// The path of one of the site's feeds by its absolute address; null for other addresses. In one process, other
    /// paths would reach other services.
    /// </summary>
    public string? FindPath(string? topic) =>
        Uri.TryCreate(site.Value.GetAddresses().Links.Update(topic), UriKind.Absolute, out var address)
        && WebAddress.IsSameOrigin(address, new Uri(site.Value.Address))
        && address is { Query: "", Fragment: "", UserInfo: "" }
        && FeedPath().IsMatch(address.AbsolutePath)
            ? address.AbsolutePath
            : null;

    /// <summary>A page of a feed; null if there is none.</summary>
    /// <exception cref="OutageException">Rendering does not answer.</exception>
    public Task<FeedSnapshot?> ReadAsync(string path, int page, CancellationToken cancellation) =>
        ReadAsync(path, page, mayFollow: true, cancellation);

    private async Task<FeedSnapshot?> ReadAsync(string path, int page, bool mayFollow, CancellationToken cancellation)
    {
        var response = await rendering.ReadFeedAsync(path, page, cancellation).RequireAsync();
        // The feed of a renamed or merged list. Rendering redirects straight to the last name.
        if (response is { Status: HttpStatusCode.MovedPermanently, Location: { } moved })
            return mayFollow && moved.OriginalString.Split('?')[0] is var target && FeedPath().IsMatch(target)
                ? await ReadAsync(target, page, mayFollow: false, cancellation)
                : null;
        if (response.Status == HttpStatusCode.NotFound)
            return null;
        if (response.Status != HttpStatusCode.OK)
            throw new OutageException(new($"Rendering answered {path} with status {(int)response.Status}."));
        var content = response.Content;
        return response.Tags is { } tags
            ? new FeedSnapshot(
                content,
                response.ContentType ?? "application/xml",
                tags.Split(',')[0],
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
