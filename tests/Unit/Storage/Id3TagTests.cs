using System.Text;
using Broadsheet.Contracts;
using Broadsheet.Storage.Recordings.Containers;
using Xunit;

namespace Broadsheet.Tests.Unit.Storage;

public sealed class Id3TagTests
{
    private static readonly byte[] Title = Frame("TIT2", "\0The location of the new bridge");

    [Theory]
    [InlineData(3)]
    [InlineData(4)]
    public void An_upload_keeps_its_chapters_without_their_pictures(byte version)
    {
        var plan = new ScrubPlan(allowsLoss: true);
        var table = Frame("CTOC", "toc\0\u0003\u0001c1\0");
        var times = "c1\0" + new string('\u0001', 16);

        var kept = Filter(
            version,
            plan,
            [.. Title, .. table, .. Frame("CHAP", times, [.. Frame("APIC", "face"), .. Title])]
        );

        Assert.Equal([.. table, .. Frame("CHAP", times, Title)], kept);
        Assert.Equal([OmissionKind.Attachment, OmissionKind.Tags], plan.Removed.Select(part => part.Kind));
    }

    [Theory]
    [InlineData("TXXX", "\0location\0Harbour Street 4", false)]
    [InlineData("COMM", "\0eng\0+12.3456-034.5678/", false)]
    [InlineData("PRIV", "XMP\0GPSLatitude 12,20.7N", false)]
    [InlineData("TXXX", "\0comment\0Recorded on location", true)]
    [InlineData("COMM", "\0eng\0Inflation fell from 3.25 to 2.75 on 01.02.2026", true)]
    [InlineData("TIT2", "\0The euro at 1.0842", true)]
    public void A_published_file_loses_only_its_location(string name, string content, bool stays)
    {
        byte[] frames = [.. Title, .. Frame(name, content)];

        Assert.Equal(stays ? frames : Title, Filter(3, new(allowsLoss: false), frames));
    }

    [Fact]
    public void The_cover_of_a_published_file_loses_its_Exif_and_keeps_its_pixels()
    {
        Assert.Equal(Cover("\0\0\0\0"), Filter(3, new(allowsLoss: false), Cover("Exif")));

        static byte[] Cover(string exif) =>
            Frame("APIC", $"\0image/jpeg\0\u0003\0ÿØÿá\0\u0006{exif}ÿÚ\0\u0002ÿá pixels");
    }

    [Fact]
    public void A_damaged_tag_never_fails_or_grows_into_the_audio()
    {
        var random = new Random(1);
        for (var round = 0; round < 20_000; round++)
        {
            byte[] frames =
            [
                .. Frame("CTOC", "t\0\u0003\u0001c\0", Title),
                .. Frame("APIC", "ÿØÿá\0\u0003x"),
                .. Title,
            ];
            frames[random.Next(frames.Length)] = (byte)random.Next(256);
            byte[] header = [.. "ID3"u8, (byte)random.Next(6), 0, (byte)random.Next(256)];
            var length = random.Next(frames.Length);

            Assert.InRange(new Id3Tag(header, new(round % 2 == 0)).Filter(frames[..length]).Length, 0, length);
        }
    }

    private static byte[] Filter(byte version, ScrubPlan plan, byte[] frames) =>
        new Id3Tag([.. "ID3"u8, version, 0, 0], plan).Filter([.. frames, .. new byte[20]]);

    private static byte[] Frame(string name, string text, params byte[] children) =>
        [
            .. Encoding.ASCII.GetBytes(name),
            0,
            0,
            0,
            (byte)(text.Length + children.Length),
            0,
            0,
            .. Encoding.Latin1.GetBytes(text),
            .. children,
        ];
}
