using System.Buffers.Binary;
using System.Text;
using System.Text.Unicode;
using System.Xml;
using System.Xml.Linq;
using Broadsheet.Imaging;
using Broadsheet.Text;
using NetVips;

namespace Broadsheet.Content.Pictures;

/// <summary>
/// The texts in a picture's file: XMP, IPTC IIM and Exif. It never reads a location. Damaged metadata counts as none.
/// </summary>
public sealed class PictureTags
{
    /// <summary>Most characters of a text.</summary>
    public const int MaxText = 2_000;

    private const int MaxXmpBytes = 1024 * 1024;
    private const int MaxXmpDepth = 32;

    public static readonly XNamespace Photoshop = "http://ns.adobe.com/photoshop/1.0/";
    private static readonly XNamespace Rdf = "http://www.w3.org/1999/02/22-rdf-syntax-ns#";

    private readonly List<XElement> xmp;
    private readonly ILookup<int, string> iim;
    private readonly ILookup<int, string> exif;

    /// <summary>Reads the header of a file whose format was checked.</summary>
    public PictureTags(byte[] content)
    {
        VipsSetup.Prepare();
        using var image = Image.NewFromBuffer(PictureFormat.MakeLoadable(content), access: Enums.Access.Sequential);
        xmp = ReadXmp(Get("xmp-data"));
        iim = ReadIim(Get("iptc-data"));
        exif = ReadExif(Get("exif-data"));

        byte[] Get(string name) => image.Contains(name) ? (byte[])image.Get(name) : [];
    }

    /// <summary>The camera's make, model and software.</summary>
    public string Device => string.Join(' ', [.. exif[0x010F], .. exif[0x0110], .. exif[0x0131]]);

    /// <summary>The field in which agencies write embargoes and restrictions.</summary>
    public string? Instructions
    {
        get
        {
            // A program may have changed only one of XMP and IIM, and IIM cuts a long text short.
            var texts = List(Photoshop + "Instructions", 40).Where(text => !IsTrackingCode(text)).Distinct().ToList();
            var whole = texts.Where(text => !texts.Exists(other => other.Length > text.Length && other.Contains(text)));
            var lines = whole.Select(text => PlainText.ToLine(text, MaxText / 2));
            return PlainText.ToLine(string.Join(PhotoInstructions.Separator, lines), MaxText);
        }
    }

    /// <summary>The texts of a field, by its XMP property, its IIM dataset and its Exif tag, in this order.</summary>
    public IEnumerable<string> List(XName property, int dataset = -1, int tag = -1) =>
        new[] { ListValues(xmp, property), iim[dataset], exif[tag] }
            .Select(values => string.Join(", ", values.Where(value => !string.IsNullOrWhiteSpace(value)).Distinct()))
            .Where(text => text.Length > 0);

    // Facebook and Instagram write one into the instructions of the pictures that they serve.
    private static bool IsTrackingCode(string? text) =>
        text is ['F', 'B', 'M', 'D', .. var digits] && digits.All(char.IsAsciiHexDigit);

    // The descriptions of the picture itself. Nested ones are about other things, such as its layers.
    private static List<XElement> ReadXmp(byte[] packet)
    {
        var length = packet.AsSpan().LastIndexOf((byte)'>') + 1;
        if (length is 0 or > MaxXmpBytes)
            return [];
        try
        {
            // Building a tree takes quadratic time in its depth.
            using (var check = XmlReader.Create(new MemoryStream(packet, 0, length)))
                while (check.Read())
                    if (check.Depth > MaxXmpDepth)
                        return [];
            using var reader = XmlReader.Create(new MemoryStream(packet, 0, length));
            return [.. XDocument.Load(reader).Descendants(Rdf + "RDF").Elements(Rdf + "Description")];
        }
        catch (XmlException)
        {
            return [];
        }
    }

    // A property is an attribute, an element with text, a list, or a choice of languages with the default first.
    private static IEnumerable<string> ListValues(List<XElement> descriptions, XName property) =>
        descriptions
            .Attributes(property)
            .Select(attribute => attribute.Value)
            .Concat(
                descriptions
                    .Elements(property)
                    .SelectMany(element =>
                        element.Element(Rdf + "Alt") is { } languages
                            ? languages
                                .Elements()
                                .OrderBy(text => (string?)text.Attribute(XNamespace.Xml + "lang") != "x-default")
                                .Take(1)
                        : element.HasElements ? element.Elements().Elements(Rdf + "li")
                        : [element]
                    )
                    .Select(element => element.Value)
            );

    // A JPEG has the datasets in Photoshop's resource 0x0404: 0x1C, record, number, two bytes of length, value.
    private static ILookup<int, string> ReadIim(ReadOnlySpan<byte> block)
    {
        var values = new List<(int Number, string Text)>();
        if (block.IndexOf("8BIM\x04\x04"u8) is >= 0 and var start && block.Length > start + 6)
        {
            // The resource's name is padded to an even length, and four bytes of size follow it.
            var header = 6 + ((block[start + 6] + 2) & ~1) + 4;
            block = block[Math.Min(start + header, block.Length)..];
        }
        while (block is [0x1C, var record, var number, < 0x80, _, .. var rest])
        {
            var length = BinaryPrimitives.ReadUInt16BigEndian(block[3..]);
            if (length > rest.Length)
                break;
            if (record == 2)
                values.Add((number, Decode(rest[..length])));
            block = rest[length..];
        }
        return values.ToLookup(value => value.Number, value => value.Text);
    }

    // The texts of the first directory of a TIFF structure. An entry is a tag, a type, a count, and a value or offset.
    private static ILookup<int, string> ReadExif(byte[] block)
    {
        const int Ascii = 2;
        var tiff = block.AsSpan().StartsWith("Exif\0\0"u8) ? block[6..] : block;
        var values = new List<(int Tag, string Text)>();
        var directory = ReadNumber(4, 4);
        for (var index = 0; index < Math.Min(ReadNumber(directory, 2), 200); index++)
        {
            var entry = directory + 2 + 12 * index;
            var length = Math.Min(ReadNumber(entry + 4, 4), 4 * MaxText);
            var start = length <= 4 ? entry + 8 : ReadNumber(entry + 8, 4);
            if (ReadNumber(entry + 2, 2) == Ascii && start + length <= tiff.Length)
                values.Add(((int)ReadNumber(entry, 2), Decode(tiff.AsSpan((int)start, (int)length))));
        }
        return values.ToLookup(value => value.Tag, value => value.Text);

        long ReadNumber(long at, int size)
        {
            var number = 0L;
            for (var place = 0; place < size && at + size <= tiff.Length; place++)
                number = (number << 8) | tiff[at + (tiff[0] == 'I' ? size - 1 - place : place)];
            return number;
        }
    }

    // Programs write UTF-8 without saying so. Older ones write the code page of Windows.
    private static string Decode(ReadOnlySpan<byte> text) =>
        (Utf8.IsValid(text) ? Encoding.UTF8 : CodePagesEncodingProvider.Instance.GetEncoding(1252)!)
            .GetString(text)
            .Replace('\0', ' ')
            .Trim();
}
