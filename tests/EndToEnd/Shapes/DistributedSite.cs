using System.Globalization;
using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.Unit;
using Xunit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Four services and a gateway in five processes, on RabbitMQ and MongoDB. Newsroom runs only if
/// <see cref="NewsroomProcesses"/> asks for it.
/// </summary>
public class DistributedSite : TestSite, IScalableSite
{
    private const int ClusterSize = 3;
    private readonly int port = LoopbackPorts.Reserve();
    private readonly Dictionary<string, Uri> metricsAddresses = [];
    private readonly Dictionary<string, ServerProcess> servers = [];
    private readonly List<ServerProcess> instances = [];
    private readonly List<HostedProgram> hosted = [];
    private readonly Dictionary<ServerProcess, int> instancePorts = [];
    private readonly Dictionary<string, int> ports = [];
    private readonly Dictionary<string, LoadBalancer> balancers = [];
    private readonly Dictionary<string, string> settings = [];

    /// <summary>The services that every site has.</summary>
    public static IReadOnlyList<string> RequiredServices { get; } = ["ingestion", "storage", "search", "rendering"];

    /// <inheritdoc />
    public override string Shape => "distributed";

    /// <inheritdoc />
    public override Uri Address => new($"http://127.0.0.1:{port}");

    /// <summary>Holds logs and every server's data.</summary>
    public string Folder { get; } = TestEnvironment.CreateFolder("distributed");

    /// <summary>
    /// Whether each service and the gateway have a load balancer, so that tests can replace and add processes.
    /// </summary>
    public bool IsBalanced { get; init; }

    /// <summary>Whether RabbitMQ and MongoDB have three nodes each: <c>rabbitmq1</c> … <c>mongodb3</c>.</summary>
    public bool IsClustered { get; init; }

    /// <summary>Whether MongoDB has two shards, as <see cref="MongoServers.StartShardsAsync"/> starts them.</summary>
    public bool IsSharded { get; init; }

    /// <summary>
    /// Number of Newsroom processes. Several stand behind a load balancer, which alternates by connection.
    /// </summary>
    public int NewsroomProcesses { get; init; }

    /// <summary>Number of Audience processes. Several stand behind a load balancer.</summary>
    public int AudienceProcesses { get; init; }

    /// <summary>Number of Transcoder processes. They need ffmpeg.</summary>
    public int TranscoderProcesses { get; init; }

    /// <summary>
    /// Services that the test neither stops nor examines. They run in the test process, where they start much faster.
    /// </summary>
    public IReadOnlyList<string> HostedServices { get; init; } = [];

    /// <summary>
    /// Newsroom's processes. <c>KillAsync</c> and <c>StartAsync</c> end one and start it again on its port.
    /// </summary>
    public IReadOnlyList<ServerProcess> Newsrooms => [.. instances.Where(server => server.Name == "newsroom")];

    /// <summary>The folder with the programs of an earlier release. Processes start from it while it is set.</summary>
    public string? Release { get; set; }

    /// <summary>Settings of a test, for all processes.</summary>
    public Dictionary<string, string> Settings { get; } = [];

    /// <summary>Addresses at which Prometheus reads the metrics, by service.</summary>
    public IReadOnlyDictionary<string, Uri> MetricsAddresses => metricsAddresses;

    /// <summary>All processes of the services and the gateway, in the order of their first start.</summary>
    public IReadOnlyList<ServerProcess> Instances => instances;

    /// <summary>One of <c>rabbitmq mongodb ingestion storage search rendering newsroom gateway</c>.</summary>
    public ServerProcess this[string name] => servers[name];

    /// <summary>The token that its services send each other.</summary>
    public const string ServiceToken = "service-token-of-the-end-to-end-suite-0123456789";

    /// <summary>Connection string of its RabbitMQ.</summary>
    public string BrokerConnection { get; private set; } = "";

    /// <summary>The AMQP port of its RabbitMQ.</summary>
    public int BrokerPort => new Uri(BrokerConnection).Port;

    /// <summary>Connection string of its MongoDB.</summary>
    public string MongoConnection { get; private set; } = "";

    /// <summary>Whether it starts its own broker and database, instead of using the <see cref="SharedServers"/>.</summary>
    protected virtual bool HasOwnServers => IsClustered || IsSharded || !SharedServers.AreRunning;

    /// <summary>Address of a service for the other services.</summary>
    public Uri GetInternalAddress(string service) => new($"http://127.0.0.1:{ports[service]}");

    /// <summary>The data folder of a server.</summary>
    public string GetDataFolder(string name) =>
        Path.Combine(Folder, name is "rabbitmq" or "mongodb" ? name : name + "-data");

