using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoReaderOutputTests : ReaderOutputTests
{
    private readonly TemporaryDatabase temporary = new();

    private protected override string CreateMongoConnection() => temporary.CreateConnection();

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await temporary.DisposeAsync();
    }
}
