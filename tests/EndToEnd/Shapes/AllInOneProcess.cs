using Broadsheet.Tests.Unit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>All-in-one as a process of its own, for tests of starts, signals, crashes and metrics.</summary>
public sealed class AllInOneProcess : OneProcessSite
{
    /// <summary>The process.</summary>
    public new ServerProcess Server => (ServerProcess)base.Server;

    /// <summary>URL at which Prometheus reads its metrics.</summary>
    public Uri MetricsAddress { get; } = new($"http://127.0.0.1:{LoopbackPorts.Reserve()}");

    /// <inheritdoc />
    protected override Hosted.SiteActivity? Activity => null;

    /// <inheritdoc />
    protected override TestServer CreateServer(Dictionary<string, string> settings, string[] arguments)
    {
        settings.TryAdd("Telemetry__MetricsAddress", MetricsAddress.OriginalString);
        return ServerProcess.CreateProgram("deploy/AllInOne", Address.Port, Folder, settings, arguments);
    }
}
