using Broadsheet.Ingestion.Admin.Mirrors;
using Xunit;

namespace Broadsheet.Tests.Stores.Ingestion;

/// <inheritdoc />
public sealed class MongoMirrorStoreTests : MirrorStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoMirrorStoreTests() => Mirrors = new MongoMirrorStore(temporary.Database);

    internal override IMirrorStore Mirrors { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
