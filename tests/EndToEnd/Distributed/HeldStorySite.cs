using System.Diagnostics;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>A site with a paywall and two processes each of Ingestion and Storage, whose broker may be blocked.</summary>
public sealed class HeldStorySite : DistributedSite
{
    public HeldStorySite()
    {
        IsBalanced = true;
        AudienceProcesses = 1;
    }

    protected override bool HasOwnServers => true;

    /// <summary>Runs an action while a program or server is down, or with <c>alarm</c> while the broker is blocked.</summary>
    /// <param name="fault">A name, or <c>frozen</c> or <c>one</c> and a name.</param>
    /// <param name="action">The work during the outage.</param>
    public async Task DuringAsync(string fault, Func<Task> action)
    {
        var name = fault.Split(' ')[^1];
        var victims = name switch
        {
            "alarm" => [],
            "rabbitmq" or "mongodb" => [this[name]],
            _ => GetRunning(name).Take(fault.StartsWith("one ") ? 1 : 2).ToArray(),
        };
        var isFrozen = fault.StartsWith("frozen ");
        if (name == "alarm")
            await SetMemoryLimitAsync("1MB");
        await Task.WhenAll(victims.Select(victim => isFrozen ? victim.FreezeAsync() : victim.KillAsync()));
        try
        {
            await action();
        }
        finally
        {
            if (name == "alarm")
                await SetMemoryLimitAsync("4GB");
            await Task.WhenAll(victims.Select(victim => isFrozen ? victim.ThawAsync() : victim.StartAsync()));
            await this.WaitUntilServingAsync();
        }
    }

    protected override async Task StartAsync()
    {
        await base.StartAsync();
        if (Instances.Count > 0)
            await Task.WhenAll(StartInstanceAsync("ingestion"), StartInstanceAsync("storage"));
    }

    protected override async Task WaitUntilUsableAsync()
    {
        await base.WaitUntilUsableAsync();
        if (Instances.Count > 0)
            await MemberSite.AddOffersAsync(this);
    }

    private async Task SetMemoryLimitAsync(string size)
    {
        var root = ServerProcess.RequireBackingServers();
        var start = new ProcessStartInfo(
            Path.Combine(root, "lib/rabbitmq/sbin/rabbitmqctl"),
            ["--quiet", "--node", "broadsheet@localhost", "set_vm_memory_high_watermark", "absolute", size]
        )
        {
            RedirectStandardError = true,
            Environment =
            {
                ["HOME"] = GetDataFolder("rabbitmq"),
                ["PATH"] = $"{root}/bin:{Environment.GetEnvironmentVariable("PATH")}",
                ["ERL_EPMD_PORT"] = (BrokerPort + 3).ToString(),
                ["RABBITMQ_CTL_ERL_ARGS"] = "-kernel inet_dist_use_interface {127,0,0,1}",
            },
        };
        using var process = Process.Start(start)!;
        var errors = await process.StandardError.ReadToEndAsync().WaitAsync(DefaultTimeout);
        await process.WaitForExitAsync().WaitAsync(DefaultTimeout);
        Assert.True(process.ExitCode == 0, errors);
    }
}
