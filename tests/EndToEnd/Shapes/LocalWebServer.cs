using System.Net;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// A web server for tests, on a free loopback port. For a site in containers, <c>BROADSHEET_TEST_LISTEN</c> names
/// another IP address of this machine.
/// </summary>
public sealed class LocalWebServer : IAsyncDisposable
{
    private static readonly IPAddress ListenAddress = Environment.GetEnvironmentVariable("BROADSHEET_TEST_LISTEN")
        is { Length: > 0 } given
        ? IPAddress.Parse(given)
        : IPAddress.Loopback;

    private readonly WebApplication app;

    private LocalWebServer(WebApplication app) => this.app = app;

    /// <summary>Its port.</summary>
    public int Port { get; private set; }

    /// <summary>
    /// Starts a server that answers with <paramref name="answer"/>. With a certificate it uses HTTPS.
    /// </summary>
    public static async Task<LocalWebServer> StartAsync(
        RequestDelegate answer,
        X509Certificate2? certificate = null,
        int port = 0
    )
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(ListenAddress, port, listener =>
            {
                if (certificate is not null)
                    listener.UseHttps(certificate);
            }));
        var app = builder.Build();
        app.Run(answer);
        await app.StartAsync();
        var address = app
            .Services.GetRequiredService<IServer>()
            .Features.Get<IServerAddressesFeature>()!
            .Addresses.Single();
        return new LocalWebServer(app) { Port = new Uri(address).Port };
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        using var now = new CancellationTokenSource(TimeSpan.Zero);
        await app.StopAsync(now.Token);
        await app.DisposeAsync();
    }
}
