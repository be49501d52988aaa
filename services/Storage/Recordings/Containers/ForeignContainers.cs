using System.Buffers.Binary;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Recognises the other containers that the Transcoder opens, by their first bytes. A recording's URL says whether it
/// is a video, and must be known before ffmpeg has seen the file.
/// </summary>
internal static class ForeignContainers
{
    private const string Video = "video/mp4";
    private const string Audio = "audio/mp4";

    // The start of the GUIDs of an ASF header and of a video stream in it.
    private static ReadOnlySpan<byte> AsfHeader => [0x30, 0x26, 0xB2, 0x75, 0x8E, 0x66, 0xCF, 0x11];
    private static ReadOnlySpan<byte> AsfVideo => [0xC0, 0xEF, 0x19, 0xBC, 0x4D, 0x5B, 0xCF, 0x11];

    private static ReadOnlySpan<byte> MxfPartition => [0x06, 0x0E, 0x2B, 0x34, 0x02, 0x05, 0x01, 0x01];
    private static ReadOnlySpan<byte> MpegPack => [0, 0, 1, 0xBA];
    private static ReadOnlySpan<byte> DvHeader => [0x1F, 0x07, 0x00];

    /// <summary>The media type that the file has after its conversion; null if it is no recording.</summary>
    public static string? FindResultType(ReadOnlySpan<byte> start)
    {
        if (start.Length < 12)
            return null;
        if (start.StartsWith("OggS"u8))
            return start[..Math.Min(start.Length, 4_096)].IndexOf("theora"u8) >= 0 ? Video : Audio;
        if (start.StartsWith(AsfHeader))
            return start.IndexOf(AsfVideo) >= 0 ? Video : Audio;
        if (IsAudio(start))
            return Audio;
        return IsVideo(start) ? Video : null;
    }

    /// <summary>Whether a WAV or AVI file is shorter than it says. ffmpeg would convert the rest in silence.</summary>
    public static bool IsCutShort(ReadOnlySpan<byte> start, long size)
    {
        if (!start.StartsWith("RIFF"u8))
            return false;
        // Programs that write to a pipe state a huge size. Others are wrong by the few bytes of a header.
        var stated = BinaryPrimitives.ReadUInt32LittleEndian(start[4..]);
        return stated < 0x7FFF0000 && stated > size + 1_024;
    }

    private static bool IsAudio(ReadOnlySpan<byte> start) =>
        start[8..].StartsWith("WAVE"u8)
        || start[8..].StartsWith("AIF"u8)
        || start.StartsWith("fLaC"u8)
        || start.StartsWith("caff"u8)
        || start.StartsWith("#!AMR"u8)
        // The sync words of AAC in ADTS, and of AC-3.
        || start is [0xFF, 0xF0 or 0xF1 or 0xF8 or 0xF9, ..] or [0x0B, 0x77, ..]
        // MPEG audio layer II, which radio stations use.
        || start is [0xFF, 0xFC or 0xFD or 0xF4 or 0xF5, ..];

    private static bool IsVideo(ReadOnlySpan<byte> start) =>
        start[8..].StartsWith("AVI "u8)
        || start.StartsWith("FLV\u0001"u8)
        || start.StartsWith(MxfPartition)
        || start.StartsWith(MpegPack)
        || start.StartsWith(DvHeader)
        || HasPackets(start, 188)
        // Camcorders put a time before each packet (AVCHD).
        || HasPackets(start, 192);

    // A recording of a transport stream may begin in the middle of a packet.
    private static bool HasPackets(ReadOnlySpan<byte> start, int packetBytes)
    {
        const int Packets = 8;
        for (var first = 0; first < packetBytes && first + Packets * packetBytes <= start.Length; first++)
        {
            var found = 0;
            while (found < Packets && start[first + found * packetBytes] == 0x47)
                found++;
            if (found == Packets)
                return true;
        }
        return false;
    }
}
