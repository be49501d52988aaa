using Broadsheet.Storage.Media;
using Broadsheet.Stores.Documents;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class MongoS3MediaStoreTests : S3MediaStoreTests
{
    private readonly TemporaryDatabase temporary = new();

    public MongoS3MediaStoreTests()
    {
        Local = new MongoMediaStore(temporary.Database);
        Catalog = new MongoDocumentCollection<S3Medium>(temporary.Database, S3Medium.Schema);
    }

    internal override ILocalMediaStore Local { get; }

    internal override DocumentCollection<S3Medium> Catalog { get; }

    public override async ValueTask DisposeAsync()
    {
        await temporary.DisposeAsync();
        await base.DisposeAsync();
    }
}
