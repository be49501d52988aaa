using System.Diagnostics;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>Runs <c>rabbitmqctl</c> for a site that has a broker of its own.</summary>
internal static class BrokerControl
{
    public static async Task<string> RunAsync(DistributedSite site, string command)
    {
        var root = ServerProcess.RequireBackingServers();
        var port = $"{LoopbackPorts.Reserve()}";
        var start = new ProcessStartInfo(
            Path.Combine(root, "lib/rabbitmq/sbin/rabbitmqctl"),
            "--node broadsheet@localhost --quiet " + command
        )
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // As in tests/backing/run.
            Environment =
            {
                ["HOME"] = site.GetDataFolder("rabbitmq"),
                ["PATH"] = $"{root}/bin:{Environment.GetEnvironmentVariable("PATH")}",
                ["ERL_EPMD_ADDRESS"] = "127.0.0.1",
                ["ERL_EPMD_PORT"] = $"{site.BrokerPort + 3}",
                ["RABBITMQ_CTL_ERL_ARGS"] = "-kernel inet_dist_use_interface {127,0,0,1}",
                ["RABBITMQ_CTL_DIST_PORT_MIN"] = port,
                ["RABBITMQ_CTL_DIST_PORT_MAX"] = port,
            },
        };
        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync();
        var errors = process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync().WaitAsync(TestSite.DefaultTimeout);
        Assert.True(process.ExitCode == 0, await output + await errors);
        return await output;
    }
}
