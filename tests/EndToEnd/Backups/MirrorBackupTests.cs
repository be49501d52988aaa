using Broadsheet.Tests.EndToEnd.Guarantees;
using Xunit;
using static Broadsheet.Tests.EndToEnd.Guarantees.ApiCall;

namespace Broadsheet.Tests.EndToEnd.Backups;

public sealed class MirrorBackupTests
{
    private const string Host = "Host: 127.0.0.2";

    [Fact]
    public async Task A_mirror_stays_off_in_data_without_its_site_record_and_in_a_restored_site_with_its_own_secret()
    {
        await using var original = await StoreSite.StartAsync("sqlite");
        await original.SendAsync("PUT", "/api/mirrors/127.0.0.2", new { on = false });
        await original.Site.Server.StopAsync();
        OpenRecord(original).Delete();
        await original.Site.RestartAsync();
        await original.Site.SettleAsync();
        Assert.Equal(421, (await SendAsync(original.Site, "GET /", null, Host)).Status);

        var backup = Path.Combine(original.Site.Folder, "backup");
        await original.RunAsync(0, "backup", backup);
        await using var restored = await StoreSite.StartAsync("sqlite");
        await restored.RunAsync(0, "restore", backup);

        Assert.Equal(421, (await SendAsync(restored.Site, "GET /", null, Host)).Status);
        Assert.NotEqual(ReadSecret(original), ReadSecret(restored));
    }

    private static RawRecords OpenRecord(StoreSite host) => new(host.Site, "ingestion", "siteRecords", "mirrors/site");

    private static string ReadSecret(StoreSite host) => (string)OpenRecord(host).Read()["value"]!["secret"]!;
}
