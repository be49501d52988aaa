using Broadsheet.Hosting;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Tells settings on the command line from unknown commands.</summary>
public sealed class CommandHelpTests
{
    [Theory]
    [InlineData("--Data status", null)]
    [InlineData("--Data=a Site:Name=b /urls=c /Data d", null)]
    [InlineData("--no-samples --Data /srv/data --health", null)]
    [InlineData("--Site:Name a=b --Site:Sources:x -1 --health=live", null)]
    [InlineData("backup /srv/backup", "backup")]
    [InlineData("--no-samples status", "status")]
    [InlineData("--Data a status", "status")]
    [InlineData("--Data=a status", "status")]
    [InlineData("--status", "--status")]
    [InlineData("-v", "-v")]
    public void Every_form_of_a_setting_is_accepted_and_nothing_else(string line, string? unknown) =>
        Assert.Equal(unknown, CommandHelp.FindUnknown(line.Split(' ')));
}
