using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Conventions;

public sealed class DraftVersionTests(OneProcessSite site) : IClassFixture<OneProcessSite>
{
    [Theory]
    [InlineData("PUT /article", """{"headline":"Mine","body":"<p>Text</p>"}""")]
    [InlineData("PATCH ", """{"state":"Ready"}""")]
    [InlineData("POST /publish", "{}")]
    [InlineData("POST /comments", """{"text":"Fine"}""")]
    [InlineData("POST /share", "{}")]
    [InlineData("POST /copy", "{}")]
    [InlineData("POST /versions/0/restore", "{}")]
    public async Task A_change_of_a_draft_is_rejected_with_the_tag_of_an_earlier_text(string change, string json)
    {
        var draft = await CreateAsync();
        var replaced = await SendAsync(site, $"PUT {draft}/article", new { headline = "Theirs", body = "<p>New</p>" });
        Assert.Contains("ETag: \"1-", replaced.Headers);
        var line = change.Replace(" ", " " + draft);
        var body = System.Text.Encoding.UTF8.GetBytes(json);
        var before = await SendAsync(site, "GET " + draft);

        Assert.Equal(412, (await SendAsync(site, line, body, "If-Match: \"0\"")).Status);
        Assert.Equal(400, (await SendAsync(site, line, body, "If-Match: newest")).Status);
        Assert.Equal(before.Text, (await SendAsync(site, "GET " + draft)).Text);
        Assert.InRange((await SendAsync(site, line, body, "If-Match: W/\"1\"")).Status, 200, 201);
    }

    [Theory]
    [InlineData("PATCH ", """{"state":"Ready"}""")]
    [InlineData("PATCH ", """{"deadline":"2071-05-12T16:00"}""")]
    [InlineData("POST /comments", """{"text":"Fine"}""")]
    [InlineData("POST /share", "{}")]
    public async Task A_change_beside_the_text_outdates_the_tag_but_not_the_version(string change, string json)
    {
        var draft = await CreateAsync();
        var before = $"If-Match: \"{(await SendAsync(site, "GET " + draft))["revision"]}\"";

        var changed = await SendAsync(site, change.Replace(" ", " " + draft), System.Text.Encoding.UTF8.GetBytes(json));

        var text = new { headline = "Mine" };
        var plan = new { brief = "Mine" };
        Assert.Equal(412, (await SendAsync(site, $"PUT {draft}/article", text, before)).Status);
        Assert.Equal(412, (await SendAsync(site, "PATCH " + draft, plan, before)).Status);
        var after = $"If-Match: \"{changed["revision"]}\"";
        Assert.Equal(200, (await SendAsync(site, "PATCH " + draft, plan, after)).Status);
        Assert.Equal(200, (await SendAsync(site, "PATCH " + draft, plan, "If-Match: \"0\"")).Status);
    }

    [Fact]
    public async Task Of_several_changes_of_a_plan_with_one_tag_exactly_one_succeeds()
    {
        var draft = await CreateAsync();
        var planned = await SendAsync(site, "PATCH " + draft, new { brief = "Ask the harbour master." });
        var tag = $"If-Match: \"{planned["revision"]}\"";

        var replies = await Task.WhenAll(
            Enumerable
                .Range(0, 6)
                .Select(number => SendAsync(site, "PATCH " + draft, new { brief = $"Brief {number}" }, tag))
        );

        Assert.Contains($"ETag: \"{planned["revision"]}\"", planned.Headers);
        Assert.Equal([200, 412, 412, 412, 412, 412], replies.Select(reply => reply.Status).Order());
    }

    [Fact]
    public async Task Of_several_writers_with_one_tag_exactly_one_succeeds()
    {
        var draft = await CreateAsync();

        var replies = await Task.WhenAll(
            Enumerable
                .Range(0, 8)
                .Select(number =>
                    SendAsync(site, $"PUT {draft}/article", new { headline = $"Text {number}" }, "If-Match: \"0\"")
                )
        );

        Assert.Equal([200, .. Enumerable.Repeat(412, 7)], replies.Select(reply => reply.Status).Order());
    }

    private async Task<string> CreateAsync()
    {
        var created = await SendAsync(
            site,
            "POST /api/drafts",
            new { article = new { headline = "First", body = "<p>Old</p>" } }
        );
        Assert.Contains("ETag: \"0-", created.Headers);
        return "/api/drafts/" + created["id"];
    }
}
