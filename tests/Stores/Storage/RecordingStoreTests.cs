using Broadsheet.S3;
using Broadsheet.Storage;
using Broadsheet.Storage.Recordings;
using Broadsheet.Storage.Recordings.Conversions;
using Broadsheet.Stores;
using Broadsheet.Stores.Documents;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Stores.Storage;

/// <summary>Recordings in S3, and uploads that do not end. The end-to-end tests cover files and MongoDB.</summary>
[Trait("level", "all")]
public sealed class RecordingStoreTests : IAsyncLifetime
{
    private readonly TemporaryBucket s3 = new();
    private readonly TemporaryFolder folder = new();
    private readonly FakeTimeProvider time = new();
    private readonly SqliteDatabase sqlite;
    private readonly SqliteDocumentCollection<LooseChunks> loose;
    private readonly RecordingCollections recordings;

    public RecordingStoreTests()
    {
        sqlite = new(folder.GetFilePath("test.db"), "SELECT 1");
        loose = new(sqlite, LooseChunks.Schema);
        recordings = new(
            new SqliteDocumentCollection<StoredRecording>(sqlite, StoredRecording.Schema),
            new SqliteDocumentCollection<StoredRecording>(sqlite, StoredRecording.OriginalSchema),
            new SqliteDocumentCollection<Conversion>(sqlite, Conversion.Schema),
            new SqliteDocumentCollection<StoredRecording>(sqlite, StoredRecording.RetainedSchema),
            new SqliteDocumentCollection<EmbeddedSubtitles>(sqlite, EmbeddedSubtitles.Schema)
        );
    }

    public async ValueTask InitializeAsync() => await s3.CreateAsync();

    public async ValueTask DisposeAsync()
    {
        sqlite.Dispose();
        folder.Dispose();
        await s3.DisposeAsync();
    }

    [Fact]
    public async Task New_recordings_go_to_S3_and_earlier_ones_are_still_served()
    {
        var (earlier, later) = (CreateMp3(10), CreateMp3(6_000));
        var earlierId = (await Open(null).SaveAsync(new MemoryStream(earlier), null, default)).Value!.Id;
        var store = Open(s3.Bucket);

        var laterId = (await store.SaveAsync(new MemoryStream(later), null, default)).Value!.Id;

        Assert.Equal(3, (await s3.ListAsync()).Count);
        Assert.Equal(earlier, await ReadAsync(store, earlierId));
        Assert.Equal(later, await ReadAsync(store, laterId));
        await Assert.ThrowsAsync<S3Exception>(() => ReadAsync(Open(null), laterId));
        Assert.True(await store.DeleteAsync(laterId, default));
        Assert.Empty(await s3.ListAsync());
    }

    [Fact]
    public async Task A_deletion_that_cannot_reach_S3_is_repeated_within_minutes()
    {
        var id = (await Open(s3.Bucket).SaveAsync(new MemoryStream(CreateMp3(10)), null, default)).Value!.Id;
        await OpenFiles(s3.Bucket).DeleteAsync(recordings.Published, id, default);
        await Assert.ThrowsAsync<S3Exception>(() => OpenFiles(null).DeleteAsync(recordings.Retained, id, default));
        Assert.NotEmpty(await s3.ListAsync());

        time.Advance(TimeSpan.FromMinutes(2));
        await OpenFiles(s3.Bucket).DeleteAbandonedAsync(default);

        Assert.Empty(await s3.ListAsync());
    }

    [Fact]
    public async Task A_broken_upload_leaves_nothing()
    {
        var pipe = new System.IO.Pipelines.Pipe();
        var saving = Open(s3.Bucket).SaveAsync(pipe.Reader.AsStream(), null, default);
        await pipe.Writer.WriteAsync(CreateMp3(6_000));

        await pipe.Writer.CompleteAsync(new IOException("The client went away."));

        await Assert.ThrowsAsync<IOException>(() => saving);
        Assert.Empty(await s3.ListAsync());
        Assert.Empty(await loose.ScanAsync(default));
    }

    [Fact]
    public async Task Chunks_that_a_crash_left_are_deleted_after_a_day_unless_a_recording_has_them()
    {
        var store = Open(s3.Bucket);
        var id = (await store.SaveAsync(new MemoryStream(CreateMp3(10)), null, default)).Value!.Id;
        await new S3ChunkStore(s3.Bucket).WriteAsync("crashed", 0, [1], default);
        foreach (var file in new[] { "crashed", (await store.FindAnyAsync(id, default))!.File })
            await loose.SetAsync(new(file, true, time.GetUtcNow()), default);

        await OpenFiles(s3.Bucket).DeleteAbandonedAsync(default);
        Assert.Contains("recordings/crashed/00000", await s3.ListAsync());
        time.Advance(TimeSpan.FromHours(25));
        await OpenFiles(s3.Bucket).DeleteAbandonedAsync(default);

        Assert.DoesNotContain("recordings/crashed/00000", await s3.ListAsync());
        Assert.Equal(CreateMp3(10), await ReadAsync(store, id));
    }

