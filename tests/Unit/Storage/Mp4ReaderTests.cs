using System.Buffers.Binary;
using System.Text;
using Broadsheet.Storage.Recordings;
using Broadsheet.Storage.Recordings.Containers;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>The length of an MP4 file whose movie header states two seconds.</summary>
public sealed class Mp4ReaderTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;

    [Fact]
    public async Task A_plain_file_has_the_length_of_its_header() => Assert.Equal(2, await ReadDurationAsync([]));

    [Fact]
    public async Task A_fragmented_file_does_not_have_the_length_of_its_first_fragment() =>
        Assert.Null(await ReadDurationAsync(Box("mvex", Box("trex", new byte[24]))));

    [Theory]
    [InlineData(12.0, 0, 12_000)]
    [InlineData(12.0, 1 << 24, 0, 12_000)]
    [InlineData(null, 0, 0)]
    [InlineData(null, 1 << 24, 0)]
    public async Task A_fragmented_file_may_state_its_whole_length(double? seconds, params int[] header) =>
        Assert.Equal(seconds, await ReadDurationAsync(Box("mvex", Box("mehd", Numbers(header)))));

    public void Dispose() => Directory.Delete(folder, recursive: true);

    internal static byte[] Box(string type, byte[] content) =>
        [.. Numbers(content.Length + 8), .. Encoding.ASCII.GetBytes(type), .. content];

    internal static byte[] Numbers(params int[] numbers)
    {
        var bytes = new byte[4 * numbers.Length];
        foreach (var (index, number) in numbers.Index())
            BinaryPrimitives.WriteInt32BigEndian(bytes.AsSpan(4 * index), number);
        return bytes;
    }

    private async Task<double?> ReadDurationAsync(byte[] extension)
    {
        var header = Box("mvhd", [.. Numbers(0, 0, 0, 1_000, 2_000), .. new byte[80]]);
        var track = Box("trak", Box("mdia", Box("hdlr", [.. new byte[8], .. "soun"u8])));
        byte[] file = [.. Box("ftyp", [.. "isom"u8]), .. Box("moov", [.. header, .. track, .. extension])];
        var chunks = new FileChunkStore(folder);
        await chunks.WriteAsync("file", 0, file, default);
        await using var stream = new ChunkStream(chunks, "file", file.Length);
        return (await Mp4Reader.ReadAsync("id", stream, default)).Value!.Facts.Duration;
    }
}
