using Broadsheet.Stores.Backup;

namespace Broadsheet.Stores.Documents;

/// <summary>A SQLite table with each record as JSON.</summary>
public sealed class SqliteDocumentCollection<T> : DocumentCollection<T>
    where T : class, IDocument
{
    private readonly SqliteDatabase sqlite;
    private readonly SqliteTable<T> table;
    private readonly Dictionary<ListIndex<T>, SqliteListIndex<T>> lists;

    /// <summary>Opens the collection, and creates the tables and indexes that the file lacks.</summary>
    public SqliteDocumentCollection(SqliteDatabase sqlite, DocumentSchema<T> schema)
        : base(schema)
    {
        this.sqlite = sqlite;
        table = new(sqlite, schema);
        lists = schema.Lists.ToDictionary(index => index, index => new SqliteListIndex<T>(sqlite, schema.Name, index));
        Journal = schema.IsJournaled ? new SqliteWriteJournal(sqlite, (schema.Name, schema.Name)) : null;
    }

    private protected override Task<IReadOnlyList<T>> SelectAsync(
        DocumentQuery<T> query,
        CancellationToken cancellation
    )
    {
        var (where, values) = table.ToWhere(query);
        var order = table.ToSql(query.OrderBy.Name) + (query.IsDescending ? " DESC" : "");
        var sql = $"SELECT json FROM {Schema.Name} WHERE {where} ORDER BY {order}, id LIMIT 0 + $limit";
        return Task.FromResult<IReadOnlyList<T>>(
            sqlite.Read(file => file.Query(SqliteTable<T>.Read, sql, [.. values, ("$limit", query.Limit ?? -1)]))
        );
    }

    private protected override Task<long> SelectCountAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        var (where, values) = table.ToWhere(query);
        var sql = $"SELECT count(*) FROM {Schema.Name} WHERE {where}";
        return Task.FromResult(sqlite.Read(file => file.Query(row => row.GetInt64(0), sql, values))[0]);
    }

    private protected override Task<Dictionary<string, long>> SelectCountsAsync(
        DocumentQuery<T> query,
        DocumentField<T> field
    )
    {
        var (where, values) = table.ToWhere(query);
        var sql = $"SELECT {table.ToSql(field.Name)}, count(*) FROM {Schema.Name} WHERE {where} GROUP BY 1";
        var rows = sqlite.Read(file => file.Query(row => (row.GetString(0), row.GetInt64(1)), sql, values));
        return Task.FromResult(rows.ToDictionary());
    }

    private protected override Task<List<string>> SelectIdsAsync(
        ListIndex<T> index,
        string first,
        string last,
        CancellationToken cancellation
    ) => Task.FromResult(sqlite.Read(file => lists[index].ListIds(file, first, last, PageSize)));

    private protected override Task<T?> WriteAsync(string id, Func<T?, T?> change, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            file =>
            {
                var sql = $"SELECT json FROM {Schema.Name} WHERE id = $id";
                var known = file.Query(SqliteTable<T>.Read, sql, ("$id", id)).SingleOrDefault();
                var next = change(known);
                if (next is null || ReferenceEquals(next, known))
                    return known;

                table.Write(file, next);
                foreach (var list in lists.Values)
                    list.Add(file, next);
                return next;
            },
            cancellation
        );

    private protected override Task DeleteAsync(DocumentQuery<T> query, CancellationToken cancellation)
    {
        var (where, values) = table.ToWhere(query);
        return sqlite.WriteAsync(
            file => file.Execute($"DELETE FROM {Schema.Name} WHERE {where}", values),
            cancellation
        );
    }

    private protected override Task<int> FillPageAsync(ListIndex<T> index, CancellationToken cancellation) =>
        sqlite.Read(lists[index].IsComplete)
            ? Task.FromResult(0)
            : sqlite.WriteAsync(file => lists[index].Fill(file, PageSize), cancellation);
}
