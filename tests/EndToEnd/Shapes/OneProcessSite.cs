using Broadsheet.Tests.EndToEnd.Hosted;
using Broadsheet.Tests.Unit;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>All-in-one, hosted in the test process, with SQLite files in a new folder.</summary>
public class OneProcessSite : TestSite
{
    private readonly int port = LoopbackPorts.Reserve();

    /// <inheritdoc />
    public override string Shape => "one process";

    /// <inheritdoc />
    public override Uri Address => new($"http://127.0.0.1:{port}");

    /// <summary>Holds logs, and the data folder <c>data</c>.</summary>
    public string Folder { get; } = TestEnvironment.CreateFolder("one-process");

    /// <summary>The data folder.</summary>
    public string Data => Path.Combine(Folder, "data");

    /// <summary>The program.</summary>
    public TestServer Server { get; private set; } = null!;

    /// <summary>Whether it is started with the sample articles and the sample publication.</summary>
    public bool HasSamples { get; init; }

    /// <summary>Settings of a test.</summary>
    public Dictionary<string, string> Settings { get; } = [];

    /// <inheritdoc />
    protected override SiteActivity? Activity { get; } = new();

    /// <summary>Starts the program with the current <see cref="Settings"/>. One that runs is stopped first.</summary>
    public async Task RestartAsync()
    {
        if (Server is { IsRunning: true })
            await Server.StopAsync();
        var settings = CreateSettings(Folder);
        settings["Data"] = Data;
        foreach (var (name, value) in Settings)
            settings[name] = value;
        Server = CreateServer(settings, HasSamples ? [] : ["--no-samples"]);
        await Server.StartAsync();
        if (IsHosted)
            await SettleAsync();
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        if (Server is not null)
            await Server.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    /// <inheritdoc />
    protected override Task StartAsync() => RestartAsync();

    /// <summary>Creates the program without starting it.</summary>
    protected virtual TestServer CreateServer(Dictionary<string, string> settings, string[] arguments) =>
        new HostedProgram("AllInOne", port, Folder, settings, Activity!, arguments);
}
