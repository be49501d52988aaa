using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd;

/// <summary>Runs promtool on the alerts: each fires when it should, and stays quiet when it should.</summary>
[Trait("level", "all")]
public sealed class AlertRuleTests
{
    private static readonly string Promtool = Path.Combine(
        Environment.GetEnvironmentVariable("BROADSHEET_TEST_PROMETHEUS") ?? "",
        "usr/bin/promtool"
    );

    [Theory]
    [InlineData("check", "rules", "--lint=all", "rules.yaml")]
    [InlineData("check", "config", "prometheus.yaml")]
    [InlineData("test", "rules", "rules.test.yaml", "days.test.yaml")]
    public async Task Alerts_pass_their_tests(params string[] arguments)
    {
        Assert.SkipUnless(
            File.Exists(Promtool),
            "No Prometheus tools: use tests/run on Debian, or set BROADSHEET_TEST_PROMETHEUS."
        );
        var start = new ProcessStartInfo(Promtool, arguments)
        {
            WorkingDirectory = Path.Combine(TestEnvironment.Root, "deploy/observability/prometheus"),
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var output = await Task.WhenAll(
            process.StandardOutput.ReadToEndAsync(),
            process.StandardError.ReadToEndAsync()
        );
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, string.Concat(output));
    }
}
