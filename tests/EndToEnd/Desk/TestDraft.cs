using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Guarantees;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Desk;

/// <summary>A draft, as a program changes it through the API.</summary>
internal sealed class TestDraft(TestSite site, string id)
{
    public string Id => id;

    public static async Task<TestDraft> CreateAsync(TestSite site, object request)
    {
        var created = await ApiCall.SendAsync(site, "POST /api/drafts", request);
        Assert.True(created.Status < 300, created.Text);
        return new(site, created["id"]!);
    }

    /// <summary>Sends a request like <c>POST /publish</c>.</summary>
    public Task<TestStory.Reply> SendAsync(string line, object? body = null, params string[] headers) =>
        ApiCall.SendAsync(site, (line + " ").Insert((line + " ").IndexOf(' ') + 1, $"/api/drafts/{id}"), body, headers);

    public async Task EditAsync(string field, JsonNode? value)
    {
        var article = JsonNode.Parse((await SendAsync("GET"))["article"]!)!;
        article[field] = value;
        Assert.Equal(200, (await SendAsync("PUT /article", article)).Status);
    }

    public async Task<TestStory.Reply> PublishAsync(object? order = null)
    {
        var report = await SendAsync("POST /publish", order);
        Assert.True(report.Status == 200, report.Text);
        await site.SettleAsync();
        return report;
    }
}
