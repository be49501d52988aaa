using Broadsheet.Publication.Library;
using Xunit;
using static Broadsheet.Tests.Unit.Pictures.TaggedPictures;

namespace Broadsheet.Tests.Unit.Publication;

/// <summary>A camera's filler is no caption, and a person's words always are.</summary>
public sealed class CameraFillerTests
{
    [Theory]
    [InlineData("OLYMPUS DIGITAL CAMERA         ", "")]
    [InlineData("SAMSUNG", "")]
    [InlineData("SONY DSC", "SONY")]
    [InlineData("KODAK Digital Still Camera", "")]
    [InlineData("ACME Z9", "Acme Z9")]
    [InlineData("Acme digital camera", "Acme Z9")]
    [InlineData("<Digimax S500 / Kenox S500>", "Digimax S500")]
    [InlineData(@"DCIM\100GOPRO", "")]
    [InlineData(@"C:\My Pictures\a b.jpg", "")]
    [InlineData("IMG_0042.JPG", "")]
    [InlineData("DSC01234", "")]
    [InlineData("Exif_JPEG_PICTURE", "")]
    [InlineData("default", "DJI")]
    [InlineData("dav", "HUAWEI")]
    [InlineData("Maker:L,Date:2017-9-18,Ver:5,Lens:Kan03", "")]
    [InlineData("***", "")]
    public void Filler_is_recognised(string text, string device) => Assert.True(CameraFiller.Matches(text, device));

    [Theory]
    [InlineData("Olympus")]
    [InlineData("MOUNT OLYMPUS")]
    [InlineData("Samsung headquarters in Suwon")]
    [InlineData("SAMSUNG STRIKE")]
    [InlineData("An Olympus digital camera")]
    [InlineData("OLYMPUS DIGITAL CAMERA The ferry at dawn")]
    [InlineData("Camera")]
    [InlineData("The leaked file IMG_0042.jpg")]
    [InlineData("AC/DC")]
    [InlineData("9/11")]
    [InlineData("COP28")]
    [InlineData("Amazon.com")]
    [InlineData("Default looms")]
    [InlineData("DAV")]
    [InlineData("Left: Ann, centre: Bob, right: Cy, in May")]
    [InlineData("<기생충>")]
    [InlineData("کارخانهٔ SAMSUNG")]
    public void A_caption_that_resembles_filler_is_kept(string text) =>
        Assert.False(CameraFiller.Matches(text, "OLYMPUS IMAGING CORP. E-M5"));

    [Fact]
    public void Filler_in_any_field_gives_way_to_the_next_field()
    {
        (string, string)[] exif = [("ImageDescription", "Acme Z9"), ("Make", "Acme"), ("Model", "Z9")];
        var xmp = Xmp("<dc:description>Acme Z9</dc:description>", "photoshop:Headline='Ferry'");
        Assert.Null(PictureMetadata.Read(Create(exif: exif)).Caption);
        Assert.Equal("Ferry", PictureMetadata.Read(Create(xmp, exif: exif)).Caption);
    }
}
