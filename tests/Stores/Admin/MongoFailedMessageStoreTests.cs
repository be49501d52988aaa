using Broadsheet.Admin.FailedMessages;
using Xunit;

namespace Broadsheet.Tests.Stores.Admin;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoFailedMessageStoreTests : FailedMessageStoreTests, IAsyncLifetime
{
    private readonly TemporaryDatabase temporary = new();

    public MongoFailedMessageStoreTests() => Store = new MongoFailedMessageStore(temporary.Database);

    internal override IFailedMessageStore Store { get; }

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => temporary.DisposeAsync();
}
