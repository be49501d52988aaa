using Broadsheet.Contracts;
using Broadsheet.Rendering.ReadModel;
using Broadsheet.Stores;
using Xunit;

namespace Broadsheet.Tests.Stores.Rendering;

/// <inheritdoc />
public sealed class SqliteLongListTests : LongListTests, IDisposable
{
    private readonly TemporaryFolder folder = new();
    private SqliteReadModel model;

    public SqliteLongListTests() => model = new(folder.GetFilePath("rendering.db"));

    private protected override IReadModel Model => model;

    // A walk takes at least three steps a row.
    private protected override int MaxWork => Count;

    private SqliteDatabase File => SqliteWork.GetField<SqliteDatabase>(SqliteWork.GetField<SqliteReadModelFile>(model));

    private protected override Task<int> CountWorkAsync(Func<Task> action) =>
        Task.FromResult(SqliteWork.CountSteps(File, action));

    // Earlier releases run the same statements; the triggers are in the file.
    private protected override Task StoreAsEarlierReleaseAsync(ArticlePublished version) =>
        model.StoreAsync([version], default);

    [Fact]
    public async Task A_file_of_an_earlier_release_is_counted_at_the_start()
    {
        await SeedAsync();
        File.Define(
            "DROP TRIGGER listed_added; DROP TRIGGER listed_removed; DROP TABLE listed_days; DROP TABLE corrected"
        );
        model.Dispose();
        model = new(folder.GetFilePath("rendering.db"));
        await AssertExactAsync();
        var corrected = await model.ListCorrectedAsync(ListNames.Corrections(""), 1, 1, default);
        Assert.Equal(Create(Count - 4).Id, Assert.Single(corrected).Id);
    }

    public void Dispose()
    {
        model.Dispose();
        folder.Dispose();
    }
}
