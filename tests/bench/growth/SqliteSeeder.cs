using Microsoft.Data.Sqlite;

namespace Broadsheet.Bench.Growth;

/// <summary>Copies the rows of articles in a data folder. Indexes and triggers work as for any other write.</summary>
internal static class SqliteSeeder
{
    // Smaller numbers are no times.
    private const long Year2001 = 1_000_000_000_000;

    public static void Seed(string folder, int days)
    {
        Copy(Path.Combine(folder, "storage.db"), "articles", days);
        Copy(Path.Combine(folder, "ingestion.db"), "receipts", days);
        var readModel = Directory.GetFiles(folder, "rendering*.db").Single();
        Copy(readModel, "articles", days);
        Copy(readModel, "listed", days);
    }

    private static void Copy(string file, string table, int days)
    {
        using var connection = new SqliteConnection($"Data Source={file};Pooling=False");
        connection.Open();
        Query(connection, "PRAGMA synchronous = OFF; PRAGMA cache_size = -1000000; PRAGMA journal_mode = OFF");
        var columns = Query(connection, $"SELECT name FROM pragma_table_info('{table}') WHERE name <> 'number'")
            .ConvertAll(row => (string)row[0]);
        var originals = Query(connection, $"SELECT {string.Join(',', columns)} FROM {table}");
        using var transaction = connection.BeginTransaction();
        using var insert = connection.CreateCommand();
        insert.CommandText =
            $"INSERT INTO {table} ({string.Join(',', columns)}) VALUES (${string.Join(",$", columns)})";
        var parameters = columns.ConvertAll(column => insert.Parameters.AddWithValue("$" + column, null));
        var idColumn = columns.IndexOf("id");
        for (var age = days - 1; age > 0; age--)
        {
            var day = new EarlierDay(age);
            foreach (var row in originals)
            {
                foreach (var (index, value) in row.Index())
                    parameters[index].Value = value switch
                    {
                        string text => day.Shift(text, (string)row[idColumn]),
                        long time and > Year2001 => day.Shift(time),
                        _ => value,
                    };
                insert.ExecuteNonQuery();
            }
            day.ReportProgress($"{Path.GetFileName(file)}, {table}");
        }
        transaction.Commit();
    }

    private static List<object[]> Query(SqliteConnection connection, string sql)
    {
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var rows = new List<object[]>();
        while (reader.Read())
        {
            rows.Add(new object[reader.FieldCount]);
            reader.GetValues(rows[^1]);
        }
        return rows;
    }
}
