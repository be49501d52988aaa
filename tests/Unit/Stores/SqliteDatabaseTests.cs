using Broadsheet.Hosting;
using Broadsheet.Stores;
using SQLitePCL;
using Xunit;

namespace Broadsheet.Tests.Unit.Stores;

/// <summary>Writes that share a commit, and the log that must not grow without end.</summary>
public sealed class SqliteDatabaseTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-sqlite-").FullName;
    private readonly SqliteDatabase database;

    public SqliteDatabaseTests() =>
        database = new SqliteDatabase(
            Path.Combine(folder, "test.db"),
            "CREATE TABLE IF NOT EXISTS things (id INTEGER PRIMARY KEY, text TEXT NOT NULL)"
        );

    public void Dispose()
    {
        database.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    private Task<int> InsertRowAsync(int id, string? text = "x") =>
        Task.Run(() =>
            database.WriteAsync(connection =>
                connection.Execute("INSERT INTO things (id, text) VALUES ($id, $text)", ("$id", id), ("$text", text))
            )
        );

    private int CountRows() =>
        database.Read(connection => connection.Query(row => row.GetInt32(0), "SELECT count(*) FROM things")).Single();

    [Fact]
    public async Task A_failed_write_is_rolled_back_without_the_rest_of_its_batch()
    {
        var all = Enumerable
            .Range(0, 500)
            .Select(id =>
                Task.Run(() =>
                    database.WriteAsync(connection =>
                    {
                        connection.Execute(
                            "INSERT INTO things (id, text) VALUES ($id, $text)",
                            ("$id", id),
                            ("$text", "x")
                        );
                        return id % 10 == 3 ? throw new InvalidOperationException("no") : id;
                    })
                )
            )
            .ToList();
        foreach (var (id, one) in all.Index())
            if (id % 10 == 3)
                await Assert.ThrowsAsync<InvalidOperationException>(() => one);
            else
                Assert.Equal(id, await one);
        Assert.Equal(450, CountRows());
        await Assert.ThrowsAnyAsync<Exception>(() => InsertRowAsync(1));
        await Assert.ThrowsAnyAsync<Exception>(() => InsertRowAsync(3, null));
        Assert.Equal(1, await InsertRowAsync(3));
    }

    [Fact]
    public void A_file_of_a_newer_version_is_refused_with_a_sentence_and_left_as_it_is()
    {
        var path = Path.Combine(folder, "newer.db");
        const string Schema = "CREATE TABLE IF NOT EXISTS things (id INTEGER PRIMARY KEY)";
        const string Upgrade = "ALTER TABLE things ADD COLUMN text TEXT;";
        using (new SqliteDatabase(path, Schema, [Upgrade, Upgrade])) { }
        var refusal = Assert.Throws<StartException>(() => SqliteDatabase.OpenPrimary(path, Schema, [Upgrade]));
        Assert.Contains($"{path} was written by a newer version", refusal.Message);
        using var same = SqliteDatabase.OpenPrimary(path, Schema, [Upgrade, Upgrade]);
    }

    [Fact, Trait("duration", "slow")]
    public async Task The_write_ahead_log_stays_short_under_constant_reads()
    {
        using var stop = new CancellationTokenSource();
        var reading = Enumerable
            .Range(0, 3)
            .Select(_ =>
                Task.Run(() =>
                {
                    while (!stop.IsCancellationRequested)
                        database.Read(connection =>
                            connection.Query(row => row.GetString(1).Length, "SELECT * FROM things LIMIT 50")
                        );
                })
            )
            .ToList();
        var text = new string('x', 50_000);
        for (var id = 0; id < 3_000; id++)
            await InsertRowAsync(id, text);
        var log = new FileInfo(Path.Combine(folder, "test.db-wal")).Length;
        await stop.CancelAsync();
        await Task.WhenAll(reading);
        Assert.InRange(log, 0, 40_000_000);
        Assert.Equal(3_000, CountRows());
    }

    [Fact]
    public async Task A_statement_is_compiled_once_for_all_limits_and_offsets()
    {
        for (var id = 0; id < 10; id++)
            await InsertRowAsync(id);
        // SQLite asks what a statement may do when it compiles it.
        var compiled = await database.ReadOnWriterAsync(connection =>
        {
            var times = 0;
            strdelegate_authorizer counting = (_, action, _, _, _, _) =>
            {
                times += action == raw.SQLITE_SELECT ? 1 : 0;
                return raw.SQLITE_OK;
            };
            raw.sqlite3_set_authorizer(connection.Handle, counting, null);
            for (var skip = 1; skip <= 5; skip++)
                Assert.Equal(
                    Enumerable.Range(skip, skip),
                    connection.Query(
                        row => row.GetInt32(0),
                        "SELECT id FROM things WHERE id >= $from ORDER BY id LIMIT $limit OFFSET $skip",
                        ("$from", 0),
                        ("$limit", skip),
                        ("$skip", skip)
                    )
                );
            raw.sqlite3_set_authorizer(connection.Handle, (strdelegate_authorizer)null!, null);
            return times;
        });
        Assert.Equal(1, compiled);
    }
}
