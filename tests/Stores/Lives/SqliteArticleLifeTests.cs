using Broadsheet.Storage.Articles;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.Stores.Lives;

/// <inheritdoc />
public sealed class SqliteArticleLifeTests : ArticleLifeTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private readonly SqliteArticleStore store;

    public SqliteArticleLifeTests(ITestOutputHelper output)
        : base(output) => store = new SqliteArticleStore(folder.GetFilePath("storage.db"));

    internal override IArticleStore Store => store;

    [Fact]
    public Task Everybody_gets_what_the_model_says_after_each_step_of_random_lives() =>
        PlayLivesAsync(TestLevel.IsQuick ? 15 : Lives);

    protected override string? CreateMongoConnection() => null;

    public void Dispose()
    {
        store.Dispose();
        folder.Dispose();
    }
}
