using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>
/// Forwards TCP connections to the ready instances of a service, as a Service of Kubernetes does. An instance that is
/// no longer ready gets no new connections and keeps those that it has.
/// </summary>
public sealed class LoadBalancer : IAsyncDisposable
{
    private static readonly TimeSpan ProbeInterval = TimeSpan.FromMilliseconds(250);
    private readonly ConcurrentDictionary<int, bool> instances = new();
    private readonly CancellationTokenSource stopping = new();
    private readonly HttpClient client = new() { Timeout = TimeSpan.FromSeconds(5) };
    private readonly SemaphoreSlim refreshing = new(1);
    private readonly TcpListener listener;
    private readonly bool hasHealth;
    private readonly Task accepting;
    private readonly Task probing;
    private int turn;

    /// <summary>Listens on a port of this machine.</summary>
    /// <param name="port">The port.</param>
    /// <param name="hasHealth">
    /// Whether instances tell their readiness over HTTP. If not, one that accepts connections is ready.
    /// </param>
    public LoadBalancer(int port, bool hasHealth = true)
    {
        this.hasHealth = hasHealth;
        listener = new TcpListener(IPAddress.Loopback, port);
        listener.Start(1_000);
        accepting = AcceptConnectionsAsync();
        probing = ProbeInstancesAsync();
    }

    /// <summary>Adds a ready instance.</summary>
    public void AddInstance(int port) => instances[port] = true;

    /// <summary>Asks each instance whether it is ready.</summary>
    public async Task RefreshAsync()
    {
        // One round at a time, so that an older response cannot replace a newer one.
        await refreshing.WaitAsync();
        try
        {
            foreach (var port in instances.Keys)
                instances[port] = await IsReadyAsync(port);
        }
        finally
        {
            refreshing.Release();
        }
    }

    private async Task AcceptConnectionsAsync()
    {
        while (!stopping.IsCancellationRequested)
        {
            TcpClient connection;
            try
            {
                connection = await listener.AcceptTcpClientAsync(stopping.Token);
            }
            catch (Exception exception) when (exception is SocketException or OperationCanceledException)
            {
                return;
            }
            _ = ForwardAsync(connection);
        }
    }

    private async Task ForwardAsync(TcpClient connection)
    {
        using var from = connection;
        using var to = new TcpClient { NoDelay = true };
        from.NoDelay = true;
        try
        {
            var ready = instances.Where(instance => instance.Value).Select(instance => instance.Key).ToList();
            if (ready.Count == 0)
                return;
            await to.ConnectAsync(
                IPAddress.Loopback,
                ready[(int)((uint)Interlocked.Increment(ref turn) % ready.Count)]
            );
            await Task.WhenAll(CopyAsync(from, to), CopyAsync(to, from));
        }
        catch (Exception exception) when (exception is IOException or SocketException or ObjectDisposedException)
        {
            // One side has broken the connection; disposing breaks the other.
        }
    }

    private static async Task CopyAsync(TcpClient from, TcpClient to)
    {
        try
        {
            await from.GetStream().CopyToAsync(to.GetStream());
            to.Client.Shutdown(SocketShutdown.Send);
        }
        catch (Exception)
        {
            from.Close();
            to.Close();
            throw;
        }
    }

    private async Task ProbeInstancesAsync()
    {
        while (!stopping.IsCancellationRequested)
        {
            await RefreshAsync();
            await Task.Delay(ProbeInterval, stopping.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool> IsReadyAsync(int port)
    {
        try
        {
            if (!hasHealth)
            {
                using var connection = new TcpClient();
                await connection.ConnectAsync(IPAddress.Loopback, port, stopping.Token);
                return true;
            }
            using var answer = await client.GetAsync(new Uri($"http://127.0.0.1:{port}/health/ready"), stopping.Token);
            return answer.IsSuccessStatusCode;
        }
        catch (Exception exception)
            when (exception is HttpRequestException or SocketException or OperationCanceledException)
        {
            return false;
        }
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        listener.Dispose();
        await Task.WhenAll(accepting, probing);
        client.Dispose();
        stopping.Dispose();
    }
}
