using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// The table of a collection, and the SQL for its fields. A field that was indexed from the start has a
/// column. Added indexes read the JSON, so SQLite fills them, and an earlier release can still write the table.
/// </summary>
internal sealed class SqliteTable<T>
    where T : class, IDocument
{
    private readonly string name;
    private readonly PropertyInfo[] columns;
    private readonly string replace;

    public SqliteTable(SqliteDatabase sqlite, DocumentSchema<T> schema)
    {
        name = schema.Name;
        var fields = schema.Indexes.SelectMany(index => index).Select(field => field.Name);
        columns = [.. fields.Prepend(nameof(IDocument.Id)).Distinct().Select(GetProperty)];
        var definitions = columns.Select(property => $"[{ToColumn(property.Name)}] {ToColumnType(property)}");
        sqlite.Define(
            $"CREATE TABLE IF NOT EXISTS {name} ({string.Join(", ", definitions)}, json TEXT NOT NULL, "
                + "PRIMARY KEY (id)) STRICT, WITHOUT ROWID"
        );

        var names = string.Join(", ", columns.Select(column => ToSql(column.Name)));
        var parameters = string.Join(", ", columns.Select(column => "$" + column.Name));
        replace = $"REPLACE INTO {name} ({names}, json) VALUES ({parameters}, $json)";

        // An index is named after its first field, and numbered if another one begins there too.
        foreach (var (at, index) in schema.AllIndexes.GroupBy(index => index[0].Name).SelectMany(same => same.Index()))
            sqlite.Define(
                $"CREATE INDEX IF NOT EXISTS {name}_{ToColumn(index[0].Name)}{at:#} "
                    + $"ON {name} ({string.Join(", ", index.Select(field => ToSql(field.Name)))})"
            );
    }

    public static T Read(SqliteDataReader row) =>
        JsonSerializer.Deserialize<T>(row.GetFieldValue<byte[]>(0), ExtensibleRecord.StoredJson)!;

    public void Write(SqliteConnection file, T record) =>
        file.Execute(
            replace,
            [
                .. columns.Select(column => ("$" + column.Name, ToValue(column.Name, column.GetValue(record)))),
                ("$json", JsonSerializer.Serialize(record, ExtensibleRecord.StoredJson)),
            ]
        );

    public (string Sql, (string, object?)[] Values) ToWhere(DocumentQuery<T> query) =>
        (
            string.Join(" AND ", query.Conditions.Select(ToSql).DefaultIfEmpty("1")),
            [.. query.Conditions.Select((condition, at) => ($"$v{at}", ToValue(condition.Name, condition.Value)))]
        );

    public string ToSql(string property)
    {
        if (HasColumn(property))
            return $"[{ToColumn(property)}]";

        var value = $"(json ->> '{JsonNamingPolicy.CamelCase.ConvertName(property)}')";
        if (GetValueType(GetProperty(property)) != typeof(DateTimeOffset))
            return value;

        // From 2026-05-03T12:00:00.1259+02:00. SQLite would round the fraction, which .NET and MongoDB cut off.
        var seconds = $"unixepoch(substr({value}, 1, 19) || substr({value}, -6))";
        var fraction = $"substr({value}, 21, max(length({value}) - 26, 0))";
        return $"({seconds} * 1000 + substr({fraction} || '000', 1, 3))";
    }

    private string ToSql(DocumentCondition<T> condition, int at)
    {
        if (condition.Comparison == Comparison.Has)
            return $"id IN (SELECT id FROM {SqliteListIndex<T>.GetTable(name, condition.Name)} WHERE entry = $v{at})";

        var field = ToSql(condition.Name);
        return condition.Comparison switch
        {
            Comparison.Equal => $"{field} IS $v{at}",
            Comparison.NotEqual => $"{field} IS NOT $v{at}",
            Comparison.Less => $"{field} < $v{at}",
            Comparison.AtMost => $"{field} <= $v{at}",
            Comparison.Greater => $"{field} > $v{at}",
            Comparison.AtLeast => $"{field} >= $v{at}",
            Comparison.Contains => $"instr({field}, $v{at}) > 0",
            Comparison.BeginsWith => $"id IN (SELECT own.id FROM json_each($v{at}) CROSS JOIN {name} own "
                + "ON own.id >= value AND own.id < value || char(0x10FFFF))",
            _ => $"{field} IN (SELECT value FROM json_each($v{at}))",
        };
    }

    private object? ToValue(string property, object? value) =>
        value switch
        {
            DateTimeOffset time => time.ToUnixTimeMilliseconds(),
            Enum choice when HasColumn(property) || HasJsonConverter(GetProperty(property)) => choice.ToString(),
            object[] list => JsonSerializer.Serialize(list.Select(entry => ToValue(property, entry))),
            _ => value,
        };

    private bool HasColumn(string property) => columns.Any(column => column.Name == property);

    // Without one, JSON has the number of an enum.
    private static bool HasJsonConverter(PropertyInfo property) =>
        property.IsDefined(typeof(JsonConverterAttribute))
        || GetValueType(property).IsDefined(typeof(JsonConverterAttribute));

    private static PropertyInfo GetProperty(string property) => typeof(T).GetProperty(property)!;

    private static Type GetValueType(PropertyInfo property) =>
        Nullable.GetUnderlyingType(property.PropertyType) ?? property.PropertyType;

    // SubscriberId is the column subscriber, NextRequest is next_request.
    private static string ToColumn(string property) =>
        JsonNamingPolicy.SnakeCaseLower.ConvertName(
            property.Length > 2 && property.EndsWith("Id", StringComparison.Ordinal) ? property[..^2] : property
        );

    private static string ToColumnType(PropertyInfo property)
    {
        var type = GetValueType(property);
        if (type == typeof(string) || type.IsEnum)
            return "TEXT";
        return type == typeof(double) ? "REAL" : "INTEGER";
    }
}
