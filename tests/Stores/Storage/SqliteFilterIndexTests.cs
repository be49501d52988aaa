using System.Text.Json;
using Broadsheet.Contracts;
using Broadsheet.Storage.Articles;
using Broadsheet.Stores;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
public sealed class SqliteFilterIndexTests : FilterIndexTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly SqliteArticleStore store;

    public SqliteFilterIndexTests() => store = new(folder.GetFilePath("storage.db"));

    private protected override IArticleStore Store => store;

    private SqliteDatabase File => SqliteWork.GetField<SqliteDatabase>(store);

    private protected override Task<int> CountWorkAsync(Func<Task> action) =>
        Task.FromResult(SqliteWork.CountSteps(File, action));

    private protected override Task ReplaceAsEarlierReleaseAsync(StoredArticle next) =>
        File.WriteAsync(connection =>
            connection.Execute(
                "UPDATE articles SET revision = $revision, stored_at = $stored, json = $json WHERE id = $id",
                ("$revision", next.Revision),
                ("$stored", next.StoredAt.ToUnixTimeMilliseconds()),
                ("$json", JsonSerializer.Serialize(next, JsonDefaults.Options)),
                ("$id", next.Id)
            )
        );

    public void Dispose()
    {
        store.Dispose();
        folder.Dispose();
    }
}
