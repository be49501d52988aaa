using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using Broadsheet.Hosting;
using Broadsheet.Hosting.Modules;
using Broadsheet.Ingestion;
using Broadsheet.Site;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Tests.Unit.Ingestion;

/// <summary>The whole service on its own port, with SQLite files in a temporary folder.</summary>
internal sealed class IngestionFixture : IAsyncDisposable
{
    /// <summary>Its key, unless the settings say otherwise.</summary>
    public const string ApiKey = "the-right-key-0123456789";

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromMinutes(1);

    private readonly string folder = Directory.CreateTempSubdirectory("broadsheet").FullName;
    private WebApplication app = null!;

    static IngestionFixture()
    {
        // The framework reads it once: where it would put bodies that do not fit in memory.
        Environment.SetEnvironmentVariable(
            "ASPNETCORE_TEMP",
            Directory.CreateTempSubdirectory("broadsheet-bodies").FullName
        );
        using var probe = new FileBufferingReadStream(new MemoryStream(new byte[100]), memoryThreshold: 1);
        probe.CopyTo(Stream.Null);
        TemporaryFolder = Path.GetDirectoryName(probe.TempFileName)!;
    }

    /// <summary>Folder in which the framework puts bodies that do not fit in memory.</summary>
    public static string TemporaryFolder { get; }

    /// <summary>Its address.</summary>
    public Uri Address { get; private set; } = null!;

    public IServiceProvider Services => app.Services;

    public LogRecorder Log { get; } = new();

    /// <summary>All that is mapped.</summary>
    public IEnumerable<RouteEndpoint> Endpoints =>
        ((IEndpointRouteBuilder)app).DataSources.SelectMany(source => source.Endpoints).OfType<RouteEndpoint>();

    /// <summary>Starts a service. <paramref name="settings"/> override the common ones.</summary>
    public static async Task<IngestionFixture> StartAsync(params (string Name, string? Value)[] settings)
    {
        var service = new IngestionFixture();
        var builder = WebApplication
            .CreateBuilder(new WebApplicationOptions { EnvironmentName = "Production" })
            .AddDefaults("test")
            .AddSite();
        builder.Logging.ClearProviders().AddProvider(service.Log);
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        (string, string?)[] all =
        [
            ("Data", service.folder),
            ("Ingestion:ApiKey", ApiKey),
            ("Ingestion:DropFolder", ""),
            ("Services:storage", "http://127.0.0.1:1"),
            .. settings,
        ];
        foreach (var (name, value) in all)
            builder.Configuration[name] = value;
        builder.AddModules(IngestionService.Modules);
        service.app = builder.Build().UseDefaults();
        service.app.UseAuthorization();
        service.app.MapModules();
        await service.app.StartAsync();
        service.Address = new Uri(service.app.Urls.Single());
        return service;
    }

    /// <summary>The path of a file in its data folder.</summary>
    public string GetDataFilePath(string name) => Path.Combine(folder, name);

    /// <summary>A client with a key, or without one if it is null.</summary>
    public HttpClient CreateClient(string? key = ApiKey)
    {
        var handler = new SocketsHttpHandler
        {
            UseCookies = false,
            AllowAutoRedirect = false,
            Expect100ContinueTimeout = RequestTimeout,
        };
        var client = new HttpClient(handler) { BaseAddress = Address, Timeout = RequestTimeout };
        client.DefaultRequestHeaders.Authorization = key is null ? null : new AuthenticationHeaderValue("Bearer", key);
        return client;
    }

    /// <summary>A connection on which a test writes each byte itself.</summary>
    public async Task<IngestionConnection> ConnectAsync()
    {
        var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, Address.Port);
        return new IngestionConnection(client, RequestTimeout);
    }

    public async ValueTask DisposeAsync()
    {
        using var now = new CancellationTokenSource(TimeSpan.Zero);
        await app.StopAsync(now.Token);
        await app.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }
}
