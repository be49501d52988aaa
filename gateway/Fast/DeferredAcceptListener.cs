using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using Broadsheet.Gateway.Limits;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Options;

namespace Broadsheet.Gateway.Fast;

/// <summary>
/// Listens on a port and passes a connection to Kestrel once the head of its first request has arrived
/// (<see cref="PendingConnection"/>). Kestrel's own objects for a connection take ten times as much memory, so they are
/// created only then. Kestrel reads and writes the connection as usual.
/// </summary>
internal sealed partial class DeferredAcceptListener : IConnectionListener
{
    // Pause after the system refuses a connection, for example because the process has too many open files.
    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    // The first byte that a TLS client sends (RFC 8446 section 5.1).
    private const byte TlsHandshake = 22;

    private readonly Socket socket;
    private readonly SocketConnectionContextFactory connectionFactory;
    private readonly SocketConnectionContextFactory tlsConnectionFactory;
    private readonly SocketTransportOptions options;
    private readonly KestrelServerLimits limits;
    private readonly ClientConnections clients;
    private readonly TimeProvider time;
    private readonly ILogger logger;
    private readonly Channel<ConnectionContext> readyConnections = Channel.CreateUnbounded<ConnectionContext>(
        new() { SingleReader = true }
    );
    private readonly CancellationTokenSource stopping = new();
    private long pendingCount;

    private DeferredAcceptListener(
        Socket socket,
        SocketTransportOptions options,
        KestrelServerLimits limits,
        ClientConnections clients,
        TimeProvider time,
        ILogger logger
    )
    {
        (this.socket, this.options, this.limits, this.clients, this.time, this.logger) = (
            socket,
            options,
            limits,
            clients,
            time,
            logger
        );
        connectionFactory = new SocketConnectionContextFactory(
            new()
            {
                IOQueueCount = options.IOQueueCount,
                MaxReadBufferSize = options.MaxReadBufferSize,
                MaxWriteBufferSize = options.MaxWriteBufferSize,
                UnsafePreferInlineScheduling = options.UnsafePreferInlineScheduling,
                WaitForDataBeforeAllocatingBuffer = options.WaitForDataBeforeAllocatingBuffer,
            },
            logger
        );
        // The fast path never answers over TLS, and its write buffer of one byte would make each record wait.
        tlsConnectionFactory = new SocketConnectionContextFactory(
            new()
            {
                MaxReadBufferSize = options.MaxReadBufferSize,
                UnsafePreferInlineScheduling = options.UnsafePreferInlineScheduling,
            },
            logger
        );
        EndPoint = socket.LocalEndPoint!;
        _ = ListenUntilStoppedAsync();
    }

    /// <inheritdoc />
    public EndPoint EndPoint { get; }

    /// <inheritdoc />
    public async ValueTask<ConnectionContext?> AcceptAsync(CancellationToken cancellationToken = default) =>
        await readyConnections.Reader.WaitToReadAsync(cancellationToken)
        && readyConnections.Reader.TryRead(out var connection)
            ? connection
            : null;

    /// <inheritdoc />
    public async ValueTask UnbindAsync(CancellationToken cancellationToken = default)
    {
        await stopping.CancelAsync();
        socket.Dispose();
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await UnbindAsync();
        connectionFactory.Dispose();
        tlsConnectionFactory.Dispose();
    }

    /// <summary>
    /// The time limit for the head of a request: Kestrel's limit or up to a third less. The spread avoids closing
    /// thousands of simultaneous connections in one moment.
    /// </summary>
    internal static TimeSpan GetHeadTimeout(KestrelServerLimits limits) =>
        limits.RequestHeadersTimeout * (1 - Random.Shared.NextDouble() / 3);

    // If accepting fails, the next AcceptAsync throws.
    private async Task ListenUntilStoppedAsync()
    {
        try
        {
            await AcceptConnectionsAsync();
            readyConnections.Writer.TryComplete();
        }
        catch (Exception exception)
        {
            readyConnections.Writer.TryComplete(exception);
        }
    }