    /// <inheritdoc />
    protected override async Task StartAsync()
    {
        // As a fixture it stays idle, and SkipUnavailableAttribute skips its tests.
        if (!ServerProcess.HasBackingServers && TestContext.Current.Test is null)
            return;
        ServerProcess.RequireBackingServers();
        if (HasOwnServers)
            await Task.WhenAll(StartBrokersAsync(LoopbackPorts.Reserve(4)), StartDatabasesAsync());
        else
            (BrokerConnection, MongoConnection) = (
                SharedServers.TakeBrokerConnection(),
                SharedServers.CreateMongoConnection()
            );

        List<string> services = NewsroomProcesses > 0 ? [.. RequiredServices, "newsroom"] : [.. RequiredServices];
        if (AudienceProcesses > 0)
            services.Add("audience");
        if (TranscoderProcesses > 0)
            services.Add("transcoder");
        foreach (var service in services)
            ports[service] = LoopbackPorts.Reserve();
        ports["gateway"] = port;
        foreach (var (name, value) in CreateSettings(Folder))
            settings[name] = value;
        settings["ConnectionStrings__RabbitMQ"] = BrokerConnection;
        settings["ConnectionStrings__MongoDB"] = MongoConnection;
        settings["Gateway__ReadCountInterval"] = "00:00:01";
        settings["Services__Token"] = ServiceToken;
        foreach (var service in services)
            settings[$"Services__{service}"] = $"http://127.0.0.1:{ports[service]}";
        if (IsBalanced)
            settings["Shutdown__Drain"] = "00:00:03";
        foreach (var (name, value) in Settings)
            settings[name] = value;

        string[] programs = [.. services, "gateway"];
        string[] further =
        [
            .. Enumerable.Repeat("newsroom", Math.Max(0, NewsroomProcesses - 1)),
            .. Enumerable.Repeat("audience", Math.Max(0, AudienceProcesses - 1)),
            .. Enumerable.Repeat("transcoder", Math.Max(0, TranscoderProcesses - 1)),
        ];
        foreach (var program in programs)
        {
            metricsAddresses[program] = new Uri($"http://127.0.0.1:{LoopbackPorts.Reserve()}");
            if (IsBalanced || further.Contains(program))
                balancers[program] = new LoadBalancer(ports[program]);
        }
        hosted.AddRange(HostedServices.Select(CreateHostedService));
        var processes = programs.Except(HostedServices).Concat(further);
        await Task.WhenAll([.. processes.Select(StartInstanceAsync), .. hosted.Select(one => one.StartAsync())]);
    }

    private static string GetProjectName(string program) => char.ToUpperInvariant(program[0]) + program[1..];

    private HostedProgram CreateHostedService(string service)
    {
        var own = new Dictionary<string, string>(settings) { ["Data"] = GetDataFolder(service) };
        // A hosted service gets its settings as options, and this is only a variable of a process.
        own.Remove("HOME");
        return new(GetProjectName(service), ports[service], Folder, own, new SiteActivity());
    }

    /// <inheritdoc />
    protected override Task WaitUntilUsableAsync() =>
        instances.Count == 0 ? Task.CompletedTask : this.WaitUntilServingAsync();

    /// <summary>Lets the load balancers notice at once which processes have started and stopped.</summary>
    public Task RefreshBalancersAsync() => Task.WhenAll(balancers.Values.Select(balancer => balancer.RefreshAsync()));

    /// <summary>
    /// Starts another gateway at an address of its own. With <paramref name="newsroom"/>, it uses that process alone.
    /// </summary>
    public Task<Uri> StartGatewayAsync(ServerProcess? newsroom = null) =>
        newsroom is null
            ? StartGatewayWithAsync()
            : StartGatewayWithAsync(("Services__newsroom", $"http://127.0.0.1:{instancePorts[newsroom]}"));

    /// <summary>Starts another gateway at an address of its own, with settings of its own.</summary>
    public async Task<Uri> StartGatewayWithAsync(params (string Setting, string Value)[] different)
    {
        var gatewayPort = LoopbackPorts.Reserve();
        var folder = Directory.CreateDirectory(Path.Combine(Folder, $"gateway-{gatewayPort}")).FullName;
        var environment = new Dictionary<string, string>(settings) { ["Data"] = Path.Combine(folder, "data") };
        foreach (var (setting, value) in different)
            environment[setting] = value;
        var server = ServerProcess.CreateProgram("gateway", gatewayPort, folder, environment);
        lock (servers)
            instances.Add(server);
        await server.StartAsync();
        return new Uri($"http://127.0.0.1:{gatewayPort}");
    }

