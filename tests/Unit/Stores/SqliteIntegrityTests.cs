using Broadsheet.Stores;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.Unit.Stores;

/// <summary>Only damage counts as damage.</summary>
public sealed class SqliteIntegrityTests : IDisposable
{
    private const string Schema = """
        CREATE TABLE IF NOT EXISTS numbers AS
        WITH RECURSIVE next(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM next WHERE n < 20000) SELECT n FROM next
        """;

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-integrity-").FullName;

    private string FilePath => Path.Combine(folder, "test.db");

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public void An_interrupted_check_and_a_wrong_statement_are_no_damage()
    {
        using var file = new SqliteDatabase(FilePath, Schema);

        Assert.False(file.Integrity.TryCheck(new CancellationToken(canceled: true)));
        Assert.Throws<SqliteException>(() => file.Read(connection => connection.Execute("SELECT * FROM nothing")));
        file.EmptyLog();

        Assert.True(file.Integrity.TryCheck(default));
        Assert.Null(file.Integrity.Damage);
    }

    [Fact]
    public async Task A_write_that_meets_damage_reports_it_before_any_check()
    {
        new SqliteDatabase(FilePath, Schema).Dispose();
        using (var handle = File.OpenHandle(FilePath, access: FileAccess.Write))
            await RandomAccess.WriteAsync(handle, new byte[4096], 10 * 4096);
        using var file = new SqliteDatabase(FilePath, Schema);

        await Assert.ThrowsAsync<SqliteException>(() =>
            file.WriteAsync(connection => connection.Execute("UPDATE numbers SET n = 0"))
        );

        Assert.NotNull(file.Integrity.Damage);
    }
}
