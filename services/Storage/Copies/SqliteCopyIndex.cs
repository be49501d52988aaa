using System.Runtime.InteropServices;
using System.Text.Json;
using Broadsheet.Storage.Articles;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;

namespace Broadsheet.Storage.Copies;

/// <summary>
/// Finds copies and near copies of articles in the tables <c>claims</c>, <c>bands</c> and <c>fresh</c> of the article
/// store's file.
/// </summary>
internal sealed class SqliteCopyIndex : ICopyIndex
{
    private readonly SqliteDatabase database;
    private readonly BandWriteBuffer bandBuffer = new();

    public SqliteCopyIndex(SqliteDatabase database)
    {
        this.database = database;
        foreach (
            var (article, bands) in database.Read(connection =>
                connection.Query(ReadBands, "SELECT article, bands FROM fresh ORDER BY article")
            )
        )
            bandBuffer.Add(article, bands);
    }

    /// <summary>Updates the bands of an article, in the transaction that writes it.</summary>
    public void UpdateBands(SqliteConnection connection, StoredArticle next, StoredArticle? replaced)
    {
        var removedBands = replaced?.Bands.Except(next.Bands).ToList() ?? [];
        if (removedBands.Count == 0 && (next.Bands.Count == 0 || replaced?.StoredAt == next.StoredAt))
            return;
        var number = connection
            .Query(row => row.GetInt64(0), "SELECT number FROM articles WHERE id = $id", ("$id", next.Id))
            .Single();
        var bands = ToShortBands(next.Bands);
        if (replaced is null)
        {
            connection.Execute(
                "INSERT INTO fresh (article, bands) VALUES ($article, $bands)",
                ("$article", number),
                ("$bands", MemoryMarshal.AsBytes<int>(bands).ToArray())
            );
            // If the transaction is rolled back, another article may get this number. It is then compared once without
            // need.
            bandBuffer.Add(number, bands);
            return;
        }
        // Bands of changed articles go into the index at once, even unchanged ones: they may have expired and been
        // deleted.
        DeleteWaitingBands(connection, "article = $article", ("$article", number));
        connection.Execute(
            "DELETE FROM bands WHERE band IN (SELECT value FROM json_each($bands)) AND article = $article",
            ("$bands", ToJsonArray(ToShortBands(removedBands))),
            ("$article", number)
        );
        connection.Execute(
            "INSERT OR IGNORE INTO bands (band, article) SELECT value, $article FROM json_each($bands)",
            ("$bands", ToJsonArray(bands)),
            ("$article", number)
        );
    }

    /// <summary>Writes buffered bands to the index once there are enough of them.</summary>
    public async Task WriteFullBucketsAsync(CancellationToken cancellation)
    {
        while (bandBuffer.TakeFullBucket() is { } bucket)
            await WriteBucketAsync(bucket, cancellation);
    }

    /// <summary>Claims in the order of their keys, beginning after one.</summary>
    public Task<IReadOnlyList<StoredClaim>> FindClaimsAfterAsync(
        string key,
        int limit,
        CancellationToken cancellation
    ) => QueryClaimsAsync("key > $key ORDER BY key LIMIT $limit", ("$key", key), ("$limit", limit));

    public Task<IReadOnlyList<StoredClaim>> FindClaimsAsync(
        IReadOnlyList<string> keys,
        CancellationToken cancellation
    ) => QueryClaimsAsync("key IN (SELECT value FROM json_each($keys))", ("$keys", JsonSerializer.Serialize(keys)));

    private Task<IReadOnlyList<StoredClaim>> QueryClaimsAsync(
        string condition,
        params (string, object?)[] parameters
    ) =>
        Task.FromResult<IReadOnlyList<StoredClaim>>(
            database.Read(connection =>
                connection.Query(
                    row => new StoredClaim(
                        row.GetString(0),
                        row.GetString(1),
                        DateTimeOffset.FromUnixTimeMilliseconds(row.GetInt64(2))
                    ),
                    "SELECT key, holder, seen FROM claims WHERE " + condition,
                    parameters
                )
            )
        );

    private void DeleteWaitingBands(
        SqliteConnection connection,
        string condition,
        params ReadOnlySpan<(string, object?)> parameters
    )
    {
        foreach (
            var (article, bands) in connection.Query(
                ReadBands,
                $"DELETE FROM fresh WHERE {condition} RETURNING article, bands",
                parameters
            )
        )
            bandBuffer.Remove(article, bands);
    }

