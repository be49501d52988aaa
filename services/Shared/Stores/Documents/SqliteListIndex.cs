using System.Text.Json;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Stores.Documents;

/// <summary>
/// A side table with a row for each entry of each record. A trigger replaces the rows of a written record by one with
/// an empty entry. So a release that lacks the index leaves nothing outdated, and marks what must be indexed again.
/// </summary>
internal sealed class SqliteListIndex<T>
    where T : class, IDocument
{
    private readonly ListIndex<T> index;
    private readonly string records;
    private readonly string table;

    public SqliteListIndex(SqliteDatabase sqlite, string records, ListIndex<T> index)
    {
        this.index = index;
        this.records = records;
        table = GetTable(records, index.Name);
        if (sqlite.HasTable(table))
            return;

        sqlite.Define(
            $"""
            CREATE TABLE {table} (entry TEXT, id TEXT, PRIMARY KEY (entry, id)) STRICT, WITHOUT ROWID;
            INSERT INTO {table} SELECT '', id FROM {records};
            CREATE INDEX {table}_id ON {table} (id);
            CREATE TRIGGER {table}_insert AFTER INSERT ON {records} BEGIN
                DELETE FROM {table} WHERE id = new.id;
                INSERT INTO {table} VALUES ('', new.id);
            END;
            CREATE TRIGGER {table}_delete AFTER DELETE ON {records} BEGIN
                DELETE FROM {table} WHERE id = old.id;
            END
            """
        );
    }

    public static string GetTable(string records, string index) => $"{records}_by_{index}";

    public bool IsComplete(SqliteConnection file) => ListIds(file, "", "", limit: 1).Count == 0;

    public List<string> ListIds(SqliteConnection file, string first, string last, int limit) =>
        file.Query(
            row => row.GetString(0),
            $"SELECT id FROM {table} WHERE entry BETWEEN $first AND $last LIMIT {limit}",
            ("$first", first),
            ("$last", last)
        );

    /// <summary>Indexes some of the marked records, and returns their number.</summary>
    public int Fill(SqliteConnection file, int limit)
    {
        var marked = file.Query(
            SqliteTable<T>.Read,
            $"SELECT json FROM {records} WHERE id IN (SELECT id FROM {table} WHERE entry = '' LIMIT {limit})"
        );
        foreach (var record in marked)
            Add(file, record);
        return marked.Count;
    }

    /// <summary>Replaces the mark of a record by its entries.</summary>
    public void Add(SqliteConnection file, T record) =>
        file.Execute(
            $"DELETE FROM {table} WHERE id = $id; REPLACE INTO {table} SELECT value, $id FROM json_each($entries)",
            ("$id", record.Id),
            ("$entries", JsonSerializer.Serialize(index.ListEntries(record)))
        );
}
