using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>One draft, as the editor's script changes and publishes it.</summary>
public sealed class EditedDraft(NewsroomClient editor, string id)
{
    public string Id => id;

    public static async Task<EditedDraft> CreateAsync(NewsroomClient editor, object request) =>
        new(editor, (string)(await editor.PostJsonAsync("/newsroom/api/drafts", request))["id"]!);

    /// <summary>Sends a request like <c>GET /check</c>, whatever the response.</summary>
    public async Task<TestStory.Reply> SendAsync(string line, object? body = null, string? header = null)
    {
        var parts = line.Split(' ');
        using var request = new HttpRequestMessage(
            new(parts[0]),
            $"/newsroom/api/drafts/{id}{parts.ElementAtOrDefault(1)}"
        );
        request.Content = body is null ? null : JsonContent.Create(body);
        if (header is not null)
            request.Headers.Add(header, "1");
        using var response = await editor.Http.SendAsync(request);
        return new((int)response.StatusCode, await response.Content.ReadAsStringAsync(), "");
    }

    public Task<TestStory.Reply> PublishAsync(object? order = null) => SendAsync("POST /publish", order ?? new { });

    public async Task SetAsync(string field, JsonNode? value)
    {
        var article = (await editor.GetJsonAsync($"/newsroom/api/drafts/{id}"))["article"]!.DeepClone();
        article[field] = value;
        await editor.SendJsonAsync(HttpMethod.Put, $"/newsroom/api/drafts/{id}/article", article);
    }
}
