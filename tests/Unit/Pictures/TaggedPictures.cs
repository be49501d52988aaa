using System.Text;
using Broadsheet.Formats.Archives;
using NetVips;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>Pictures with the metadata that cameras and agencies write.</summary>
public static class TaggedPictures
{
    /// <summary>The place that the metadata of every such picture names.</summary>
    public const string City = "Hiddenville";

    /// <summary>An XMP packet with these properties, a city and a latitude.</summary>
    public static string Xmp(string elements, string attributes = "") =>
        $"""
            <?xpacket begin="" id="W5M0MpCehiHzreSzNTczkc9d"?>
            <x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
            <rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/"
              xmlns:photoshop="http://ns.adobe.com/photoshop/1.0/" xmlns:exif="http://ns.adobe.com/exif/1.0/"
              xmlns:Iptc4xmpCore="http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/"
              photoshop:City="{City}" exif:GPSLatitude="35,41.37N" {attributes}>{elements}</rdf:Description>
            </rdf:RDF></x:xmpmeta>
            <?xpacket end="w"?>
            """;

    /// <summary>Photoshop's block with datasets of IPTC IIM's second record, and a city.</summary>
    public static byte[] Iim(Encoding encoding, params (byte Number, string Text)[] datasets)
    {
        byte[] data =
        [
            .. datasets
                .Append((Number: (byte)90, Text: City))
                .Select(dataset => (dataset.Number, Value: encoding.GetBytes(dataset.Text)))
                .SelectMany(one => (byte[])[0x1C, 2, one.Number, .. ToBytes(one.Value.Length), .. one.Value]),
        ];
        return [.. "Photoshop 3.0\08BIM"u8, 4, 4, 0, 0, 0, 0, .. ToBytes(data.Length), .. data];

        static byte[] ToBytes(int length) => [(byte)(length >> 8), (byte)length];
    }

    /// <summary>A picture with a GPS position in Exif, and further metadata. Its red square is on the right.</summary>
    public static byte[] Create(
        string? xmp = null,
        byte[]? iim = null,
        (string Name, string Text)[]? exif = null,
        string format = ".jpg"
    )
    {
        using var scene = SamplePictures.Scene();
        using var tagged = scene.Mutate(image =>
        {
            image.Set(GValue.GStrType, "exif-ifd3-GPSLatitude", "35/1 41/1 22/1");
            image.Set(GValue.GStrType, "exif-ifd3-GPSLongitude", "51/1 25/1 17/1");
            foreach (var (name, text) in exif ?? [])
                image.Set(GValue.GStrType, "exif-ifd0-" + name, text);
            if (xmp is not null)
                image.Set(GValue.BlobType, "xmp-data", Encoding.UTF8.GetBytes(xmp));
            if (iim is not null)
                image.Set(GValue.BlobType, "iptc-data", iim);
        });
        return tagged.WriteToBuffer(format);
    }
}
