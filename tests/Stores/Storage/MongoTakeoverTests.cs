using Broadsheet.Storage.Articles;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoTakeoverTests(SharedDatabase shared) : TakeoverTests, IClassFixture<SharedDatabase>
{
    internal override IArticleStore Store { get; } = new MongoArticleStore(shared.Open());

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await shared.ClearAsync();
    }
}
