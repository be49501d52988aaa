using Xunit;

namespace Broadsheet.Tests.EndToEnd.Recordings;

/// <summary>The ffmpeg on the PATH, which is version 5.1 on Debian 12.</summary>
[Trait("level", "all")]
public sealed class SystemFfmpegTests(ConversionTests.ConvertingSite fixture)
    : KeptContentTests(fixture.Site),
        IClassFixture<ConversionTests.ConvertingSite>;
