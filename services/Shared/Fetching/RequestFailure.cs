namespace Broadsheet.Fetching;

/// <summary>Tells failures of requests to other servers from faults of our own.</summary>
public static class RequestFailure
{
    /// <summary>
    /// Whether the other server caused the exception: it cannot be reached, is too slow, or has a refused address.
    /// </summary>
    public static bool IsReason(Exception exception, CancellationToken cancellation) =>
        !cancellation.IsCancellationRequested
        && exception is HttpRequestException or IOException or OperationCanceledException or RefusedAddressException;

    /// <summary>The reason without a full stop, to be part of a sentence.</summary>
    public static string Describe(Exception exception) => (exception.InnerException ?? exception).Message.TrimEnd('.');
}
