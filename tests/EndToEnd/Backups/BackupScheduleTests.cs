using System.Text.Json.Nodes;
using Broadsheet.Tests.EndToEnd.Shapes;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Backups;

/// <summary>A site backs itself up on a schedule.</summary>
[Trait("level", "all")]
public sealed class BackupScheduleTests
{
    private const string EveryTwoSeconds = "*/2 * * * * *";

    private readonly string target = Path.Combine(TestEnvironment.CreateFolder("scheduled"), "backup");

    [Fact]
    public async Task A_failed_backup_is_reported_and_repeated_and_old_generations_expire()
    {
        // A file in the place of the folder keeps even root from writing.
        await File.WriteAllTextAsync(target, "");
        var site = new AllInOneProcess();
        await using var store = await StoreSite.StartAsync(site, "sqlite", _ =>
        {
            site.Settings["Backup__Target"] = target;
            site.Settings["Backup__Schedule"] = EveryTwoSeconds;
            site.Settings["Backup__Keep"] = "2";
            site.Settings["Telemetry__BackupFolder"] = "";
            return Task.CompletedTask;
        });
        await store.PublishAsync("bridge");
        await WaitForLogAsync([site.Server], "failed and will be repeated", 1);
        Assert.DoesNotContain("   at ", site.Server.Output);
        Assert.Matches("scheduled backup failed.*already exists", await store.RunAsync(1, "doctor"));
        Assert.Matches("backup +none yet.*failed", await store.RunAsync(1, "status"));
        await WaitForMetricAsync(site, "broadsheet_backup_tracking_start_seconds");
        Assert.DoesNotContain("broadsheet_backup_time_seconds", await ReadMetricsAsync(site));

        File.Delete(target);
        await WaitForLogAsync([site.Server], "Backed up to", 3);
        Assert.DoesNotContain("backup", (await CommandLine.RunAsync(site, "doctor")).Output);

        // Readers must now use HTTPS, which this site does not even offer.
        await site.Server.StopAsync();
        site.Settings["Site__Address"] = $"https://localhost:{LoopbackPorts.Reserve()}";
        site.Settings["Site__MovedTo"] = site.Settings["Site__Address"];
        site.Settings["Site__Mirrors__0"] = $"https://127.0.0.2:{LoopbackPorts.Reserve()}";
        site.Settings["Site__Mirrors__1"] = $"https://127.0.0.3:{LoopbackPorts.Reserve()}";
        var before = CountLines([site.Server], "Backed up to");
        await site.RestartAsync();
        await WaitForLogAsync([site.Server], "Backed up to", before + 1);
        await site.Server.StopAsync();
        Assert.Contains("articles 1,", await store.RunAsync(0, "backup", "verify", target));
        // A run that the stop has interrupted may have left one more.
        Assert.InRange(
            JsonNode.Parse(await store.RunAsync(0, "backup", "list", target, "--json"))!.AsArray().Count,
            2,
            3
        );
        Assert.True(CountLines([site.Server], "Backed up to") > 3);

        site.Settings["Backup__Target"] = "";
        await site.RestartAsync();
        await WaitForMetricAsync(site, "broadsheet_backup_time_seconds");
    }

    [Fact]
    [Trait("duration", "long")]
    public async Task Two_processes_of_ingestion_share_the_scheduled_backups_to_S3()
    {
        await using var s3 = await S3Server.StartAsync();
        await using var site = new DistributedSite { IsBalanced = true, NewsroomProcesses = 1 };
        foreach (var (name, value) in s3.Variables)
            site.Settings[name] = value;
        site.Settings["Site__Mirrors__1"] = $"http://127.0.0.2:{site.Address.Port}";
        site.Settings["Backup__Target"] = $"s3://{S3Server.Bucket}";
        site.Settings["Backup__Schedule"] = "*/5 * * * * *";
        site.Settings["Backup__Keep"] = "100";
        await site.InitializeAsync();
        ServerProcess[] both = [site["ingestion"], await site.StartInstanceAsync("ingestion")];
        await WaitForLogAsync(both, "Backed up to", CountLines(both, "Backed up to") + 3);
        Assert.Equal(0, CountLines(both, "Another backup is writing"));

        await both[0].StopAsync();
        await WaitForLogAsync([both[1]], "Backed up to", CountLines([both[1]], "Backed up to") + 1);
    }

    private static int CountLines(ServerProcess[] servers, string text) =>
        servers.Sum(server => server.Output.Split('\n').Count(line => line.Contains(text)));

    private static Task<TimeSpan> WaitForLogAsync(ServerProcess[] servers, string text, int count) =>
        Poll.UntilAsync($"{count} log lines “{text}”", () => Task.FromResult(CountLines(servers, text) >= count));

    private static Task<TimeSpan> WaitForMetricAsync(AllInOneProcess site, string name) =>
        Poll.UntilAsync($"the metric {name}", async () => (await ReadMetricsAsync(site)).Contains(name));

    private static Task<string> ReadMetricsAsync(AllInOneProcess site) =>
        site.Reader.GetStringAsync(new Uri(site.MetricsAddress, "/metrics"));
}
