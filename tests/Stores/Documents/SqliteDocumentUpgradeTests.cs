using Broadsheet.Stores;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Tests.Stores.Documents;

/// <inheritdoc />
public sealed class SqliteDocumentUpgradeTests : DocumentUpgradeTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly SqliteDatabase sqlite;

    public SqliteDocumentUpgradeTests() => sqlite = new(folder.GetFilePath("test.db"), "SELECT 1");

    private protected override DocumentCollection<T> Open<T>(DocumentSchema<T> schema) =>
        new SqliteDocumentCollection<T>(sqlite, schema);

    private protected override Task<int> CountWorkAsync(Func<Task> action) =>
        Task.FromResult(SqliteWork.CountSteps(sqlite, action));

    public void Dispose()
    {
        sqlite.Dispose();
        folder.Dispose();
    }
}
