using Broadsheet.Admin.Backup;
using Xunit;

namespace Broadsheet.Tests.Unit.Admin;

/// <summary>The settings of scheduled backups.</summary>
public sealed class BackupOptionsTests
{
    [Theory]
    [InlineData("/backups", "", null)]
    [InlineData("/backups", "@hourly", null)]
    [InlineData("/backups", "30 1,13 * * MON-FRI", null)]
    [InlineData("/backups", "daily", "Backup__Schedule")]
    [InlineData("/backups", "H 3 * * *", "Backup__Schedule")]
    [InlineData("/backups", "0 3 30 2 *", "Backup__Schedule")]
    [InlineData("ftp://host/paper", "", "Backup__Target")]
    [InlineData("s3://bucket/../paper", "", "Backup__Target")]
    public void A_wrong_target_or_schedule_is_named(string target, string schedule, string? setting)
    {
        var options = new BackupOptions { Target = target, Schedule = schedule };
        Assert.Equal(setting, options.Validate(new(options)).SingleOrDefault()?.ErrorMessage!.Split(' ')[0]);
    }
}
