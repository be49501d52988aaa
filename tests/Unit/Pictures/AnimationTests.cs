using System.Text;
using Broadsheet.Content.Pictures;
using Broadsheet.Contracts;
using Broadsheet.Site.Pictures;
using Broadsheet.Storage.Media;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>All that a file has besides its first picture is kept or reported.</summary>
public sealed class AnimationTests
{
    [Theory]
    [InlineData(".gif", 400, 400)]
    [InlineData(".webp", 400, 400)]
    [InlineData(".gif", 3000, 2560)]
    public void An_animation_keeps_its_frames_and_timing_but_no_metadata(string format, int width, int keptWidth)
    {
        int[] delays = [50, 700, 2000];
        using var frames = Image.NewFromBuffer(SamplePictures.AnimatedGif(width, 101), "[n=-1]");
        using var tagged = frames.Mutate(image =>
        {
            image.Set(GValue.ArrayIntType, "delay", delays);
            image.Set(GValue.GIntType, "loop", 3);
            image.Set(GValue.BlobType, "xmp-data", Encoding.UTF8.GetBytes(TaggedPictures.Xmp("")));
            image.Set(GValue.GStrType, "exif-ifd3-GPSLatitude", "35/1 41/1 22/1");
        });

        var picture = Normalize(tagged.WriteToBuffer(format));

        Assert.Null(picture.Medium.Omissions);
        Assert.True(RenditionEncoder.IsMaster(picture.Medium, picture.Master));
        using var served = Image.NewFromBuffer(
            RenditionEncoder.Encode(picture.Medium, picture.Master, Rendition.Animation)!,
            "[n=-1]"
        );
        Assert.Equal(keptWidth, served.Width);
        Assert.Equal(delays, (int[])served.Get("delay"));
        Assert.Equal(3, served.Get("loop"));
        Assert.InRange(served.Getpoint(8, served.Height - 8)[2], 240, 255);
        Assert.False(served.Contains("exif-data") || served.Contains("xmp-data"));
    }

    [Fact]
    public void All_other_renditions_of_an_animation_are_stills()
    {
        var picture = Normalize(SamplePictures.AnimatedGif());
        foreach (var rendition in Rendition.GetLinkedRenditions(400, 300))
        {
            using var still = Image.NewFromBuffer(RenditionEncoder.Encode(picture.Medium, picture.Master, rendition)!);
            Assert.False(still.Contains("delay"));
            Assert.InRange(still.Getpoint(8, 8)[0], 240, 255);
        }
    }

    [Theory]
    [InlineData(10_000, 32)]
    [InlineData(301, 1000)]
    public void An_animation_over_the_limits_becomes_a_still_with_a_notice(int frames, int edge) =>
        AssertStill(SamplePictures.LongGif(frames, edge), OmissionKind.LargeAnimation);

    [Fact]
    public void A_GIF_of_one_frame_is_a_still_without_a_notice() => AssertStill(SamplePictures.LongGif(1, 32), null);

    [Theory]
    [InlineData("animated.png", OmissionKind.Animation)]
    [InlineData("sequence.avif", OmissionKind.Animation)]
    [InlineData("two.avif", OmissionKind.FurtherPictures)]
    [InlineData("p3.avif", null)]
    public void Other_motion_and_further_pictures_are_reported(string name, OmissionKind? kind) =>
        AssertStill(PictureFiles.Read(name), kind);

    [Theory]
    [InlineData("00020002", "", OmissionKind.FurtherPictures)]
    [InlineData("00000000", "", OmissionKind.FurtherPictures)]
    [InlineData("00000000", "http://ns.adobe.com/hdr-gain-map/1.0/", null)]
    [InlineData("00000000", "http://ns.apple.com/pixeldatainfo/1.0/", null)]
    [InlineData("00050000", "", null)]
    [InlineData("40010001", "", null)]
    public void A_second_picture_in_a_JPEG_is_reported_unless_it_is_a_preview_or_a_map(
        string type,
        string metadata,
        OmissionKind? kind
    )
    {
        var index = Convert.FromHexString(
            "4D4D002A000000080001B0020007000000200000001A00000000"
                + "20030000".PadRight(32, '0')
                + type.PadRight(32, '0')
        );
        byte[] segment = [0xFF, 0xE2, 0, (byte)(index.Length + 6), .. "MPF\0"u8, .. index];
        AssertStill(
            [0xFF, 0xD8, .. segment, .. SamplePictures.Jpeg()[2..], .. Encoding.ASCII.GetBytes(metadata)],
            kind
        );
    }

    [Fact]
    public void A_motion_photo_is_reported_only_while_it_has_its_video()
    {
        var photo = TaggedPictures.Create(TaggedPictures.Xmp("", "GCamera:MotionPhoto=\"1\""));
        AssertStill([.. photo, 0, 0, 0, 12, .. "ftypmp42\0\0\0\bmoov"u8], OmissionKind.MotionPhoto);
        AssertStill(photo, null);
    }

    [Fact]
    public void An_incomplete_GIF_is_reported_but_not_one_with_bytes_after_its_end()
    {
        var file = SamplePictures.LongGif(10, 32);
        Assert.NotNull(Normalize(file[..(file.Length * 3 / 4)]).Medium.Omissions);
        Assert.Null(Normalize([.. file, .. "\r\n"u8]).Medium.Omissions);
    }

    private static NormalizedImage Normalize(byte[] file)
    {
        var normalized = ImageNormalizer.NormalizeImage(file, null);
        Assert.True(normalized.Ok, normalized.Problem?.Detail);
        return normalized.Value;
    }

    private static void AssertStill(byte[] file, OmissionKind? kind)
    {
        var medium = Normalize(file).Medium;
        Assert.False(Rendition.Animation.ExistsFor(medium));
        Assert.Equal(kind, medium.Omissions?.Single().Kind);
    }
}
