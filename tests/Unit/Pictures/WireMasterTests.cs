using Broadsheet.Content.Pictures;
using NetVips;
using Xunit;

namespace Broadsheet.Tests.Unit.Pictures;

/// <summary>The size of the masters of a polled source's pictures.</summary>
public sealed class WireMasterTests
{
    [Theory]
    [InlineData(".jpg[Q=75]", true)]
    [InlineData(".jpg[Q=98]", false)]
    [InlineData(".gif[bitdepth=1]", false)]
    public void Only_a_compressed_photograph_gets_a_smaller_master(string format, bool isSmaller)
    {
        using var scene = SamplePictures.Scene();
        using var noise = Image.Gaussnoise(scene.Width, scene.Height, sigma: 8, mean: 0, seed: 1);
        using var grainy = scene + noise;
        var file = grainy.WriteToBuffer(format);

        var upload = ImageNormalizer.NormalizeImage(file, null).Value!;
        var wire = ImageNormalizer.NormalizeImage(file, null, isFromWire: true).Value!;

        Assert.Equal(upload.Medium with { IsFromWire = true }, wire.Medium);
        Assert.Equal(isSmaller, wire.Master.Length < upload.Master.Length);
        if (isSmaller)
            Assert.InRange(wire.Master.Length, file.Length * 0.8, file.Length * 1.5);
    }
}
