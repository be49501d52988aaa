using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// Everything behind the gateway is killed at once. Readers still get cached pages, and new ones after the restart.
/// </summary>
[Collection("distributed with faults")]
[Trait("level", "all")]
public sealed class DistributedOutageTests(SiteWithOwnServers site, ITestOutputHelper output)
{
    private static readonly string[] BackendNames =
    [
        "ingestion",
        "storage",
        "search",
        "rendering",
        "rabbitmq",
        "mongodb",
    ];

    [Fact]
    public async Task The_gateway_serves_cached_pages_during_an_outage_and_fresh_ones_afterwards()
    {
        var section = "outage-" + Guid.NewGuid().ToString("N")[..6];
        var ids = await Task.WhenAll(
            Enumerable
                .Range(0, 30)
                .Select(number =>
                    site.PostArticleAsync(
                        new
                        {
                            guid = $"{section} {number}",
                            section,
                            language = "en",
                            headline = $"Number {number} of {section}",
                            body = "<p>Words that stay.</p>",
                            firstPublished = "2026-05-03T08:00:00Z",
                        }
                    )
                )
        );
        var articles = await Task.WhenAll(ids.Select(site.WaitForPathAsync));
        string[] kept = ["/", "/" + section, .. articles];
        await site.ExpectAsync("every page kept", async () =>
            (await Task.WhenAll(kept.Select(GetCacheStateAsync))).All(state => state is "hit")
        );

        var gateway = site["gateway"].Id;
        foreach (var name in BackendNames)
            await site[name].KillAsync();
        // Begins when the shorter lifetime of pages without a broker is over.
        await site.ExpectAsync("kept pages marked as stale", async () =>
        {
            var states = await Task.WhenAll(kept.Select(GetCacheStateAsync));
            Assert.All(states, Assert.NotNull);
            return states.All(state => state is "stale");
        });

        using (var answer = await site.Reader.GetAsync("/search?q=" + section))
        {
            Assert.Equal(
                (HttpStatusCode.ServiceUnavailable, "text/html"),
                (answer.StatusCode, answer.Content.Headers.ContentType?.MediaType)
            );
            Assert.True(answer.Headers.RetryAfter?.Delta > TimeSpan.Zero);
            Assert.Contains("This page cannot be shown just now", await answer.Content.ReadAsStringAsync());
        }

        await site.ResumeAsync(BackendNames);
        var fresh = await Poll.UntilAsync("a fresh front page", async () =>
            await GetCacheStateAsync("/") is not (null or "stale")
        );
        output.WriteLine($"first fresh page {fresh.TotalMilliseconds:0} ms after the last service was ready");
        Assert.Equal(gateway, site["gateway"].Id);

        var news = await site.PostArticleAsync(
            new
            {
                guid = section + " news",
                section,
                language = "en",
                headline = $"After the outage of {section}",
                body = "<p>News.</p>",
            }
        );
        var shown = await Poll.UntilAsync("news on its page and in its section", async () =>
            await site.GetArticlePageAsync(news) is not null
            && (await site.GetTextAsync("/" + section)).Contains("After the outage")
        );
        output.WriteLine($"news on its page and in its section after {shown.TotalMilliseconds:0} ms");
        await site.ExpectAsync("all of it in search", async () =>
            (await site.SearchAsync("q=" + section))["total"]!.GetValue<int>() == articles.Length + 1
        );
    }

    // The header X-Cache of a page; null if the page cannot be read.
    private async Task<string?> GetCacheStateAsync(string path)
    {
        using var answer = await site.Reader.GetAsync(path);
        return answer.StatusCode == HttpStatusCode.OK && answer.Headers.TryGetValues("X-Cache", out var states)
            ? states.Single()
            : null;
    }
}