    private async Task StartBrokersAsync(int port)
    {
        BrokerConnection = $"amqp://guest:guest@127.0.0.1:{port}";
        if (!IsClustered)
        {
            Add(ServerProcess.CreateBackingServer("rabbitmq", port, Folder));
            await this["rabbitmq"].StartAsync();
            return;
        }
        var epmd = LoopbackPorts.Reserve();
        Add(ServerProcess.CreateBackingServer("epmd", epmd, Folder));
        await this["epmd"].StartAsync();
        var balancer = balancers["rabbitmq"] = new LoadBalancer(port, hasHealth: false);
        await Task.WhenAll(
            Enumerable
                .Range(1, ClusterSize)
                .Select(async number =>
                {
                    var node = LoopbackPorts.Reserve(4);
                    var server = ServerProcess.CreateBackingServer(
                        "rabbitmq",
                        node,
                        Folder,
                        number,
                        number.ToString(CultureInfo.InvariantCulture),
                        epmd.ToString(CultureInfo.InvariantCulture)
                    );
                    Add(server);
                    await server.StartAsync();
                    balancer.AddInstance(node);
                })
        );
    }

    private async Task StartDatabasesAsync() =>
        MongoConnection = await (
            IsSharded ? MongoServers.StartShardsAsync(Folder, Add)
            : IsClustered ? MongoServers.StartReplicaSetAsync(Folder, ClusterSize, Add)
            : MongoServers.StartSingleAsync(Folder, Add)
        );

    /// <summary>
    /// Starts another process of a service or the gateway and waits until it is ready. Then <c>this[name]</c> is the
    /// new one.
    /// </summary>
    public async Task<ServerProcess> StartInstanceAsync(string program)
    {
        var server = AddInstance(program, out var instancePort);
        await server.StartAsync();
        balancers.GetValueOrDefault(program)?.AddInstance(instancePort);
        return server;
    }

    /// <inheritdoc />
    public async Task ScaleAsync(string program, int count)
    {
        var running = GetRunning(program);
        await Task.WhenAll(
            Enumerable.Range(running.Count, Math.Max(0, count - running.Count)).Select(_ => StartInstanceAsync(program))
        );
        await Task.WhenAll(running.Take(running.Count - count).Select(server => server.StopAsync()));
    }

    /// <inheritdoc />
    public async Task ReplaceAsync(string program)
    {
        foreach (var old in GetRunning(program))
        {
            await StartInstanceAsync(program);
            await old.StopAsync();
        }
    }

    /// <summary>The URL of one process, past its load balancer.</summary>
    public Uri GetAddress(ServerProcess instance)
    {
        lock (instances)
            return new($"http://127.0.0.1:{instancePorts[instance]}");
    }

    /// <summary>The running processes of a program, the oldest first.</summary>
    public List<ServerProcess> GetRunning(string program)
    {
        lock (instances)
            return [.. instances.Where(server => server.Name == program && server.IsRunning)];
    }

    /// <summary>
    /// Adds a process with a setting of its own, which the caller starts. Then <c>this[name]</c> is the new one.
    /// </summary>
    public ServerProcess AddInstance(string program, string setting, string value) =>
        AddInstance(program, out _, (setting, value));

    /// <summary>The same with several settings.</summary>
    public ServerProcess AddInstance(string program, params (string Setting, string Value)[] different) =>
        AddInstance(program, out _, different);

    private ServerProcess AddInstance(
        string program,
        out int instancePort,
        params (string Setting, string Value)[] different
    )
    {
        var hasBalancer = balancers.ContainsKey(program);
        instancePort = hasBalancer ? LoopbackPorts.Reserve() : ports[program];
        // Several processes of a service have a folder each for their logs. Search and Ingestion share their data
        // folder, as they share a volume in docker-compose.yml.
        var folder = hasBalancer
            ? Directory.CreateDirectory(Path.Combine(Folder, $"{program}-{instancePort}")).FullName
            : Folder;
        var environment = new Dictionary<string, string>(settings)
        {
            ["Data"] =
                hasBalancer && program is not ("search" or "ingestion")
                    ? Path.Combine(folder, "data")
                    : GetDataFolder(program),
            ["DataShared"] = program == "search" && IsBalanced ? "true" : "false",
            ["Telemetry__MetricsAddress"] = hasBalancer ? "" : MetricsAddresses[program].OriginalString,
        };
        foreach (var (setting, value) in different)
            environment[setting] = value;

        var name = GetProjectName(program);
        var server = ServerProcess.CreateProgram(
            Release is not null ? Path.Combine(Release, $"Broadsheet.{name}.dll")
                : program == "gateway" ? program
                : "services/" + name,
            instancePort,
            folder,
            environment
        );
        Add(server);
        lock (instances)
        {
            instances.Add(server);
            instancePorts[server] = instancePort;
        }
        return server;
    }

    private void Add(ServerProcess server)
    {
        lock (servers)
            servers[server.Name] = server;
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await Task.WhenAll(hosted.Select(service => service.StopAsync()));
        foreach (var server in instances.Concat(servers.Values.Reverse()))
            await server.DisposeAsync();
        foreach (var balancer in balancers.Values)
            await balancer.DisposeAsync();
        if (!HasOwnServers && MongoConnection.Length > 0)
            await SharedServers.DropDatabasesAsync(MongoConnection);
        GC.SuppressFinalize(this);
    }
}
