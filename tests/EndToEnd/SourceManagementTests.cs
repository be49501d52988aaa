using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Management of sources by API: finding feeds, alternate addresses, full texts from pages, pausing and OPML. Also many
/// articles in one request.
/// </summary>
public abstract class SourceManagementTests(TestSite site) : WebServerTestBase(site.TestHostName)
{
    private readonly string run = Guid.NewGuid().ToString("N")[..8];

    [Fact, Trait("level", "quick")]
    public async Task A_feed_is_found_by_the_sites_address_and_its_teasers_get_the_full_text()
    {
        var found = await SendRequestAsync(HttpMethod.Post, "/api/sources/find", new { address = GetAddress("/") });
        Assert.Equal(
            (GetAddress("/news.xml"), $"News {run}", "RSS 2.0", $"Full story {run}"),
            (
                found[0]!["address"]!.GetValue<string>(),
                found[0]!["title"]!.GetValue<string>(),
                found[0]!["format"]!.GetValue<string>(),
                found[0]!["headlines"]![0]!.GetValue<string>()
            )
        );
        using var nothing = await site.Operator.PostAsJsonAsync(
            "/api/sources/find",
            new { address = GetAddress("/nothing.html") }
        );
        Assert.Equal(HttpStatusCode.BadRequest, nothing.StatusCode);
        Assert.Contains("No feed was found", await nothing.Content.ReadAsStringAsync());

        var added = await SendRequestAsync(
            HttpMethod.Post,
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                address = GetAddress("/"),
                fullContent = true,
                sectionRules = new[] { new { match = "/story", section = $"Ruled {run}" } },
            }
        );
        Assert.Equal($"News {run}", added["name"]!.GetValue<string>());
        await SendRequestAsync(HttpMethod.Post, $"/api/sources/{ReadId(added)}/poll");
        var state = await SendRequestAsync(HttpMethod.Get, $"/api/sources/{ReadId(added)}");
        Assert.Equal(1, state["accepted"]!.GetValue<int>());
        var article = state["latest"]![0]!["id"]!.GetValue<string>();
        await site.ExpectAsync("the page's text in the article", async () =>
            (await site.GetArticlePageAsync(article))?.Contains(
                "The whole story can be read on its page alone",
                StringComparison.Ordinal
            ) == true
        );
        Assert.StartsWith($"/ruled-{run}/", await site.WaitForPathAsync(article));
    }

    [Fact]
    public async Task Credentials_are_never_shown_or_sent_to_alternate_addresses()
    {
        var added = await SendRequestAsync(
            HttpMethod.Post,
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Locked " + run,
                address = GetAddress("/locked.xml"),
                credentials = new { user = "reader", password = "never-shown" },
                priority = 3,
                rights = "© A",
            }
        );
        Assert.Equal(
            1,
            (await SendRequestAsync(HttpMethod.Post, $"/api/sources/{ReadId(added)}/poll"))["items"]!.GetValue<int>()
        );
        var text = await site.Operator.GetStringAsync("/api/sources");
        Assert.DoesNotContain("never-shown", text);
        Assert.True(
            (await SendRequestAsync(HttpMethod.Get, $"/api/sources/{ReadId(added)}"))[
                "hasCredentials"
            ]!.GetValue<bool>()
        );

        var moved = await SendRequestAsync(
            HttpMethod.Post,
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Moved " + run,
                address = GetAddress("/gone.xml"),
                alternateAddresses = new[] { GetAddress("/locked.xml"), GetAddress("/other.xml") },
            }
        );
        // The first alternate address requires credentials, which are only sent to the source's own address.
        Assert.Equal(
            1,
            (await SendRequestAsync(HttpMethod.Post, $"/api/sources/{ReadId(moved)}/poll"))["items"]!.GetValue<int>()
        );
    }

    [Fact]
    public async Task A_source_can_be_paused_and_resumed_and_is_paused_when_it_is_gone()
    {
        var added = await SendRequestAsync(
            HttpMethod.Post,
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = "Gone " + run,
                address = GetAddress("/gone.xml"),
            }
        );
        await SendRequestAsync(HttpMethod.Post, $"/api/sources/{ReadId(added)}/poll");
        var state = await SendRequestAsync(HttpMethod.Get, $"/api/sources/{ReadId(added)}");
        Assert.Equal("failures", state["pausedBy"]!.GetValue<string>());
        Assert.Contains("410", state["lastError"]!.GetValue<string>());
        Assert.Equal(
            "operator",
            (await SendRequestAsync(HttpMethod.Post, $"/api/sources/{ReadId(added)}/pause"))[
                "pausedBy"
            ]!.GetValue<string>()
        );
        Assert.Null((await SendRequestAsync(HttpMethod.Post, $"/api/sources/{ReadId(added)}/resume"))["pausedBy"]);
    }

    [Fact]
    public async Task Sources_can_be_imported_and_exported_as_OPML()
    {
        var opml =
            $"""<opml version="2.0"><body><outline text="Folder {run}"><outline text="Listed {run}" xmlUrl="{GetAddress("/other.xml?listed")}"/><outline text="Bad" xmlUrl="file:///etc/passwd"/></outline></body></opml>""";
        for (var time = 0; time < 2; time++)
        {
            using var answer = await site.Operator.PostAsync(
                "/api/sources.opml",
                new StringContent(opml, Encoding.UTF8, "text/x-opml")
            );
            var report = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
            Assert.Equal(
                (time == 0 ? 1 : 0, time, 1),
                (report["added"]!.GetValue<int>(), report["known"]!.GetValue<int>(), report["refused"]!.AsArray().Count)
            );
        }
        var written = await site.Operator.GetStringAsync("/api/sources.opml");
        Assert.Contains($"xmlUrl=\"{GetAddress("/other.xml?listed")}\" category=\"/Folder {run}\"", written);
        using var closed = await site.Reader.GetAsync("/api/sources.opml");
        Assert.Equal(HttpStatusCode.Unauthorized, closed.StatusCode);
    }

    [Fact]
    public async Task An_invalid_line_does_not_stop_the_other_articles_of_a_request()
    {
        var lines = string.Join(
            '\n',
            Enumerable
                .Range(1, 120)
                .Select(number =>
                    number % 40 == 0
                        ? "{\"headline\": 5"
                        : $$"""{"guid":"{{run}}-{{number}}","headline":"Line {{number}}","section":"Lines {{run}}","language":"en","body":"<p>x</p>"}"""
                )
        );
        using var answer = await site.Operator.PostAsync(
            "/api/articles",
            new StringContent(lines, Encoding.UTF8, "application/x-ndjson")
        );
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var answers = (await answer.Content.ReadAsStringAsync())
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!)
            .ToList();
        Assert.Equal(Enumerable.Range(1, 120), answers.Select(line => line["line"]!.GetValue<int>()));
        Assert.All(answers, line =>
            Assert.Equal(line["line"]!.GetValue<int>() % 40 == 0 ? 400 : 202, line["status"]!.GetValue<int>())
        );
        Assert.All(answers.Where(line => line["status"]!.GetValue<int>() == 400), line =>
            Assert.Contains("cannot be read", line["detail"]!.GetValue<string>())
        );
        await site.ExpectAsync("117 articles", async () =>
            (await site.SearchAsync($"q=line&section=lines-{run}"))["total"]!.GetValue<int>() == 117
        );
    }

    [Fact]
    public async Task The_last_line_wins_when_a_request_repeats_an_article()
    {
        // The pause makes sure that they are stored one after another.
        var words = new Dictionary<int, string>
        {
            [1] = "earliest",
            [110] = "middle",
            [230] = "latest",
        };
        var lines = string.Join(
            '\n',
            Enumerable
                .Range(1, 230)
                .Select(number =>
                    words.TryGetValue(number, out var word)
                        ? $$"""{"guid":"{{run}}-changing","headline":"Changing {{word}}","section":"Changing {{run}}","language":"en","body":"<p>x</p>"}"""
                        : $$"""{"guid":"{{run}}-still-{{number}}","headline":"Still {{number}}","section":"Changing {{run}}","language":"en","body":"<p>x</p>"}"""
                )
        );
        using var answer = await site.Operator.PostAsync(
            "/api/articles",
            new StringContent(lines, Encoding.UTF8, "application/x-ndjson")
        );
        var answers = (await answer.Content.ReadAsStringAsync())
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!)
            .ToList();
        Assert.Equal(Enumerable.Range(1, 230), answers.Select(line => line["line"]!.GetValue<int>()));
        Assert.Single(words.Keys.Select(number => answers[number - 1]["id"]!.GetValue<string>()).Distinct());
        await site.ExpectAsync("all 228", async () =>
            (await site.SearchAsync($"q=&section=changing-{run}"))["total"]!.GetValue<int>() == 228
        );
        await site.ExpectAsync("the last", async () =>
            (await site.SearchAsync($"q=latest&section=changing-{run}"))["total"]!.GetValue<int>() == 1
        );
        foreach (var word in new[] { "earliest", "middle" })
            Assert.Equal(0, (await site.SearchAsync($"q={word}&section=changing-{run}"))["total"]!.GetValue<int>());
    }

    [Fact]
    public async Task The_operators_page_requires_a_key_and_is_never_cached_or_mirrored()
    {
        using var page = await site.Reader.GetAsync("/ops/sources");
        Assert.Equal(
            (HttpStatusCode.Unauthorized, "no-store, private", false),
            (page.StatusCode, page.Headers.CacheControl!.ToString(), page.Headers.Contains("X-Cache"))
        );
        Assert.Contains("style-src 'self' 'sha256-", page.Headers.GetValues("Content-Security-Policy").Single());
        using var request = new HttpRequestMessage(HttpMethod.Get, "/ops/sources")
        {
            Headers = { Host = site.Mirror.Authority },
        };
        using var mirror = await site.Reader.SendAsync(request);
        Assert.Equal(HttpStatusCode.NotFound, mirror.StatusCode);
    }

    private static string ReadId(JsonNode source) => source["id"]!.GetValue<string>();

    private async Task<JsonNode> SendRequestAsync(HttpMethod method, string path, object? body = null)
    {
        using var request = new HttpRequestMessage(method, path)
        {
            Content = body is null ? null : JsonContent.Create(body),
        };
        using var answer = await site.Operator.SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, $"{method} {path}: {text}");
        return JsonNode.Parse(text)!;
    }

    protected override async Task RespondAsync(HttpContext context)
    {
        var response = context.Response;
        var path = context.Request.Path.Value;
        if (
            path == "/locked.xml"
            && context.Request.Headers.Authorization != "Basic " + Convert.ToBase64String("reader:never-shown"u8)
        )
        {
            response.StatusCode = 401;
            return;
        }
        response.ContentType = path!.EndsWith(".xml", StringComparison.Ordinal)
            ? "application/rss+xml"
            : "text/html; charset=utf-8";
        await (
            path switch
            {
                "/" => response.WriteAsync(
                    "<html><head><link rel=alternate type=application/rss+xml href=/comments.xml><link rel=alternate type=application/rss+xml href=/news.xml></head><body>A paper</body></html>"
                ),
                "/news.xml" => response.WriteAsync(CreateFeed("News", "Full story", "/story/1")),
                "/comments.xml" => response.WriteAsync(CreateFeed("Comments on News", "A comment", "/comment/1")),
                "/locked.xml" or "/other.xml" => response.WriteAsync(
                    CreateFeed("Other", "Other " + context.Request.QueryString, "/other/1")
                ),
                "/story/1" => response.WriteAsync(
                    $"<html><head><title>Full story {run}</title></head><body><nav>Menu</nav><article><h1>Full story {run}</h1>{string.Concat(Enumerable.Range(1, 6).Select(number => $"<p>The whole story can be read on its page alone, said the editor on Tuesday, and paragraph {number} of it proves that it is so.</p>"))}</article></body></html>"
                ),
                "/nothing.html" => response.WriteAsync("<html><body>Nothing here</body></html>"),
                _ => Task.Run(() => response.StatusCode = path == "/gone.xml" ? 410 : 404),
            }
        );
    }

    private string CreateFeed(string title, string headline, string path) =>
        $"<rss version=\"2.0\"><channel><title>{title} {run}</title><item><guid isPermaLink=\"false\">{run}{path}</guid><title>{headline} {run}</title><link>{GetAddress(path)}</link><description>A teaser.</description></item></channel></rss>";
}
