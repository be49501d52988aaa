using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Stores;

namespace Broadsheet.Admin.FailedMessages;

/// <summary>Failed messages in SQLite, so that those of the in-memory bus survive a restart.</summary>
internal sealed class SqliteFailedMessageStore(SqliteDatabase sqlite) : IFailedMessageStore
{
    public const string Schema = """
        CREATE TABLE IF NOT EXISTS failed_messages (
            id TEXT PRIMARY KEY, last_failed INTEGER NOT NULL, receipt TEXT, json TEXT NOT NULL, content TEXT NOT NULL
        ) STRICT;
        """;

    public Task AddAsync(FailedMessage message, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
            {
                var known = connection
                    .Query(
                        row => row.GetDocument<FailedMessage>(0),
                        "SELECT json FROM failed_messages WHERE id = $id",
                        ("$id", message.Id)
                    )
                    .SingleOrDefault();
                var next = known is null
                    ? message
                    : NewerFields.Keep(known, message) with
                    {
                        FirstFailed = known.FirstFailed,
                        Times = known.Times + 1,
                    };
                return connection.Execute(
                    """
                    INSERT OR REPLACE INTO failed_messages (id, last_failed, receipt, json, content)
                    VALUES ($id, $last, $receipt, $json, $content)
                    """,
                    ("$id", next.Id),
                    ("$last", next.LastFailed.ToUnixTimeMilliseconds()),
                    ("$receipt", next.ReceiptId?.ToString("N")),
                    ("$json", JsonSerializer.Serialize(next with { Content = null }, ExtensibleRecord.StoredJson)),
                    ("$content", JsonSerializer.Serialize(next.Content, ExtensibleRecord.StoredJson))
                );
            },
            cancellation
        );

    public Task<IReadOnlyList<FailedMessage>> ListAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlyList<FailedMessage>>(
            sqlite.Read(connection =>
                connection.Query(
                    row => row.GetDocument<FailedMessage>(0),
                    "SELECT json FROM failed_messages ORDER BY last_failed DESC, id"
                )
            )
        );

    public Task<FailedMessage?> FindAsync(string id, CancellationToken cancellation) =>
        Task.FromResult(
            sqlite.Read(connection =>
                connection
                    .Query(
                        row =>
                            row.GetDocument<FailedMessage>(0) with
                            {
                                Content = row.GetDocument<FailedMessageContent>(1),
                            },
                        "SELECT json, content FROM failed_messages WHERE id = $id",
                        ("$id", id)
                    )
                    .SingleOrDefault()
            )
        );

    public Task RemoveAsync(FailedMessage message, CancellationToken cancellation) =>
        sqlite.WriteAsync(
            connection =>
                connection.Execute(
                    "DELETE FROM failed_messages WHERE id = $id AND last_failed = $last",
                    ("$id", message.Id),
                    ("$last", message.LastFailed.ToUnixTimeMilliseconds())
                ),
            cancellation
        );

    public Task<IReadOnlySet<Guid>> ListReceiptsAsync(CancellationToken cancellation) =>
        Task.FromResult<IReadOnlySet<Guid>>(
            sqlite
                .Read(connection =>
                    connection.Query(
                        row => Guid.ParseExact(row.GetString(0), "N"),
                        "SELECT receipt FROM failed_messages WHERE receipt IS NOT NULL"
                    )
                )
                .ToHashSet()
        );
}
