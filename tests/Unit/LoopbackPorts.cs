using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Broadsheet.Tests.Unit;

/// <summary>
/// Reserves loopback ports until the tests end, for servers whose address must be known before they start or while they
/// are down. A socket stays bound to each port without listening, so the system gives the port to nobody else. Linux
/// still lets a server listen there, because both sockets have SO_REUSEADDR.
/// </summary>
internal static class LoopbackPorts
{
    private static readonly ConcurrentBag<Socket> Reservations = [];

    /// <summary>Reserves <paramref name="count"/> ports in a row, and returns the first.</summary>
    public static int Reserve(int count = 1)
    {
        for (var attempt = 1; ; attempt++)
            try
            {
                // In the system's own range, closed connections can occupy every second port for a minute.
                var first = Bind(count == 1 ? 0 : Random.Shared.Next(10_000, 32_000));
                for (var offset = 1; offset < count; offset++)
                    Bind(first + offset);
                return first;
            }
            catch (SocketException) when (attempt < 100)
            {
                // A neighbour is taken.
            }
    }

    private static int Bind(int port)
    {
        // For a socket that names TCP, .NET sets SO_REUSEADDR before it binds, and the bind would then share a port that
        // another test program has reserved.
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Unspecified);
        Reservations.Add(socket);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        return ((IPEndPoint)socket.LocalEndPoint!).Port;
    }
}
