using Broadsheet.Rendering.ReadModel;
using Broadsheet.Stores;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <summary>In a SQLite file.</summary>
public sealed class SqliteReadModelTests : ReadModelTests
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-rendering-").FullName;

    private protected override IReadModel Open() => new SqliteReadModel(Path.Combine(folder, "rendering.db"));

    [Theory]
    [InlineData(
        "SELECT summary FROM articles WHERE status = 'Published' AND first_published >= 1 AND first_published < 2 ORDER BY first_published DESC, id LIMIT 9 OFFSET 9"
    )]
    public void Time_range_queries_use_an_index(string query)
    {
        using var file = new SqliteDatabase(Path.Combine(folder, "rendering.db"), "");
        var plan = string.Join(
            '\n',
            file.Read(connection => connection.Query(row => row.GetString(3), "EXPLAIN QUERY PLAN " + query))
        );
        Assert.Contains("INDEX articles_by_day", plan);
        Assert.DoesNotContain("ORDER BY", plan);
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }
}
