using System.Buffers.Binary;
using System.Text;

namespace Broadsheet.Publication.Design;

/// <summary>
/// Recognises the fonts that browsers load, by their headers (OpenType 1.9, “Table Directory”; WOFF 2.0, section 3.2).
/// </summary>
internal static class FontFormat
{
    private const int MinBytes = 48;
    private const int DirectoryStart = 12;
    private const int EntryBytes = 16;

    /// <summary>The usual extension; null for another kind of file, or one that is cut off.</summary>
    public static string? FindExtension(ReadOnlySpan<byte> file)
    {
        if (file.Length < MinBytes)
            return null;
        var hasWoffLength = BinaryPrimitives.ReadUInt32BigEndian(file[8..]) == file.Length;
        return Encoding.Latin1.GetString(file[..4]) switch
        {
            "wOF2" when hasWoffLength => "woff2",
            "wOFF" when hasWoffLength => "woff",
            "OTTO" when HasAllTables(file) => "otf",
            "\0\u0001\0\0" or "true" when HasAllTables(file) => "ttf",
            _ => null,
        };
    }

    private static bool HasAllTables(ReadOnlySpan<byte> file)
    {
        var end = DirectoryStart + EntryBytes * BinaryPrimitives.ReadUInt16BigEndian(file[4..]);
        if (end == DirectoryStart || end > file.Length)
            return false;
        for (var entry = DirectoryStart; entry < end; entry += EntryBytes)
        {
            long offset = BinaryPrimitives.ReadUInt32BigEndian(file[(entry + 8)..]);
            if (offset + BinaryPrimitives.ReadUInt32BigEndian(file[(entry + 12)..]) > file.Length)
                return false;
        }
        return true;
    }
}
