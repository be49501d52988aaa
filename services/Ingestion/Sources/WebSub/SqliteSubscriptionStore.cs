using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Ingestion.Sources.WebSub;

/// <summary>Subscriptions in SQLite.</summary>
internal sealed class SqliteSubscriptionStore(SqliteDatabase sqlite) : ISubscriptionStore
{
    public const string Schema =
        "CREATE TABLE IF NOT EXISTS subscriptions (id TEXT PRIMARY KEY, token TEXT NOT NULL UNIQUE, next_request INTEGER NOT NULL, json TEXT NOT NULL) STRICT, WITHOUT ROWID;";

    public Task<IReadOnlyList<Subscription>> ListAsync(CancellationToken cancellation) =>
        Task.FromResult(Query("SELECT json FROM subscriptions", ("$none", null)));

    public Task<Subscription?> FindAsync(string source, CancellationToken cancellation) =>
        Task.FromResult(Query("SELECT json FROM subscriptions WHERE id = $id", ("$id", source)).SingleOrDefault());

    public Task<Subscription?> FindByTokenAsync(string token, CancellationToken cancellation) =>
        Task.FromResult(
            Query("SELECT json FROM subscriptions WHERE token = $token", ("$token", token)).SingleOrDefault()
        );

    public Task<IReadOnlyList<Subscription>> ListDueAsync(DateTimeOffset now, CancellationToken cancellation) =>
        Task.FromResult(
            Query("SELECT json FROM subscriptions WHERE next_request <= $now", ("$now", now.ToUnixTimeMilliseconds()))
        );

    public Task SetAsync(Subscription subscription, CancellationToken cancellation) =>
        sqlite.WriteAsync(connection => Save(connection, subscription), cancellation);

    public Task<Subscription?> ChangeAsync(
        string source,
        Func<Subscription, Subscription> change,
        CancellationToken cancellation
    ) =>
        sqlite.WriteAsync(
            connection =>
            {
                if (
                    connection
                        .Query(Read, "SELECT json FROM subscriptions WHERE id = $id", ("$id", source))
                        .SingleOrDefault()
                    is not { } before
                )
                    return null;
                var after = change(before);
                Save(connection, after);
                return after;
            },
            cancellation
        );

    public Task RemoveAsync(string source, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection => connection.Execute("DELETE FROM subscriptions WHERE id = $id", ("$id", source)),
            cancellation
        );

    private IReadOnlyList<Subscription> Query(string sql, (string Name, object? Value) parameter) =>
        sqlite.Read(connection => connection.Query(Read, sql, parameter));

    private static int Save(SqliteConnection connection, Subscription subscription) =>
        connection.Execute(
            "INSERT OR REPLACE INTO subscriptions (id, token, next_request, json) VALUES ($id, $token, $next, $json)",
            ("$id", subscription.Id),
            ("$token", subscription.Token),
            ("$next", subscription.NextRequest.ToUnixTimeMilliseconds()),
            ("$json", JsonSerializer.Serialize(subscription, JsonDefaults.Options))
        );

    private static Subscription Read(SqliteDataReader row) => row.GetDocument<Subscription>(0);
}
