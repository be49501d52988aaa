using System.Diagnostics;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>An article of which Storage cannot store a new version, because its database was tampered with.</summary>
public abstract class FailedMessageTests(TestSite site, ITestOutputHelper output)
{
    /// <summary>Makes every change of the stored article fail.</summary>
    protected abstract Task DamageArticleAsync(string id);

    /// <summary>Removes the cause.</summary>
    protected abstract Task RepairArticleAsync(string id);

    /// <summary>Restarts the processes of the site.</summary>
    protected abstract Task RestartAsync();

    [Fact]
    public async Task A_poisoned_article_is_listed_once_and_comes_through_after_a_retry()
    {
        var guid = Guid.NewGuid().ToString("N");
        var id = await site.PostArticleAsync(Article(guid, "First words"));
        await site.WaitForPathAsync(id);
        await DamageArticleAsync(id);
        var started = Stopwatch.GetTimestamp();
        Assert.Equal(id, await site.PostArticleAsync(Article(guid, "Second words")));
        await site.ExpectAsync("the article in the list of failed messages", async () =>
            await FindMessageAsync(id) is not null
        );
        output.WriteLine($"{site.Shape}: listed after {Stopwatch.GetElapsedTime(started).TotalSeconds:0.0} s");
        var other = await site.PostArticleAsync(Article(guid + "-other", "Unharmed words"));
        await site.WaitForPathAsync(other);

        var failures = (await FindMessageAsync(id))!["times"]!.GetValue<int>();
        await RestartAsync();
        var message = (await FindMessageAsync(id))!;
        Assert.True(message["times"]!.GetValue<int>() <= failures + 1, "The article was sent again and again.");

        var listed = await CommandLine.RunAsync(site, "failed", "list");
        Assert.Equal(1, listed.ExitCode);
        Assert.Contains("Second words", listed.Output);
        Assert.Contains("store-article", listed.Output);
        Assert.Contains("Second words", await GetOperatorPageAsync("/ops/failed"));

        await RepairArticleAsync(id);
        var retried = await CommandLine.RunAsync(site, "failed", "retry", message["id"]!.GetValue<string>());
        Assert.Equal((0, "1 message sent again.\n"), retried);
        await site.ExpectAsync("the second version on the site", async () =>
            (await site.GetArticlePageAsync(id))?.Contains("Second words", StringComparison.Ordinal) == true
        );
        Assert.Equal(2, await CountVersionsAsync(id));
        Assert.Null(await FindMessageAsync(id));
    }

    private static object Article(string guid, string headline) =>
        new
        {
            guid,
            section = "Failures",
            language = "en",
            headline,
            body = $"<p>{headline} and more of them.</p>",
        };

    private async Task<int> CountVersionsAsync(string id) =>
        (await site.Operator.GetStringAsync("/api/backup/articles"))
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => JsonNode.Parse(line)!["versions"]!.AsArray())
            .Single(versions => versions[^1]!["article"]!["id"]!.GetValue<string>() == id)
            .Count;

    private async Task<JsonNode?> FindMessageAsync(string article) =>
        JsonNode
            .Parse(await site.Operator.GetStringAsync("/api/failed"))!
            .AsArray()
            .SelectMany(group => group!["messages"]!.AsArray())
            .SingleOrDefault(message => message!["articleId"]?.GetValue<string>() == article);

    private async Task<string> GetOperatorPageAsync(string path)
    {
        using var signedIn = await site.Reader.PostAsync(
            "/ops/sign-in",
            new FormUrlEncodedContent([new("key", site.Key)])
        );
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Add("Cookie", signedIn.Headers.GetValues("Set-Cookie").Single().Split(';')[0]);
        using var page = await site.Reader.SendAsync(request);
        return await page.Content.ReadAsStringAsync();
    }
}
