using System.Net;
using System.Net.Sockets;
using Broadsheet.Hosting.Messaging;
using MassTransit;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>A queue that the transport has given up is restarted when the broker answers.</summary>
public sealed class BusReconnectorTests : IDisposable
{
    private readonly BusConnectionMonitor monitor = new(NullLogger<BusConnectionMonitor>.Instance);
    private readonly FakeTimeProvider time = new();
    private readonly TcpListener broker = new(IPAddress.Loopback, 0);
    private readonly FakeReceiveEndpoint queue = new();
    private readonly BusReconnector reconnector;

    public BusReconnectorTests()
    {
        broker.Start();
        reconnector = new(
            monitor,
            new Uri($"amqp://guest@127.0.0.1:{((IPEndPoint)broker.LocalEndpoint).Port}"),
            time,
            NullLogger<BusReconnector>.Instance
        );
        queue.Observer = monitor;
    }

    public void Dispose()
    {
        broker.Dispose();
    }

    [Fact]
    public async Task A_queue_that_stays_disconnected_is_restarted_once()
    {
        await queue.ReportConnectionAsync(connected: true);
        await queue.ReportConnectionAsync(connected: false);
        await CheckQueuesAsync(seconds: 8);
        Assert.Equal(0, queue.StartCount);
        await CheckQueuesAsync(seconds: 4);
        Assert.Equal((1, 1), (queue.StopCount, queue.StartCount));
        await queue.ReportConnectionAsync(connected: true);
        Assert.True(monitor.IsConnected);
        await CheckQueuesAsync(seconds: 60);
        Assert.Equal(1, queue.StartCount);
    }

    [Fact]
    public async Task No_queue_is_restarted_while_the_broker_is_unreachable()
    {
        await queue.ReportConnectionAsync(connected: false);
        broker.Stop();
        await CheckQueuesAsync(seconds: 60);
        Assert.Equal(0, queue.StartCount);
    }

    [Fact]
    public async Task Unsuccessful_restarts_become_less_and_less_frequent()
    {
        await queue.ReportConnectionAsync(connected: false);
        await CheckQueuesAsync(seconds: 600);
        // After 10, 20, 40, 80 and then every 160 seconds.
        Assert.InRange(queue.StartCount, 5, 7);
    }

    [Fact]
    public async Task A_queue_that_fails_to_stop_is_restarted_later()
    {
        queue.FailsToStop = true;
        await queue.ReportConnectionAsync(connected: false);
        await CheckQueuesAsync(seconds: 12);
        Assert.Equal((1, 0), (queue.StopCount, queue.StartCount));
        queue.FailsToStop = false;
        await CheckQueuesAsync(seconds: 24);
        Assert.Equal((2, 1), (queue.StopCount, queue.StartCount));
    }

    private async Task CheckQueuesAsync(int seconds)
    {
        for (var passed = 0; passed < seconds; passed += 2)
        {
            await reconnector.CheckQueuesAsync(TestContext.Current.CancellationToken);
            time.Advance(TimeSpan.FromSeconds(2));
        }
    }

    private sealed class FakeReceiveEndpoint
        : IReceiveEndpoint,
            ReceiveEndpointReady,
            ReceiveEndpointFaulted,
            ReceiveEndpointStopping
    {
        public IReceiveEndpointObserver Observer { get; set; } = null!;

        public int StopCount { get; private set; }

        public int StartCount { get; private set; }

        public bool FailsToStop { get; set; }

        public Uri InputAddress => new("rabbitmq://broker/one");

        public IReceiveEndpoint ReceiveEndpoint => this;

        public bool IsStarted => true;

        public bool Removed => false;

        public Exception Exception => new IOException("The connection is gone.");

        Task<ReceiveEndpointReady> IReceiveEndpoint.Started => Task.FromResult<ReceiveEndpointReady>(this);

        public Task ReportConnectionAsync(bool connected) => connected ? Observer.Ready(this) : Observer.Faulted(this);

        public ReceiveEndpointHandle Start(CancellationToken cancellationToken)
        {
            StartCount++;
            return null!;
        }

        public async Task Stop(CancellationToken cancellationToken)
        {
            StopCount++;
            if (FailsToStop)
                throw new InvalidOperationException("It does not stop.");
            await Observer.Stopping(this);
        }

        public ConnectHandle ConnectConsumePipe<T>(IPipe<ConsumeContext<T>> pipe)
            where T : class => throw new NotSupportedException();

        public ConnectHandle ConnectConsumePipe<T>(IPipe<ConsumeContext<T>> pipe, ConnectPipeOptions options)
            where T : class => throw new NotSupportedException();

        public ConnectHandle ConnectConsumeMessageObserver<T>(IConsumeMessageObserver<T> observer)
            where T : class => throw new NotSupportedException();

        public ConnectHandle ConnectConsumeObserver(IConsumeObserver observer) => throw new NotSupportedException();

        public ConnectHandle ConnectPublishObserver(IPublishObserver observer) => throw new NotSupportedException();

        public ConnectHandle ConnectReceiveEndpointObserver(IReceiveEndpointObserver observer) =>
            throw new NotSupportedException();

        public ConnectHandle ConnectReceiveObserver(IReceiveObserver observer) => throw new NotSupportedException();

        public ConnectHandle ConnectRequestPipe<T>(Guid requestId, IPipe<ConsumeContext<T>> pipe)
            where T : class => throw new NotSupportedException();

        public ConnectHandle ConnectSendObserver(ISendObserver observer) => throw new NotSupportedException();

        public Task<IPublishEndpoint> GetPublishEndpointAsync() => throw new NotSupportedException();

        public Task<ISendEndpoint> GetPublishSendEndpoint<T>()
            where T : class => throw new NotSupportedException();

        public Task<ISendEndpoint> GetSendEndpoint(Uri address) => throw new NotSupportedException();

        public void Probe(ProbeContext context) { }
    }
}
