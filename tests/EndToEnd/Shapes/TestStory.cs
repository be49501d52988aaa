using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>One article, as the desk and an agency send and read it through the API.</summary>
public sealed class TestStory(TestSite site)
{
    private int wireVersion;

    /// <summary>A word that only this article has.</summary>
    public string Marker { get; } = "w" + Guid.NewGuid().ToString("N");

    public string Id { get; private set; } = "";

    /// <summary>A text that is long enough to be recognised as a copy.</summary>
    public string Body => $"<p>{string.Join(' ', Enumerable.Range(0, 60).Select(number => Marker[..9] + number))}</p>";

    /// <summary>The whole article, with some fields changed.</summary>
    public JsonObject Create(object? fields = null) =>
        Overlay(
            new
            {
                guid = Marker,
                headline = "First " + Marker,
                language = "en",
                body = Body,
            },
            fields
        );

    public async Task<Reply> PostAsync(object? fields = null, string? header = null) =>
        Remember(await SendAsync("POST /api/articles", Create(fields), header));

    /// <summary>Sends the agency's next version as ninjs. All were written before the desk's edits.</summary>
    public async Task<Reply> SendWireAsync(object? fields = null) =>
        Remember(
            await SendAsync(
                "POST /api/documents",
                Overlay(
                    new
                    {
                        uri = Marker,
                        type = "text",
                        language = "en",
                        headline = "Wire " + Marker,
                        body_html = Body,
                        versioncreated = site.Now.AddMinutes(wireVersion++ - 60),
                    },
                    fields
                ),
                await site.GetAgencyHeaderAsync()
            )
        );

    /// <summary>Sends a request like <c>GET /plans</c>. A path without <c>/api</c> is below the article.</summary>
    public async Task<Reply> SendAsync(
        string line,
        object? body = null,
        string? header = null,
        string type = "application/json"
    )
    {
        var path = line.Split(' ').ElementAtOrDefault(1) ?? "";
        using var request = new HttpRequestMessage(
            new HttpMethod(line.Split(' ')[0]),
            path.StartsWith("/api", StringComparison.Ordinal) ? path : $"/api/articles/{Id}{path}"
        );
        if (body is not null)
            request.Content = new StringContent(body as string ?? JsonSerializer.Serialize(body), Encoding.UTF8, type);
        if (header?.Split(": ") is [var name, var value])
            request.Headers.TryAddWithoutValidation(name, value);
        using var response = await site.Operator.SendAsync(request);
        return new((int)response.StatusCode, await response.Content.ReadAsStringAsync(), response.Headers.ToString());
    }

    /// <summary>The article once nothing waits for Storage.</summary>
    public Task<Reply> ReadAsync() =>
        site.ExpectValueAsync("the stored article", async () =>
            await SendAsync("GET") is var reply && reply["waiting"] == "0" && reply["state"] is not null ? reply : null
        );

    /// <summary>Waits until readers get these words, or with null, no page.</summary>
    public Task WaitForPageAsync(string? words) =>
        site.ExpectAsync($"a page with '{words}'", async () =>
            await site.GetArticlePageAsync(Id) is { } page
                ? words is not null && page.Contains(words, StringComparison.Ordinal)
                : words is null
        );

    private Reply Remember(Reply reply)
    {
        Id = Id.Length > 0 ? Id : reply["id"] ?? "";
        return reply;
    }

    private static JsonObject Overlay(object basis, object? fields)
    {
        var json = JsonSerializer.SerializeToNode(basis)!.AsObject();
        foreach (var (name, value) in JsonSerializer.SerializeToNode(fields)?.AsObject() ?? [])
            json[name] = value?.DeepClone();
        return json;
    }

    public sealed record Reply(int Status, string Text, string Headers)
    {
        /// <summary>The value at a path like <c>article.notes.0.text</c>; null if there is none.</summary>
        public string? this[string path] =>
            path.Split('.')
                .Aggregate(JsonNode.Parse(Text), (node, name) =>
                    int.TryParse(name, out var index) ? node?.AsArray().ElementAtOrDefault(index) : node?[name]
                )
                ?.ToString();
    }
}
