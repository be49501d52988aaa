using System.Text;

namespace Broadsheet.Content.Pictures;

/// <summary>Reads the colour description of an AVIF file, which libvips does not pass on (ISO/IEC 23008-12).</summary>
internal static class AvifBoxes
{
    // Properties are numbered with 15 bits.
    private const int MaxBoxes = 1 << 15;

    private sealed record Box(string Name, ReadOnlyMemory<byte> Data);

    /// <summary>The space in the primary picture's <c>nclx</c> box. A gain map has another box beside it.</summary>
    public static ColourSpace? FindColourSpace(byte[] file)
    {
        var meta = Find(file, "meta");
        if (meta.Length < 4)
            return null;

        var items = meta[4..];
        var primary = Find(items, "pitm").Span;
        var id = ReadNumber(primary, 4, primary is [0, ..] ? 2 : 4);
        var properties = Find(items, "iprp");
        var numbers = ListPropertyNumbers(Find(properties, "ipma").Span, id);
        var all = List(Find(properties, "ipco"));
        var colour = all.Where((_, index) => numbers.Contains(index + 1)).FirstOrDefault(IsNclx);
        // A picture that consists of tiles may leave the description to them.
        if (Find(items, "iinf").Span.IndexOf("grid"u8) >= 0)
            colour ??= all.Find(IsNclx);
        return colour is null
            ? null
            : ColourSpace.FromCodePoints(ReadNumber(colour.Data.Span, 4, 2), ReadNumber(colour.Data.Span, 6, 2));
    }

    private static bool IsNclx(Box box) => box.Name == "colr" && box.Data.Span.StartsWith("nclx"u8);

    // Each entry is an item's id, a count, and the numbers. The first bit of a number is a flag.
    private static List<int> ListPropertyNumbers(ReadOnlySpan<byte> associations, int id)
    {
        var idBytes = associations is [0, ..] ? 2 : 4;
        var numberBytes = 1 + (ReadNumber(associations, 3, 1) & 1);
        var mask = numberBytes == 1 ? 0x7F : 0x7FFF;
        var at = 8;
        while (at < associations.Length && ReadNumber(associations, at, idBytes) != id)
            at += idBytes + 1 + ReadNumber(associations, at + idBytes, 1) * numberBytes;

        var numbers = new List<int>();
        for (var index = 0; index < ReadNumber(associations, at + idBytes, 1); index++)
            numbers.Add(ReadNumber(associations, at + idBytes + 1 + index * numberBytes, numberBytes) & mask);
        return numbers;
    }

    private static ReadOnlyMemory<byte> Find(ReadOnlyMemory<byte> parent, string name) =>
        List(parent).Find(box => box.Name == name)?.Data ?? default;

    private static List<Box> List(ReadOnlyMemory<byte> rest)
    {
        var boxes = new List<Box>();
        while (boxes.Count < MaxBoxes)
        {
            var length = ReadNumber(rest.Span, 0, 4);
            if (length < 8 || length > rest.Length)
                break;
            boxes.Add(new(Encoding.Latin1.GetString(rest.Span[4..8]), rest[8..length]));
            rest = rest[length..];
        }
        return boxes;
    }

    // Zero beyond the end, so that a damaged box describes nothing.
    private static int ReadNumber(ReadOnlySpan<byte> data, int at, int size)
    {
        var number = 0;
        for (var place = 0; place < size && at + size <= data.Length; place++)
            number = number << 8 | data[at + place];
        return number;
    }
}
