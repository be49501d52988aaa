using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace Broadsheet.AllInOne;

/// <summary>
/// A loopback port whose number is needed before the server starts. Its socket stays bound until the server takes it
/// over, because the system could give a released port to any outgoing connection.
/// </summary>
internal sealed class BoundPort : IDisposable
{
    private readonly Socket socket = SocketTransportOptions.CreateDefaultBoundListenSocket(
        new IPEndPoint(IPAddress.Loopback, 0)
    );

    public int Number => ((IPEndPoint)socket.LocalEndPoint!).Port;

    /// <summary>Makes the server listen on this socket when its URLs name the port.</summary>
    public void HandToServer(IServiceCollection services) =>
        services.PostConfigure<SocketTransportOptions>(options =>
        {
            var (own, bind) = (socket.LocalEndPoint, options.CreateBoundListenSocket);
            options.CreateBoundListenSocket = endpoint =>
            {
                // The public port opens first. Its first requests must wait for this one instead of being refused.
                socket.Listen(options.Backlog);
                return endpoint.Equals(own) ? socket : bind(endpoint);
            };
        });

    public void Dispose() => socket.Dispose();
}
