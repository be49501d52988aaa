using System.Net;
using System.Text.RegularExpressions;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Paywalls;

/// <summary>Asks for every declared endpoint without credentials, and follows every link of the responses.</summary>
internal static partial class PublicCrawl
{
    /// <summary>The paths whose responses have one of the story's secrets.</summary>
    public static async Task<List<string>> FindLeaksAsync(OneProcessSite site, Uri origin, PaidStory paid)
    {
        await site.SettleAsync();
        var waiting = new Queue<string>(ListSeeds(site, paid).Distinct());
        var (seen, leaks, teasers) = (waiting.ToHashSet(), new List<string>(), 0);
        while (waiting.TryDequeue(out var path))
        {
            using var response = await site.Reader.GetAsync(
                new Uri(origin, path),
                HttpCompletionOption.ResponseHeadersRead
            );
            if (response.Content.Headers.ContentType?.MediaType == "text/event-stream")
                continue;
            Assert.False(
                response.Headers.CacheControl?.Public == true && response.Headers.Contains("Set-Cookie"),
                path
            );
            var text =
                $"href=\"{response.Headers.Location}\" {response.Headers} {await response.Content.ReadAsStringAsync()}";
            if (paid.Secrets.Any(text.Contains))
                leaks.Add(path);
            teasers += text.Contains(PaidStory.Teaser) ? 1 : 0;
            foreach (var link in Link().Matches(WebUtility.HtmlDecode(text)).Select(match => match.Groups[1].Value))
                // The filters of a search combine without end, and a rendition takes long to make.
                if (
                    !link.Contains("/search?")
                    && !link.StartsWith("/media/", StringComparison.Ordinal)
                    && seen.Add(link)
                )
                    waiting.Enqueue(link);
            Assert.InRange(seen.Count, 1, 2_000);
        }
        Assert.True(teasers >= 10, $"Only {teasers} of {seen.Count} responses have the teaser.");
        return leaks;
    }

    private static IEnumerable<string> ListSeeds(OneProcessSite site, PaidStory paid) =>
        [
            .. from endpoint in ((HostedProgram)site.Server)
                .Services.GetRequiredService<EndpointDataSource>()
                .Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") != false
            select "/" + Parameter().Replace(endpoint.RoutePattern.RawText!, paid.Story.Id).TrimStart('/'),
            .. from suffix in ".ninjs.json .newsml.xml ?gift=guess".Split() select paid.Path + suffix,
            .. from suffix in "xml atom json ninjs.json newsml.xml".Split() select "/feed." + suffix,
            // An extract for a word beside the secret one, and the suggestion for a misspelling of it.
            .. from search in "/search /api/search".Split()
            from words in new[] { "doors", paid.Word[..^1] + "z" }
            select $"{search}?q={words}",
        ];

    [GeneratedRegex(@"\{[^/]*\}")]
    private static partial Regex Parameter();

    [GeneratedRegex("""(?:(?:href|src)="|http://127\.0\.0\.1:\d+)(/(?!/)[^\s"<>#\\]*)""")]
    private static partial Regex Link();
}
