using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.EndToEnd.Urls;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// Sections, topics and authors through the API. No test orders a top-level section: that would fix the navigation of
/// the shared site.
/// </summary>
public abstract class TermTests(TestSite site) : WebServerTestBase(site.TestHostName)
{
    private readonly string run = "t" + Guid.NewGuid().ToString("N")[..8];
    private readonly ConcurrentQueue<string> messages = new();

    [Fact, Trait("level", "quick")]
    public async Task A_renamed_section_takes_its_articles_along_and_announces_nothing()
    {
        var story = await PublishAsync(new { section = $"Old {run} / Local" });
        var (before, oldPath) = (await story.ReadAsync(), await site.WaitForPathAsync(story.Id));
        var key =
            "Authorization: Bearer "
            + (
                await SendAsync(
                    "POST /api/keys",
                    new { scopes = "read write kill".Split(), sections = new[] { $"old-{run}" } }
                )
            )["key"];
        var hook = await SendAsync("POST /api/webhooks", new { address = GetAddress("/hook") });
        await SendAsync($"PATCH /api/site/sections/old-{run}~local", new { description = "Near <b>you" });

        var renamed = await SendAsync($"PATCH /api/site/sections/old-{run}", new { name = $"New {run}" });

        Assert.Equal(($"new-{run}", $"Old {run}"), (renamed["id"], renamed["formerNames.0"]));
        await WaitForRedirectAsync(oldPath, oldPath.Replace("/old-", "/new-", StringComparison.Ordinal));
        await WaitForRedirectAsync($"/old-{run}/local", $"/new-{run}/local");
        await WaitForRedirectAsync($"/old-{run}/feed.atom", $"/new-{run}/feed.atom");
        await site.ExpectTextAsync($"/new-{run}/local", "Near &lt;b&gt;you");
        Assert.Equal(before["article.updated"], (await story.ReadAsync())["article.updated"]);
        // The sender knows nothing of the new name. Its limit has followed the section.
        Assert.Equal(202, (await story.PostAsync(new { section = $"Old {run} / Local" }, key)).Status);
        Assert.Equal("2", (await story.ReadAsync())["version"]);
        var later = await PublishAsync(new { section = $"Old {run}" }, key);
        Assert.StartsWith($"/new-{run}/2", await site.WaitForPathAsync(later.Id), StringComparison.Ordinal);
        await site.ExpectAsync("the later article's message", () => Task.FromResult(HasMessage(later)));
        Assert.DoesNotContain(messages, message => message.Contains($"/new-{run}/local", StringComparison.Ordinal));
        await SendAsync("DELETE /api/webhooks/" + hook["id"]);

        Assert.Equal(200, (await SendAsync($"PATCH /api/site/sections/new-{run}", new { name = $"Old {run}" })).Status);

        await WaitForRedirectAsync($"/new-{run}/local", $"/old-{run}/local");
        await site.ExpectTextAsync($"/old-{run}/local", "Near &lt;b&gt;you");
        await site.ExpectTextAsync(oldPath, story.Marker);
    }

    [Fact]
    public async Task A_merged_section_lists_both_sets_of_articles_and_cannot_be_merged_back()
    {
        // More than Storage moves in one step.
        var lines = Enumerable
            .Range(0, 205)
            .Select(number =>
                new TestStory(site).Create(new { section = "A" + run, body = $"<p>{number}</p>" }).ToJsonString()
            );
        await new TestStory(site).SendAsync(
            "POST /api/articles",
            string.Join('\n', lines),
            type: "application/x-ndjson"
        );
        await PublishAsync(new { section = "B" + run });
        await WaitForCountAsync($"sections/a{run}", 205);

        Assert.Equal(200, (await SendAsync($"POST /api/site/sections/a{run}/merge", new { into = "B" + run })).Status);

        await WaitForCountAsync($"sections/b{run}", 206);
        await WaitForRedirectAsync($"/a{run}", $"/b{run}");
        foreach (var section in new[] { "a", "b" })
            await site.ExpectAsync("both sets in the search", async () =>
                (int)(await site.SearchAsync($"section={section}{run}"))["total"]! == 206
            );
        await site.ExpectAsync("the end of the move", async () =>
            !JsonNode.Parse((await SendAsync("GET /api/site/sections?limit=1")).Text)!["moves"]!
                .ToJsonString()
                .Contains(run, StringComparison.Ordinal)
        );
        var back = await SendAsync($"POST /api/site/sections/b{run}/merge", new { into = "a" + run });
        Assert.Equal(409, back.Status);
        Assert.Contains("redirect loop", back["detail"], StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.OK, (await site.Reader.GetAsync($"/b{run}")).StatusCode);
    }

