using System.Reflection;
using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores.Backup;

namespace Broadsheet.Stores.Documents;

/// <summary>A table with each record as JSON, and a column for each property of an index.</summary>
public sealed class SqliteDocumentCollection<T> : DocumentCollection<T>
    where T : class, IDocument
{
    private readonly SqliteDatabase sqlite;
    private readonly string table;
    private readonly PropertyInfo[] columns;

    /// <summary>Opens the collection, and creates its table if the file has none.</summary>
    public SqliteDocumentCollection(SqliteDatabase sqlite, DocumentSchema<T> schema)
    {
        (this.sqlite, table) = (sqlite, schema.Name);
        var indexed = schema.Indexes.SelectMany(index => index);
        columns = [.. indexed.Prepend(nameof(IDocument.Id)).Distinct().Select(name => typeof(T).GetProperty(name)!)];
        var definitions = columns.Select(column => $"{ToSql(column.Name)} {ToColumnType(column.PropertyType)}");
        sqlite.Define(
            $"CREATE TABLE IF NOT EXISTS {table} ({string.Join(", ", definitions)}, json TEXT NOT NULL, "
                + "PRIMARY KEY (id)) STRICT, WITHOUT ROWID"
        );
        Journal = schema.IsJournaled ? new SqliteWriteJournal(sqlite, (table, table)) : null;
        // An index is named after its first column, and numbered if another one begins there too.
        foreach (var (at, index) in schema.Indexes.GroupBy(index => index[0]).SelectMany(same => same.Index()))
            sqlite.Define(
                $"CREATE INDEX IF NOT EXISTS {table}_{ToColumn(index[0])}{at:#} "
                    + $"ON {table} ({string.Join(", ", index.Select(ToSql))})"
            );
    }

    public override Task<IReadOnlyList<T>> ListAsync(DocumentQuery query, CancellationToken cancellation)
    {
        var (where, values) = ToWhere(query);
        var order = ToSql(query.OrderBy) + (query.IsDescending ? " DESC" : "");
        var sql = $"SELECT json FROM {table} WHERE {where} ORDER BY {order}, id LIMIT 0 + $limit";
        return Task.FromResult<IReadOnlyList<T>>(
            sqlite.Read(file => file.Query(row => row.GetDocument<T>(0), sql, [.. values, ("$limit", query.Limit)]))
        );
    }

    public override Task<long> CountAsync(DocumentQuery query, CancellationToken cancellation)
    {
        var (where, values) = ToWhere(query);
        var sql = $"SELECT count(*) FROM {table} WHERE {where}";
        return Task.FromResult(sqlite.Read(file => file.Query(row => row.GetInt64(0), sql, values))[0]);
    }

    public override Task<T?> UpsertAsync(string id, Func<T?, T?> change, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            file =>
            {
                var known = file.Query(Read, $"SELECT json FROM {table} WHERE id = $id", ("$id", id)).SingleOrDefault();
                if (change(known) is not { } next || ReferenceEquals(next, known))
                    return known;
                (string Name, object? Value)[] row =
                [
                    .. columns.Select(column => ("$" + column.Name, ToValue(column.GetValue(next)))),
                    ("$json", JsonSerializer.Serialize(next, JsonDefaults.Options)),
                ];
                file.Execute($"REPLACE INTO {table} VALUES ({string.Join(", ", row.Select(cell => cell.Name))})", row);
                return next;
            },
            cancellation
        );

    public override Task RemoveAsync(DocumentQuery query, CancellationToken cancellation)
    {
        var (where, values) = ToWhere(query);
        return sqlite.WriteAsync(file => file.Execute($"DELETE FROM {table} WHERE {where}", values), cancellation);
    }

    private static T Read(Microsoft.Data.Sqlite.SqliteDataReader row) => row.GetDocument<T>(0);

    private (string Sql, (string, object?)[] Values) ToWhere(DocumentQuery query) =>
        (
            string.Join(" AND ", query.Conditions.Select(ToSql).DefaultIfEmpty("1")),
            [.. query.Conditions.Select((condition, at) => ($"$v{at}", ToValue(condition.Value)))]
        );

    private string ToSql((string Property, Comparison Comparison, object? Value) condition, int at) =>
        condition.Comparison == Comparison.Contains
            ? $"instr({ToSql(condition.Property)}, $v{at}) > 0"
            : ToSql(condition.Property)
                + condition.Comparison switch
                {
                    Comparison.Equal => $" IS $v{at}",
                    Comparison.NotEqual => $" IS NOT $v{at}",
                    Comparison.Less => $" < $v{at}",
                    Comparison.AtMost => $" <= $v{at}",
                    Comparison.Greater => $" > $v{at}",
                    Comparison.AtLeast => $" >= $v{at}",
                    _ => $" IN (SELECT value FROM json_each($v{at}))",
                };

    private string ToSql(string property) =>
        columns.Any(column => column.Name == property)
            ? $"[{ToColumn(property)}]"
            : $"json ->> '{JsonNamingPolicy.CamelCase.ConvertName(property)}'";

    // SubscriberId is the column subscriber, NextRequest is next_request.
    private static string ToColumn(string property) =>
        JsonNamingPolicy.SnakeCaseLower.ConvertName(
            property.Length > 2 && property.EndsWith("Id", StringComparison.Ordinal) ? property[..^2] : property
        );

    private static string ToColumnType(Type type) =>
        type == typeof(string) || type.IsEnum ? "TEXT"
        : type == typeof(double) || type == typeof(double?) ? "REAL"
        : "INTEGER";

    private static object? ToValue(object? value) =>
        value switch
        {
            DateTimeOffset time => time.ToUnixTimeMilliseconds(),
            Enum name => name.ToString(),
            IEnumerable<string> list => JsonSerializer.Serialize(list),
            _ => value,
        };
}
