using System.Diagnostics;
using System.Reflection;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Tests.EndToEnd.Shapes;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Broadsheet.Tests.EndToEnd.Hosted;

/// <summary>
/// A program of the product, run from its own <c>Main</c> on a thread of the test process. It differs from a process
/// in its clock, in cheaper password hashes, and in leaving signals and memory to the test process.
/// </summary>
/// <param name="name">The end of its assembly's name, such as <c>AllInOne</c>.</param>
/// <param name="port">The port on which it listens.</param>
/// <param name="folder">Holds its log.</param>
/// <param name="settings">Settings by their names in the environment, such as <c>Site__Name</c>.</param>
/// <param name="activity">Watches the site to which it belongs.</param>
/// <param name="arguments">Further arguments.</param>
internal sealed class HostedProgram(
    string name,
    int port,
    string folder,
    IReadOnlyDictionary<string, string> settings,
    SiteActivity activity,
    params string[] arguments
) : TestServer(name.ToLowerInvariant(), folder), IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    // The hosting library announces each host that is built in the process. This tells whose it is.
    private static readonly AsyncLocal<HostedProgram?> Starting = new();

    private Task main = Task.CompletedTask;
    private IHost? host;

    // The product blocks threads on SQLite and Lucene. With many sites, the pool would add threads too slowly.
    static HostedProgram() => ThreadPool.SetMinThreads(32, 32);

    /// <summary>Runs instead of the assembly's <c>Main</c>, for a program with a module of a test.</summary>
    public Func<string[], int>? EntryPoint { get; init; }

    /// <summary>Stands for the <c>module.json</c> of a test's module.</summary>
    public ModuleManifest? AddedManifest { get; init; }

    /// <summary>Changes the services of the program.</summary>
    public Action<IServiceCollection>? ConfigureServices { get; init; }

    /// <summary>The services of the running program.</summary>
    public IServiceProvider Services => host!.Services;

    /// <inheritdoc />
    public override bool IsRunning => !main.IsCompleted;

    /// <inheritdoc />
    public override async Task StartAsync()
    {
        string[] all =
        [
            .. arguments,
            $"--urls=http://127.0.0.1:{port}",
            $"--contentRoot={Folder}",
            .. settings.Select(setting => $"--{setting.Key.Replace("__", ":")}={setting.Value}"),
        ];
        // Without the test's context, in which the program would live on after the test.
        using (ExecutionContext.SuppressFlow())
            main = Task.Factory.StartNew(
                () => Run(all),
                CancellationToken.None,
                TaskCreationOptions.LongRunning,
                TaskScheduler.Default
            );
        await WaitUntilReadyAsync();
        activity.Add(Name, host!.Services);
    }

    /// <inheritdoc />
    public override async Task StopAsync()
    {
        if (!IsRunning)
            return;
        host?.Services.GetRequiredService<IHostApplicationLifetime>().StopApplication();
        await main.WaitAsync(StopLimit);
        activity.Remove(Name);
        host = null;
    }

    /// <inheritdoc />
    public override async ValueTask DisposeAsync() => await StopAsync();

    void IObserver<DiagnosticListener>.OnNext(DiagnosticListener listener)
    {
        if (Starting.Value == this && listener.Name == "Microsoft.Extensions.Hosting")
            listener.Subscribe(this);
    }

    void IObserver<KeyValuePair<string, object?>>.OnNext(KeyValuePair<string, object?> announcement)
    {
        if (Starting.Value != this)
            return;
        if (announcement.Value is IHostBuilder builder)
            builder.ConfigureServices(Configure);
        else if (announcement.Value is IHost built)
            (host, Starting.Value) = (built, null);
    }

    /// <inheritdoc />
    public void OnCompleted() { }

    /// <inheritdoc />
    public void OnError(Exception error) { }

    /// <inheritdoc />
    protected override Task<bool> IsReadyAsync() => IsProgramReadyAsync(port);

    private void Run(string[] all)
    {
        ConsoleRouter.RouteTo(OpenLog());
        Starting.Value = this;
        using var subscription = DiagnosticListener.AllListeners.Subscribe(this);
        _ = EntryPoint?.Invoke(all) ?? Assembly.Load("Broadsheet." + name).EntryPoint!.Invoke(null, [all]);
    }

    private void Configure(IServiceCollection services)
    {
        activity.Configure(Name, services);
        if (AddedManifest is not null)
            services.AddSingleton(AddedManifest);
        ConfigureServices?.Invoke(services);
        services.AddSingleton<IHostLifetime, TestLifetime>();
        // Hundreds of people join the tests' newsrooms. Real processes keep the product's cost of a password.
        services.PostConfigure<PasswordHasherOptions>(hasher => hasher.IterationCount = 1_000);
        // It would collect the garbage of all sites, with all of them stopped meanwhile.
        foreach (var trimmer in services.Where(IsMemoryTrimmer).ToList())
            services.Remove(trimmer);

        static bool IsMemoryTrimmer(ServiceDescriptor service) =>
            service.ServiceType == typeof(IHostedService)
            && service.ImplementationFactory?.Method.ReturnType == typeof(MemoryTrimmer);
    }

    // The default lifetime would take over Ctrl+C and SIGTERM of the test process.
    private sealed class TestLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
