using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>A new section with articles, and its front or another one, as the API and readers see it.</summary>
public sealed partial class TestFront(TestSite site, string? id = null)
{
    private readonly TestStory api = new(site);

    /// <summary>Name and slug of the section.</summary>
    public string Section => api.Marker;

    public string Id => id ?? "section." + Section;

    /// <summary>The last response that had the front.</summary>
    public TestStory.Reply State { get; private set; } = null!;

    /// <summary>Publishes articles with the headlines Story 0, Story 1 …, the first being the newest.</summary>
    public async Task<string[]> PublishAsync(int count)
    {
        var now = site.Now;
        var ids = await Task.WhenAll(
            Enumerable
                .Range(0, count)
                .Select(number =>
                    PostAsync(new { headline = $"Story {number}", firstPublished = now.AddHours(-1 - number) })
                )
        );
        await Task.WhenAll(ids.Select(site.WaitForPathAsync));
        await SendAsync("GET");
        return ids;
    }

    /// <summary>Sends one article of the section, and returns its id.</summary>
    public async Task<string> PostAsync(object fields)
    {
        var article = new TestStory(site).Create(fields);
        article["section"] = Section;
        return await site.PostArticleAsync(article);
    }

    public async Task<string> UploadAsync(byte[] jpeg)
    {
        using var content = new ByteArrayContent(jpeg);
        content.Headers.ContentType = new MediaTypeHeaderValue("image/jpeg");
        using var response = await site.Operator.PostAsync("/api/media", content);
        return (string)(await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!["id"]!;
    }

    /// <summary>Sends a request like <c>POST /launches</c> for the version that was last read, or another.</summary>
    public async Task<TestStory.Reply> TryAsync(string line, object? body = null, string? version = null)
    {
        var parts = line.Split(' ');
        var reply = await api.SendAsync(
            $"{parts[0]} /api/site/fronts/{Id}{parts.ElementAtOrDefault(1)}",
            body,
            parts[0] == "GET" || version == "" ? null : $"If-Match: \"{version ?? State["version"]}\""
        );
        if (reply.Status == 200 && reply["version"] is not null)
            State = reply;
        return reply;
    }

    /// <summary>The same for a request that must succeed.</summary>
    public async Task<TestStory.Reply> SendAsync(string line, object? body = null)
    {
        var reply = await TryAsync(line, body);
        Assert.True(reply.Status == 200, $"{line}: {reply.Status} {reply.Text}");
        return reply;
    }

    public Task<TestStory.Reply> SetDraftAsync(params object[] slots) => SendAsync("PUT /draft", new { slots });

    public async Task LaunchAsync(params object[] slots)
    {
        await SetDraftAsync(slots);
        await SendAsync("POST /launches");
    }

    public Task<string> GetPageAsync() => site.GetTextAsync(State["path"]!);

    /// <summary>Waits until the cards of the page begin with these articles, and returns the page.</summary>
    public Task<string> WaitForOrderAsync(params string[] ids) =>
        site.ExpectValueAsync($"the order {string.Join(' ', ids)}", async () =>
            await GetPageAsync() is var page && ReadOrder(page).Take(ids.Length).SequenceEqual(ids) ? page : null
        );

    /// <summary>The ids of a page's cards.</summary>
    public static List<string> ReadOrder(string html) =>
        [.. Cards().Matches(html).Select(card => card.Groups[1].Value)];

    [GeneratedRegex("""<h3><a href="[^"]*-([a-z0-9]{16})">""")]
    private static partial Regex Cards();
}