    [Fact]
    public async Task Merged_topics_and_renamed_authors_show_the_new_name_whatever_the_old_spelling()
    {
        var first = await PublishAsync(new { topics = new[] { $"Owls-{run}" }, bylines = new[] { $"J Müller {run}" } });
        var second = await PublishAsync(new { topics = new[] { $"owls {run}", $"Birds {run}" } });
        var listed = await SendAsync($"GET /api/site/topics?text={run}");
        Assert.Equal(("2", $"owls-{run}", "2"), (listed["total"], listed["items.0.id"], listed["items.0.articles"]));

        await SendAsync($"POST /api/site/topics/owls-{run}/merge", new { into = $"Birds {run}" });
        await SendAsync($"PATCH /api/site/authors/j-müller-{run}", new { name = $"Jo Miller {run}", role = "Guest" });

        await WaitForCountAsync($"topics/birds-{run}", 2);
        await WaitForRedirectAsync($"/topics/owls-{run}/feed.xml", $"/topics/birds-{run}/feed.xml");
        await WaitForRedirectAsync($"/authors/j-müller-{run}", $"/authors/jo-miller-{run}");
        await WaitForRedirectAsync($"/authors/j-muller-{run}", $"/authors/jo-miller-{run}");
        await first.WaitForPageAsync($"<bdi>Jo Miller {run}</bdi>");
        await first.WaitForPageAsync("Guest");
        await site.ExpectTextAsync($"/topics/birds-{run}/feed.xml", first.Marker);
        await site.ExpectAsync("one topic", async () => (await second.ReadAsync())["article.topics.1"] is null);
        await PublishAsync(new { topics = new[] { $"OWLS {run}" } });
        await WaitForCountAsync($"topics/birds-{run}", 3);
    }

    [Fact]
    public async Task A_merged_author_keeps_their_own_details_and_gains_those_that_they_lack()
    {
        await SendAsync(
            "POST /api/site/authors",
            new
            {
                name = "A" + run,
                role = "Guest",
                description = "Sails.",
            }
        );
        await SendAsync("POST /api/site/authors", new { name = "B" + run, role = "Editor" });

        await SendAsync($"POST /api/site/authors/a{run}/merge", new { into = "B" + run });

        var author = await SendAsync($"GET /api/site/authors/b{run}");
        Assert.Equal(("Editor", "Sails."), (author["role"], author["description"]));
    }

    [Fact]
    public async Task A_hidden_topic_is_in_no_page_or_feed_until_it_is_shown_again()
    {
        var story = await PublishAsync(new { section = "S" + run, topics = new[] { "Secret" + run, "Open" + run } });
        var path = await site.WaitForPathAsync(story.Id);
        string[] places = [path, $"/s{run}/feed.xml", $"/s{run}/feed.json", "/topics"];
        await site.ExpectTextAsync(path, "Secret" + run);

        await SendAsync($"PATCH /api/site/topics/secret{run}", new { isHidden = true, position = 1 });
        await SendAsync($"PATCH /api/site/topics/open{run}", new { position = 1 });

        foreach (var place in places)
            await site.ExpectAsync($"{place} without the topic", async () =>
                await site.GetTextAsync(place) is var text
                && text.Contains("Open" + run, StringComparison.Ordinal)
                && !text.Contains("Secret" + run, StringComparison.OrdinalIgnoreCase)
            );
        Assert.Equal(HttpStatusCode.NotFound, (await site.Reader.GetAsync($"/topics/secret{run}")).StatusCode);
        await SendAsync($"PATCH /api/site/topics/secret{run}", new { isHidden = false });
        await site.ExpectTextAsync(path, "Secret" + run);
    }

