using System.Text;
using Broadsheet.Storage.Recordings;
using Broadsheet.Storage.Recordings.Containers;
using Xunit;
using static Broadsheet.Tests.Unit.Storage.Mp4ReaderTests;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>A file of one sample: a late message, among pictures whose bytes resemble one.</summary>
public sealed class SeiScrubberTests : IDisposable
{
    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;

    [Theory]
    [InlineData("avc1", new byte[] { 6 }, new byte[] { 0x65 })]
    [InlineData("hvc1", new byte[] { 39 << 1, 1 }, new byte[] { 3 << 1, 1 })]
    [InlineData("hev1", new byte[] { 40 << 1, 1 }, new byte[] { 19 << 1, 1 })]
    public async Task User_data_is_blanked_and_pictures_stay(string codec, byte[] message, byte[] picture)
    {
        // A camera has no position until it has found the satellites.
        byte[] before = [.. Enumerable.Repeat(Unit(picture, "pixels.."), 3_000).SelectMany(unit => unit)];
        var after = Unit(picture, "pixels..");
        byte[] sample = [.. before, .. Unit(message, "52.5163N"), .. after];
        var tables = Box(
            "stbl",
            [
                .. Box("stsd", [.. Numbers(0, 1), .. Box(codec, new byte[78])]),
                .. Box("stsc", Numbers(0, 1, 1, 1, 1)),
                .. Box("stsz", Numbers(0, sample.Length, 1)),
                .. Box("stco", Numbers(0, 1, 8)),
            ]
        );
        var media = Box("mdia", [.. Box("hdlr", [.. new byte[8], .. "vide"u8]), .. Box("minf", tables)]);
        byte[] file = [.. Box("mdat", sample), .. Box("moov", Box("trak", media))];
        var chunks = new FileChunkStore(folder);
        await chunks.WriteAsync("file", 0, file, default);
        await using var stream = new ChunkStream(chunks, "file", file.Length);

        await Mp4Scrubber.ScrubAsync(stream, new(allowsLoss: true), default);

        var scrubbed = await stream.ReadAtAsync(8, sample.Length, default);
        Assert.DoesNotContain("52.5163N", Encoding.Latin1.GetString(scrubbed));
        var header = before.Length + 4 + message.Length;
        Assert.Equal(sample[..header], scrubbed[..header]);
        Assert.Equal(after, scrubbed[^after.Length..]);
    }

    public void Dispose() => Directory.Delete(folder, recursive: true);

    private static byte[] Unit(byte[] header, string text)
    {
        byte[] unit = [.. header, 5, 24, .. "0123456789abcdef"u8, .. Encoding.ASCII.GetBytes(text), 0x80];
        return [.. Numbers(unit.Length), .. unit];
    }
}
