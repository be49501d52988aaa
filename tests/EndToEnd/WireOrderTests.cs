using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>An agency's order acts by every way in, or its sender is told that it did not.</summary>
public abstract class WireOrderTests(TestSite site, string dropFolder)
{
    private const string NoMatch = "matches no article";
    private readonly string run = "o" + Guid.NewGuid().ToString("N")[..8];

    [Theory]
    [InlineData(null, false)]
    [InlineData(null, true)]
    [InlineData(12, false)]
    [InlineData(13, true)]
    public async Task A_withheld_story_is_off_the_site_until_a_usable_version(int? hour, bool isEdited)
    {
        var id = await PublishAsync();
        if (isEdited)
            (
                await site.Operator.PatchAsJsonAsync($"/api/articles/{id}", new { dateline = "Oster" })
            ).EnsureSuccessStatusCode();
        Assert.Null(await SendAsync(CreateItem("withheld", hour)));
        await WaitUntilGoneAsync(id);
        Assert.Null(await SendAsync(CreateItem("usable", 14)));
        await site.ExpectValueAsync("the story", () => site.GetArticlePageAsync(id));
        Assert.Contains("newer version", await SendAsync(CreateItem("withheld", 13)));
    }

    [Fact]
    public async Task An_undated_kill_acts_and_a_repeat_of_the_story_does_not_undo_it()
    {
        var id = await PublishAsync();
        await SendAsync(CreateItem("canceled", null));
        await SendAsync(CreateItem("usable", 12));
        Assert.Equal("withdrawn", (string?)(await site.GetReceiptsAsync(id))["state"]);
    }

    [Fact]
    public async Task An_order_without_an_article_says_so_each_time_and_by_every_way()
    {
        var kill = CreateItem("canceled", 12);
        Assert.Contains(NoMatch, await SendAsync(kill));
        Assert.Contains(NoMatch, await SendAsync(kill));
        Assert.Contains(NoMatch, await ImportAsync(("kill.json", kill)));
        var done = await DropAsync(("kill.json", kill));
        Assert.Contains(NoMatch, await File.ReadAllTextAsync(Path.Combine(done, "kill.json.reason.txt")));
    }

    [Fact]
    public async Task A_text_that_is_expired_or_killed_gets_a_notice()
    {
        var id = await PublishAsync();
        Assert.Contains("expired", await SendAsync(CreateItem("usable", 13).Insert(1, "\"expires\":\"2026-05-04\",")));
        await WaitUntilGoneAsync(id);
        (await site.Operator.DeleteAsync($"/api/articles/{id}")).EnsureSuccessStatusCode();
        await site.GetReceiptsAsync(id);
        Assert.Contains("is killed", await SendAsync(CreateItem("usable", 14)));
    }

