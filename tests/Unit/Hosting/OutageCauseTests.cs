using Broadsheet.Hosting;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;
using Xunit;

namespace Broadsheet.Tests.Unit.Hosting;

/// <summary>Failed messages are retried without an operator only if their cause passes.</summary>
public sealed class OutageCauseTests
{
    [Fact]
    public void A_consumer_that_ran_out_of_time_is_an_outage_and_a_bug_is_not()
    {
        using var services = new ServiceCollection().BuildServiceProvider();
        Assert.True(OutageCause.IsOutage(new ConsumerCanceledException("The operation was canceled"), services));
        Assert.False(OutageCause.IsOutage(new ConsumerException("A bug"), services));
    }

    [Theory]
    [InlineData(ShutdownInitiator.Library, 0, true)]
    [InlineData(ShutdownInitiator.Peer, Constants.ConnectionForced, true)]
    [InlineData(ShutdownInitiator.Peer, Constants.AccessRefused, false)]
    [InlineData(ShutdownInitiator.Peer, Constants.PreconditionFailed, false)]
    public void A_lost_broker_is_an_outage_and_its_refusal_is_not(ShutdownInitiator initiator, int code, bool isOutage)
    {
        using var services = new ServiceCollection().BuildServiceProvider();
        var closed = new OperationInterruptedException(new ShutdownEventArgs(initiator, (ushort)code, "Closed"));
        Assert.Equal(isOutage, OutageCause.IsOutage(closed, services));
    }
}
