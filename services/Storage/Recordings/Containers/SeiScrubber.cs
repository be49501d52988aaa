using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Turns the makers' own messages between the pictures of an H.264 or HEVC track into padding of the same size.
/// Dashboard cameras and camcorders write their position there (annex D of both: unregistered user data).
/// </summary>
internal static class SeiScrubber
{
    private const byte FillerMessage = 3;
    private const byte UserDataMessage = 5;
    private const byte EndOfUnit = 0x80;
    private const int LengthBytes = 4;
    private const int MaxMessageBytes = 1 << 20;

    // x264 begins its settings with this id. Decoders read its version there.
    private static ReadOnlySpan<byte> X264 => [0xDC, 0x45, 0xE9, 0xBD, 0xE6, 0xD9, 0x48, 0xB7];

    public static async Task ScrubAsync(
        ChunkStream file,
        Memory<byte> movie,
        Memory<byte> track,
        CancellationToken cancellation
    )
    {
        var codec = Mp4Box.FindSampleEntry(track).Type;
        var isHevc = codec is "hvc1" or "hev1" or "dvh1" or "dvhe";
        if (!isHevc && codec is not ("avc1" or "avc3"))
            return;
        var fragments = Mp4Fragments.ListRunsAsync(file, movie, track, cancellation);
        await foreach (var (start, end) in Mp4Samples.ListChunks(track).ToAsyncEnumerable().Concat(fragments))
        {
            for (var at = start; at >= 0 && at + LengthBytes < end; )
            {
                var header = await file.ReadAtAsync(at, LengthBytes + 1, cancellation);
                if (header.Length <= LengthBytes)
                    return;
                var length = BinaryPrimitives.ReadUInt32BigEndian(header);
                at += LengthBytes;
                if (IsMessage(header[^1], isHevc) && length <= Math.Min(MaxMessageBytes, end - at))
                {
                    // The messages follow the unit's own header.
                    var skipped = isHevc ? 2 : 1;
                    await ScrubUnitAsync(file, at + skipped, (int)length - skipped, cancellation);
                }
                at += length;
            }
        }
    }

    // The unit's type is in its first byte: table 7-1 of ITU-T H.264 and of H.265.
    private static bool IsMessage(byte header, bool isHevc) => isHevc ? header >> 1 is 39 or 40 : header == 6;

    private static async Task ScrubUnitAsync(ChunkStream file, long at, int length, CancellationToken cancellation)
    {
        var messages = await file.ReadAtAsync(at, Math.Max(length, 0), cancellation);
        if (HasUserData(Unescape(messages)))
            await file.OverwriteAsync(at, CreatePadding(messages.Length), cancellation);
    }

    private static bool HasUserData(ReadOnlySpan<byte> unit)
    {
        for (var at = 0; at + 2 < unit.Length; )
        {
            var type = ReadNumber(unit, ref at);
            var size = ReadNumber(unit, ref at);
            if (type == UserDataMessage && !unit[at..].StartsWith(X264))
                return true;
            at += size;
        }
        return false;
    }

    // A number is the sum of its bytes, up to the first that is not 255.
    private static int ReadNumber(ReadOnlySpan<byte> unit, ref int at)
    {
        var number = 0;
        while (at < unit.Length)
        {
            number += unit[at];
            if (unit[at++] != byte.MaxValue)
                break;
        }
        return number;
    }

    // Encoders put a 3 after two zeros, so that no content looks like the start of a unit.
    private static byte[] Unescape(byte[] unit) =>
        [.. unit.Where((value, at) => at < 2 || value != 3 || unit[at - 1] != 0 || unit[at - 2] != 0)];

    private static byte[] CreatePadding(int length)
    {
        const int MaxFiller = 200;
        var unit = new byte[length];
        Array.Fill(unit, byte.MaxValue);
        unit[^1] = EndOfUnit;
        for (var at = 0; at < length - 2; at += 2 + unit[at + 1])
        {
            var left = length - 3 - at;
            unit[at] = FillerMessage;
            // The last message needs room for its type and size.
            unit[at + 1] = (byte)(left > MaxFiller + 2 ? MaxFiller : left);
        }
        return unit;
    }
}