    [Fact]
    public async Task A_dropped_kill_wins_over_its_story_in_a_file_with_a_later_name()
    {
        var id = await PublishAsync();
        await DropAsync(("kill.json", CreateItem("canceled", 13)), ("story.json", CreateItem("usable", 13)));
        await WaitUntilGoneAsync(id);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_two_files_of_an_AP_story_are_one_article_that_its_kill_finds(bool isDropped)
    {
        var item = CreateItem("usable", 12)
            .Replace("body_text", "unused")
            .Insert(1, $"\"altids\":{{\"itemid\":\"{run}\"}},");
        var text = $"""
            <nitf><head><docdata><doc-id regsrc="AP"/><date.issue norm="20260503T120000Z"/></docdata></head><body>
            <body.head><hedline><hl1>Ferry {run} sails</hl1></hedline><distributor>The Associated Press</distributor>
            </body.head><body.content><p>It sails.</p></body.content></body></nitf>
            """;
        (string, string)[] files = [("item.json", item), ("text.xml", text)];
        await (isDropped ? DropAsync(files) : ImportAsync(files));
        var id = await FindStoryAsync();
        Assert.Equal(id, await site.PostDocumentAsync(item.Replace("usable", "canceled")));
        await WaitUntilGoneAsync(id);
        Assert.Contains("no item id", await SendAsync(text));
    }

    [Fact]
    public async Task A_polled_story_obeys_its_source_and_is_named_to_other_senders()
    {
        var feed = CreateItem("usable", 12);
        await using var server = await LocalWebServer.StartAsync(context => context.Response.WriteAsync(feed));
        using var added = await site.Operator.PostAsJsonAsync(
            "/api/sources",
            new
            {
                policy = TestSite.AgencyPolicy,
                name = run,
                address = $"http://127.0.0.1:{server.Port}/",
            }
        );
        var source = $"/api/sources/{(await added.Content.ReadFromJsonAsync<JsonNode>())!["id"]}";
        await PollAsync(feed);
        var id = await FindStoryAsync();
        Assert.Matches($"{NoMatch}.*{id}", await SendAsync(CreateItem("canceled", 13)));
        await PollAsync(CreateItem("withheld", null));
        await WaitUntilGoneAsync(id);
        await PollAsync(CreateItem("usable", 14));
        await site.ExpectValueAsync("the story", () => site.GetArticlePageAsync(id));
        await PollAsync(CreateItem("canceled", 15).Replace("urn:", "urn:other:"));
        var notices = (await site.Operator.GetFromJsonAsync<JsonNode>(source))!["notices"]!.AsArray();
        Assert.Contains(NoMatch, Assert.Single(notices)!.ToString());
        (await site.Operator.DeleteAsync(source)).Dispose();

        async Task PollAsync(string content)
        {
            feed = content;
            (await site.Operator.PostAsync(source + "/poll", null)).EnsureSuccessStatusCode();
        }
    }

    private string CreateItem(string status, int? hour) =>
        $$"""
            {"uri":"urn:wire:{{run}}","pubstatus":"{{status}}","firstcreated":"2026-05-03T10:00:00Z","language":"en",
            {{(hour is null ? "" : $"\"versioncreated\":\"2026-05-03T{hour}:00:00Z\",")}}
            "headline":"Ferry {{run}} sails","body_text":"It sails."}
            """;

    private async Task<string> PublishAsync()
    {
        var id = await site.PostDocumentAsync(CreateItem("usable", 12));
        await site.WaitForPathAsync(id);
        return id;
    }

    private async Task<string?> SendAsync(string document)
    {
        using var response = await site.PostAsAgencyAsync(new StringContent(document));
        Assert.Equal(HttpStatusCode.Accepted, response.StatusCode);
        return (string?)(await response.Content.ReadFromJsonAsync<JsonNode>())!["notice"];
    }

    private Task<string> FindStoryAsync() =>
        site.ExpectValueAsync("the story in search", async () =>
            (string?)(await site.SearchAsync($"q={run}&correct=no"))["hits"]!.AsArray().SingleOrDefault()?["id"]
        );

    private Task WaitUntilGoneAsync(string id) =>
        site.ExpectAsync("the withdrawal", async () => await site.GetArticlePageAsync(id) is null);

    private async Task<string> ImportAsync(params (string Name, string Content)[] files)
    {
        var folder = WriteFiles(files);
        var (code, output) = await CommandLine.RunAsync(
            site,
            "import",
            folder,
            "--journal",
            folder + ".journal",
            "--failed",
            folder + ".failed",
            "--key",
            (await site.GetAgencyHeaderAsync()).Split(' ')[^1]
        );
        Assert.True(code == 0, output);
        return output;
    }

    private async Task<string> DropAsync(params (string Name, string Content)[] files)
    {
        var folder = Path.Combine(Directory.CreateDirectory(dropFolder).FullName, run);
        Directory.Move(WriteFiles(files), folder);
        await site.ExpectAsync("an empty folder", () => Task.FromResult(Directory.GetFiles(folder).Length == 0));
        return Path.Combine(folder, "done");
    }

    private static string WriteFiles((string Name, string Content)[] files)
    {
        var folder = Directory.CreateDirectory(Path.Combine(TestEnvironment.CreateFolder("orders"), "files")).FullName;
        foreach (var (name, content) in files)
        {
            File.WriteAllText(Path.Combine(folder, name), content);
            File.SetLastWriteTimeUtc(Path.Combine(folder, name), DateTime.UnixEpoch.AddYears(50));
        }
        return folder;
    }
}
