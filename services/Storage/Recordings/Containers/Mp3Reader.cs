using System.Buffers.Binary;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>Reads the length of an MP3 file (MPEG audio, layer III) from its first frame.</summary>
internal static class Mp3Reader
{
    // Some taggers leave padding between the tag and the first frame.
    private const int SearchedBytes = 64 * 1024;

    private static readonly int[] Kilobits1 = [0, 32, 40, 48, 56, 64, 80, 96, 112, 128, 160, 192, 224, 256, 320, 0];
    private static readonly int[] Kilobits2 = [0, 8, 16, 24, 32, 40, 48, 56, 64, 80, 96, 112, 128, 144, 160, 0];
    private static readonly int[] SampleRates = [44_100, 48_000, 32_000];

    public static bool Detect(ReadOnlySpan<byte> start) => start.StartsWith("ID3"u8) || ReadFrame(start) is not null;

    public static async Task<Result<Recording>> ReadAsync(string id, Stream file, CancellationToken cancellation)
    {
        var bytes = new byte[SearchedBytes];
        var tagBytes = 0L;
        int read;
        while (true)
        {
            file.Position = tagBytes;
            read = await file.ReadAtLeastAsync(bytes, bytes.Length, false, cancellation);
            if (read < 10 || !bytes.AsSpan().StartsWith("ID3"u8))
                break;
            // The size of an ID3v2 tag has seven bits in each byte.
            tagBytes += 10 + bytes[6..10].Aggregate(0, (size, part) => (size << 7) | (part & 0x7F));
        }
        for (var at = 0; at < read; at++)
            if (ReadDuration(bytes.AsSpan(at..read), file.Length - tagBytes - at) is { } seconds)
                return new Recording
                {
                    Id = id,
                    Type = "audio/mpeg",
                    Size = file.Length,
                    Duration = seconds,
                };
        return new Problem(
            "The file has no MP3 audio. Export it as MP3 again.",
            StatusCodes.Status422UnprocessableEntity
        ).WithCode("damagedFile");
    }

    // Only a second frame shows that the first is no accident. A file with a variable rate states its frames.
    private static double? ReadDuration(ReadOnlySpan<byte> bytes, long audioBytes)
    {
        if (ReadFrame(bytes) is not var (size, seconds) || size > bytes.Length || ReadFrame(bytes[size..]) is null)
            return null;
        var frame = bytes[..size];
        var xing = Math.Max(frame.IndexOf("Xing"u8), frame.IndexOf("Info"u8));
        return seconds
            * (
                xing is > 0 and <= 40 && xing + 12 <= size && (frame[xing + 7] & 1) == 1
                    ? BinaryPrimitives.ReadUInt32BigEndian(frame[(xing + 8)..])
                : size >= 54 && frame[36..].StartsWith("VBRI"u8) ? BinaryPrimitives.ReadUInt32BigEndian(frame[50..])
                : audioBytes / (double)size
            );
    }

    private static (int Bytes, double Seconds)? ReadFrame(ReadOnlySpan<byte> bytes)
    {
        if (bytes.Length < 4 || bytes[0] != 0xFF || (bytes[1] & 0xE6) != 0xE2)
            return null;
        // Version 3 is MPEG-1, 2 is MPEG-2 and 0 is MPEG-2.5.
        var (version, rateIndex) = ((bytes[1] >> 3) & 3, (bytes[2] >> 2) & 3);
        var kilobits = (version == 3 ? Kilobits1 : Kilobits2)[bytes[2] >> 4];
        if (version == 1 || rateIndex == 3 || kilobits == 0)
            return null;
        var (samples, rate) = (version == 3 ? 1152 : 576, SampleRates[rateIndex] >> Math.Min(2, 3 - version));
        return (samples * kilobits * 125 / rate + ((bytes[2] >> 1) & 1), (double)samples / rate);
    }
}
