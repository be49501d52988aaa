using System.Globalization;
using System.Net;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>
/// The broker, the database, both, or the disk are away under light load, for <c>BROADSHEET_TEST_OUTAGE</c> seconds.
/// Two gateways still serve pages, processes that can work stay ready, and every accepted article arrives afterwards.
/// </summary>
[Trait("duration", "long")]
public sealed class LongOutageTests(ITestOutputHelper output)
{
    private const int MaxLogLines = 60;
    private const double PagesPerSecond = 20;
    private const double ArticlesPerSecond = 0.2;
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan OutageLength = TimeSpan.FromSeconds(
        double.Parse(Environment.GetEnvironmentVariable("BROADSHEET_TEST_OUTAGE") ?? "30", CultureInfo.InvariantCulture)
    );

    [Fact]
    public Task Pages_are_served_and_articles_accepted_without_the_broker() =>
        RunWithoutAsync(["rabbitmq"], ready: ["ingestion", "storage", "search", "rendering", "gateway"]);

    [Fact]
    public Task Pages_are_served_without_the_database() => RunWithoutAsync(["mongodb"], ready: ["search", "gateway"]);

    [Fact]
    public Task Pages_are_served_without_broker_and_database() =>
        RunWithoutAsync(["rabbitmq", "mongodb"], ready: ["search", "gateway"]);

    [Fact]
    public async Task Pages_are_served_while_the_disk_is_full()
    {
        await using var site = new AllInOneProcess();
        await using var disk = await SmallDisk.MountAsync(site.Data);
        try
        {
            await site.InitializeAsync();
            await RunOutageAsync(
                site,
                [site.Server],
                ready: [],
                () =>
                {
                    disk.Fill();
                    return Task.CompletedTask;
                },
                () =>
                {
                    disk.Clear();
                    return Task.CompletedTask;
                }
            );
        }
        finally
        {
            if (site.Server is not null)
                await site.Server.KillAsync();
        }
    }

    private async Task RunWithoutAsync(string[] absent, string[] ready)
    {
        await using var site = new SiteWithOwnServers { IsBalanced = true };
        await site.InitializeAsync();
        await site.StartInstanceAsync("gateway");
        await RunOutageAsync(
            site,
            site.Instances,
            [.. ready.Select(site.GetInternalAddress)],
            () => Task.WhenAll(absent.Select(name => site[name].KillAsync())),
            () => Task.WhenAll(absent.Select(name => site[name].StartAsync()))
        );
    }

    private async Task RunOutageAsync(
        TestSite site,
        IReadOnlyList<ServerProcess> processes,
        IReadOnlyList<Uri> ready,
        Func<Task> begin,
        Func<Task> end
    )
    {
        var paths = await SteadyLoad.CreatePagesAsync(site);
        await using var load = SteadyLoad.Start(site, paths, PagesPerSecond, ArticlesPerSecond);
        await Task.Delay(Settling);
        var logged = processes.Select(process => process.Output.Length).ToList();
        await begin();
        output.WriteLine($"Outage of {OutageLength.TotalSeconds} s begins. {load.Summary}");
        await Task.Delay(OutageLength);
        output.WriteLine($"It ends. {load.Summary}");
        foreach (var address in ready)
        {
            using var answer = await site.Reader.GetAsync(new Uri(address, "/health/ready"));
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        }
        await end();
        await load.FinishAsync();
        await load.AssertNothingLostOrDoubledAsync();
        output.WriteLine($"All articles are there. {load.Summary}");

        var logs = processes
            .Zip(logged, (process, from) => (process.Name, Lines: process.Output[from..].Trim().Split('\n')))
            .ToList();
        foreach (var (name, lines) in logs)
            output.WriteLine($"{name} logged {lines.Length} lines:\n{string.Join('\n', lines.Take(MaxLogLines * 2))}");
        Assert.True(load.PageFailures.Count == 0, string.Join('\n', load.PageFailures.Take(20)));
        Assert.All(logs, log => Assert.InRange(log.Lines.Length, 0, MaxLogLines));
    }
}
