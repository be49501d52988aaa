using System.Diagnostics;
using System.Text;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// A site that runs on a Kubernetes cluster, from <c>deploy/kubernetes/single</c> or an overlay of it. The namespace is
/// in <c>BROADSHEET_TEST_NAMESPACE</c>, the gateway's address in <c>BROADSHEET_TEST_SITE</c>. <c>kubectl</c> is
/// connected to the cluster.
/// </summary>
public sealed class KubernetesSite : TestSite, IScalableSite
{
    private static readonly TimeSpan RolloutTimeout = TimeSpan.FromMinutes(5);
    private string key = "";

    /// <inheritdoc />
    public override string Shape => "Kubernetes";

    /// <inheritdoc />
    public override Uri Address => new(Environment.GetEnvironmentVariable("BROADSHEET_TEST_SITE")!);

    /// <inheritdoc />
    public override string Key => key;

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        Assert.SkipWhen(Namespace is null, "BROADSHEET_TEST_NAMESPACE names no site on Kubernetes.");
        var secret = await RunAsync("get", "secret", "broadsheet", "-o", "jsonpath={.data.Ingestion__ApiKey}");
        key = Encoding.UTF8.GetString(Convert.FromBase64String(secret));
    }

    /// <inheritdoc />
    public async Task ScaleAsync(string program, int count)
    {
        await RunAsync("scale", GetResource(program), $"--replicas={count}");
        await WaitForRolloutAsync(program);
    }

    /// <inheritdoc />
    public async Task ReplaceAsync(string program)
    {
        await RunAsync("rollout", "restart", GetResource(program));
        await WaitForRolloutAsync(program);
    }

    private static string? Namespace => Environment.GetEnvironmentVariable("BROADSHEET_TEST_NAMESPACE");

    private static string GetResource(string program) =>
        program is "search" or "rabbitmq" or "mongodb" ? $"statefulset/{program}" : $"deployment/{program}";

    // Waits for the new processes, then for the end of the old ones.
    private static async Task WaitForRolloutAsync(string program)
    {
        await RunAsync("rollout", "status", GetResource(program), $"--timeout={RolloutTimeout.TotalSeconds}s");
        await Poll.UntilAsync(
            $"the end of the old processes of {program}",
            async () =>
            {
                var counts = await RunAsync("get", GetResource(program), "-o", "jsonpath={.spec.replicas}");
                var pods = await RunAsync("get", "pods", "-l", $"app.kubernetes.io/name={program}", "-o", "name");
                return pods.Split('\n', StringSplitOptions.RemoveEmptyEntries).Length.ToString() == counts;
            },
            RolloutTimeout
        );
    }

    private static async Task<string> RunAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo("kubectl", ["--namespace", Namespace!, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using var process = Process.Start(start)!;
        var error = process.StandardError.ReadToEndAsync();
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? output
            : throw new InvalidOperationException($"kubectl {string.Join(' ', arguments)}: {await error}");
    }
}
