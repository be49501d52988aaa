using Broadsheet.Storage.Media;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <inheritdoc />
[Trait("level", "all")]
public sealed class FileS3MediaStoreTests : S3MediaStoreTests
{
    private readonly TemporaryFolder folder = new();
    private readonly SqliteDatabase database;

    public FileS3MediaStoreTests()
    {
        database = new SqliteDatabase(folder.GetFilePath("storage.db"), "");
        Local = new FileMediaStore(folder.GetFilePath("media"));
        Catalog = new SqliteDocumentCollection<S3Medium>(database, S3Medium.Schema);
    }

    internal override ILocalMediaStore Local { get; }

    internal override DocumentCollection<S3Medium> Catalog { get; }

    [Fact]
    public async Task A_picture_without_its_master_is_reported_and_the_others_move()
    {
        await SaveLocalAsync('a');
        await SaveLocalAsync('b');
        File.Delete(folder.GetFilePath($"media/aa/{Medium('a').Id}/master"));
        var report = await CreateMover().MoveBatchAsync("", default);
        Assert.Equal(1, report.Pictures);
        Assert.Equal([Medium('a').Id], report.Damaged);
        Assert.NotNull(await Store.FindRenditionAsync(Medium('a').Id, "320.webp", default));
        Assert.Empty(Directory.GetFileSystemEntries(folder.GetFilePath("media/bb")));
    }

    [Fact]
    public async Task A_move_that_crashed_while_it_deleted_the_old_copy_is_finished()
    {
        await SaveLocalAsync('a');
        await CreateMover().MoveBatchAsync("", default);
        await SaveLocalAsync('a');
        File.Delete(folder.GetFilePath($"media/aa/{Medium('a').Id}/master"));
        Assert.Empty((await CreateMover().MoveBatchAsync("", default)).Damaged);
        Assert.Null(await Local.FindAsync(Medium('a').Id, default));
        Assert.Equal(Bytes(300_000), await Store.FindMasterAsync(Medium('a').Id, default));
    }

    [Fact]
    public async Task Pictures_of_both_stores_are_listed_in_order_and_once_across_pages()
    {
        var media = Enumerable.Range(0, 1_300).Select(number => Medium('a') with { Id = $"{number:x32}" }).ToList();
        await Task.WhenAll(
            media.Where((_, at) => at % 2 == 0).Select(one => Catalog.SetAsync(new(one.Id, one, "", true), default))
        );
        var local = media.Where((_, at) => at % 2 == 1 || at % 3 == 0).ToAsyncEnumerable();
        Assert.Equal(media, await Catalog.MergeAsync(local, Local.FindKilledAsync, default).ToListAsync());
    }

    public override async ValueTask DisposeAsync()
    {
        database.Dispose();
        folder.Dispose();
        await base.DisposeAsync();
    }
}
