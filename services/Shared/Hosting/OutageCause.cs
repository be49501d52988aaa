using System.Net.Sockets;
using MassTransit;
using Microsoft.Extensions.DependencyInjection;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace Broadsheet.Hosting;

/// <summary>
/// Tells failures that pass by themselves from those that repeat. Libraries register one for the exceptions that only
/// they know.
/// </summary>
/// <param name="Matches">Whether an exception, its inner exceptions included, was caused by an outage.</param>
public sealed record OutageCause(Func<Exception, bool> Matches)
{
    /// <summary>Whether work that failed with this exception may succeed later without a change.</summary>
    public static bool IsOutage(Exception exception, IServiceProvider services) =>
        IsNetworkOutage(exception) || services.GetServices<OutageCause>().Any(cause => cause.Matches(exception));

    private static bool IsNetworkOutage(Exception? exception) =>
        exception switch
        {
            null => false,
            TimeoutException or OperationCanceledException or SocketException or HttpRequestException => true,
            HttpIOException or ConnectionException => true,
            // The client has lost its connection, or the broker stops. Its other replies refuse what was asked.
            OperationInterruptedException { ShutdownReason.Initiator: ShutdownInitiator.Library } => true,
            OperationInterruptedException { ShutdownReason.ReplyCode: Constants.ConnectionForced } => true,
            // A consumer has run out of time, as under overload.
            ConsumerCanceledException => true,
            AggregateException many => many.InnerExceptions.Any(IsNetworkOutage),
            _ => IsNetworkOutage(exception.InnerException),
        };
}