    private async Task AcceptConnectionsAsync()
    {
        var isRefused = false;
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                StartPending(await socket.AcceptAsync(stopping.Token));
                isRefused = false;
            }
            catch (Exception exception) when (exception is OperationCanceledException or ObjectDisposedException)
            {
                break;
            }
            catch (SocketException) when (stopping.IsCancellationRequested)
            {
                // Closing the socket has aborted an accept that was just beginning. The system has refused nothing.
                break;
            }
            catch (SocketException exception)
            {
                if (!isRefused)
                    LogRefused(exception.Message);
                isRefused = true;
                await Task.Delay(RetryDelay, time);
            }
        }
    }

    // Pending connections have the same limits as Kestrel's, in total and per client.
    private void StartPending(Socket acceptedSocket)
    {
        var clientEndPoint = acceptedSocket.RemoteEndPoint;
        if (!clients.TryAcquire(clientEndPoint))
        {
            // Closes with a reset, after which the system keeps no state of the connection.
            acceptedSocket.Close(0);
            return;
        }
        if (Interlocked.Increment(ref pendingCount) <= (limits.MaxConcurrentConnections ?? long.MaxValue))
            PendingConnection.WaitForHead(
                acceptedSocket,
                GetHeadTimeout(limits),
                time,
                (pendingSocket, received) => FinishPending(pendingSocket, received, clientEndPoint),
                stopping.Token
            );
        else
            FinishPending(acceptedSocket, null, clientEndPoint);
    }

    // From here on FastConnection counts the connection.
    private void FinishPending(Socket acceptedSocket, byte[]? received, EndPoint? clientEndPoint)
    {
        Interlocked.Decrement(ref pendingCount);
        clients.Release(clientEndPoint);
        if (received is null || !TryHandOver(acceptedSocket, received))
            CloseSocket(acceptedSocket);
    }

    // Shuts down before disposing. Disposing alone can reset the connection while another thread still uses the socket,
    // and lose the last bytes sent.
    private static void CloseSocket(Socket acceptedSocket)
    {
        try
        {
            acceptedSocket.Shutdown(SocketShutdown.Send);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The client has disconnected.
        }
        acceptedSocket.Dispose();
    }

    private bool TryHandOver(Socket acceptedSocket, byte[] received)
    {
        try
        {
            acceptedSocket.NoDelay = options.NoDelay;
            var isTls = received[0] == TlsHandshake;
            var connection = (isTls ? tlsConnectionFactory : connectionFactory).Create(acceptedSocket);
            if (isTls)
                connection.Features.Set<IMemoryPoolFeature>(TlsBlockPool.Instance);
            connection.Transport = new PrefixedPipeReader(received, connection.Transport);
            return readyConnections.Writer.TryWrite(connection);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The client has disconnected, or the gateway is stopping.
            return false;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Accepting connections failed ({Reason}). Retrying until it succeeds"
    )]
    private partial void LogRefused(string reason);

    /// <summary>Creates a listener for each address that the server binds.</summary>
    internal sealed class Factory(
        IOptions<SocketTransportOptions> options,
        IOptions<KestrelServerOptions> kestrel,
        ClientConnections clients,
        TimeProvider time,
        ILogger<DeferredAcceptListener> logger
    ) : IConnectionListenerFactory, IConnectionListenerFactorySelector
    {
        /// <inheritdoc />
        public bool CanBind(EndPoint endpoint) => endpoint is IPEndPoint;

        /// <inheritdoc />
        public ValueTask<IConnectionListener> BindAsync(
            EndPoint endpoint,
            CancellationToken cancellationToken = default
        )
        {
            try
            {
                var socket = options.Value.CreateBoundListenSocket(endpoint);
                socket.Listen(options.Value.Backlog);
                return ValueTask.FromResult<IConnectionListener>(
                    new DeferredAcceptListener(socket, options.Value, kestrel.Value.Limits, clients, time, logger)
                );
            }
            catch (SocketException exception) when (exception.SocketErrorCode == SocketError.AddressAlreadyInUse)
            {
                throw new AddressInUseException(exception.Message, exception);
            }
        }
    }
}
