using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Library;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Modules;

/// <summary>The requests between the services that one act of an editor causes.</summary>
public sealed class InternalCallTests
{
    [Fact]
    public async Task Each_request_that_publishes_a_draft_looks_its_picture_up_once()
    {
        await using var site = new WatchedSite();
        await site.InitializeAsync();
        using var editor = await NewsroomClient.CreateAsync(site);
        using var upload = await editor.Http.PostAsync(
            "/newsroom/api/media",
            new ByteArrayContent(TestPicture.CreateFile("Pier"))
        );
        var mediaId = (string)JsonNode.Parse(await upload.Content.ReadAsStringAsync())!["id"]!;
        var article = new
        {
            headline = "The bridge is closed",
            body = "<p>The northern pier is cracked.</p>",
            pictures = new[] { new { mediaId, alt = "The pier" } },
        };
        var draft = await editor.PostJsonAsync("/newsroom/api/drafts", new { article });
        await site.SettleAsync();

        var requests = site.WatchRequests();
        await editor.PostJsonAsync($"/newsroom/api/drafts/{draft["id"]}/publish", new { });
        await site.SettleAsync();

        TestContext.Current.TestOutputHelper!.WriteLine(string.Join('\n', requests));
        var lookup = "GET /articles/media/" + mediaId;
        // The last is the outbox's, after the response.
        Assert.Equal(
            ["POST /api/preview", lookup, "POST /api/articles", lookup, lookup],
            requests.Where(request => request == lookup || request.StartsWith("POST /api/", StringComparison.Ordinal))
        );
    }

    private sealed class WatchedSite : OneProcessSite
    {
        public ConcurrentQueue<string> WatchRequests() => Activity!.ServiceRequests = new();
    }
}
