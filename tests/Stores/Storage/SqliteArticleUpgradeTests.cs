using Broadsheet.Storage.Articles;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
public sealed class SqliteArticleUpgradeTests : ArticleUpgradeTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly SqliteArticleStore store;

    public SqliteArticleUpgradeTests() => store = new SqliteArticleStore(folder.GetFilePath("storage.db"));

    internal override IArticleStore Store => store;

    public void Dispose()
    {
        store.Dispose();
        folder.Dispose();
    }
}
