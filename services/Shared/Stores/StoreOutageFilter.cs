using Broadsheet.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Broadsheet.Stores;

/// <summary>
/// Ends requests that wait for a database that is away, and answers them with 503. The driver alone would let them wait
/// for ten seconds or more. Requests that do not need the database are answered as usual.
/// </summary>
internal sealed class StoreOutageFilter(MongoMonitor monitor, DatabaseRequests? requests = null)
    : IStartupFilter,
        IProblemDetailsWriter
{
    // Far more than any request takes that does not need the database.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <inheritdoc />
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(
                (HttpContext context, RequestDelegate rest) =>
                    requests?.Includes(context) == false ? rest(context) : HandleRequestAsync(context, rest)
            );
            next(app);
        };

    /// <summary>Claims the error of a request that it has cancelled, so that the response has only its own.</summary>
    public bool CanWrite(ProblemDetailsContext context) =>
        monitor.IsAway && context.HttpContext.RequestAborted.IsCancellationRequested;

    public ValueTask WriteAsync(ProblemDetailsContext context) => ValueTask.CompletedTask;

    private async Task HandleRequestAsync(HttpContext context, RequestDelegate next)
    {
        var clientGone = context.RequestAborted;
        using var away = new CancellationTokenSource();
        using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(clientGone, away.Token);
        // A write that is under way waits for the database. A read, such as the search page, may do without it.
        var patience = monitor.IsAway || HttpMethods.IsGet(context.Request.Method) ? Patience : TimeSpan.Zero;
        using var outage = monitor.OutageToken.Register(() => away.CancelAfter(patience));
        context.Features.Set(new HangUp.ServerCancellation(away.Token));
        context.RequestAborted = cancellation.Token;
        var isCancelled = false;
        monitor.BeginRequest();
        try
        {
            await next(context);
            // The framework's handler of exceptions (499) and the proxy (400) take the cancellation for the client's.
            isCancelled =
                away.IsCancellationRequested
                && context.Response
                    is { StatusCode: StatusCodes.Status499ClientClosedRequest }
                        or { StatusCode: >= 400, HasStarted: false };
        }
        catch (OperationCanceledException) when (!clientGone.IsCancellationRequested)
        {
            isCancelled = true;
        }
        finally
        {
            monitor.EndRequest();
            context.RequestAborted = clientGone;
        }
        if (!isCancelled || clientGone.IsCancellationRequested)
            return;
        if (context.Response.HasStarted)
        {
            // Half an export must not look like a whole one.
            context.Abort();
            return;
        }
        // An error page that was written after the cancellation is not flushed yet, and cannot be taken back.
        if (context.Response.BodyWriter is { CanGetUnflushedBytes: true, UnflushedBytes: > 0 })
            return;
        context.Response.Clear();
        await (monitor.IsRefusing ? StoreFailure.Refused : StoreFailure.Unavailable).WriteAsync(context);
    }
}
