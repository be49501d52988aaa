using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Lives;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoArticleLifeTests : ArticleLifeTests, IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();

    public MongoArticleLifeTests(ITestOutputHelper output)
        : base(output) => Store = new MongoArticleStore(temporary.Database);

    internal override IArticleStore Store { get; }

    protected override string CreateMongoConnection() => temporary.CreateConnection();

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
