using System.Collections.Concurrent;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Shapes;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;

namespace Broadsheet.Tests.EndToEnd.Followers;

/// <summary>All-in-one, whose events of articles a test can lose and send again.</summary>
internal sealed class FollowedSite : OneProcessSite
{
    public EventTrap Trap { get; } = new();

    public IServiceProvider Services => ((HostedProgram)Server).Services;

    public ConcurrentQueue<string> WatchRequests() => Activity!.ServiceRequests = new();

    /// <summary>Publishes events one by one, each after the work of the one before.</summary>
    public async Task ReplayAsync(IEnumerable<object> events)
    {
        Trap.IsSet = false;
        foreach (var message in events)
        {
            await Services.GetRequiredService<IBus>().Publish(message);
            await SettleAsync();
        }
    }

    protected override TestServer CreateServer(Dictionary<string, string> settings, string[] arguments) =>
        new HostedProgram("AllInOne", Address.Port, Folder, settings, Activity!, arguments)
        {
            ConfigureServices = services => services.AddSingleton<IConfigureReceiveEndpoint>(Trap),
        };
}
