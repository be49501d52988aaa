using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Ingestion.Outbound;

/// <summary>Subscribers and deliveries in SQLite.</summary>
internal sealed class SqliteSubscriberStore(SqliteDatabase sqlite) : ISubscriberStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS subscribers (id TEXT PRIMARY KEY, tag TEXT, json TEXT NOT NULL) STRICT,
            WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS subscribers_tag ON subscribers (tag) WHERE tag IS NOT NULL;
        CREATE TABLE IF NOT EXISTS deliveries (id TEXT PRIMARY KEY, subscriber TEXT NOT NULL, created INTEGER NOT NULL,
            due INTEGER, json TEXT NOT NULL) STRICT, WITHOUT ROWID;
        CREATE INDEX IF NOT EXISTS deliveries_due ON deliveries (due) WHERE due IS NOT NULL;
        CREATE INDEX IF NOT EXISTS deliveries_subscriber ON deliveries (subscriber, created);
        """;

    public Task<IReadOnlyList<Subscriber>> ListAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<Subscriber>>(
            sqlite.Read(connection =>
                connection.Query(row => row.GetDocument<Subscriber>(0), "SELECT json FROM subscribers")
            )
        );

    public Task<IReadOnlyList<Subscriber>> ListByTagAsync(
        IReadOnlyCollection<string> tags,
        CancellationToken cancellation
    ) =>
        Task.FromResult<IReadOnlyList<Subscriber>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<Subscriber>(0),
                    "SELECT json FROM subscribers WHERE tag IN (SELECT value FROM json_each($tags))",
                    ("$tags", JsonSerializer.Serialize(tags))
                )
            )
        );

    public Task<IReadOnlyList<Delivery>> ListDeliveriesAfterAsync(
        string id,
        int limit,
        CancellationToken cancellation
    ) =>
        Task.FromResult<IReadOnlyList<Delivery>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<Delivery>(0),
                    "SELECT json FROM deliveries WHERE id > $id ORDER BY id LIMIT $limit",
                    ("$id", id),
                    ("$limit", limit)
                )
            )
        );

    public Task<long> CountAsync(CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection => connection.Query(row => row.GetInt64(0), "SELECT count(*) FROM subscribers"))[0]
        );

    public Task<Subscriber?> FindAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(sqlite.Read(connection => Find<Subscriber>(connection, "subscribers", id)));

    public Task SetAsync(Subscriber subscriber, CancellationToken cancellation) =>
        sqlite.WriteAsync(connection => Save(connection, subscriber), cancellation);

    public Task<Subscriber?> ChangeAsync(
        string id,
        Func<Subscriber, Subscriber> change,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
            {
                if (Find<Subscriber>(connection, "subscribers", id) is not { } before)
                    return null;
                var after = change(before);
                Save(connection, after);
                return after;
            },
            cancellation
        );

    public Task RemoveAsync(string id, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute("DELETE FROM subscribers WHERE id = $id", ("$id", id))
                + connection.Execute("DELETE FROM deliveries WHERE subscriber = $id", ("$id", id)),
            cancellation
        );

    public Task AddDeliveriesAsync(IReadOnlyList<Delivery> deliveries, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                foreach (var delivery in deliveries)
                    if (Find<Delivery>(connection, "deliveries", delivery.Id) is not { } known)
                        Save(connection, delivery);
                    else if (delivery.Changes > 0)
                        Save(connection, known.AddChanges(delivery));
                return deliveries.Count;
            },
            cancellation
        );

    public Task<IReadOnlyList<Delivery>> TakeDueAsync(
        bool isSlow,
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellation
    )
    {
        const string Due =
            "SELECT json FROM deliveries WHERE due <= $now AND coalesce(json ->> 'isSlow', 0) = $slow "
            + "ORDER BY due LIMIT $limit";
        (string, object?)[] parameters =
        [
            ("$now", now.ToUnixTimeMilliseconds()),
            ("$slow", isSlow ? 1 : 0),
            ("$limit", limit),
        ];
        // Most often nothing is due, and a read costs no commit.
        if (sqlite.Read(connection => connection.Query(_ => 0, Due, parameters)).Count == 0)
            return Task.FromResult<IReadOnlyList<Delivery>>([]);
        return sqlite.WriteAsync<IReadOnlyList<Delivery>>(
            connection =>
            {
                var due = connection.Query(row => row.GetDocument<Delivery>(0), Due, parameters);
                foreach (var delivery in due)
                    Save(connection, delivery with { Due = until });
                return due;
            },
            cancellation
        );
    }

    public Task<IReadOnlyList<Delivery>> ListDeliveriesByPrefixAsync(string prefix, CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<Delivery>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<Delivery>(0),
                    "SELECT json FROM deliveries WHERE id >= $prefix AND id < $prefix || '~'",
                    ("$prefix", prefix)
                )
            )
        );

    public Task<Delivery?> ChangeDeliveryAsync(
        string id,
        Func<Delivery, Delivery> change,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
            {
                if (Find<Delivery>(connection, "deliveries", id) is not { } before)
                    return null;
                var after = change(before);
                Save(connection, after);
                return after;
            },
            cancellation
        );

    public Task<IReadOnlyList<Delivery>> ListDeliveriesAsync(
        string subscriber,
        int limit,
        CancellationToken cancellation
    ) =>
        Task.FromResult<IReadOnlyList<Delivery>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<Delivery>(0),
                    "SELECT json FROM deliveries WHERE subscriber = $id "
                        + "AND (json ->> 'type' IS NULL OR json ->> 'body' IS NOT NULL) "
                        + "ORDER BY created DESC, id LIMIT $limit",
                    ("$id", subscriber),
                    ("$limit", limit)
                )
            )
        );

    public Task RemoveOldDeliveriesAsync(DateTimeOffset before, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM deliveries WHERE due IS NULL AND created < $before AND id <> subscriber",
                    ("$before", before.ToUnixTimeMilliseconds())
                ),
            cancellation
        );

    private static T? Find<T>(SqliteConnection connection, string table, string id)
        where T : class =>
        connection
            .Query(row => row.GetDocument<T>(0), $"SELECT json FROM {table} WHERE id = $id", ("$id", id))
            .SingleOrDefault();

    private static int Save(SqliteConnection connection, Subscriber subscriber) =>
        connection.Execute(
            "INSERT OR REPLACE INTO subscribers (id, tag, json) VALUES ($id, $tag, $json)",
            ("$id", subscriber.Id),
            ("$tag", subscriber.Tag),
            ("$json", JsonSerializer.Serialize(subscriber, JsonDefaults.Options))
        );

    private static int Save(SqliteConnection connection, Delivery delivery) =>
        connection.Execute(
            "INSERT OR REPLACE INTO deliveries (id, subscriber, created, due, json) "
                + "VALUES ($id, $to, $created, $due, $json)",
            ("$id", delivery.Id),
            ("$to", delivery.SubscriberId),
            ("$created", delivery.Created.ToUnixTimeMilliseconds()),
            ("$due", delivery.Due?.ToUnixTimeMilliseconds()),
            ("$json", JsonSerializer.Serialize(delivery, JsonDefaults.Options))
        );
}
