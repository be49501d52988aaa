using System.Diagnostics;
using System.Runtime.InteropServices;
using Broadsheet.Tests.EndToEnd.Hosted;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

/// <summary>
/// Gives the site a clock that each SIGWINCH moves on by five days. <c>DOTNET_STARTUP_HOOKS</c> needs this name,
/// outside any namespace.
/// </summary>
internal sealed class StartupHook : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    private static readonly SiteClock Clock = new();
    private static readonly List<IDisposable> Registrations = [];

    public static void Initialize()
    {
        if (OperatingSystem.IsWindows())
            throw new PlatformNotSupportedException("The benchmark needs signals.");
        Registrations.Add(
            PosixSignalRegistration.Create(PosixSignal.SIGWINCH, _ => Clock.Advance(TimeSpan.FromDays(5)))
        );
        Registrations.Add(DiagnosticListener.AllListeners.Subscribe(new StartupHook()));
    }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
            value.Subscribe(this);
    }

    public void OnNext(KeyValuePair<string, object?> value) =>
        (value.Value as IHostBuilder)?.ConfigureServices(services => services.AddSingleton<TimeProvider>(Clock));

    public void OnCompleted() { }

    public void OnError(Exception error) { }
}
