using System.Xml.Linq;
using Broadsheet.Content.Pictures;

namespace Broadsheet.Publication.Library;

/// <summary>Reads the words in a picture's file, by the fields of the IPTC Photo Metadata Standard.</summary>
internal static class PictureMetadata
{
    private static readonly XNamespace DublinCore = "http://purl.org/dc/elements/1.1/";
    private static readonly XNamespace XmpRights = "http://ns.adobe.com/xap/1.0/rights/";
    private static readonly XNamespace IptcCore = "http://iptc.org/std/Iptc4xmpCore/1.0/xmlns/";

    /// <summary>The words of a file whose format was checked. Only its header is read.</summary>
    public static MediaWords Read(byte[] content)
    {
        var tags = new PictureTags(content);
        var creator = Find(DublinCore + "creator", 80, 0x013B);
        var credit = Find(PictureTags.Photoshop + "Credit", 110);
        // The instructions come first, where no limit cuts them.
        string?[] terms = [tags.Instructions, Find(DublinCore + "rights", 116, 0x8298), Find(XmpRights + "UsageTerms")];
        var rights = string.Join(" · ", terms.OfType<string>().Distinct());
        return new()
        {
            Caption = FindCaption(DublinCore + "description", 120, 0x010E)
                ?? FindCaption(PictureTags.Photoshop + "Headline", 105),
            // Agencies put their own name in the credit, and the photographer's beside it.
            Credit =
                creator is null || credit is null || credit.Contains(creator, StringComparison.OrdinalIgnoreCase)
                    ? credit ?? creator
                    : $"{creator}/{credit}",
            Alt = Find(IptcCore + "AltTextAccessibility"),
            Keywords = Find(DublinCore + "subject", 25),
            Rights = rights.Length > 0 ? rights : null,
            Instructions = tags.Instructions,
        };

        // Photo editors copy a camera's filler from Exif into the other two.
        string? FindCaption(XName property, int dataset, int tag = -1) =>
            tags.List(property, dataset, tag).FirstOrDefault(text => !CameraFiller.Matches(text, tags.Device));

        string? Find(XName property, int dataset = -1, int tag = -1) =>
            tags.List(property, dataset, tag).FirstOrDefault();
    }
}
