using Broadsheet.Storage.LivePosts;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoLivePostStoreTests : LivePostStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoLivePostStoreTests() => Store = new MongoLivePostStore(temporary.Database);

    internal override ILivePostStore Store { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
