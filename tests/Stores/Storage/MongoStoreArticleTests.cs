using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoStoreArticleTests : StoreArticleTests
{
    private readonly TemporaryDatabase temporary = new();
    private readonly MongoArticleStore store;

    public MongoStoreArticleTests() => store = new MongoArticleStore(temporary.Database);

    internal override IArticleStore Store => store;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await temporary.DisposeAsync();
    }
}
