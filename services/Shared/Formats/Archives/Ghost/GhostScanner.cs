using System.Text;
using System.Text.Json;

namespace Broadsheet.Formats.Archives.Ghost;

/// <summary>Checks the JSON of an export and finds the rows of its tables, one value at a time.</summary>
internal static class GhostScanner
{
    private const int MaxDepth = 100;

    /// <summary>Calls <paramref name="found"/> with the table's name for each row, and once for <c>meta</c>.</summary>
    public static void Scan(ArchiveFile file, Action<string, FileRange> found, CancellationToken cancellation)
    {
        var window = new FileWindow(file, cancellation);
        var state = new JsonReaderState(new JsonReaderOptions { AllowTrailingCommas = true, MaxDepth = MaxDepth });
        // The tables are in db[0].data, or in data.
        var (names, root) = (new string?[MaxDepth + 1], 0);
        var (position, rowStart, needed) = (window.Find("{"u8, 0), 0L, 1);
        while (true)
        {
            var units = window.Peek(position, needed);
            var reader = new Utf8JsonReader(units, isFinalBlock: false, state);
            while (Read(ref reader, file, position))
            {
                var depth = reader.CurrentDepth;
                var table =
                    depth == root + 3 && names[root + 1] == "data" ? names[root + 2]
                    : depth == root + 1 && names[depth] == "meta" ? "meta"
                    : null;
                if (reader.TokenType == JsonTokenType.PropertyName && depth <= root + 2)
                {
                    names[depth] = reader.ValueSpan.Length < 100 ? Encoding.ASCII.GetString(reader.ValueSpan) : null;
                    root = depth == 1 ? (names[1] == "db" ? 2 : 0) : root;
                }
                else if (reader.TokenType == JsonTokenType.StartObject && table is not null)
                    rowStart = position + reader.TokenStartIndex;
                else if (reader.TokenType == JsonTokenType.EndObject && table is not null)
                    found(table, file.ToRange(rowStart, position + reader.BytesConsumed));
                else if (reader.TokenType == JsonTokenType.EndObject && depth == 0)
                {
                    if (window.Find("{"u8, position + reader.BytesConsumed) is var more and >= 0)
                        throw file.DescribeFault(more, "a second document begins here");
                    return;
                }
            }
            if (position + units.Length >= file.Length)
                throw file.DescribeTruncation();
            (position, state) = (position + reader.BytesConsumed, reader.CurrentState);
            var rest = units.Length - (int)reader.BytesConsumed;
            needed = rest <= ArchiveFile.MaxEntryLength ? 2 * rest + 1 : throw file.DescribeTooLong(position);
        }
    }

    private static bool Read(ref Utf8JsonReader reader, ArchiveFile file, long position)
    {
        var consumed = reader.BytesConsumed;
        try
        {
            return reader.Read();
        }
        catch (JsonException)
        {
            // The parser's own message quotes the file, which holds secrets.
            throw file.DescribeFault(position + consumed, "the JSON that follows is not valid");
        }
    }
}
