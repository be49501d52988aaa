using System.Net.Sockets;

namespace Broadsheet.Gateway.Fast;

/// <summary>
/// A new connection whose first request head has not arrived yet. It holds only a socket, this object and the bytes
/// received. So thousands of connections that send a byte now and then cost little memory, and little time to close.
/// </summary>
/// <remarks>Anything but plain HTTP/1.1, such as a TLS handshake, goes to Kestrel with its first byte.</remarks>
internal sealed class PendingConnection : SocketAsyncEventArgs
{
    // Kestrel reads longer heads itself, within its limits.
    private const int MaxHeadBytes = 4_096;

    private static readonly byte[] TimeoutResponse =
        "HTTP/1.1 408 Request Timeout\r\nContent-Length: 0\r\nConnection: close\r\n\r\n"u8.ToArray();

    [ThreadStatic]
    private static byte[]? receiveBuffer;

    private readonly Socket socket;
    private readonly Action<Socket, byte[]?> onEnded;
    private readonly ITimer timer;
    private readonly CancellationTokenRegistration stopping;
    private byte[] received = [];
    private volatile State state;

    private enum State
    {
        Waiting,
        HandedOver,
        TimedOut,
        Stopped,
    }

    private PendingConnection(
        Socket socket,
        TimeSpan timeout,
        TimeProvider time,
        Action<Socket, byte[]?> onEnded,
        CancellationToken stopping
    )
        : base(unsafeSuppressExecutionContextFlow: true)
    {
        (this.socket, this.onEnded) = (socket, onEnded);
        timer = time.CreateTimer(
            static state => ((PendingConnection)state!).CancelWait(State.TimedOut),
            this,
            timeout,
            Timeout.InfiniteTimeSpan
        );
        this.stopping = stopping.UnsafeRegister(
            static state => ((PendingConnection)state!).CancelWait(State.Stopped),
            this
        );
    }

    /// <summary>Waits for the head without holding a thread.</summary>
    /// <param name="socket">A connected socket that nothing else uses meanwhile.</param>
    /// <param name="timeout">Time limit for the head.</param>
    /// <param name="time">Clock for the time limit.</param>
    /// <param name="onEnded">Called once: with the received bytes if Kestrel is to read the connection, with null if it
    /// is to be closed.</param>
    /// <param name="stopping">Closes the connection without a response.</param>
    public static void WaitForHead(
        Socket socket,
        TimeSpan timeout,
        TimeProvider time,
        Action<Socket, byte[]?> onEnded,
        CancellationToken stopping
    ) => new PendingConnection(socket, timeout, time, onEnded, stopping).ReceiveMore();

    /// <inheritdoc />
    protected override void OnCompleted(SocketAsyncEventArgs e)
    {
        if (ProcessReceived())
            ReceiveMore();
    }

    // Receives without a buffer, so that idle connections hold none. The system only signals that data is available.
    private void ReceiveMore()
    {
        while (!socket.ReceiveAsync(this))
        {
            if (!ProcessReceived())
                return;
        }
    }

    // Reads the available bytes. True if the head is still incomplete.
    private bool ProcessReceived()
    {
        var buffer = receiveBuffer ??= GC.AllocateUninitializedArray<byte>(MaxHeadBytes);
        var length = SocketError == SocketError.Success ? socket.Receive(buffer, SocketFlags.None, out _) : 0;
        if (length > 0)
            received = [.. received, .. buffer.AsSpan(0, length)];
        var isComplete = IsReadyForServer(received);
        if (length > 0 && !isComplete && state == State.Waiting)
            return true;
        // From here on only the receiver of the callback closes the socket.
        var isHandedOver =
            isComplete && Interlocked.CompareExchange(ref state, State.HandedOver, State.Waiting) == State.Waiting;
        timer.Dispose();
        stopping.Unregister();
        // A client may begin to use a spare connection just as its time ends. It repeats the request if the connection
        // closes in silence, but it takes a 408 for the answer.
        if (state == State.TimedOut && received.Length > 0 && !isComplete)
            socket.Send(TimeoutResponse, SocketFlags.None, out _);
        Dispose();
        onEnded(socket, isHandedOver ? received : null);
        return false;
    }

    private static bool IsReadyForServer(ReadOnlySpan<byte> head)
    {
        if (head.IsEmpty)
            return false;
        if (head.Length >= MaxHeadBytes || head[0] is < (byte)'A' or > (byte)'Z')
            return true;
        var line = head.IndexOf((byte)'\n');
        return line >= 0
            && (
                !head[..line].TrimEnd((byte)'\r').EndsWith("HTTP/1.1"u8)
                || head.IndexOf("\n\r\n"u8) >= 0
                || head.IndexOf("\n\n"u8) >= 0
            );
    }

    // Ends the pending receive. Its continuation reports the socket, so that this happens exactly once.
    private void CancelWait(State newState)
    {
        if (Interlocked.CompareExchange(ref state, newState, State.Waiting) != State.Waiting)
            return;
        try
        {
            socket.Shutdown(SocketShutdown.Receive);
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The client has already disconnected.
        }
    }
}
