using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.EndToEnd.Mail;
using Broadsheet.Tests.EndToEnd.Members;
using Broadsheet.Tests.EndToEnd.Shapes;

namespace Broadsheet.Tests.EndToEnd.Outages;

/// <summary>All-in-one in which a test fails the calls between services.</summary>
public sealed class FaultySite : OneProcessSite
{
    private FakeStripe? stripe;

    public FaultySite() => Faults = new(() => Address.Port);

    public CallFaults Faults { get; }

    public ScriptedRelay Relay { get; } = new();

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Relay.Dispose();
        if (stripe is not null)
            await stripe.DisposeAsync();
    }

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        stripe = await FakeStripe.StartAsync(this);
        stripe.Configure(Settings);
        Settings["ConnectionStrings__Smtp"] = Relay.Connection;
        await base.StartAsync();
    }

    /// <inheritdoc />
    protected override TestServer CreateServer(Dictionary<string, string> settings, string[] arguments) =>
        new HostedProgram("AllInOne", Address.Port, Folder, settings, Activity!, arguments) { Filter = Faults };
}
