using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;

namespace Broadsheet.Hosting;

/// <summary>
/// Checks that the process can listen on its addresses. The server itself would fail only after the first key was
/// printed and the samples were imported.
/// </summary>
public static class PortCheck
{
    private const string Advice =
        "choose another address with --urls http://localhost:PORT or ASPNETCORE_URLS "
        + "(BROADSHEET_PORT for docker compose)";

    /// <exception cref="StartException">An address cannot be read or is taken.</exception>
    public static void Run(IConfiguration configuration)
    {
        foreach (var url in GetListenUrls(configuration))
            EnsureAvailable(url, Advice);
        if (configuration["Telemetry:MetricsAddress"] is { Length: > 0 } metrics)
            EnsureAvailable(metrics, "choose another address with Telemetry__MetricsAddress");
    }

    /// <summary>
    /// The addresses that the server will use: those of <c>urls</c>, else those of the port settings.
    /// </summary>
    internal static IEnumerable<string> GetListenUrls(IConfiguration configuration)
    {
        const StringSplitOptions SplitOptions = StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries;
        if (configuration["urls"] is { Length: > 0 } urls)
            return urls.Split(';', SplitOptions);
        return new[] { "http", "https" }.SelectMany(scheme =>
            (configuration[scheme + "_ports"] ?? "")
                .Split(';', SplitOptions)
                .Select(port =>
                    int.TryParse(port, NumberStyles.None, CultureInfo.InvariantCulture, out _)
                        ? $"{scheme}://*:{port}"
                        : throw new StartException(
                            $"ASPNETCORE_{scheme.ToUpperInvariant()}_PORTS: “{port}” is not a port; "
                                + "give a number like 8080."
                        )
                )
        );
    }

    /// <summary>The first of the listening addresses, as a URL that works on this machine.</summary>
    public static string GetLocalAddress(string urls)
    {
        var first = Parse(urls.Split(';')[0]);
        var host = first.Host is "+" or "*" or "0.0.0.0" or "[::]" ? "localhost" : first.Host;
        return $"{first.Scheme}://{host}:{first.Port}";
    }

    private static BindingAddress Parse(string url)
    {
        try
        {
            var address = BindingAddress.Parse(url);
            // BindingAddress takes a port that is not a number for a part of the host name.
            return
                address.Scheme.ToLowerInvariant() is "http" or "https"
                && address.PathBase.Length == 0
                && (
                    address.IsUnixPipe
                    || address.IsNamedPipe
                    || address.Host.StartsWith('[')
                    || !address.Host.Contains(':')
                )
                ? address
                : throw new FormatException();
        }
        catch (FormatException exception)
        {
            throw new StartException(
                $"“{url}” is not an address to listen on: "
                    + "write it like http://localhost:8080 in --urls or ASPNETCORE_URLS.",
                exception
            );
        }
    }

    private static void EnsureAvailable(string url, string advice)
    {
        var address = Parse(url);
        if (address.IsUnixPipe || address.IsNamedPipe || address.Port == 0)
            return;
        if (address.Port is < 0 or > IPEndPoint.MaxPort)
            throw new StartException(
                $"“{url}” is not an address to listen on: a port is a number from 1 to {IPEndPoint.MaxPort}."
            );
        try
        {
            using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(GetListenAddress(socket, address.Host), address.Port));
            socket.Listen(1);
        }
        catch (SocketException exception)
        {
            throw new StartException(
                exception.SocketErrorCode == SocketError.AddressAlreadyInUse
                        ? $"Another program listens on {url} already: stop it, or {advice}."
                    : exception.SocketErrorCode == SocketError.AccessDenied
                        ? $"This user may not listen on {url}: ports below 1024 need CAP_NET_BIND_SERVICE. "
                            + $"Put a proxy in front (docs/deployment/https.md), or {advice}."
                    : $"Nothing can listen on {url} ({exception.Message}): {advice}.",
                exception
            );
        }
    }

    // A host name that is no IP address means every address of the machine, as in Kestrel.
    private static IPAddress GetListenAddress(Socket socket, string host)
    {
        var isDual = socket.AddressFamily == AddressFamily.InterNetworkV6;
        var found =
            host.Equals("localhost", StringComparison.OrdinalIgnoreCase) ? IPAddress.Loopback
            : IPAddress.TryParse(host.Trim('[', ']'), out var address) ? address
            : isDual ? IPAddress.IPv6Any
            : IPAddress.Any;
        return isDual && found.AddressFamily == AddressFamily.InterNetwork ? found.MapToIPv6() : found;
    }
}
