using System.Globalization;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;
using MongoDB.Bson;
using MongoDB.Driver;

namespace Broadsheet.Bench.Growth;

/// <summary>
/// Multiplies the comments whose ids begin with a mark. Each copy has its number there, in all its ids.
/// </summary>
internal static class CommentCopier
{
    private const string Mark = "ffffff";

    public static async Task CopyAsync(string place, bool isMongo, int times)
    {
        var marks = Enumerable.Range(1, times - 1).Select(copy => copy.ToString("x6", CultureInfo.InvariantCulture));
        if (isMongo)
            await CopyInMongoAsync(place, marks);
        else
            CopyInSqlite(place, marks);
    }

    private static async Task CopyInMongoAsync(string url, IEnumerable<string> marks)
    {
        var comments = MongoDatabase.Open(url, "audience").GetCollection<BsonDocument>("comments");
        var originals = await comments.Find(new BsonDocument("_id", new BsonDocument("$gte", Mark))).ToListAsync();
        foreach (var mark in marks)
            await comments.InsertManyAsync(
                originals.Select(original => new BsonDocument(original.Select(field => Replace(field, mark))))
            );

        static BsonElement Replace(BsonElement field, string mark) =>
            field.Value.IsString
                ? new(field.Name, field.Value.AsString.Replace(Mark, mark, StringComparison.Ordinal))
                : field;
    }

    private static void CopyInSqlite(string folder, IEnumerable<string> marks)
    {
        using var file = new SqliteConnection($"Data Source={Path.Combine(folder, "audience.db")};Pooling=False");
        file.Open();
        using var command = file.CreateCommand();
        command.CommandText = $"""
            PRAGMA cache_size = -2000000;
            CREATE TEMP TABLE originals AS SELECT * FROM comments WHERE id >= '{Mark}';
            SELECT group_concat(iif(type = 'TEXT', 'replace([' || name || '], ''{Mark}'', $mark)', '[' || name || ']'))
            FROM pragma_table_info('comments')
            """;
        command.CommandText = $"INSERT INTO comments SELECT {command.ExecuteScalar()} FROM originals";
        var parameter = command.Parameters.Add("$mark", SqliteType.Text);
        using var transaction = file.BeginTransaction();
        command.Transaction = transaction;
        foreach (var mark in marks)
        {
            parameter.Value = mark;
            command.ExecuteNonQuery();
        }
        transaction.Commit();
    }
}
