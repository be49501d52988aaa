using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Tests.EndToEnd.Guarantees;

/// <summary>Reads and writes one record past the product, as a newer release would.</summary>
internal sealed class RawRecords(OneProcessSite site, string service, string table, string id, string column = "json")
{
    private const string Field = "ofNewerRelease";

    private IMongoCollection<BsonDocument>? Collection
    {
        get
        {
            if (!site.Settings.TryGetValue("ConnectionStrings__MongoDB", out var connection))
                return null;
            var database = Broadsheet.Stores.MongoDatabase.Open(connection, service);
            return database.GetCollection<BsonDocument>(table == "live_posts" ? "livePosts" : table);
        }
    }

    /// <summary>Adds a field to the objects at paths like <c>article.pictures.0</c>. Its value is the path.</summary>
    public void Plant(params string[] paths) =>
        Change(record =>
        {
            foreach (var path in paths)
                Find(record, path)![Field] = path;
        });

    public void Change(Action<JsonObject> change)
    {
        var record = Read();
        change(record.AsObject());
        if (table == "siteRecords")
            record["value"] = record["value"]!.ToJsonString();
        if (Collection is { } collection)
            collection.ReplaceOne(new BsonDocument("_id", id), BsonDocument.Parse(record.ToJsonString()));
        else
            Execute($"UPDATE {table} SET {column} = $json WHERE id = $id", record.ToJsonString());
    }

    /// <summary>The planted values that the objects at some paths have now.</summary>
    public string?[] ReadPlanted(params string[] paths) =>
        [.. paths.Select(path => (string?)Find(Read(), path)![Field])];

    public void Delete()
    {
        if (Collection is { } collection)
            collection.DeleteOne(new BsonDocument("_id", id));
        else
            Execute($"DELETE FROM {table} WHERE id = $id", "");
    }

    public JsonNode Read()
    {
        var json = Collection
            ?.Find(new BsonDocument("_id", id))
            .Single()
            .ToJson(new() { OutputMode = MongoDB.Bson.IO.JsonOutputMode.CanonicalExtendedJson });
        var record = JsonNode.Parse(json ?? (string)Execute($"SELECT {column} FROM {table} WHERE id = $id", "")!)!;
        if (table == "siteRecords")
            record["value"] = JsonNode.Parse((string)record["value"]!);
        return record;
    }

    private static JsonNode? Find(JsonNode? record, string path) =>
        path.Split('.', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(record, (node, name) => int.TryParse(name, out var index) ? node?[index] : node?[name]);

    private object? Execute(string sql, string json)
    {
        using var database = new SqliteConnection($"Data Source={Path.Combine(site.Data, service)}.db;Pooling=False");
        database.Open();
        using var command = new SqliteCommand(sql, database);
        command.Parameters.AddWithValue("$id", id);
        command.Parameters.AddWithValue("$json", json);
        return command.ExecuteScalar();
    }
}
