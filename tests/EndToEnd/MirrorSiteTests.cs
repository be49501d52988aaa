using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Mirrors serve the site, pages link to them if they can be reached, operators can switch them off at once, and they
/// are never canonical.
/// </summary>
public abstract class MirrorSiteTests(TestSite site)
{
    [Fact, Trait("level", "quick")]
    public async Task The_main_address_and_mirrors_serve_the_same_page_and_other_hosts_are_rejected()
    {
        var path = await PostArticleAsync("Served under every name");
        foreach (
            var host in new[]
            {
                site.Address.Authority,
                site.Mirror.Authority,
                site.Mirror.Host,
                TestSite.UnreachableMirror,
            }
        )
        {
            using var answer = await GetFromHostAsync(host, path);
            Assert.Equal((host, HttpStatusCode.OK), (host, answer.StatusCode));
            Assert.Contains(
                $"<link rel=\"canonical\" href=\"{site.Address.ToString().TrimEnd('/')}{path}\">",
                await answer.Content.ReadAsStringAsync()
            );
            // All names share one cache entry of a list. But another test may change the page at this moment.
            await site.ExpectAsync("a hit of what the main address brought", async () =>
            {
                using var main = await GetFromHostAsync(site.Address.Authority, "/mirrored");
                using var again = await GetFromHostAsync(host, "/mirrored");
                return again.Headers.GetValues("X-Cache").Single() == "hit";
            });
        }
        foreach (var host in new[] { "evil.example", "10.0.0.1", TestSite.UnreachableMirror + ".evil.example" })
        foreach (
            var address in new[]
            {
                path,
                "/",
                "/api/search?q=x",
                "/live?topics=home",
                "/.well-known/broadsheet?challenge=0123456789abcdef",
            }
        )
        {
            using var answer = await GetFromHostAsync(host, address);
            Assert.Equal(HttpStatusCode.MisdirectedRequest, answer.StatusCode);
        }
        using var health = await GetFromHostAsync("10.0.0.1", "/health/ready");
        Assert.Equal(HttpStatusCode.OK, health.StatusCode);
    }

    [Fact]
    public async Task A_link_preview_names_the_host_that_was_asked_also_from_the_cache()
    {
        var path = await PostArticleAsync("Shared behind a block");
        foreach (var host in new[] { site.Address, site.Mirror, site.Mirror, site.Address })
        foreach (var query in new[] { "", "?mirror=" + TestSite.UnreachableMirror })
        {
            using var answer = await GetFromHostAsync(host.Authority, path + query);
            var html = await answer.Content.ReadAsStringAsync();
            Assert.Contains($"\"og:image\" content=\"{host}", html);
            Assert.Contains($"\"og:url\" content=\"{host}{path[1..]}\"", html);
        }
    }

    [Fact]
    public async Task Pages_list_only_reachable_mirrors_and_never_call_one_canonical()
    {
        var path = await PostArticleAsync("Named where it is reached");
        await site.ExpectAsync("the mirror on the page", async () =>
            (await site.GetTextAsync(path)).Contains($"href=\"{site.Mirror.ToString().TrimEnd('/')}{path}\"")
        );
        var listed = JsonNode.Parse(await site.Operator.GetStringAsync("/api/mirrors"))!.AsArray();
        Assert.True(
            listed.Single(mirror => mirror!["host"]!.GetValue<string>() == site.Mirror.Host)![
                "reachable"
            ]!.GetValue<bool>()
        );
        var unreachable = listed.Single(mirror => mirror!["host"]!.GetValue<string>() == TestSite.UnreachableMirror)!;
        Assert.False(unreachable["reachable"]!.GetValue<bool>());
        Assert.Contains(TestSite.UnreachableMirror, unreachable["problem"]!.GetValue<string>());

        foreach (
            var address in new[]
            {
                path,
                "/",
                "/mirrored",
                "/search?q=named",
                "/nothing/here",
                "/feed.xml",
                "/mirrored/feed.xml",
                "/sitemap.xml",
                "/robots.txt",
                "/manifest.webmanifest",
            }
        )
        {
            using var answer = await GetFromHostAsync(site.Mirror.Authority, address);
            var text = await answer.Content.ReadAsStringAsync();
            Assert.DoesNotContain(TestSite.UnreachableMirror, text);
            // Only an article names a mirror: among its other addresses, and twice in its link preview.
            Assert.Equal(address == path ? 3 : 0, text.Split(site.Mirror.Authority).Length - 1);
        }
    }

