using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Broadsheet.Fetching;
using Broadsheet.Site;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace Broadsheet.Tests.Unit.Fetching;

/// <summary>
/// The fetcher as in production, but with a fake resolver and a record of all connections. 127.0.0.2 is the only
/// allowed address and represents the public network.
/// </summary>
internal sealed class FetcherFixture : IDisposable
{
    public static readonly IPAddress PublicAddress = IPAddress.Parse("127.0.0.2");

    private readonly ServiceProvider services;

    public FetcherFixture(TimeProvider time, int sizeLimit = 1024 * 1024)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddLogging();
        builder.Services.AddSingleton(time);
        builder.Services.AddSingleton(new SsrfGuardedConnector { Resolve = ResolveAsync, Open = OpenAsync });
        builder.Services.AddOptions<SiteOptions>();
        var limits = new FetchOptions { SizeLimit = sizeLimit };
        limits.AllowedNetworks.Add(PublicAddress + "/32");
        builder.Services.AddSingleton(limits);
        builder.AddFetching();
        // A client that has lost its connector would use the real network.
        builder
            .Services.AddHttpClient(nameof(Fetcher))
            .ConfigurePrimaryHttpMessageHandler(
                (handler, _) => Assert.NotNull(Assert.IsType<SocketsHttpHandler>(handler).ConnectCallback)
            );
        services = builder.Services.BuildServiceProvider();
        Fetcher = services.GetRequiredService<Fetcher>();
    }

    public Fetcher Fetcher { get; }

    /// <summary>Names with the addresses for each lookup. The last ones are repeated.</summary>
    public ConcurrentDictionary<string, Queue<IPAddress[]>> DnsAnswers { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>All connections that were opened.</summary>
    public ConcurrentQueue<(IPAddress Address, int Port)> Connections { get; } = [];

    public void Dispose() => services.Dispose();

    private Task<IPAddress[]> ResolveAsync(string host, CancellationToken cancellation)
    {
        var name = host.TrimEnd('.');
        if (DnsAnswers.TryGetValue(name, out var answers))
            return Task.FromResult(answers.Count > 1 ? answers.Dequeue() : answers.Peek());
        return IPAddress.TryParse(host, out _) || name.EndsWith("localhost", StringComparison.OrdinalIgnoreCase)
            ? Dns.GetHostAddressesAsync(host, cancellation)
            : throw new SocketException((int)SocketError.HostNotFound);
    }

    private async Task<Socket> OpenAsync(IPAddress[] addresses, int port, CancellationToken cancellation)
    {
        foreach (var address in addresses)
            Connections.Enqueue((address, port));
        // Even with a broken guard, only test servers are reached. They never have a well-known port.
        if (!addresses.All(PublicAddress.Equals) || port < 10_000)
            throw new SocketException((int)SocketError.ConnectionRefused);
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(addresses, port, cancellation);
        return socket;
    }
}
