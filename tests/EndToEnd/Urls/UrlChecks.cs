using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Urls;

/// <summary>Requests of the tests of redirects and static pages.</summary>
internal static class UrlChecks
{
    /// <summary>Sends a request like <c>GET /api/site/pages</c>, and asserts its status.</summary>
    public static async Task<TestStory.Reply> CallAsync(
        this TestSite site,
        int status,
        string line,
        object? body = null,
        string? header = null,
        string type = "application/json"
    )
    {
        var reply = await new TestStory(site).SendAsync(line, body, header, type);
        Assert.True(reply.Status == status, $"{line}: {reply.Status} {reply.Text}");
        return reply;
    }

    /// <summary>The status that a reader gets, and the target of a redirect: <c>301 /news</c>.</summary>
    public static async Task<string> AskAsync(this TestSite site, string url)
    {
        // Uri would change the case of the percent-encoding.
        var exact = new Uri(
            site.Address.ToString().TrimEnd('/') + url,
            new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }
        );
        using var response = await site.Reader.GetAsync(exact);
        return $"{(int)response.StatusCode} {response.Headers.Location?.OriginalString}".TrimEnd();
    }

    /// <summary>Waits for the first URL to give an answer of <see cref="AskAsync"/>, and asserts it of all.</summary>
    public static async Task ExpectAsync(this TestSite site, string expected, params string[] urls)
    {
        await site.ExpectAsync($"{expected} at {urls[0]}, not {await site.AskAsync(urls[0])}", async () =>
            await site.AskAsync(urls[0]) == expected
        );
        foreach (var url in urls.Skip(1))
            Assert.Equal((url, expected), (url, await site.AskAsync(url)));
    }

    /// <summary>
    /// Waits until a page has a text, or until it lacks it. The status counts, because the page for 404 shows the
    /// newest headlines, and on MongoDB an article is stored a moment before its new section.
    /// </summary>
    public static Task ExpectTextAsync(this TestSite site, string url, string text, bool isThere = true) =>
        site.ExpectAsync($"{url} {(isThere ? "with" : "without")} {text}", async () =>
        {
            using var answer = await site.Reader.GetAsync(url);
            var body = await answer.Content.ReadAsStringAsync();
            return answer.IsSuccessStatusCode && body.Contains(text, StringComparison.Ordinal) == isThere;
        });
}
