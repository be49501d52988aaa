using Broadsheet.Admin.Removals;
using Xunit;

namespace Broadsheet.Tests.Stores.Admin;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoPurgeQueueTests : PurgeQueueTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoPurgeQueueTests() => Store = new MongoPurgeStore(temporary.Database);

    internal override IPurgeStore Store { get; }

    internal override IRemovalStore Removals => new MongoRemovalStore(temporary.Database);

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
