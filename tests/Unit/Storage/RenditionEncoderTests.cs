using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Formats.Archives;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.Media;
using Broadsheet.Tests.Unit.Pictures;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

/// <summary>Names, sizes and content of renditions.</summary>
public sealed class RenditionEncoderTests
{
    private static readonly NormalizedImage WidePicture = ImageNormalizer
        .NormalizeImage(SamplePictures.Jpeg(1_500, 500, redX: 0.9, redY: 0.5), new FocalPoint { X = 0.9, Y = 0.5 })
        .Value!;
    private static readonly NormalizedImage TransparentPicture = ImageNormalizer
        .NormalizeImage(SamplePictures.PngWithAlpha(), null)
        .Value!;

    private static Image? Encode(NormalizedImage picture, string name) =>
        RenditionEncoder.Encode(picture.Medium, picture.Master, Rendition.FindByName(name)!) is { } content
            ? Image.NewFromBuffer(content)
            : null;

    [Fact]
    public void Only_the_72_defined_rendition_names_are_valid()
    {
        var renditions = (
            from ratio in Enum.GetValues<AspectRatio>()
            from width in Rendition.Widths
            from format in Rendition.Formats
            select new Rendition(ratio, width, format.Extension)
        ).ToList();
        Assert.Equal(72, renditions.Select(rendition => rendition.Name).Distinct().Count());
        Assert.All(renditions, rendition => Assert.Equal(rendition, Rendition.FindByName(rendition.Name)));
        foreach (
            var invalidName in new[]
            {
                "321.avif",
                "320.png",
                "320.AVIF",
                "320-16x9",
                "320-9x16.jpg",
                "0320.jpg",
                "320.jpg ",
                "",
                "master",
                "medium.json",
                "../x.jpg",
            }
        )
            Assert.Null(Rendition.FindByName(invalidName));
    }

    [Theory]
    [InlineData(2560, 1707, AspectRatio.Original, "320 480 640 960 1280 1920")]
    [InlineData(1920, 1080, AspectRatio.Original, "320 480 640 960 1280 1920")]
    [InlineData(700, 500, AspectRatio.Original, "320 480 640 960")]
    [InlineData(640, 500, AspectRatio.Original, "320 480 640")]
    [InlineData(20, 2000, AspectRatio.Original, "320")]
    [InlineData(2000, 500, AspectRatio.Square, "320 480 640")]
    [InlineData(2000, 1500, AspectRatio.Wide, "320 480 640 960 1280 1920")]
    public void Rendition_widths_stop_at_the_first_that_covers_the_picture(
        int width,
        int height,
        AspectRatio ratio,
        string expected
    ) => Assert.Equal(expected, string.Join(' ', Rendition.GetWidths(width, height, ratio)));

    [Theory]
    [InlineData("320.avif", 320, 107)]
    [InlineData("640.webp", 640, 213)]
    [InlineData("1280.jpg", 1280, 427)]
    [InlineData("1920.jpg", 1500, 500)]
    [InlineData("320-16x9.avif", 320, 180)]
    [InlineData("960-16x9.jpg", 888, 500)]
    [InlineData("480-4x3.webp", 480, 360)]
    [InlineData("640-1x1.jpg", 500, 500)]
    public void Each_rendition_has_the_size_that_pages_reserve(string name, int width, int height)
    {
        using var image = Encode(WidePicture, name)!;
        Assert.Equal((width, height), (image.Width, image.Height));
        Assert.Equal(
            (width, height),
            Rendition.FindByName(name)!.GetSize(WidePicture.Medium.Width, WidePicture.Medium.Height)
        );
        Assert.Equal(
            name[^4..] switch
            {
                "avif" => "heifload_buffer",
                "webp" => "webpload_buffer",
                _ => "jpegload_buffer",
            },
            image.Get("vips-loader")
        );
    }

    [Theory]
    [InlineData("960-1x1.jpg")]
    [InlineData("1280-16x9.avif")]
    public void No_rendition_enlarges_the_picture(string name) => Assert.Null(Encode(WidePicture, name));

    [Theory]
    [InlineData("320-1x1.jpg")]
    [InlineData("640-16x9.webp")]
    [InlineData("320-4x3.avif")]
    public void A_crop_keeps_the_focal_point(string name)
    {
        using var image = Encode(WidePicture, name)!;
        var crop = Rendition.GetCropSize(
            WidePicture.Medium.Width,
            WidePicture.Medium.Height,
            Rendition.FindByName(name)!.Ratio
        );
        var (left, _) = RenditionEncoder.GetCropCorner(WidePicture.Medium, crop);
        var colour = image.Getpoint(
            (int)((0.9 * WidePicture.Medium.Width - left) / crop.Width * image.Width),
            image.Height / 2
        );
        Assert.True(colour is [> 200, < 60, < 60, ..], string.Join(' ', colour));
    }

    [Theory]
    [InlineData("320.avif")]
    [InlineData("320.webp")]
    public void Transparency_is_kept_in_formats_that_support_it(string name)
    {
        using var image = Encode(TransparentPicture, name)!;
        Assert.Equal(0, image.Getpoint(2, 2)[3]);
        Assert.Equal(255, image.Getpoint(image.Width / 2, image.Height / 2)[3]);
    }

    [Fact]
    public void A_JPEG_rendition_of_a_transparent_picture_has_a_white_background()
    {
        using var image = Encode(TransparentPicture, "320.jpg")!;
        Assert.All(image.Getpoint(2, 2), band => Assert.InRange(band, 250, 255));
    }
}