    [Fact]
    public async Task Changes_that_are_outdated_unclear_or_beyond_a_limit_are_rejected()
    {
        var created = await SendAsync("POST /api/site/sections", new { name = run });
        Assert.Equal(201, created.Status);
        Assert.Equal(
            201,
            (await SendAsync("POST /api/site/sections", new { name = "R&D, 24/7", parent = run })).Status
        );
        var (url, tag) = ($"/api/site/sections/{run}", $"If-Match: \"{created["version"]}\"");
        var key =
            "Authorization: Bearer "
            + (await SendAsync("POST /api/keys", new { sections = new[] { run }, scopes = "read write kill".Split() }))[
                "key"
            ];
        (string Line, object? Body, string? Header, int Status)[] requests =
        [
            ("PATCH " + url, new { description = "One" }, tag, 200),
            ("PATCH " + url, new { description = "Two", name = "x" + run }, tag, 412),
            ("PATCH " + url, new { name = " " }, null, 400),
            ("PATCH " + url, new { name = "News / Local" }, null, 400),
            ("PATCH " + url, new { colour = new { light = "red;}" } }, null, 400),
            ("PATCH " + url, new { names = new { tlh = "De'" } }, null, 400),
            ("PATCH " + url, new { parent = run + "~r-d-24-7" }, null, 409),
            ("PATCH " + url, new { name = "y" + run }, key, 403),
            ("PATCH " + url, new { position = 1 }, key, 403),
            ($"PATCH {url}~r-d-24-7", new { name = "Labs" }, key, 200),
            ("POST /api/site/topics", new { name = run }, key, 403),
            ("POST /api/site/sections", new { name = run.ToUpperInvariant() }, null, 409),
            ($"POST {url}/merge", new { into = run }, null, 409),
            ($"POST {url}/merge", new { into = "none" + run }, null, 400),
            ("GET /api/site/topics?limit=0", null, null, 400),
            ("DELETE " + url, null, null, 409),
            ($"DELETE {url}~labs", null, null, 204),
            ($"GET {url}~labs", null, null, 404),
        ];
        foreach (var (line, body, header, status) in requests)
            Assert.Equal((line, body, status), (line, body, (await SendAsync(line, body, header)).Status));
        Assert.Equal("One", (await SendAsync("GET " + url))["description"]);
    }

    /// <inheritdoc />
    protected override async Task RespondAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        messages.Enqueue(await reader.ReadToEndAsync());
    }

    private bool HasMessage(TestStory story) =>
        messages.Any(message => message.Contains(story.Id, StringComparison.Ordinal));

    private Task<TestStory.Reply> SendAsync(string line, object? body = null, string? header = null) =>
        new TestStory(site).SendAsync(line, body, header);

    private async Task<TestStory> PublishAsync(object fields, string? header = null)
    {
        var story = new TestStory(site);
        Assert.Equal(202, (await story.PostAsync(fields, header)).Status);
        await site.WaitForPathAsync(story.Id);
        return story;
    }

    private Task WaitForCountAsync(string term, int count) =>
        site.ExpectAsync($"{count} articles in {term}", async () =>
            (await SendAsync("GET /api/site/" + term))["articles"] == $"{count}"
        );

    private Task WaitForRedirectAsync(string from, string to) =>
        site.ExpectAsync($"a redirect from {from} to {to}", async () =>
        {
            using var response = await site.Reader.GetAsync(from);
            return response.StatusCode == HttpStatusCode.MovedPermanently
                && response.Headers.Location?.OriginalString == to;
        });
}
