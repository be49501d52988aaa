using System.Security.Cryptography;
using Broadsheet.Tests.Unit.Rules;
using Xunit;

namespace Broadsheet.Tests.Unit.Deploy;

public sealed class DebianPackageTests
{
    // Operators edit it. If the package changes it too, dpkg asks which to keep, and an unattended upgrade fails.
    [Fact]
    public void The_settings_file_stays_as_it_was_released()
    {
        var path = Path.Combine(ProjectReferenceTests.RepositoryRoot, "deploy/packaging/debian/broadsheet.env");

        Assert.Equal(
            "39b5ebc829b399c868cf958274c1d78e47a27da87259701ae1b54b5f56af5ac7",
            Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(path)))
        );
    }
}
