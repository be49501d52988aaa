using System.Buffers;
using System.Text;
using System.Text.RegularExpressions;
using System.Text.Unicode;
using Broadsheet.Contracts;
using Broadsheet.Formats.Text;

namespace Broadsheet.Formats.Archives;

/// <summary>
/// The text of an export. Positions count code units, so that scanners see one byte for each in UTF-8 and UTF-16 alike.
/// Damage is reported as <see cref="InvalidDataException"/>, with a place and without any of the file's text.
/// </summary>
internal sealed partial class ArchiveFile
{
    /// <summary>Length limit of one entry, with its comments and custom fields.</summary>
    public const int MaxEntryLength = 64 * 1024 * 1024;

    private static readonly SearchValues<char> Controls = SearchValues.Create([
        .. Enumerable.Range(0, ' ').Select(code => (char)code).Except("\t\n\r"),
    ]);

    private readonly Stream stream;
    private readonly Lock reading = new();
    private readonly Encoding? wide;
    private readonly Encoding? declared;

    public ArchiveFile(Stream stream)
    {
        this.stream = stream;
        var start = new byte[512];
        ReadBytes(0, start);
        wide = start switch
        {
            [0xFF, 0xFE, ..] or [not 0, 0, not 0, 0, ..] => Encoding.Unicode,
            [0xFE, 0xFF, ..] or [0, not 0, 0, not 0, ..] => Encoding.BigEndianUnicode,
            _ => null,
        };
        Length = stream.Length / UnitBytes;
        if (
            DeclaredEncoding().Match(Encoding.ASCII.GetString(start)) is { Success: true } label
            && WebEncoding.Find(label.Groups[1].Value) is not (null or UTF8Encoding or UnicodeEncoding) and var found
        )
            declared = found;
    }

    public long Length { get; }

    private int UnitBytes => wide is null ? 1 : 2;

    public string ReadHead() => ReadText(new FileRange(0, (int)Math.Min(Length, Archive.DetectionBytes)));

    /// <summary>Decodes a part, without stray control characters.</summary>
    public string ReadText(FileRange range)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(range.Length * UnitBytes);
        var bytes = buffer.AsSpan(0, ReadBytes(range.Start * UnitBytes, buffer.AsSpan(0, range.Length * UnitBytes)));
        // Old databases mix encodings, so each entry decides for itself.
        var text =
            wide is not null ? wide.GetString(bytes)
            : Utf8.IsValid(bytes) ? Encoding.UTF8.GetString(bytes)
            : declared?.GetString(bytes) ?? WebEncoding.DecodeMixed(bytes, isLatin: true);
        ArrayPool<byte>.Shared.Return(buffer);
        return text.AsSpan().ContainsAny(Controls) ? string.Concat(text.Where(c => !Controls.Contains(c))) : text;
    }

    /// <summary>Reads one byte for each code unit; only those of ASCII are meaningful. Returns their number.</summary>
    public int ReadUnits(long start, Span<byte> units)
    {
        if (wide is null)
            return ReadBytes(start, units);
        var bytes = new byte[units.Length * 2];
        var count = ReadBytes(start * 2, bytes) / 2;
        var low = wide.Equals(Encoding.Unicode) ? 0 : 1;
        for (var at = 0; at < count; at++)
            units[at] = bytes[2 * at + 1 - low] == 0 ? bytes[2 * at + low] : (byte)'?';
        return count;
    }

    /// <summary>The range of an entry, unless it is too long.</summary>
    public FileRange ToRange(long start, long end) =>
        end - start <= MaxEntryLength ? new FileRange(start, (int)(end - start)) : throw DescribeTooLong(start);

    public InvalidDataException DescribeTooLong(long start) =>
        new(
            $"The entry at {DescribePlace(start)} is larger than {MaxEntryLength >> 20} MB. Nothing was imported. "
                + "Shorten or remove it at the old site, and export again."
        );

    public InvalidDataException DescribeTruncation() =>
        new(
            $"The export is truncated: it breaks off at {DescribePlace(Length)}. Nothing was imported. "
                + "Export or download it again."
        );

    public InvalidDataException DescribeFault(long position, string fault) =>
        new(
            $"The export is malformed at {DescribePlace(position)}: {fault}. Nothing was imported. "
                + "Correct the file, or export again."
        );

    private string DescribePlace(long position)
    {
        var (line, lineStart) = (1L, 0L);
        var units = new byte[Archive.DetectionBytes];
        for (var at = 0L; at < position; at += units.Length)
        {
            var part = units.AsSpan(0, ReadUnits(at, units.AsSpan(0, (int)Math.Min(units.Length, position - at))));
            line += part.Count((byte)'\n');
            lineStart = part.LastIndexOf((byte)'\n') is var last and >= 0 ? at + last + 1 : lineStart;
        }
        return FormattableString.Invariant($"line {line}, column {position - lineStart + 1}");
    }

    private int ReadBytes(long start, Span<byte> bytes)
    {
        lock (reading)
        {
            stream.Position = start;
            return stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false);
        }
    }

    [GeneratedRegex("""<\?xml[^>]*?encoding\s*=\s*["']([\w.:-]+)""", RegexOptions.None, RegexTimeout.Milliseconds)]
    private static partial Regex DeclaredEncoding();
}
