using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.OneProcess;

public sealed class OldReadModelTests
{
    [Fact]
    public async Task The_doctor_names_an_old_read_model_until_it_is_deleted_and_the_site_stays_healthy()
    {
        await using var site = new OneProcessSite();
        await site.InitializeAsync();
        var old = Path.Combine(site.Data, "rendering6.db");
        await File.WriteAllTextAsync(old, "");
        await site.RestartAsync();

        var (_, said) = await CommandLine.RunAsync(site, "doctor");
        Assert.Contains("erasures do not reach: rendering6.db. ", said);
        Assert.Contains("\"healthy\"", await site.GetTextAsync("/health/ready"));

        File.Delete(old);
        await site.AdvanceAsync(TimeSpan.FromMinutes(1));
        await site.AdvanceAsync(TimeSpan.FromSeconds(11));
        Assert.DoesNotContain("read model", (await CommandLine.RunAsync(site, "doctor")).Output);
    }
}
