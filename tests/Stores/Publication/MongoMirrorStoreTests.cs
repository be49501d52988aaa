using Broadsheet.Publication.Mirrors;
using Broadsheet.Stores.Documents;
using Xunit;

namespace Broadsheet.Tests.Stores.Publication;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoMirrorStoreTests : MirrorStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoMirrorStoreTests() =>
        Mirrors = new MirrorStore(new MongoDocumentCollection<MirrorRecord>(temporary.Database, MirrorStore.Schema));

    internal override MirrorStore Mirrors { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
