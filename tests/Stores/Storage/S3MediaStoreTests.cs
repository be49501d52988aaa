using Broadsheet.S3;
using Broadsheet.Storage.Media;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>The requirements on every store, and those on S3 and the move to it, beside each local store.</summary>
public abstract class S3MediaStoreTests : MediaStoreTests, IAsyncLifetime
{
    private static readonly string Id = Medium('a').Id;

    private readonly TemporaryBucket s3 = new();

    internal override IMediaStore Store => Open(s3.Bucket);

    internal abstract ILocalMediaStore Local { get; }

    internal abstract DocumentCollection<S3Medium> Catalog { get; }

    // A server that is down: nothing listens on this port of the machine.
    private S3Bucket Down
    {
        get
        {
            using var listener = new System.Net.Sockets.TcpListener(System.Net.IPAddress.Loopback, 0);
            listener.Start();
            return TemporaryBucket.Open($"{s3.Connection.Split('?')[0]}?endpoint=http://{listener.LocalEndpoint}");
        }
    }

    public async ValueTask InitializeAsync() => await s3.CreateAsync();

    public virtual async ValueTask DisposeAsync()
    {
        await s3.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    private protected override async Task AssertNothingIsLeftAsync() => Assert.Empty(await s3.ListAsync());

    [Fact]
    public async Task A_master_that_the_bucket_has_lost_is_found_and_repaired()
    {
        var store = Open(s3.Bucket);
        foreach (var digit in "abc")
            await store.SaveAsync(Medium(digit), Bytes(10), default);
        await store.DeleteAsync(Medium('c').Id, default);
        await s3.Bucket.DeleteAsync("masters/" + Id, default);
        Assert.Equal([Id], await store.ListLostAsync(default).ToListAsync());

        await store.RepairAsync(Id, Bytes(10), default);

        Assert.Equal(Bytes(10), await store.FindMasterAsync(Id, default));
    }

    [Fact]
    public async Task New_pictures_go_to_S3_and_old_ones_are_served_before_and_after_their_move()
    {
        foreach (var digit in "ac")
            await SaveLocalAsync(digit);
        await Store.SaveAsync(Medium('b'), Bytes(10), default);
        Assert.Equal(["masters/" + Medium('b').Id], await s3.ListAsync());
        await AssertServedAsync();

        var report = await CreateMover(s3.Bucket).MoveBatchAsync("", default);

        Assert.Equal((2, 2 * 300_020), (report.Pictures, report.Bytes));
        Assert.Empty(await Local.ListAsync(default).ToListAsync());
        Assert.Empty(await Local.ListRenditionsAsync(Id, default));
        Assert.Null(await Local.FindMasterAsync(Id, default));
        await AssertServedAsync();

        async Task AssertServedAsync()
        {
            Assert.Equal("abc".Select(Medium), await Store.ListAsync(default).ToListAsync());
            Assert.Equal(Bytes(300_000), await Store.FindMasterAsync(Id, default));
            Assert.Equal(Bytes(20), await Store.FindRenditionAsync(Id, "320.webp", default));
        }
    }

    [Fact]
    public async Task A_picture_can_be_read_at_every_moment_of_two_concurrent_moves()
    {
        foreach (var digit in "0123456789")
        {
            await SaveLocalAsync(digit);
            var moves = Task.WhenAll(MoveAsync(digit), MoveAsync(digit));
            do
            {
                Assert.Equal(Medium(digit), await Store.FindAsync(Medium(digit).Id, default));
                Assert.Equal(300_000, (await Store.FindMasterAsync(Medium(digit).Id, default))?.Length);
                Assert.Equal(digit - '0' + 1, await Store.ListAsync(default).CountAsync());
            } while (!moves.IsCompleted);
            Assert.DoesNotContain(null, await moves);
        }
        Assert.Equal(20, (await s3.ListAsync()).Count);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_picture_that_is_killed_or_erased_during_its_move_never_comes_back(bool isKilled)
    {
        foreach (var digit in "0123456789abcdef")
        {
            var id = Medium(digit).Id;
            await SaveLocalAsync(digit);
            var move = MoveAsync(digit);
            await Task.Delay(3 * Convert.ToInt32(id[..1], 16));
            await (isKilled ? Store.KillAsync(Killed(id), default) : Store.DeleteAsync(id, default));
            await move;
            // A move that listed the picture earlier.
            Assert.Equal(0, await MoveAsync(digit));
            Assert.Null(await Store.FindAsync(id, default));
            Assert.Equal(isKilled, await Store.FindKilledAsync(id, default) is not null);
        }
        Assert.Empty(await Catalog.ScanAsync(default));
        await AssertNothingIsLeftAsync();
    }

    [Fact]
    public async Task An_outage_loses_no_picture_and_the_move_continues_after_it()
    {
        await Store.SaveAsync(Medium('b'), Bytes(10), default);
        var down = Down;
        var read = Assert.ThrowsAsync<S3Exception>(() => Open(down).FindMasterAsync(Medium('b').Id, default));
        await Open(down).SaveAsync(Medium('a'), Bytes(30), default);
        await Assert.ThrowsAsync<S3Exception>(() => CreateMover(down).MoveBatchAsync("", default));
        Assert.Contains("does not answer", (await read).Summary);
        Assert.DoesNotContain("127.0.0.1", (await read).Summary);
        Assert.Equal(Bytes(30), await Open(down).FindMasterAsync(Id, default));

        Assert.Equal(1, (await CreateMover(s3.Bucket).MoveBatchAsync("", default)).Pictures);
        Assert.Equal(Bytes(30), await s3.Bucket.ReadAsync("masters/" + Id, default));
    }

    [Fact]
    public async Task A_kill_holds_while_S3_is_down_and_its_repetition_deletes_the_files()
    {
        await Store.SaveAsync(Medium('a'), Bytes(10), default);
        await Store.SaveRenditionAsync(Id, "320.webp", Bytes(10), default);
        await Open(Down).RecordKillAsync(Killed(Id), default);
        Assert.Null(await Store.FindRenditionAsync(Id, "320.webp", default));
        Assert.Null(await Store.FindMasterAsync(Id, default));
        Assert.Empty(await Store.ListAsync(default).ToListAsync());
        await Store.KillAsync(Killed(Id), default);
        await AssertNothingIsLeftAsync();
    }

    [Fact]
    public async Task A_missing_setting_and_a_wrong_prefix_bucket_or_secret_are_each_named()
    {
        await Open(null).CheckAsync(default);
        await Store.SaveAsync(Medium('a'), Bytes(10), default);
        await Open(s3.Bucket).CheckAsync(default);
        var secret = s3.Connection.Split(':', '@')[2];
        var elsewhere = TemporaryBucket.Open(s3.Connection.Replace("?", "/typo?"));
        (S3Bucket? Bucket, string Error)[] cases =
        [
            (null, $"has pictures in {s3.Bucket.Location}, but ConnectionStrings__S3 is not set"),
            (elsewhere, $"was written to {s3.Bucket.Location}, but is not in"),
            (TemporaryBucket.Open(s3.Connection.Replace("@", "@absent-")), "there is no such bucket"),
            (TemporaryBucket.Open(s3.Connection.Replace("@", "x@")), "Check the key in ConnectionStrings__S3"),
        ];
        foreach (var (bucket, error) in cases)
        {
            var check = await Assert.ThrowsAsync<S3Exception>(() => Open(bucket).CheckAsync(default));
            Assert.Contains(error, check.Message);
            Assert.DoesNotContain($":{secret}", check.ToString());
            await Assert.ThrowsAsync<S3Exception>(() => Open(bucket).FindMasterAsync(Id, default));
        }

        await Open(elsewhere).SaveAsync(Medium('b'), Bytes(10), default);
        await Assert.ThrowsAsync<S3Exception>(() => CreateMover(elsewhere).MoveBatchAsync("", default));
        Assert.Equal(["masters/" + Id], await s3.ListAsync());
    }

    private S3MediaStore Open(S3Bucket? bucket) => new(Local, Catalog, bucket, NullLogger<S3MediaStore>.Instance);

    private protected MediaMover CreateMover(S3Bucket? bucket = null) =>
        new(Local, Catalog, bucket ?? s3.Bucket, Open(bucket ?? s3.Bucket), TimeProvider.System);

    private Task<long?> MoveAsync(char digit) => Task.Run(() => CreateMover().MoveAsync(Medium(digit), default));

    private protected async Task SaveLocalAsync(char digit)
    {
        await Local.SaveAsync(Medium(digit), Bytes(300_000), default);
        await Local.SaveRenditionAsync(Medium(digit).Id, "320.webp", Bytes(20), default);
    }
}