    private static (long Article, int[] Bands) ReadBands(SqliteDataReader row) =>
        (row.GetInt64(0), MemoryMarshal.Cast<byte, int>(row.GetFieldValue<byte[]>(1)).ToArray());

    private async Task WriteBucketAsync(BandWriteBuffer.Bucket bucket, CancellationToken cancellation)
    {
        try
        {
            await database.WriteAsync(
                connection =>
                    connection.Execute(
                        """
                        INSERT OR IGNORE INTO bands (band, article)
                        SELECT value >> 32, value & 0xFFFFFFFF FROM json_each($entries);
                        DELETE FROM fresh WHERE article < $oldest
                        """,
                        ("$entries", ToJsonArray(bucket.Entries.Order())),
                        ("$oldest", bandBuffer.GetOldestArticleExcept(bucket))
                    ),
                cancellation
            );
            bandBuffer.MarkWritten(bucket);
        }
        catch
        {
            bandBuffer.Requeue(bucket);
            throw;
        }
    }

    public Task<CopyClaim?> ClaimKeysAsync(
        IReadOnlyList<string> keys,
        string id,
        DateTimeOffset since,
        DateTimeOffset now,
        string? replaceableHolder,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            connection =>
            {
                foreach (var key in keys)
                {
                    var holder = connection
                        .Query(
                            row => row.GetString(0),
                            """
                            INSERT INTO claims (key, holder, seen) VALUES ($key, $id, $now)
                            ON CONFLICT (key) DO UPDATE
                                SET seen = max(seen, $now), holder = iif(seen < $since OR holder = $over, $id, holder)
                            RETURNING holder
                            """,
                            ("$key", key),
                            ("$id", id),
                            ("$now", now.ToUnixTimeMilliseconds()),
                            ("$since", since.ToUnixTimeMilliseconds()),
                            ("$over", replaceableHolder)
                        )
                        .Single();
                    if (holder != id)
                        return new CopyClaim(key, holder);
                }
                return null;
            },
            cancellation
        );

    // CROSS JOIN makes SQLite start with the few articles that share a band, not with all recent ones.
    public async Task<IReadOnlyList<string>> FindSimilarAsync(
        IReadOnlyList<long> bands,
        string exceptId,
        DateTimeOffset storedSince,
        int limit,
        CancellationToken cancellation
    ) =>
        await database.ReadOnWriterAsync(
            connection =>
                connection.Query(
                    row => row.GetString(0),
                    """
                    SELECT id FROM (
                        SELECT article FROM bands WHERE band IN (SELECT value FROM json_each($bands))
                        UNION SELECT value FROM json_each($fresh)
                    ) AS near
                    CROSS JOIN articles ON articles.number = near.article
                    WHERE id <> $except AND stored_at >= $since
                    ORDER BY stored_at DESC, id LIMIT $limit
                    """,
                    ("$since", storedSince.ToUnixTimeMilliseconds()),
                    ("$bands", ToJsonArray(ToShortBands(bands))),
                    ("$fresh", ToJsonArray(bandBuffer.FindArticles(ToShortBands(bands)))),
                    ("$except", exceptId),
                    ("$limit", limit)
                ),
            cancellation
        );

    private static int[] ToShortBands(IReadOnlyList<long> bands) => [.. bands.Select(band => (int)band)];

    private static string ToJsonArray<T>(IEnumerable<T> numbers) => JsonSerializer.Serialize(numbers);

    public Task DeleteAsync(DateTimeOffset before, CancellationToken cancellation) =>
        database.WriteAsync(
            connection =>
            {
                DeleteWaitingBands(
                    connection,
                    "article IN (SELECT number FROM articles WHERE stored_at < $before)",
                    ("$before", before.ToUnixTimeMilliseconds())
                );
                return connection.Execute(
                    """
                    DELETE FROM claims WHERE seen < $before;
                    DELETE FROM bands WHERE article NOT IN (SELECT number FROM articles WHERE stored_at >= $before)
                    """,
                    ("$before", before.ToUnixTimeMilliseconds())
                );
            },
            cancellation
        );
}
