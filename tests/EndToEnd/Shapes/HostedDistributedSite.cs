using Broadsheet.Hosting;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Four services and a gateway, hosted in the test process. They share nothing but RabbitMQ, MongoDB and HTTP, as the
/// processes of a <see cref="DistributedSite"/> do.
/// </summary>
public class HostedDistributedSite : TestSite
{
    private readonly Dictionary<string, int> ports = (
        (string[])["Ingestion", "Storage", "Search", "Rendering", "Gateway"]
    ).ToDictionary(name => name, _ => LoopbackPorts.Reserve(), StringComparer.OrdinalIgnoreCase);
    private readonly List<HostedProgram> programs = [];
    private string? database;

    /// <inheritdoc />
    public override string Shape => "distributed";

    /// <inheritdoc />
    public override Uri Address => GetInternalAddress("gateway");

    /// <summary>Holds the logs and data folders.</summary>
    public string Folder { get; } = TestEnvironment.CreateFolder("distributed");

    /// <summary>Further settings of all programs.</summary>
    public Dictionary<string, string> Settings { get; } = [];

    /// <summary>
    /// A test's module and the <c>Main</c> of its program. It runs as a service, and so does Audience.
    /// </summary>
    internal (ModuleManifest Manifest, Func<string[], int> Main)? AddedService { get; init; }

    /// <inheritdoc />
    protected override SiteActivity Activity { get; } = new();

    protected virtual bool HasAudience => AddedService is not null;

    /// <summary>Skips the test if the servers for such a site do not run.</summary>
    public static void RequireServers() =>
        Assert.SkipUnless(
            SharedServers.AreRunning,
            "No RabbitMQ and MongoDB: install micromamba and use tests/run --all."
        );

    /// <summary>Address of a service for the other services.</summary>
    public Uri GetInternalAddress(string service) => new($"http://127.0.0.1:{ports[service]}");

    internal HostedProgram GetProgram(string name) => programs.Single(program => program.Name == name);

    /// <summary>The data folder of a service.</summary>
    public string GetDataFolder(string service) => Path.Combine(Folder, service.ToLowerInvariant() + "-data");

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await base.DisposeAsync();
        await Task.WhenAll(programs.Select(program => program.StopAsync()));
        if (database is not null)
            await SharedServers.DropDatabasesAsync(database);
    }

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        // As a fixture it stays idle, and SkipUnavailableAttribute skips its tests.
        if (!SharedServers.AreRunning && TestContext.Current.Test is null)
            return;
        RequireServers();
        if (AddedService is { } added)
            ports[added.Manifest.Service] = LoopbackPorts.Reserve();
        if (HasAudience)
            ports["Audience"] = LoopbackPorts.Reserve();
        var settings = CreateSettings(Folder);
        settings["ConnectionStrings__MongoDB"] = database = SharedServers.CreateMongoConnection();
        settings["ConnectionStrings__RabbitMQ"] = SharedServers.TakeBrokerConnection();
        settings["Services__Token"] = DistributedSite.ServiceToken;
        // With the fast path, the gateway's program changes how all sockets of its process complete.
        settings["Gateway__FastPath"] = "false";
        foreach (var service in ports.Keys.Where(name => name != "Gateway"))
            settings[$"Services__{service}"] = GetInternalAddress(service).OriginalString;
        foreach (var (name, value) in Settings)
            settings[name] = value;
        foreach (var (name, port) in ports)
            programs.Add(
                new(
                    name,
                    port,
                    Folder,
                    new Dictionary<string, string>(settings) { ["Data"] = GetDataFolder(name) },
                    Activity
                )
                {
                    AddedManifest = AddedService?.Manifest,
                    EntryPoint = name == AddedService?.Manifest.Service ? AddedService.Value.Main : null,
                }
            );
        await Task.WhenAll(programs.Select(program => program.StartAsync()));
        Activity.Bus.Forget();
        await SettleAsync();
    }
}
