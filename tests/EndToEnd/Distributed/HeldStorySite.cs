using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Distributed;

/// <summary>
/// A site with a paywall and two processes each of Ingestion and Storage, whose broker may be blocked.
/// </summary>
public sealed class HeldStorySite : DistributedSite
{
    public HeldStorySite()
    {
        IsBalanced = true;
        AudienceProcesses = 1;
    }

    protected override bool HasOwnServers => true;

    /// <summary>
    /// Runs an action while a program or server is down, or with <c>alarm</c> while the broker is blocked.
    /// </summary>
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

    private Task<string> SetMemoryLimitAsync(string size) =>
        BrokerControl.RunAsync(this, $"set_vm_memory_high_watermark absolute {size}");
}
