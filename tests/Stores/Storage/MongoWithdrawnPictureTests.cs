using Broadsheet.Storage.Articles;
using Broadsheet.Storage.LivePosts;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
public sealed class MongoWithdrawnPictureTests(SharedDatabase database)
    : WithdrawnPictureTests,
        IClassFixture<SharedDatabase>
{
    internal override IArticleStore Store { get; } = new MongoArticleStore(database.Open());

    internal override ILivePostStore Posts { get; } = new MongoLivePostStore(database.Open());

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await database.ClearAsync();
    }
}