    [Fact]
    public async Task A_disabled_mirror_stops_serving_and_leaves_pages_until_it_is_enabled()
    {
        var path = await PostArticleAsync("Switched off and on");
        await site.ExpectAsync("the mirror on the page", async () =>
            (await site.GetTextAsync(path)).Contains(site.Mirror.Authority)
        );
        try
        {
            var started = Stopwatch.GetTimestamp();
            await SetEnabledAsync(site.Mirror.Host, on: false);
            await site.ExpectAsync("421", async () =>
            {
                using var answer = await GetFromHostAsync(site.Mirror.Authority, path);
                return answer.StatusCode == HttpStatusCode.MisdirectedRequest;
            });
            var stopped = Stopwatch.GetElapsedTime(started);
            await site.ExpectAsync("a page without it", async () =>
                !(await site.GetTextAsync(path)).Contains(site.Mirror.Authority)
            );
            await site.ExpectAsync("an empty list for browsers", async () =>
                (await site.GetTextAsync("/_mirrors.json")).Contains("\"origins\":[]")
            );
            TestContext.Current.TestOutputHelper!.WriteLine(
                $"{site.Shape}: a mirror stopped {stopped.TotalMilliseconds:0} ms after the order and was off the page after {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms"
            );
        }
        finally
        {
            await SetEnabledAsync(site.Mirror.Host, on: true);
        }
        await site.ExpectAsync("it served again", async () =>
        {
            using var answer = await GetFromHostAsync(site.Mirror.Authority, path);
            return answer.StatusCode == HttpStatusCode.OK;
        });
        await site.ExpectAsync("it on the page again", async () =>
            (await site.GetTextAsync(path)).Contains(site.Mirror.Authority)
        );
    }

    [Fact]
    public async Task Only_operators_can_switch_and_only_configured_mirrors()
    {
        using var stranger = await site.Reader.PutAsJsonAsync("/api/mirrors/" + site.Mirror.Host, new { on = false });
        Assert.Equal(HttpStatusCode.Unauthorized, stranger.StatusCode);
        using var unknown = await site.Operator.PutAsJsonAsync("/api/mirrors/other.example", new { on = false });
        Assert.Equal(HttpStatusCode.NotFound, unknown.StatusCode);
        using var empty = await site.Operator.PutAsJsonAsync("/api/mirrors/" + site.Mirror.Host, new { });
        Assert.Equal(HttpStatusCode.BadRequest, empty.StatusCode);
        // The services read the states there, with the secret.
        using var inner = await site.Reader.GetAsync("/api/inner/mirrors");
        Assert.Equal(HttpStatusCode.NotFound, inner.StatusCode);
    }

    [Fact]
    public async Task A_change_of_a_mirror_that_no_page_links_to_evicts_nothing()
    {
        var path = await PostArticleAsync("Stays in the cache");
        await site.ExpectAsync("the mirror on the page", async () =>
            (await site.GetTextAsync(path)).Contains(site.Mirror.Authority)
        );
        await site.SettleAsync();
        await site.GetTextAsync(path);

        await SetEnabledAsync(TestSite.UnreachableMirror, on: false);
        await SetEnabledAsync(TestSite.UnreachableMirror, on: true);
        await site.SettleAsync();

        using var answer = await site.Reader.GetAsync(path);
        Assert.Equal("hit", answer.Headers.GetValues("X-Cache").Single());
    }

    private async Task<string> PostArticleAsync(string headline)
    {
        var path = await site.WaitForPathAsync(
            await site.PostArticleAsync(
                new
                {
                    guid = Guid.NewGuid(),
                    headline,
                    section = "Mirrored",
                    language = "en",
                    body = "<p>x</p>",
                }
            )
        );
        await site.ExpectAsync("the page", async () =>
        {
            using var answer = await site.Reader.GetAsync(path);
            return answer.StatusCode == HttpStatusCode.OK;
        });
        return path;
    }

    private async Task<HttpResponseMessage> GetFromHostAsync(string host, string address)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.Host = host;
        return await site.Reader.SendAsync(request);
    }

    private async Task SetEnabledAsync(string host, bool on)
    {
        using var answer = await site.Operator.PutAsJsonAsync("/api/mirrors/" + host, new { on });
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }
}
