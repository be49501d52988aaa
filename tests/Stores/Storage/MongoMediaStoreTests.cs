using Broadsheet.Storage.Media;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoMediaStoreTests : MediaStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoMediaStoreTests() => Store = new MongoMediaStore(temporary.Database);

    internal override IMediaStore Store { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
