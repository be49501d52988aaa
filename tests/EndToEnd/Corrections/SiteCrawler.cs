using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Patterns;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Corrections;

/// <summary>Fetches all that a site serves. It starts from the routes, so it finds new ones by itself.</summary>
internal sealed partial class SiteCrawler(OneProcessSite site)
{
    private const int MaxUrls = 1_000;

    // Pages for staff, streams that never end, and files without words.
    private static readonly string[] Skipped =
    [
        "/newsroom",
        "/ops",
        "/live",
        "/media/",
        "/api/",
        "/health",
        "/metrics",
    ];

    /// <summary>The readers' pages and feeds, by URL. An article's id stands in for each parameter.</summary>
    public async Task<Dictionary<string, string>> CrawlAsync(string[] ids, params string[] more)
    {
        var open = new Queue<string>(ListRoutes(ids).Concat(more));
        var seen = new HashSet<string>();
        var found = new Dictionary<string, string>();
        while (open.TryDequeue(out var url))
        {
            if (Skipped.Any(url.StartsWith) || !seen.Add(url))
                continue;
            Assert.True(seen.Count < MaxUrls, "The crawl does not end: " + url);
            using var response = await site.Reader.GetAsync(url);
            var text = WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
            found[url] = text;
            foreach (var link in ListLinks($"{text} href=\"{response.Headers.Location}\""))
                open.Enqueue(link);
        }
        return found;
    }

    /// <summary>The API's responses to the site's key, by URL.</summary>
    public async Task<Dictionary<string, string>> ReadApiAsync(string[] ids, params string[] more)
    {
        var found = new Dictionary<string, string>();
        foreach (var url in ListRoutes(ids).Where(url => url.StartsWith("/api/", StringComparison.Ordinal)).Union(more))
        {
            using var response = await site.Operator.GetAsync(url);
            found[url] = await response.Content.ReadAsStringAsync();
        }
        return found;
    }

    private IEnumerable<string> ListRoutes(string[] ids) =>
        from endpoint in ((HostedProgram)site.Server).Services.GetRequiredService<EndpointDataSource>().Endpoints
        where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true
        from id in ids
        select "/"
            + string.Join(
                '/',
                ((RouteEndpoint)endpoint).RoutePattern.PathSegments.Select(segment =>
                    string.Concat(
                        segment.Parts.Select(part =>
                            (part as RoutePatternLiteralPart)?.Content ?? (part.IsSeparator ? "." : id)
                        )
                    )
                )
            );

    private IEnumerable<string> ListLinks(string text) =>
        Link()
            .Matches(text.Replace(site.Address.ToString(), "href=\"/", StringComparison.Ordinal))
            .Select(link => link.Groups[1].Value);

    [GeneratedRegex("""href="(/(?!/)[^"<>#\s\\{]*)""")]
    private static partial Regex Link();
}
