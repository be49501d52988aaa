using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoArticleUpgradeTests : ArticleUpgradeTests, IAsyncDisposable
{
    private readonly TemporaryDatabase temporary = new();

    public MongoArticleUpgradeTests() => Store = new MongoArticleStore(temporary.Database);

    internal override IArticleStore Store { get; }

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