    [Fact]
    public async Task A_broken_part_keeps_its_whole_chunks_and_the_upload_goes_on_there()
    {
        var (file, uploads) = (CreateMp3(6_000), new UploadStore(loose, OpenFiles(s3.Bucket), time));
        var id = (await uploads.BeginAsync(file.Length, default)).Value!.Id;
        var pipe = new System.IO.Pipelines.Pipe();
        var appending = uploads.AppendAsync(id, 0, pipe.Reader.AsStream(), default);
        await pipe.Writer.WriteAsync(file.AsMemory(0, IChunkStore.ChunkBytes + 500_000));
        await pipe.Writer.CompleteAsync(new IOException("The client went away."));
        await Assert.ThrowsAsync<IOException>(() => appending);

        var offset = (int)(await uploads.FindAsync(id, default)).Value!.Received;
        await uploads.AppendAsync(id, offset, new MemoryStream(file[offset..]), default);
        var recording = (await Open(s3.Bucket).SaveUploadAsync(id, null, default)).Value!;

        Assert.Equal(IChunkStore.ChunkBytes, offset);
        Assert.Equal(file, await ReadAsync(Open(s3.Bucket), recording.Id));
        Assert.Equal(3, (await s3.ListAsync()).Count);
        Assert.Empty(await loose.ScanAsync(default));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task A_part_that_another_overtakes_keeps_the_upload_only_if_both_are_equal(byte other, bool isKept)
    {
        var chunks = new InterruptedChunks(new FileChunkStore(folder.GetFilePath("recordings")));
        var uploads = new UploadStore(loose, new(recordings, loose, chunks, time), time);
        var id = (await uploads.BeginAsync(1, default)).Value!.Id;
        chunks.BeforeWrite = () => uploads.AppendAsync(id, 0, new MemoryStream([other]), default);

        var appended = await uploads.AppendAsync(id, 0, new MemoryStream([1]), default);

        Assert.Equal((isKept, isKept), (appended.Ok, (await uploads.FindAsync(id, default)).Ok));
    }

    private RecordingStore Open(S3Bucket? bucket) =>
        new(
            recordings,
            OpenFiles(bucket),
            new(loose, OpenFiles(bucket), time),
            new(recordings, new ConfigurationBuilder().Build(), null!, time, NullLogger<ConversionQueue>.Instance),
            new(
                recordings,
                OpenFiles(bucket),
                new ConfigurationBuilder().Build(),
                Options.Create(new StorageOptions()),
                time
            ),
            time
        );

    private ChunkedFiles OpenFiles(S3Bucket? bucket) =>
        new(recordings, loose, new FileChunkStore(folder.GetFilePath("recordings")), time, bucket);

    private static async Task<byte[]> ReadAsync(RecordingStore store, string id)
    {
        using var copy = new MemoryStream();
        await using var file = store.Open((await store.FindAnyAsync(id, default))!);
        await file.CopyToAsync(copy);
        return copy.ToArray();
    }

    // Frames of 128 kbit/s at 44.1 kHz, each filled with its number.
    private static byte[] CreateMp3(int frames) =>
        [
            .. Enumerable
                .Range(0, frames)
                .SelectMany(frame => new byte[] { 0xFF, 0xFB, 0x90, 0 }.Concat(Enumerable.Repeat((byte)frame, 413))),
        ];

    private sealed class InterruptedChunks(IChunkStore inner) : IChunkStore
    {
        public Func<Task>? BeforeWrite { get; set; }

        public async Task WriteAsync(string file, int index, byte[] content, CancellationToken cancellation)
        {
            (var once, BeforeWrite) = (BeforeWrite, null);
            await (once?.Invoke() ?? Task.CompletedTask);
            await inner.WriteAsync(file, index, content, cancellation);
        }

        public Task<byte[]?> ReadAsync(string file, int index, CancellationToken cancellation) =>
            inner.ReadAsync(file, index, cancellation);

        public Task DeleteAsync(string file, CancellationToken cancellation) => inner.DeleteAsync(file, cancellation);
    }
}
