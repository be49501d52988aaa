using System.Diagnostics;
using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>The desk reads, changes, plans and compares articles by API.</summary>
public abstract class ArticleDeskTests(TestSite site)
{
    private readonly string guid = "desk-" + Guid.NewGuid();

    private Task<string> PostAsync() =>
        site.PostArticleAsync(
            new
            {
                guid,
                headline = "Bridge closed",
                standfirst = "For a week.",
                section = "News / Local",
                language = "en",
                bylines = new[] { "Mara Velde" },
                body = "<p>The bridge is closed.</p>",
            }
        );

    private async Task<(HttpStatusCode Status, JsonNode Body)> PatchAsync(string id, object change, string? tag = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Patch, $"/api/articles/{id}");
        request.Content = JsonContent.Create(change);
        if (tag is not null)
            request.Headers.TryAddWithoutValidation("If-Match", tag);
        using var answer = await site.Operator.SendAsync(request);
        return (answer.StatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync())!);
    }

    [Fact]
    public async Task Of_two_changes_to_one_version_the_second_is_refused()
    {
        var id = await PostAsync();
        var (_, first) = await PatchAsync(id, new { topics = new[] { "bridges" } });
        for (var round = 0; round < 100; round++)
        {
            var tag = $"\"{first["article"]!["version"]}\"";
            var before = GetOtherMembers(first);
            (var status, first) = await PatchAsync(id, new { headline = $"Round {round}", note = "Because" }, tag);
            Assert.Equal(HttpStatusCode.OK, status);
            Assert.Equal(before, GetOtherMembers(first));
            (status, var problem) = await PatchAsync(id, new { headline = "Too late" }, tag);
            Assert.Equal(HttpStatusCode.PreconditionFailed, status);
            Assert.Contains("Read the article again", problem["detail"]!.GetValue<string>());
        }
        var article = await site.GetReceiptsAsync(id);
        Assert.Equal(
            ("Round 99", "For a week.", "Because", "published"),
            (
                article["article"]!["headline"]!.GetValue<string>(),
                article["article"]!["standfirst"]!.GetValue<string>(),
                article["note"]!.GetValue<string>(),
                article["state"]!.GetValue<string>()
            )
        );
        await site.ExpectAsync("the last headline on the page", async () =>
            (await site.GetArticlePageAsync(id))?.Contains("Round 99") == true
        );
        var difference = await site.Operator.GetStringAsync($"/api/articles/{id}/diff?from=1&to=3");
        Assert.Contains("\"added\"", difference);
    }

    // All members except those that depend on the headline.
    private static string GetOtherMembers(JsonNode state)
    {
        var article = state["article"]!.DeepClone().AsObject();
        foreach (var member in new[] { "headline", "version", "updated", "refiled", "path" })
            article.Remove(member);
        return article.ToJsonString();
    }

    [Fact]
    public async Task A_repeated_article_names_the_members_that_it_clears()
    {
        var id = await PostAsync();
        await PatchAsync(id, new { topics = new[] { "bridges" } });
        using var answer = await site.Operator.PostAsJsonAsync(
            "/api/articles",
            new
            {
                guid,
                headline = "Bridge open",
                language = "en",
                body = "<p>The bridge is open.</p>",
            }
        );
        var cleared = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!["cleared"]!.AsArray();
        Assert.Equal(
            ["standfirst", "bylines", "topics", "section"],
            cleared.Select(member => member!.GetValue<string>())
        );
    }

    [Fact, Trait("level", "quick")]
    public async Task A_correction_is_told_to_readers_and_search_engines()
    {
        var id = await PostAsync();
        using (
            var answer = await site.Operator.PostAsJsonAsync(
                $"/api/articles/{id}/notes",
                new { kind = "Correction", text = "The bridge has <four> piers." }
            )
        )
            Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        var started = Stopwatch.GetTimestamp();
        foreach (
            var (path, words) in new[]
            {
                ("", "CorrectionComment"),
                ("", "The bridge has &lt;four"),
                ("/corrections", "The bridge has &lt;four"),
                // An RSS description is HTML inside XML.
                ("/corrections/feed.xml", "The bridge has &amp;lt;four"),
            }
        )
            await site.ExpectAsync($"the note at {path}", async () =>
                (path.Length == 0 ? await site.GetArticlePageAsync(id) : await site.GetTextAsync(path)) is { } page
                && page.Contains(words, StringComparison.Ordinal)
            );
        TestContext.Current.TestOutputHelper!.WriteLine(
            $"{site.Shape}: the note was everywhere after {Stopwatch.GetElapsedTime(started).TotalMilliseconds:0} ms"
        );
    }

    [Fact, Trait("level", "quick")]
    public async Task A_planned_change_is_visible_soon_after_its_time_and_hides_nothing_before()
    {
        var id = await PostAsync();
        await site.WaitForPathAsync(id);
        var time = site.Now.AddMinutes(5);
        using (
            var answer = await site.Operator.PostAsJsonAsync(
                $"/api/articles/{id}/plans",
                new { time, headline = "Bridge open again" }
            )
        )
            Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
        await site.AdvanceAsync(TimeSpan.FromMinutes(2));
        Assert.Contains("Bridge closed", await site.GetArticlePageAsync(id));
        await site.AdvancePastAsync(time);
        Assert.Contains("Bridge open again", await site.GetArticlePageAsync(id));
    }
}
