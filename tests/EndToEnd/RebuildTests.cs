using Broadsheet.Tests.EndToEnd.Backups;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using MongoDB.Bson;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary><c>broadsheet rebuild</c> on a site whose read model was tampered with.</summary>
public sealed class RebuildTests
{
    [Theory, Trait("level", "quick")]
    [InlineData("sqlite")]
    [InlineData("mongodb", Traits = ["level", "all"])]
    public async Task A_rebuild_rewrites_wrong_and_unreadable_rows_before_the_command_ends(string store)
    {
        await using var target = await StoreSite.StartAsync(store);
        var (wrong, unreadable) = (await target.PublishAsync("Owls"), await target.PublishAsync("Larks"));
        Assert.Contains("About Owls", await target.Site.GetArticlePageAsync(wrong));
        var right = await ReadRowAsync(target.Site, wrong);
        await WriteRowAsync(target.Site, wrong, right.Replace("About Owls", "About Bats", StringComparison.Ordinal));
        await WriteRowAsync(target.Site, unreadable, "{");

        Assert.Matches("complete.*: 2 articles", await target.RunAsync(0, "rebuild", "pages"));
        Assert.Equal(right, await ReadRowAsync(target.Site, wrong));
        Assert.Contains("About Larks", await target.Site.GetArticlePageAsync(unreadable));
        Assert.Equal(2, (await target.Site.ReadListedIdsAsync("news")).Count);

        Assert.Matches("complete.*: 2 articles", await target.RunAsync(0, "rebuild", "search"));
        Assert.Equal(1, (int)(await target.Site.SearchAsync("q=owls"))["total"]!);
    }

    private static async Task<string> ReadRowAsync(OneProcessSite site, string id) =>
        FindCollection(site) is { } rows
            ? (await rows.Find(new BsonDocument("_id", id)).SingleAsync())["article"].AsString
            : (string)Execute(site, "SELECT article FROM articles WHERE id = $id", id, "")!;

    private static async Task WriteRowAsync(OneProcessSite site, string id, string json)
    {
        if (FindCollection(site) is { } rows)
            await rows.UpdateOneAsync(new BsonDocument("_id", id), Builders<BsonDocument>.Update.Set("article", json));
        else
            Execute(site, "UPDATE articles SET article = $json WHERE id = $id", id, json);
    }

    private static IMongoCollection<BsonDocument>? FindCollection(OneProcessSite site) =>
        site.Settings.TryGetValue("ConnectionStrings__MongoDB", out var connection)
            ? SharedServers.OpenDatabase(connection, "rendering").GetCollection<BsonDocument>("articles7")
            : null;

    private static object? Execute(OneProcessSite site, string statement, string id, string json)
    {
        using var file = new SqliteConnection($"Data Source={Path.Combine(site.Data, "rendering7.db")};Pooling=false");
        file.Open();
        using var command = file.CreateCommand();
        command.CommandText = statement;
        command.Parameters.AddWithValue("$id", id);
        command.Parameters.AddWithValue("$json", json);
        return command.ExecuteScalar();
    }
}
