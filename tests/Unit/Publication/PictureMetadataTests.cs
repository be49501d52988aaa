using System.Text;
using Broadsheet.Publication.Library;
using Xunit;
using static Broadsheet.Tests.Unit.Pictures.TaggedPictures;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>Captions and credits are read from XMP, IPTC IIM and Exif.</summary>
public sealed class PictureMetadataTests
{
    // libvips takes the last brackets of a text for its own description of the tag, and does not write them.
    private static readonly (string, string)[] Exif =
    [
        ("ImageDescription", "From Exif (really) (ASCII)"),
        ("Artist", "Ed"),
    ];

    [Theory]
    [InlineData(".jpg")]
    [InlineData(".png")]
    [InlineData(".webp")]
    public void XMP_wins_and_gives_its_default_language(string format)
    {
        var xmp = Xmp(
            """
            <dc:description><rdf:Alt><rdf:li xml:lang="de">Fähre</rdf:li>
              <rdf:li xml:lang="x-default">Ferry &amp; &lt;b&gt;</rdf:li></rdf:Alt></dc:description>
            <dc:creator><rdf:Seq><rdf:li>Mara Velde</rdf:li></rdf:Seq></dc:creator>
            <dc:subject><rdf:Bag><rdf:li>harbour</rdf:li><rdf:li>کشتی</rdf:li></rdf:Bag></dc:subject>
            <dc:rights><rdf:Alt><rdf:li xml:lang="x-default">© Courier</rdf:li></rdf:Alt></dc:rights>
            <Iptc4xmpCore:AltTextAccessibility><rdf:Alt><rdf:li xml:lang="x-default">A red boat</rdf:li></rdf:Alt>
            </Iptc4xmpCore:AltTextAccessibility>
            """,
            "photoshop:Credit='Courier'"
        );
        var expected = new MediaWords
        {
            Caption = "Ferry & <b>",
            Credit = "Mara Velde/Courier",
            Alt = "A red boat",
            Keywords = "harbour, کشتی",
            Rights = "© Courier",
        };
        Assert.Equal(expected, PictureMetadata.Read(Create(xmp, Iim(Encoding.UTF8, (120, "Old")), Exif, format)));
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("latin1")]
    public void IIM_is_read_in_either_encoding_and_a_credit_names_nobody_twice(string encoding)
    {
        var iim = Iim(
            Encoding.GetEncoding(encoding),
            (120, "Café à Genève"),
            (80, "Eick"),
            (110, "Eick for the Courier"),
            (25, "one"),
            (25, "two")
        );
        var words = PictureMetadata.Read(Create(iim: iim, exif: Exif));
        Assert.Equal(
            ("Café à Genève", "Eick for the Courier", "one, two"),
            (words.Caption, words.Credit, words.Keywords)
        );
    }

    [Fact]
    public void Instructions_come_first_in_the_rights()
    {
        var iim = Iim(Encoding.UTF8, (40, "Embargo until Monday"), (116, "© Courier"));
        Assert.Equal("Embargo until Monday · © Courier", PictureMetadata.Read(Create(iim: iim)).Rights);
        var xmp = Xmp("", "photoshop:Instructions='No online use'");
        var both = PictureMetadata.Read(Create(xmp, iim));
        Assert.Equal("No online use · Embargo until Monday · © Courier", both.Rights);
    }

    [Theory]
    [InlineData("FBMD01000a9c0d0000f21f0000", null)]
    [InlineData("FBMD members only", "FBMD members only")]
    public void Facebooks_tracking_code_is_no_instruction(string text, string? rights) =>
        Assert.Equal(rights, PictureMetadata.Read(Create(iim: Iim(Encoding.UTF8, (40, text)))).Rights);

    [Fact]
    public void Damaged_metadata_gives_way_to_the_next_kind()
    {
        var cut = Iim(Encoding.UTF8, (120, new string('x', 100)))[..60];
        string[] packets =
        [
            Xmp("<dc:description>Open"),
            "<!DOCTYPE a [<!ENTITY e 'Entity'>]>" + Xmp("<dc:description>&e;</dc:description>"),
            Xmp(string.Concat(Enumerable.Repeat("<a>", 3000).Concat(Enumerable.Repeat("</a>", 3000)))),
        ];
        Assert.All(packets, xmp =>
            Assert.Equal(
                new MediaWords { Caption = "From Exif (really)", Credit = "Ed" },
                PictureMetadata.Read(Create(xmp, cut, Exif))
            )
        );
    }

    [Fact]
    public void A_place_is_never_read() =>
        Assert.Equal(new MediaWords(), PictureMetadata.Read(Create(Xmp(""), Iim(Encoding.UTF8))));
}
