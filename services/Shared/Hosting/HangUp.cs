using Microsoft.AspNetCore.Http;

namespace Broadsheet.Hosting;

/// <summary>Lets a write finish after its client has hung up, so that it is not left half done.</summary>
public static class HangUp
{
    /// <summary>Runs a handler to its end. A body that is cut off still fails when it is read.</summary>
    public static async Task IgnoreAsync(HttpContext context, RequestDelegate handler)
    {
        var aborted = context.RequestAborted;
        context.RequestAborted = context.Features.Get<ServerCancellation>()?.Token ?? CancellationToken.None;
        try
        {
            await handler(context);
        }
        finally
        {
            // The server's cancellation may not have reached the first token yet, and would then pass for a failure.
            if (!context.RequestAborted.IsCancellationRequested)
                context.RequestAborted = aborted;
        }
    }

    /// <summary>The server's own reasons to end a request, such as an outage of its database.</summary>
    public sealed record ServerCancellation(CancellationToken Token);
}
