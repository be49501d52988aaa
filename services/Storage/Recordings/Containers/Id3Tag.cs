using System.Buffers.Binary;
using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Storage.Recordings.Containers;

/// <summary>
/// Filters the frames of an ID3v2 tag (id3.org: versions 2.2 to 2.4, and the addendum on chapters).
/// </summary>
internal sealed class Id3Tag(byte[] header, ScrubPlan plan)
{
    public const int HeaderBytes = 10;

    private const byte Unsynchronised = 0x80;
    private const byte HasExtendedHeader = 0x40;

    // The encoder, the length and the time of recording, with their names in version 2.2.
    private static readonly string[] DeviceFrames =
        "TSSE TENC TLEN TFLT TDEN TDTG TDRC TYER TDAT TIME TSS TEN TLE TFT TYE TDA TIM".Split(' ');

    private readonly int version = header[3];

    private int FrameHeaderBytes => version == 2 ? 6 : 10;

    /// <summary>Reads a size with seven bits in each byte.</summary>
    public static int ReadSize(ReadOnlySpan<byte> bytes) =>
        bytes[..4].ToArray().Aggregate(0, (size, part) => (size << 7) | (part & 0x7F));

    /// <summary>The frames that stay, for a tag without flags. They are never longer than its content.</summary>
    public byte[] Filter(byte[] content)
    {
        var frames = content;
        // Version 2.4 marks this in each frame.
        if ((header[5] & Unsynchronised) != 0 && version < 4)
            frames = Resynchronise(content);
        if ((header[5] & HasExtendedHeader) != 0 && frames.Length >= 4)
        {
            var skipped = version == 4 ? ReadSize(frames) : 4 + ReadSize(frames);
            frames = frames[Math.Min(skipped, frames.Length)..];
        }
        return FilterFrames(frames, isInChapter: false);
    }

    // Writers put a zero after 255, so that nothing looks like the start of audio.
    private static byte[] Resynchronise(byte[] bytes) =>
        [.. bytes.Where((value, at) => at == 0 || value != 0 || bytes[at - 1] != 0xFF)];

    private byte[] FilterFrames(ReadOnlySpan<byte> frames, bool isInChapter)
    {
        using var kept = new MemoryStream();
        while (frames.Length >= FrameHeaderBytes && frames[0] != 0)
        {
            var end = FindEnd(frames);
            if (end > frames.Length)
            {
                if (!plan.Removes(OmissionKind.Unknown))
                    kept.Write(frames);
                break;
            }
            kept.Write(FilterFrame(frames[..(int)end], isInChapter));
            frames = frames[(int)end..];
        }
        return kept.ToArray();
    }

    private long FindEnd(ReadOnlySpan<byte> frames)
    {
        if (version == 2)
            return FrameHeaderBytes + (BinaryPrimitives.ReadUInt32BigEndian(frames[2..]) & 0xFFFFFF);
        var plain = FrameHeaderBytes + (long)BinaryPrimitives.ReadUInt32BigEndian(frames[4..]);
        var end = FrameHeaderBytes + ReadSize(frames[4..]);
        // iTunes has written version 2.4 with the sizes of 2.3.
        var isPlain = version == 3 || (!IsBorder(frames, end) && IsBorder(frames, plain));
        return isPlain ? plain : end;
    }

    private static bool IsBorder(ReadOnlySpan<byte> frames, long at)
    {
        if (at > frames.Length)
            return false;
        var next = frames[(int)at..];
        var name = next[..Math.Min(4, next.Length)];
        return !name.ContainsAnyExcept((byte)0) || !name.ContainsAnyExceptInRange((byte)'0', (byte)'Z');
    }

    private byte[] FilterFrame(ReadOnlySpan<byte> frame, bool isInChapter)
    {
        var name = Encoding.ASCII.GetString(frame[..(version == 2 ? 3 : 4)]);
        var head = frame[..FrameHeaderBytes].ToArray();
        var content = frame[FrameHeaderBytes..].ToArray();
        // The last two flags of version 2.4: unsynchronised, and preceded by its length.
        if (version == 4 && head[9] <= 3)
        {
            content = (head[9] & 2) != 0 ? Resynchronise(content) : content;
            content = content[Math.Min(4 * (head[9] & 1), content.Length)..];
            head[9] = 0;
        }

        if (name is "CHAP" or "CTOC" && !isInChapter)
            content = FilterChapter(name, content);
        else if (!Keeps(name, content, isInChapter))
            return [];

        if (name is "APIC" or "PIC")
            BlankExif(content);
        var bits = version == 4 ? 7 : 8;
        for (var at = 0; version > 2 && at < 4; at++)
            head[7 - at] = (byte)((content.Length >> (bits * at)) & ((1 << bits) - 1));
        return [.. head, .. content];
    }

    private bool Keeps(string name, byte[] content, bool isInChapter)
    {
        if (isInChapter && name is "TIT2" or "TIT3" or "WXXX")
            return true;
        if (name is "APIC" or "PIC")
            return !plan.Removes(OmissionKind.Attachment);
        // Programs keep their own data there, such as XMP with a position.
        if (name is "PRIV" or "GEOB" or "GEO" || DeviceFrames.Contains(name))
            return false;
        if (name is "TXXX" or "TXX" && !TagText.IsDescriptive(TagText.ReadAscii(content)))
            return false;
        return !TagText.HasCoordinates(content) && !plan.Removes(OmissionKind.Tags);
    }

    // Both begin with an id. A chapter goes on with four numbers, a table with flags and the ids of its chapters.
    private byte[] FilterChapter(string name, byte[] content)
    {
        plan.HasChapters = true;
        var at = SkipId(0) + (name == "CHAP" ? 16 : 2);
        if (at >= content.Length)
            return content;
        for (var ids = name == "CHAP" ? 0 : content[at - 1]; ids > 0; ids--)
            at = SkipId(at);
        return [.. content.AsSpan(0, at), .. FilterFrames(content.AsSpan(at), isInChapter: true)];

        int SkipId(int start)
        {
            var end = Array.IndexOf(content, (byte)0, start);
            return end < 0 ? content.Length : end + 1;
        }
    }

    // A cover from a phone has its position in the segments APP1, before the picture's data.
    private static void BlankExif(Span<byte> picture)
    {
        var start = picture.IndexOf<byte>([0xFF, 0xD8, 0xFF]);
        // Further on, these bytes are an accident in another format.
        if (start is < 0 or > 300)
            return;
        var segments = picture[(start + 2)..];
        while (segments is [0xFF, not 0xDA and var marker, _, _, ..])
        {
            var end = Math.Clamp(2 + BinaryPrimitives.ReadUInt16BigEndian(segments[2..]), 4, segments.Length);
            if (marker == 0xE1)
                segments[4..end].Clear();
            segments = segments[end..];
        }
    }
}
