using System.Text;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>Pictures from outside are normalised before they are stored.</summary>
public sealed class ImageNormalizerTests
{
    private static NormalizedImage Normalize(byte[] content, FocalPoint? focus = null)
    {
        var developed = ImageNormalizer.NormalizeImage(content, focus);
        Assert.True(developed.Ok, developed.Problem?.Detail);
        using var master = Image.NewFromBuffer(developed.Value.Master);
        Assert.Equal((developed.Value.Medium.Width, developed.Value.Medium.Height), (master.Width, master.Height));
        Assert.Equal(Enums.Interpretation.Srgb, master.Interpretation);
        return developed.Value;
    }

    private static double[] GetPixel(byte[] picture, double x, double y)
    {
        using var image = Image.NewFromBuffer(picture);
        return image.Getpoint((int)(x * (image.Width - 1)), (int)(y * (image.Height - 1)));
    }

    private static void AssertRed(double[] colour) =>
        Assert.True(colour is [> 180, < 80, < 80, ..], string.Join(' ', colour));

    [Fact, Trait("duration", "slow")]
    public void A_large_photograph_is_reduced_to_at_most_2560_pixels()
    {
        var developed = Normalize(SamplePictures.Jpeg(6_000, 4_000));
        Assert.Equal((2560, 1707), (developed.Medium.Width, developed.Medium.Height));
        Assert.Matches("^[0-9a-f]{32}$", developed.Medium.Id);
        Assert.InRange(developed.Master.Length, 10_000, 2_000_000);
    }

    [Fact]
    public void A_small_picture_is_not_enlarged() =>
        Assert.Equal(
            (300, 200),
            Normalize(SamplePictures.Jpeg(300, 200)).Medium is var medium ? (medium.Width, medium.Height) : default
        );

    [Fact]
    public void Transparency_is_kept_and_such_a_picture_has_no_dominant_colour()
    {
        var developed = Normalize(SamplePictures.PngWithAlpha());
        Assert.Null(developed.Medium.Colour);
        Assert.Equal(0, GetPixel(developed.Master, 0, 0)[3]);
        Assert.Equal(255, GetPixel(developed.Master, 0.5, 0.5)[3]);
    }

    [Fact]
    public void An_opaque_PNG_loses_its_alpha_channel()
    {
        using var scene = SamplePictures.Scene();
        using var opaque = scene.Bandjoin(255);
        Assert.Equal(3, GetPixel(Normalize(opaque.PngsaveBuffer()).Master, 0, 0).Length);
    }

