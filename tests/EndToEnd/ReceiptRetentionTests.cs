using System.Net;
using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>An article whose receipt has expired. The tests of the stores show that MongoDB keeps the same.</summary>
public sealed class ReceiptRetentionTests
{
    private const string Line =
        """{"guid":"old","headline":"Imported","body":"<p>Old.</p><img src='data:image/png;base64,AAAA'>"}""";

    [Fact]
    public async Task It_is_read_killed_and_imported_again_as_before()
    {
        await using var store = await StoreSite.StartAsync("sqlite");
        var site = store.Site;
        using var answer = await ImportAsync();
        var id = (string)(await answer.Content.ReadFromJsonAsync<JsonNode>())!["id"]!;
        await site.WaitForPathAsync(id);
        await store.SendAsync("PATCH", $"/api/articles/{id}", new { headline = "Edited by the desk" });
        var before = await site.ExpectValueAsync("all receipts", async () =>
            await site.GetReceiptsAsync(id) is var found && found["indexed"] is not null && found["visible"] is not null
                ? found
                : null
        );
        Assert.NotNull(before["changes"]);

        await site.Server.StopAsync();
        using (var file = new SqliteConnection($"Data Source={Path.Combine(site.Data, "ingestion.db")};Pooling=false"))
        {
            file.Open();
            using var command = file.CreateCommand();
            command.CommandText = "UPDATE receipts SET received = received - $age, stored = stored - $age";
            command.Parameters.AddWithValue("$age", (long)TimeSpan.FromDays(91).TotalMilliseconds);
            command.ExecuteNonQuery();
        }
        await site.RestartAsync();
        var after = await site.ExpectValueAsync("the expiry", async () =>
            await site.GetReceiptsAsync(id) is var found && found["received"] is null ? found : null
        );
        Assert.Null(after["changes"]);
        Assert.All(["indexed", "visible"], step => Assert.NotNull(after[step]));
        Assert.All(["version", "stored", "path", "state", "article"], field =>
            Assert.Equal(before[field]!.ToJsonString(), after[field]!.ToJsonString())
        );

        using var repeated = await ImportAsync();
        Assert.Equal("Edited by the desk", (string)(await site.GetReceiptsAsync(id))["article"]!["headline"]!);
        await store.SendAsync("DELETE", $"/api/articles/{id}");
        await store.Site.ExpectAsync("a complete kill", async () =>
            (await store.GetAsync($"/api/articles/{id}/kill")).Contains("\"isComplete\":true")
        );
        Assert.Equal(HttpStatusCode.Gone, (await site.Reader.GetAsync($"/articles/{id}")).StatusCode);

        async Task<HttpResponseMessage> ImportAsync()
        {
            using var lines = new StringContent(Line + "\n", Encoding.UTF8, "application/x-ndjson");
            return (await site.Operator.PostAsync("/api/articles", lines)).EnsureSuccessStatusCode();
        }
    }
}
