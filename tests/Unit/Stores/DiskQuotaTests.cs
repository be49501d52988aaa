using Broadsheet.Hosting.Disk;
using Broadsheet.Stores;
using Microsoft.Data.Sqlite;
using MongoDB.Driver;
using Xunit;

namespace Broadsheet.Tests.Unit.Stores;

/// <summary>A quota that is used up counts as a full disk. Other failures of a write do not.</summary>
public sealed class DiskQuotaTests : IDisposable
{
    private const int InputOutputError = 5;
    private const int QuotaExceeded = 122;
    private const int BallastBytes = 4 * Ballast.SliceBytes;

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet-quota-").FullName;
    private readonly SqliteDatabase database;

    public DiskQuotaTests()
    {
        database = new(Path.Combine(folder, "test.db"), "CREATE TABLE IF NOT EXISTS things (text TEXT)");
        Ballast.Fill(folder, BallastBytes, long.MaxValue);
    }

    private long BallastLeft => new FileInfo(Path.Combine(folder, Ballast.FileName)).Length;

    public void Dispose()
    {
        database.Dispose();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task A_write_gets_its_room_from_the_ballast()
    {
        using var quota = new FailingWrites(folder, QuotaExceeded, () => BallastLeft == BallastBytes);

        await InsertAsync();

        Assert.Equal(BallastBytes - Ballast.SliceBytes, BallastLeft);
    }

    [Theory]
    [InlineData(QuotaExceeded, 507, 0)]
    [InlineData(InputOutputError, 503, BallastBytes)]
    public async Task Only_a_lack_of_room_uses_the_ballast_and_is_reported_as_such(int error, int status, long left)
    {
        using var failure = new FailingWrites(folder, error, () => true);

        var exception = await Assert.ThrowsAsync<SqliteException>(InsertAsync);

        Assert.Equal((status, left), (StoreFailure.FromException(exception)?.Status, BallastLeft));
    }

    [Fact]
    public void The_quota_of_MongoDB_is_a_full_disk() =>
        Assert.True(StoreFailure.FromException(new MongoException("122: Disk quota exceeded"))?.IsFull);

    private Task<int> InsertAsync() => database.WriteAsync(writer => writer.Execute("INSERT INTO things VALUES ('a')"));
}
