using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Broadsheet.Gateway;
using Broadsheet.Gateway.Fast;
using Broadsheet.Gateway.Limits;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Gateway.Fast;

/// <summary>Connections are handed to the server once their first request head has arrived.</summary>
public sealed class DeferredAcceptListenerTests : IAsyncLifetime
{
    private static readonly TimeSpan WaitLimit = TimeSpan.FromMinutes(1);

    private readonly KestrelServerOptions kestrel = new()
    {
        Limits = { RequestHeadersTimeout = TimeSpan.FromSeconds(15), MaxConcurrentConnections = 2 },
    };
    private readonly ClientConnections clients = new(
        Options.Create(new GatewayOptions { ConnectionsPerClient = 3 }),
        Options.Create(CreateOptionsWithoutProxies()),
        NullLogger<ClientConnections>.Instance
    );
    private readonly TimerObservingClock time = new();
    private IConnectionListener listener = null!;
    private Socket reader = null!;

    public async ValueTask InitializeAsync()
    {
        var factory = new DeferredAcceptListener.Factory(
            Options.Create(new SocketTransportOptions()),
            Options.Create(kestrel),
            clients,
            time,
            NullLogger<DeferredAcceptListener>.Instance
        );
        listener = await factory.BindAsync(new IPEndPoint(IPAddress.Loopback, 0));
        reader = await ConnectAsync();
        await time.TimerCreated.WaitAsync(WaitLimit);
    }

    public async ValueTask DisposeAsync()
    {
        reader.Dispose();
        await listener.DisposeAsync();
    }

    [Theory]
    [InlineData("GET / HTTP/1.1\r\nHost: a\r\n\r\n")]
    [InlineData("GET / HTTP/1.1\nHost: a\n\n")]
    [InlineData("POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\n\r\nhalf")]
    [InlineData("GET / HTTP/1.0\r\n")]
    [InlineData("PRI * HTTP/2.0\r\n")]
    [InlineData("HELLO\r\n")]
    [InlineData("\u0016\u0003\u0001")]
    [InlineData("\r\n")]
    public async Task A_complete_or_unusual_request_head_goes_to_the_server_at_once(string bytes)
    {
        Send(bytes);
        await using var given = await AcceptConnectionAsync();
        Assert.Equal(bytes, await ReadRequestAsync(given, bytes.Length));
        Send("more");
        Assert.Equal("more", await ReadRequestAsync(given, 4));
        await given.Transport.Output.WriteAsync("answer"u8.ToArray());
        Assert.Equal("answer", await ReadResponseAsync(6));
    }

    [Fact]
    public async Task A_fragmented_request_head_goes_to_the_server_once_complete()
    {
        const string Head = "GET /a HTTP/1.1\r\nHost: example.org\r\nAccept: */*\r\n\r\n";
        var given = AcceptConnectionAsync();
        foreach (var letter in Head)
        {
            Assert.False(given.IsCompleted);
            Send(letter.ToString());
            time.Advance(TimeSpan.FromSeconds(0.1));
        }
        await using var connection = await given;
        Assert.Equal(Head, await ReadRequestAsync(connection, Head.Length));
        time.Advance(TimeSpan.FromMinutes(1));
        Send("more");
        Assert.Equal("more", await ReadRequestAsync(connection, 4));
    }

    [Fact]
    public async Task A_long_request_head_goes_to_the_server_before_it_is_complete()
    {
        var begun = "GET / HTTP/1.1\r\nX-Long: " + new string('a', 5_000);
        Send(begun);
        await using var given = await AcceptConnectionAsync();
        Assert.Equal(begun, await ReadRequestAsync(given, begun.Length));
    }