    [Fact]
    public void The_first_frame_of_an_animation_is_its_still()
    {
        var developed = Normalize(SamplePictures.AnimatedGif());
        Assert.Equal((400, 300), (developed.Medium.Width, developed.Medium.Height));
        AssertRed(GetPixel(developed.Master, 0.5, 0.5));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void CMYK_pictures_are_converted_to_sRGB(bool profile) =>
        AssertRed(GetPixel(Normalize(SamplePictures.CmykJpeg(profile)).Master, 0.8, 0.3));

    [Fact]
    public void Sixteen_bit_and_greyscale_pictures_are_converted_to_sRGB()
    {
        using var scene = SamplePictures.Scene();
        using var deep = scene.Colourspace(Enums.Interpretation.Rgb16);
        AssertRed(GetPixel(Normalize(deep.PngsaveBuffer()).Master, 0.8, 0.3));
        using var grey = scene.Colourspace(Enums.Interpretation.Bw);
        Assert.Equal(3, GetPixel(Normalize(grey.JpegsaveBuffer()).Master, 0, 0).Length);
    }

    [Fact]
    public void A_phone_photograph_is_turned_upright_and_loses_its_location()
    {
        var phone = SamplePictures.PhoneJpeg(800, 600);
        using (var before = Image.NewFromBuffer(phone))
            Assert.Contains(before.GetFields(), field => field.Contains("GPSLatitude", StringComparison.Ordinal));
        var developed = Normalize(phone);
        Assert.Equal((600, 800), (developed.Medium.Width, developed.Medium.Height));
        using var master = Image.NewFromBuffer(developed.Master);
        Assert.DoesNotContain(master.GetFields(), field =>
            field.StartsWith("exif", StringComparison.Ordinal) || field is "orientation" or "xmp-data" or "iptc-data"
        );
        Assert.DoesNotContain("Leaky", Encoding.Latin1.GetString(developed.Master));
        // Top right at (0.8, 0.3) is, turned by a quarter to the right, at (0.7, 0.8).
        AssertRed(GetPixel(developed.Master, 0.7, 0.8));
    }

    [Fact]
    public void The_picture_id_depends_on_its_bytes_and_its_focal_point()
    {
        var picture = SamplePictures.Jpeg();
        var given = new FocalPoint { X = 0.25, Y = 0.5 };
        Assert.Equal(Normalize(picture).Medium.Id, ImageNormalizer.GetId(picture, null));
        Assert.NotEqual(ImageNormalizer.GetId(picture, null), ImageNormalizer.GetId(picture, given));
        Assert.Equal(given, Normalize(picture, given).Medium.Focus);
    }

    [Fact]
    public void The_focal_point_defaults_to_the_most_conspicuous_area()
    {
        var focus = Normalize(SamplePictures.Jpeg(1_600, 600, redX: 0.85, redY: 0.5)).Medium.Focus;
        Assert.InRange(focus.X, 0.65, 1);
    }

    [Fact]
    public void A_picture_of_a_single_colour_has_that_dominant_colour()
    {
        using var flat = Image
            .Black(200, 200, 3)
            .Linear([1.0, 1, 1], [200.0, 120, 40])
            .Cast(Enums.BandFormat.Uchar)
            .Copy(interpretation: Enums.Interpretation.Srgb);
        Assert.Equal("#c87828", Normalize(flat.PngsaveBuffer()).Medium.Colour);
    }

    public static TheoryData<string, byte[], string> InvalidPictures =>
        new()
        {
            { "100 megapixels in a PNG", SamplePictures.PngBomb(10_000, 10_000), "10,000 x 10,000 pixels" },
            { "100 megapixels in a JPEG", SamplePictures.JpegBomb(10_000, 10_000), "10,000 x 10,000 pixels" },
            { "a side that no screen has", SamplePictures.PngBomb(1_000_000, 100), "pixels" },
            { "a program", SamplePictures.Executable, "It is a program" },
            { "SVG with a script", SamplePictures.Svg, "SVG" },
            { "a page", "<!doctype html><html><body>404</body></html>"u8.ToArray(), "markup" },
            {
                "a photo from a phone",
                [0, 0, 0, 24, .. "ftypheic"u8, 0, 0, 0, 0, .. "mif1heic"u8],
                "HEIC (HEIF), which cannot be read here. Export it as a JPEG"
            },
            {
                "a video in the same container",
                [0, 0, 0, 24, .. "ftypisom"u8, 0, 0, 0, 0, .. "isommp42"u8],
                "no picture"
            },
            { "nothing", [], "empty" },
            { "text", "just words, not a picture"u8.ToArray(), "no picture" },
            { "a JPEG that breaks off", SamplePictures.Jpeg()[..4_000], "cannot be read to its end" },
            { "a PNG that breaks off", SamplePictures.PngWithAlpha()[..700], "cannot be read to its end" },
            { "the head of a JPEG and nothing else", [0xFF, 0xD8, 0xFF, 0xE0, 0, 16], "cannot be read to its end" },
            {
                "the head of an AVIF and nothing else",
                [0, 0, 0, 24, .. "ftypavif"u8, .. new byte[40]],
                "cannot be read to its end"
            },
            { "what counts readers", SamplePictures.PngBomb(1, 1), "too few" },
        };

    [Theory, MemberData(nameof(InvalidPictures), DisableDiscoveryEnumeration = true)]
    public void A_malicious_or_broken_picture_is_refused_with_a_reason(string trap, byte[] content, string expected)
    {
        var developed = ImageNormalizer.NormalizeImage(content, null);
        Assert.False(developed.Ok, trap);
        Assert.Contains(expected, developed.Problem.Detail);
        Assert.Contains(" ", developed.Problem.Detail.TrimEnd('.'));
        Assert.EndsWith(".", developed.Problem.Detail);
    }

    [Fact]
    public void An_unsupported_picture_format_is_refused()
    {
        using var scene = SamplePictures.Scene();
        Assert.False(ImageNormalizer.NormalizeImage(scene.TiffsaveBuffer(), null).Ok);
    }

    [Theory]
    [InlineData(".webp")]
    [InlineData(".avif")]
    [InlineData(".png")]
    [InlineData(".gif")]
    public void Every_web_picture_format_is_accepted(string extension)
    {
        using var scene = SamplePictures.Scene();
        Assert.Equal(900, Normalize(scene.WriteToBuffer(extension)).Medium.Width);
    }
}
