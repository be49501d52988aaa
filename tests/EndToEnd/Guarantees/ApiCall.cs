using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Requests to the API with the site's key, or with other credentials in their headers.</summary>
internal static class ApiCall
{
    /// <summary>Sends a line like <c>GET /api/me</c> with a value as JSON, or with bytes.</summary>
    public static async Task<TestStory.Reply> SendAsync(
        TestSite site,
        string line,
        object? body = null,
        params string[] headers
    )
    {
        using var request = new HttpRequestMessage(new(line.Split(' ')[0]), line.Split(' ')[1])
        {
            Content =
                body is byte[] bytes ? new ByteArrayContent(bytes)
                : body is null ? null
                : JsonContent.Create(body),
        };
        foreach (var header in headers.Select(header => header.Split(": ")))
            request.Headers.TryAddWithoutValidation(header[0], header[1]);
        using var response = await site.Operator.SendAsync(request);
        return new((int)response.StatusCode, await response.Content.ReadAsStringAsync(), response.Headers.ToString());
    }

    /// <summary>Creates a key, and returns the header that sends it.</summary>
    public static async Task<string> CreateKeyAsync(TestSite site, object settings)
    {
        // A test that is not about scopes gets those for articles.
        var body = JsonSerializer.SerializeToNode(settings)!;
        body["scopes"] ??= new JsonArray("read", "write", "kill");
        return "Authorization: Bearer " + (await SendAsync(site, "POST /api/keys", body))["key"];
    }

    public static Task<TestStory.Reply> UploadRecordingAsync(TestSite site) =>
        SendAsync(
            site,
            "POST /api/recordings",
            File.ReadAllBytes(Path.Combine(TestEnvironment.Root, "tests/EndToEnd/Recordings/constant.mp3"))
        );

    /// <summary>The status that a reader gets.</summary>
    public static async Task<int> GetStatusAsync(TestSite site, string path)
    {
        await site.SettleAsync();
        using var response = await site.Reader.GetAsync(path);
        return (int)response.StatusCode;
    }
}
