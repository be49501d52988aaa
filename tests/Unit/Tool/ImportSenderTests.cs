using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Broadsheet.Commands;
using Broadsheet.Tests.Unit.Ingestion;
using Xunit;

namespace Broadsheet.Tests.Unit.Tool;

/// <summary>The reports of <c>broadsheet import</c> on items that a site accepts but does not publish.</summary>
public sealed class ImportSenderTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private readonly List<string> notices = [];

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Items_in_review_and_rejected_ones_are_counted_apart_and_are_no_failures()
    {
        await using var site = await IngestionFixture.StartAsync();
        using var admin = site.CreateClient();
        string[] scopes = ["read", "write"];
        using var created = await admin.PostAsJsonAsync("/api/keys", new { scopes, policy = "review-doubtful" });
        using var client = site.CreateClient((string?)(await created.Content.ReadFromJsonAsync<JsonNode>())!["key"]);
        string[] files = [WriteWire("clear", ""), WriteWire("held", "Hold until Friday")];
        Assert.Empty(await ImportAsync(client, files[0]));
        Assert.Equal(
            [$"Not published: 1 item sent to review: see {site.Address}ops/review"],
            await ImportAsync(client, files)
        );

        var waiting = await client.GetFromJsonAsync<JsonNode>("/api/articles?state=review");
        using var rejected = await client.PostAsync($"/api/articles/{waiting!["articles"]![0]!["id"]}/reject", null);
        rejected.EnsureSuccessStatusCode();
        Assert.Equal(
            [$"Not published: 1 item rejected in review before: see {site.Address}ops/review?state=rejected"],
            await ImportAsync(client, files)
        );
    }

    [Fact]
    public async Task Lines_and_articles_in_review_are_counted_and_named()
    {
        await using var site = await IngestionFixture.StartAsync();
        using var admin = site.CreateClient();
        using var created = await admin.PostAsJsonAsync(
            "/api/keys",
            new
            {
                label = "freelancer",
                policy = "review-all",
                scopes = "read write kill".Split(),
            }
        );
        var key = await created.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>();
        using var client = site.CreateClient((string?)key!["key"]);
        var single = Write("single.json", CreateArticle("Ferry"));
        var lines = Write("lines.ndjson", $"{CreateArticle("Market")}\n\n{CreateArticle("Harbour")}\n");

        Assert.Equal(
            [$"Not published: 3 items sent to review: see {site.Address}ops/review"],
            await ImportAsync(client, lines, single)
        );
        Assert.Equal([$"{lines}, line 1", $"{lines}, line 3", single], notices.Select(line => line.Split(": ")[0]));
        Assert.All(notices, notice => Assert.Contains("review", notice));
    }

    private static string CreateArticle(string name) =>
        $$"""{"guid":"{{name}}","headline":"{{name}} opens","language":"en","body":"<p>{{name}} news.</p>"}""";

    private async Task<string[]> ImportAsync(HttpClient client, params string[] files)
    {
        var sender = new ImportSender(client, TimeProvider.System, notice =>
        {
            lock (notices)
                notices.Add(notice);
        });
        Assert.All((await sender.SendAsync(files, CancellationToken.None)).Values, Assert.Null);
        return [.. sender.DescribeUnpublished()];
    }

    private string WriteWire(string name, string note) =>
        Write(
            name + ".json",
            $$"""
            {"uri":"urn:{{name}}","type":"text","language":"en","headline":"Ferry {{name}}","ednote":"{{note}}",
            "versioncreated":"2026-05-03T12:00:00Z","body_html":"<p>The ferry is {{name}}.</p>"}
            """
        );

    private string Write(string name, string content)
    {
        var path = Path.Combine(folder, name);
        File.WriteAllText(path, content);
        return path;
    }
}
