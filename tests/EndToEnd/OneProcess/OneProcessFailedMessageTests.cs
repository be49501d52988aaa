using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.Data.Sqlite;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

/// <inheritdoc />
[Collection("one process")]
[Trait("level", "all")]
public sealed class OneProcessFailedMessageTests(AllInOneProcess site, ITestOutputHelper output)
    : FailedMessageTests(site, output)
{
    /// <inheritdoc />
    protected override Task DamageArticleAsync(string id)
    {
        TestEnvironment.MarkDamaged(site.Folder);
        return ExecuteAsync(
            $"""
            CREATE TRIGGER refuse_{id} BEFORE UPDATE ON articles WHEN NEW.id = '{id}' AND NEW.version > OLD.version
            BEGIN SELECT RAISE(ABORT, 'This version cannot be stored.'); END
            """
        );
    }

    /// <inheritdoc />
    protected override Task RepairArticleAsync(string id)
    {
        // The log has a short line each time that the message is given up, and none for its attempts.
        var lines = site
            .Server.Output.Split('\n')
            .Where(line => line.Contains("cannot be stored", StringComparison.Ordinal));
        Assert.NotEmpty(lines);
        Assert.All(lines, line => Assert.Matches("^.{1,200}could not handle.{1,200}$", line));
        return ExecuteAsync($"DROP TRIGGER refuse_{id}");
    }

    /// <inheritdoc />
    protected override async Task RestartAsync()
    {
        await site.Server.KillAsync();
        await site.Server.StartAsync();
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = new SqliteConnection(
            $"Data Source={Path.Combine(site.Data, "storage.db")};Pooling=False"
        );
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
        command.CommandText = sql;
        await command.ExecuteNonQueryAsync();
    }
}
