using Broadsheet.Hosting;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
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
}