    [Fact]
    public async Task An_incomplete_request_head_gets_408_after_the_timeout()
    {
        Send("GET / HT");
        time.Advance(TimeSpan.FromSeconds(10) - TimeSpan.FromTicks(1));
        var answer = ReadResponseAsync();
        Assert.False(answer.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(5));
        Assert.StartsWith("HTTP/1.1 408 ", await answer, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_silent_connection_is_closed_after_the_timeout()
    {
        time.Advance(TimeSpan.FromSeconds(15));
        Assert.Equal("", await ReadResponseAsync());
    }

    [Fact]
    public async Task A_whole_request_that_meets_the_timeout_gets_no_408()
    {
        using var port = new TcpListener(IPAddress.Loopback, 0);
        port.Start();
        using var client = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await client.ConnectAsync(port.LocalEndpoint).WaitAsync(WaitLimit);
        using var accepted = await port.AcceptSocketAsync().WaitAsync(WaitLimit);
        client.Send("GET / HTTP/1.1\r\n\r\n"u8);
        Assert.True(accepted.Poll(WaitLimit, SelectMode.SelectRead));

        // A timer of no length fires before the first read.
        PendingConnection.WaitForHead(
            accepted,
            TimeSpan.Zero,
            new FakeTimeProvider(),
            (socket, _) => socket.Shutdown(SocketShutdown.Send),
            CancellationToken.None
        );

        Assert.Equal(0, await client.ReceiveAsync(new byte[1]).WaitAsync(WaitLimit));
    }

    [Fact]
    public void Request_head_timeouts_are_spread_over_several_seconds()
    {
        var seconds = Enumerable
            .Range(0, 1_000)
            .Select(_ => DeferredAcceptListener.GetHeadTimeout(kestrel.Limits).TotalSeconds)
            .ToList();
        Assert.All(seconds, one => Assert.InRange(one, 10, 15));
        for (var second = 10; second < 15; second++)
            Assert.InRange(seconds.Count(one => (int)one == second), 100, 300);
    }

    [Theory]
    [InlineData("")]
    [InlineData("GET / HT")]
    public async Task Stopping_the_server_closes_pending_connections(string begun)
    {
        Send(begun);
        await listener.UnbindAsync();
        Assert.Equal("", await ReadResponseAsync());
        Assert.Null(await listener.AcceptAsync().AsTask().WaitAsync(WaitLimit));
    }

    [Fact]
    public async Task Stopping_just_as_the_next_accept_begins_needs_no_retry()
    {
        // The moment is short, so it takes many rounds to meet it.
        for (var round = 0; round < 2_000; round++)
        {
            await listener.UnbindAsync();
            Assert.Null(await listener.AcceptAsync().AsTask().WaitAsync(WaitLimit));
            await DisposeAsync();
            await InitializeAsync();
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("GET / HT")]
    public async Task A_pending_connection_is_closed_when_its_client_stops_sending(string begun)
    {
        Send(begun);
        reader.Shutdown(SocketShutdown.Send);
        Assert.Equal("", await ReadResponseAsync());
    }

    [Fact]
    public async Task A_reset_connection_does_not_affect_the_next_one()
    {
        Send("GET / HT");
        reader.Close(0);
        reader = await ConnectAsync();
        Send("GET / HTTP/1.1\r\n\r\n");
        await using var given = await AcceptConnectionAsync();
        Assert.Equal("GET / HTTP/1.1\r\n\r\n", await ReadRequestAsync(given, 18));
    }

    [Fact]
    public async Task Pending_connections_are_limited_to_the_servers_maximum()
    {
        using var second = await ConnectAsync();
        await time.TimerCreated.WaitAsync(WaitLimit);
        using var third = await ConnectAsync();
        Assert.Equal(0, await third.ReceiveAsync(new byte[1]).WaitAsync(WaitLimit));
        Send("GET / HTTP/1.1\r\n\r\n");
        await using var given = await AcceptConnectionAsync();
        using var fourth = await ConnectAsync();
        await time.TimerCreated.WaitAsync(WaitLimit);
    }

    [Fact]
    public async Task A_client_over_its_connection_limit_is_reset_until_one_connection_ends()
    {
        kestrel.Limits.MaxConcurrentConnections = 100;
        using var second = await ConnectAsync();
        await time.TimerCreated.WaitAsync(WaitLimit);
        var third = await ConnectAsync();
        await time.TimerCreated.WaitAsync(WaitLimit);
        Assert.Equal(3, clients.Count);
        var refused = await Assert.ThrowsAsync<SocketException>(async () =>
        {
            using var fourth = await ConnectAsync();
            await fourth.ReceiveAsync(new byte[1]).WaitAsync(WaitLimit);
        });
        Assert.Equal(SocketError.ConnectionReset, refused.SocketErrorCode);
        third.Shutdown(SocketShutdown.Send);
        Assert.Equal(0, await third.ReceiveAsync(new byte[1]).WaitAsync(WaitLimit));
        third.Dispose();
        using var fifth = await ConnectAsync();
        await time.TimerCreated.WaitAsync(WaitLimit);
    }

    [Theory]
    [InlineData(0, "203.0.113.9", 5)]
    [InlineData(2, "203.0.113.9", 2)]
    [InlineData(2, "2001:db8::1", 2)]
    [InlineData(2, "10.1.2.3", 5)]
    [InlineData(2, "::ffff:10.1.2.3", 5)]
    public void Connections_are_limited_per_client_except_for_trusted_proxies(int most, string address, int entered)
    {
        var forwarded = CreateOptionsWithoutProxies();
        forwarded.KnownIPNetworks.Add(System.Net.IPNetwork.Parse("10.0.0.0/8"));
        var connections = new ClientConnections(
            Options.Create(new GatewayOptions { ConnectionsPerClient = most }),
            Options.Create(forwarded),
            NullLogger<ClientConnections>.Instance
        );
        var peer = new IPEndPoint(IPAddress.Parse(address), 1);
        Assert.Equal(entered, Enumerable.Range(0, 5).Count(_ => connections.TryAcquire(peer)));
        Assert.True(connections.TryAcquire(new IPEndPoint(IPAddress.Parse("203.0.113.10"), 1)));
    }

    [Fact]
    public async Task Binding_a_port_in_use_throws_AddressInUseException()
    {
        var factory = new DeferredAcceptListener.Factory(
            Options.Create(new SocketTransportOptions()),
            Options.Create(kestrel),
            clients,
            time,
            NullLogger<DeferredAcceptListener>.Instance
        );
        await Assert.ThrowsAsync<AddressInUseException>(async () => await factory.BindAsync(listener.EndPoint));
    }

    /// <summary>Reads like Kestrel: the head in pieces, then the bytes after it.</summary>
    [Fact]
    public async Task The_received_prefix_and_later_bytes_are_read_as_one_stream()
    {
        var (rest, answers) = (new Pipe(), new Pipe());
        PipeReader bytes = new PrefixedPipeReader("one two"u8.ToArray(), new PipePair(rest.Reader, answers.Writer));
        Assert.True(bytes.TryRead(out var read));
        Assert.Equal("one two", DecodeText(read));
        bytes.AdvanceTo(read.Buffer.GetPosition(4));
        Assert.True(bytes.TryRead(out read));
        Assert.Equal("two", DecodeText(read));
        // Examined completely, but more bytes are needed.
        bytes.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        Assert.False(bytes.TryRead(out _));
        var more = bytes.ReadAsync();
        Assert.False(more.IsCompleted);
        await rest.Writer.WriteAsync(" three"u8.ToArray());
        read = await more;
        Assert.Equal("two three", DecodeText(read));
        bytes.AdvanceTo(read.Buffer.GetPosition(1), read.Buffer.End);
        await rest.Writer.WriteAsync(" four"u8.ToArray());
        Assert.True(bytes.TryRead(out read));
        Assert.Equal("wo three four", DecodeText(read));
        bytes.AdvanceTo(read.Buffer.End);
        Assert.False(bytes.TryRead(out _));
        await rest.Writer.WriteAsync("five"u8.ToArray());
        read = await bytes.ReadAsync();
        Assert.Equal("five", DecodeText(read));
        bytes.AdvanceTo(read.Buffer.GetPosition(2));
        await rest.Writer.CompleteAsync();
        read = await bytes.ReadAsync();
        Assert.Equal("ve", DecodeText(read));
        Assert.True(read.IsCompleted);
    }

    [Fact]
    public async Task A_cancelled_read_keeps_the_received_prefix()
    {
        var (rest, answers) = (new Pipe(), new Pipe());
        PipeReader bytes = new PrefixedPipeReader("one"u8.ToArray(), new PipePair(rest.Reader, answers.Writer));
        var read = await bytes.ReadAsync();
        bytes.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        var more = bytes.ReadAsync();
        bytes.CancelPendingRead();
        read = await more;
        Assert.True(read.IsCanceled);
        Assert.Equal("one", DecodeText(read));
        bytes.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        await rest.Writer.CompleteAsync();
        read = await bytes.ReadAsync();
        Assert.Equal("one", DecodeText(read));
        Assert.True(read.IsCompleted);
    }

    private static ForwardedHeadersOptions CreateOptionsWithoutProxies()
    {
        var forwarded = new ForwardedHeadersOptions();
        forwarded.KnownIPNetworks.Clear();
        return forwarded;
    }

    private static string DecodeText(in ReadResult read) => Encoding.Latin1.GetString(read.Buffer);

    private static async Task<string> ReadRequestAsync(ConnectionContext connection, int length)
    {
        var read = await connection.Transport.Input.ReadAtLeastAsync(length).AsTask().WaitAsync(WaitLimit);
        var text = DecodeText(read);
        connection.Transport.Input.AdvanceTo(read.Buffer.End);
        return text;
    }

    private async Task<Socket> ConnectAsync()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await socket.ConnectAsync(listener.EndPoint);
        return socket;
    }

    private void Send(string bytes) => reader.Send(Encoding.Latin1.GetBytes(bytes));

    private async Task<ConnectionContext> AcceptConnectionAsync() =>
        await listener.AcceptAsync().AsTask().WaitAsync(WaitLimit)
        ?? throw new InvalidOperationException("The listener has stopped.");

    private async Task<string> ReadResponseAsync(int length = int.MaxValue)
    {
        var (bytes, filled) = (new byte[1_000], 0);
        while (
            filled < length
            && await reader.ReceiveAsync(bytes.AsMemory(filled), SocketFlags.None).AsTask().WaitAsync(WaitLimit)
                is > 0
                    and var more
        )
            filled += more;
        return Encoding.Latin1.GetString(bytes, 0, filled);
    }

    private sealed record PipePair(PipeReader Input, PipeWriter Output) : IDuplexPipe;

    /// <summary>Reports when a read begins to wait.</summary>
    private sealed class TimerObservingClock : FakeTimeProvider
    {
        public SemaphoreSlim TimerCreated { get; } = new(0);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            TimerCreated.Release();
            return timer;
        }
    }
}
