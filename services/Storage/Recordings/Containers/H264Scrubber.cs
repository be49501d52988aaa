using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Turns the makers' own messages between the pictures of an H.264 track into padding of the same size. Dashboard
/// cameras and camcorders write their position there (ITU-T H.264, annex D: unregistered user data).
/// </summary>
internal static class H264Scrubber
{
    private const byte MessageUnit = 6;
    private const byte FillerMessage = 3;
    private const byte UserDataMessage = 5;
    private const byte EndOfUnit = 0x80;
    private const int LengthBytes = 4;
    private const int MaxMessageBytes = 1 << 20;

    // Positions come at least every few seconds, so a file without any in its first units need not be read to its end.
    private const int SearchedUnits = 2_000;

    // x264 begins its settings with this id. Decoders read its version there.
    private static ReadOnlySpan<byte> X264 => [0xDC, 0x45, 0xE9, 0xBD, 0xE6, 0xD9, 0x48, 0xB7];

    public static async Task ScrubAsync(ChunkStream file, Memory<byte> track, CancellationToken cancellation)
    {
        if (Mp4Box.FindSampleEntry(track).Type is not ("avc1" or "avc3"))
            return;
        var units = 0;
        var hasFound = false;
        foreach (var (start, end) in Mp4Samples.ListChunks(track))
        {
            for (var at = start; at + LengthBytes < end && (hasFound || units < SearchedUnits); units++)
            {
                var header = await file.ReadAtAsync(at, LengthBytes + 1, cancellation);
                if (header.Length <= LengthBytes)
                    return;
                var length = BinaryPrimitives.ReadUInt32BigEndian(header);
                at += LengthBytes;
                if (header[^1] == MessageUnit && length <= Math.Min(MaxMessageBytes, end - at))
                    hasFound |= await ScrubUnitAsync(file, at, (int)length, cancellation);
                at += length;
            }
        }
    }

    // Padding counts as found, so that a repetition after a crash reaches the rest.
    private static async Task<bool> ScrubUnitAsync(
        ChunkStream file,
        long at,
        int length,
        CancellationToken cancellation
    )
    {
        var unit = await file.ReadAtAsync(at, length, cancellation);
        if (!HasUserData(Unescape(unit)))
            return unit is [_, FillerMessage, ..];
        await file.OverwriteAsync(at, CreatePadding(unit.Length), cancellation);
        return true;
    }

    private static bool HasUserData(ReadOnlySpan<byte> unit)
    {
        for (var at = 1; at + 2 < unit.Length; )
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
        unit[0] = MessageUnit;
        unit[^1] = EndOfUnit;
        for (var at = 1; at < length - 2; at += 2 + unit[at + 1])
        {
            var left = length - 3 - at;
            unit[at] = FillerMessage;
            // The last message needs room for its type and size.
            unit[at + 1] = (byte)(left > MaxFiller + 2 ? MaxFiller : left);
        }
        return unit;
    }
}
