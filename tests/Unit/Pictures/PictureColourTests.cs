using Broadsheet.Content.Pictures;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>Colours are right, however a file names its colour space.</summary>
public sealed class PictureColourTests
{
    [Theory]
    [InlineData("pq.avif", 208, 32, 32)]
    [InlineData("hlg.avif", 208, 32, 32)]
    [InlineData("p3.avif", 208, 32, 32)]
    [InlineData("two.avif", 208, 32, 32)]
    [InlineData("adobe-rgb.jpg", 242, 26, 26)]
    public void A_space_without_a_profile_is_converted(string name, int red, int green, int blue) =>
        AssertColour([red, green, blue], PictureFiles.Read(name));

    [Fact]
    public void An_uncalibrated_photo_without_the_mark_of_Adobe_RGB_keeps_its_values()
    {
        var file = PictureFiles.Read("adobe-rgb.jpg");
        "R98"u8.CopyTo(file.AsSpan(file.AsSpan().IndexOf("R03"u8)));
        AssertColour([208, 32, 32], file);
    }

    [Fact]
    public void A_profile_wins_over_Exif()
    {
        using var photo = Image.NewFromBuffer(PictureFiles.Read("adobe-rgb.jpg"));
        AssertColour([208, 32, 32], photo.JpegsaveBuffer(q: 98, profile: "srgb"));
    }

    [Fact]
    public void A_converted_photo_is_upright_and_shrunk()
    {
        using var photo = Image.NewFromBuffer(PictureFiles.Read("adobe-rgb.jpg"));
        using var wide = photo.Zoom(80, 10);
        using var turned = wide.Mutate(image => image.Set(GValue.GIntType, "orientation", 6));
        var file = turned.JpegsaveBuffer(q: 98);
        var medium = ImageNormalizer.NormalizeImage(file, null).Value!.Medium;
        Assert.Equal((320, 2560), (medium.Width, medium.Height));
        AssertColour([242, 26, 26], file);
    }

    [Theory]
    [InlineData("cICP", "0C0D0001", new[] { 200, 80, 64, 128 }, new[] { 216, 69, 55, 128 })]
    [InlineData("cICP", "09100001", new[] { 148, 148, 148 }, new[] { 231, 231, 231 })]
    [InlineData("cICP", "09100001", new[] { 192, 192, 192 }, new[] { 251, 251, 251 })]
    [InlineData("gAMA", "000186A0", new[] { 128 }, new[] { 188, 188, 188 })]
    [InlineData("gAMA", "0000B18F", new[] { 208, 16, 16 }, new[] { 208, 16, 16 })]
    [InlineData("gAMA", "00000000", new[] { 208, 16, 16 }, new[] { 208, 16, 16 })]
    public void The_colour_chunks_of_a_PNG_are_applied(string chunk, string data, int[] stored, int[] shown) =>
        AssertColour([.. shown], SamplePictures.AddChunk(CreatePng(stored), chunk, Convert.FromHexString(data)));

    [Theory]
    [InlineData("00007A2600008084000109A000007D000000678400010D8800003A9800001770", 216, 69, 55)]
    [InlineData("0000000000000000000000000000000000000000000000000000000000000000", 200, 80, 64)]
    public void The_primaries_of_a_PNG_are_applied_if_they_are_valid(string data, int red, int green, int blue)
    {
        var png = SamplePictures.AddChunk(CreatePng([200, 80, 64]), "gAMA", [0, 0, 0xB1, 0x8F]);
        AssertColour([red, green, blue], SamplePictures.AddChunk(png, "cHRM", Convert.FromHexString(data)));
    }

    [Fact]
    public void No_damaged_byte_of_an_AVIF_causes_an_exception()
    {
        var file = PictureFiles.Read("pq.avif");
        for (var at = 0; at < file.Length; at++)
            ImageNormalizer.NormalizeImage([.. file[..at], 0xFF, .. file[(at + 1)..]], null);
    }

    private static byte[] CreatePng(int[] values)
    {
        using var black = Image.Black(32, 32);
        using var flat = black.NewFromImage(values);
        using var image = flat.Copy(
            interpretation: values.Length < 3 ? Enums.Interpretation.Bw : Enums.Interpretation.Srgb
        );
        return image.PngsaveBuffer(keep: Enums.ForeignKeep.None);
    }

    private static void AssertColour(double[] expected, byte[] file)
    {
        var normalized = ImageNormalizer.NormalizeImage(file, null);
        Assert.True(normalized.Ok, normalized.Problem?.Detail);
        using var master = Image.NewFromBuffer(normalized.Value.Master);
        Assert.Equal(expected, master.Getpoint(8, 8), (one, other) => Math.Abs(one - other) <= 4);
    }
}
