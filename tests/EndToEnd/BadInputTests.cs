using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Bad input gets a problem that says what to do, and harms nothing.</summary>
public abstract class BadInputTests(TestSite site)
{
    /// <summary>Name, path, media type, body, status, and words of the advice.</summary>
    public static TheoryData<string, string, string, string, int, string> Cases =>
        new()
        {
            { "empty body", "/api/articles", "application/json", "", 400, "openapi.json" },
            { "empty document", "/api/documents", "text/plain", "", 400, "openapi.json" },
            { "broken JSON", "/api/articles", "application/json", """{"headline": "x", """, 400, "Check brackets" },
            { "not an object", "/api/articles", "application/json", "[]", 400, "JSON object" },
            {
                "missing headline",
                "/api/articles",
                "application/json",
                """{"body":"<p>x</p>","language":"en"}""",
                400,
                "Give a headline"
            },
            {
                "impossible date",
                "/api/articles",
                "application/json",
                """{"headline":"x","body":"<p>x</p>","firstPublished":"2026-02-31T25:00:00Z"}""",
                400,
                "RFC 3339"
            },
            {
                "date far ahead",
                "/api/articles",
                "application/json",
                """{"headline":"x","body":"<p>x</p>","firstPublished":"2996-02-01T05:00:00Z"}""",
                400,
                "leave it out"
            },
            {
                "unknown language",
                "/api/articles",
                "application/json",
                """{"headline":"x","body":"<p>x</p>","language":"klingon-of-old"}""",
                400,
                "en-GB"
            },
            {
                "markup nested 10,000 deep",
                "/api/articles",
                "application/json",
                "{\"headline\":\"x\",\"body\":\"" + string.Concat(Enumerable.Repeat("<div>", 10_000)) + "x\"}",
                400,
                "without the layout"
            },
            {
                "JSON nested 10,000 deep",
                "/api/articles",
                "application/json",
                "{\"headline\":" + new string('[', 10_000),
                400,
                "Check brackets"
            },
            {
                "a page nested 10,000 deep",
                "/api/documents",
                "text/html",
                "<html><body>" + string.Concat(Enumerable.Repeat("<div>", 10_000)) + "x",
                400,
                "without the layout"
            },
            { "binary junk", "/api/documents", "text/plain", "\0\u0001\u0002PNG\u0003\0\0\0", 400, "UTF-8" },
            { "another media type", "/api/documents", "application/pdf", "%PDF", 415, "plain text" },
            {
                "20 MB",
                "/api/articles",
                "application/json",
                "{\"headline\":\"x\",\"body\":\"" + new string('x', 20_000_000) + "\"}",
                413,
                "16 MB"
            },
            {
                "6 MB that the gateway lets pass",
                "/api/documents",
                "text/plain",
                new string('x', 5_500_000),
                413,
                "5 MB"
            },
        };

    [Theory, MemberData(nameof(Cases), DisableDiscoveryEnumeration = true), Trait("level", "quick")]
    public async Task A_bad_request_gets_a_problem_that_says_what_to_do(
        string name,
        string path,
        string mediaType,
        string body,
        int status,
        string advice
    )
    {
        using var answer = await site.Operator.PostAsync(path, new StringContent(body, Encoding.UTF8, mediaType));
        await AssertProblemAsync(answer, status, name, advice);
    }

    [Theory, Trait("level", "quick")]
    [InlineData(null)]
    [InlineData("Bearer wrong-key")]
    [InlineData("Bearer")]
    [InlineData("Basic dXNlcjpwYXNz")]
    public async Task Requests_without_a_valid_key_are_rejected(string? authorization)
    {
        foreach (
            var (method, path) in new[]
            {
                (HttpMethod.Post, "/api/articles"),
                (HttpMethod.Post, "/api/documents"),
                (HttpMethod.Post, "/api/sources"),
                (HttpMethod.Delete, "/api/articles/aaaaaaaaaaaaaaaa"),
                (HttpMethod.Get, "/api/sources"),
            }
        )
        {
            using var request = new HttpRequestMessage(method, path);
            if (method == HttpMethod.Post)
                request.Content = new StringContent(
                    """{"headline":"x","body":"<p>x</p>"}""",
                    Encoding.UTF8,
                    path.EndsWith("documents", StringComparison.Ordinal) ? "text/plain" : "application/json"
                );
            if (authorization is not null)
                request.Headers.TryAddWithoutValidation("Authorization", authorization);
            using var answer = await site.Reader.SendAsync(request);
            await AssertProblemAsync(answer, 401, path, "Authorization: Bearer");
            Assert.Contains(answer.Headers.WwwAuthenticate, challenge => challenge.Scheme == "Bearer");
        }
    }

    [Theory]
    [InlineData("/api/search?q=x&page=0", "from 1 to")]
    [InlineData("/api/search?q=x&from=yesterday", "write a date as")]
    [InlineData("/api/search?q=x&sort=best", "relevance, newest or oldest")]
    public async Task An_invalid_search_query_is_rejected(string path, string advice)
    {
        using var answer = await site.Reader.GetAsync(path);
        await AssertProblemAsync(answer, 400, path, advice);
    }

    [Theory]
    [InlineData("/%00")]
    [InlineData("/..%2f..%2fetc%2fpasswd")]
    [InlineData("/%ff%fe")]
    [InlineData("/search?q=%ff&page=99999999999999999999")]
    [InlineData("/news?page=-1")]
    [InlineData("/api/nothing")]
    public async Task Malformed_addresses_never_cause_a_server_error(string path)
    {
        using var answer = await site.Reader.GetAsync(path);
        Assert.InRange((int)answer.StatusCode, 300, 499);
    }

    [Fact, Trait("level", "quick")]
    public async Task Hostile_text_in_every_field_comes_out_harmless()
    {
        var page = await HostileArticle.PostAndGetPageAsync(site);
        foreach (var trap in HostileArticle.ForbiddenMarkup)
            Assert.DoesNotContain(trap, page, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public async Task The_home_page_is_available()
    {
        using var answer = await site.Reader.GetAsync("/");
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    private static async Task AssertProblemAsync(HttpResponseMessage answer, int status, string name, string advice)
    {
        var body = await answer.Content.ReadAsStringAsync();
        Assert.True((int)answer.StatusCode == status, $"{name}: {(int)answer.StatusCode} instead of {status}: {body}");
        Assert.Equal(
            new MediaTypeHeaderValue("application/problem+json").MediaType,
            answer.Content.Headers.ContentType?.MediaType
        );
        var problem = JsonNode.Parse(body)!;
        Assert.Equal(status, problem["status"]!.GetValue<int>());
        var detail = problem["detail"]?.GetValue<string>() ?? "";
        Assert.True(detail.Contains(advice, StringComparison.Ordinal), $"{name}: “{advice}” is not in {body}");
    }
}
